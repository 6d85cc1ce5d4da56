package main

import (
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
)

// snapshotter takes snapshots of the test environment's volumes. A volume and a snapshot are each a directory, whose name is its ID.
type snapshotter struct{ volumes, snapshots string }

// Init takes the directories of all volumes and snapshots from the location's configuration.
func (s *snapshotter) Init(config map[string]string) error {
	if s.volumes, s.snapshots = config["volumes"], config["snapshots"]; s.volumes == "" || s.snapshots == "" {
		return errors.New("the location's configuration must set volumes and snapshots")
	}
	return nil
}

// GetVolumeID returns the ID of a PersistentVolume, or "" if it is not one of the environment's volumes.
func (s *snapshotter) GetVolumeID(pv runtime.Unstructured) (string, error) {
	path, _, err := unstructured.NestedString(pv.UnstructuredContent(), "spec", "local", "path")
	if err != nil || filepath.Dir(path) != s.volumes {
		return "", err
	}
	return filepath.Base(path), nil
}

// SetVolumeID points a PersistentVolume at a volume.
func (s *snapshotter) SetVolumeID(pv runtime.Unstructured, volumeID string) (runtime.Unstructured, error) {
	return pv, unstructured.SetNestedField(pv.UnstructuredContent(), filepath.Join(s.volumes, volumeID), "spec", "local", "path")
}

// GetVolumeInfo returns the only type of volume, and no IOPS.
func (s *snapshotter) GetVolumeInfo(string, string) (string, *int64, error) {
	return "directory", nil, nil
}

// CreateSnapshot copies a volume while its containers are frozen. Like a snapshot of a disk, the copy has all files as they were
// at one instant.
func (s *snapshotter) CreateSnapshot(volumeID, _ string, _ map[string]string) (string, error) {
	thaw, err := freeze(func(pid int) bool { return mountsVolume(pid, volumeID) })
	defer thaw()
	if err != nil {
		return "", fmt.Errorf("freezing the containers of volume %s: %w", volumeID, err)
	}
	id := "snapshot-" + rand.Text()
	return id, copyDir(filepath.Join(s.volumes, volumeID), filepath.Join(s.snapshots, id))
}

// CreateVolumeFromSnapshot copies a snapshot to a new volume.
func (s *snapshotter) CreateVolumeFromSnapshot(snapshotID, _, _ string, _ *int64) (string, error) {
	id := "restored-" + rand.Text()
	return id, copyDir(filepath.Join(s.snapshots, snapshotID), filepath.Join(s.volumes, id))
}

// DeleteSnapshot deletes a snapshot. It succeeds if the snapshot does not exist.
func (s *snapshotter) DeleteSnapshot(snapshotID string) error {
	return os.RemoveAll(filepath.Join(s.snapshots, snapshotID))
}

// copyDir copies a directory with its owners, modes and times.
func copyDir(from, to string) error {
	if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
		return err
	}
	if out, err := exec.Command("cp", "--archive", "--no-target-directory", from, to).CombinedOutput(); err != nil {
		return fmt.Errorf("copying %s: %w: %s", from, err, out)
	}
	return nil
}
