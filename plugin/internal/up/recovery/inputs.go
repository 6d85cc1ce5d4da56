package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/etcdsnapshot"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// adoptVersion sets the servers' version to that of --version, or else to the newest that the cluster is known to have run.
func (r *Recovery) adoptVersion() error {
	b := r.blueprint
	saved := r.snapshotVersion()
	known := []string{saved, b.ControlPlane.Spec.Version}
	for _, h := range r.Present() {
		// A worker reports its own version, and must not make the servers skip a minor version.
		isPlausible := h.Server || saved != "" || !k3s.SkipsMinor(b.ControlPlane.Spec.Version, h.Version)
		if isPlausible && (saved == "" || h.StaysWorkerIn(b)) {
			known = append(known, h.Version)
		}
	}
	version := cmp.Or(r.Version, etcdsnapshot.Newest(known...))
	if _, err := k3s.ParseVersion(version); err != nil {
		return fmt.Errorf("--version is invalid: %w", err)
	}
	switch {
	case saved == "":
		r.Progress.Warn("the K3s version that saved the snapshot is unknown, and the recovery installs %s. An older version cannot read a "+
			"newer snapshot. If the cluster ran a newer one, name it with --version", version)
	case k3s.Compare(saved, version) > 0:
		return fmt.Errorf("the snapshot was saved by K3s %s, and an older version cannot read it: remove --version", saved)
	case k3s.SkipsMinor(saved, version):
		return fmt.Errorf("the snapshot was saved by K3s %s, and %s would skip a minor version: add --version %[1]s, and upgrade afterwards", saved, version)
	}
	if err := r.checkWorkersAgainst(version); err != nil || version == b.ControlPlane.Spec.Version {
		return err
	}
	const changed = "The servers get K3s %s instead of the backup's %s. For the workers, run clusterctl k3s upgrade afterwards"
	r.Progress.Say(r.Name, changed, version, b.ControlPlane.Spec.Version)
	return errors.Join(unstructured.SetNestedField(b.ControlPlaneFields(), version, "spec", "version"), b.Reload())
}

// snapshotVersion returns "" if the version that saved the snapshot is unknown.
func (r *Recovery) snapshotVersion() string {
	if r.source.content != nil {
		return r.source.content.Version
	}
	recorded, _ := snapshot.RecordOf(r.blueprint.ControlPlane) // Without a record, the version is unknown.
	if known := snapshot.Find(recorded, r.source.onHost); known != nil {
		return known.Version
	}
	return ""
}

// checkWorkersAgainst returns an error if a worker would run a newer minor version than the servers, which Kubernetes does not support.
func (r *Recovery) checkWorkersAgainst(version string) error {
	b := r.blueprint
	for _, h := range r.Present() {
		var workers string
		switch {
		case h.StaysWorkerIn(b):
			workers = h.Version
		case !h.Server && b.Workers != nil:
			workers = b.Workers.Spec.Template.Spec.Version
		}
		if workers != "" && k3s.Compare(workers, version) > 0 && !k3s.SameMinor(workers, version) {
			return fmt.Errorf("worker %s would run K3s %s, which is newer than %s: use --version %[2]s, or omit that host", h.Name, workers, version)
		}
	}
	return nil
}

// adoptEncryption gives the servers the snapshot's setting for secrets encryption. Without it, they could not read an encrypted snapshot.
// With it and an unencrypted snapshot, each server would generate a key of its own.
func (r *Recovery) adoptEncryption(ctx context.Context) error {
	b := r.blueprint
	// The first server is rendered from the spec alone.
	if record, _ := encryption.RecordOf(b.ControlPlane); record.Enabled && encryption.Setting(b.ServerSpec()) == nil {
		if err := b.SetServerConfig("secretsEncryption", true); err != nil {
			return err
		}
	}
	enabled := encryption.Enabled(b.ServerSpec())
	if r.source.content == nil {
		if enabled && r.source.savedAt().Before(files.WrittenAt(b.File)) {
			const mayBeOlder = "the snapshot may be older than the secrets encryption in %s. " +
				"Download the snapshot and name that file, or name an older backup with --backup"
			return fmt.Errorf(mayBeOlder, b.File)
		}
		return nil
	}
	files := r.source.content.Open(b.ServerToken(ctx))
	if files.Encrypted == enabled {
		return nil
	}
	b.ServerSpec().ServerConfig.SecretsEncryption = new(files.Encrypted)
	if encryption.Enabled(b.ServerSpec()) != files.Encrypted {
		return fmt.Errorf("the snapshot and a drop-in file in %s differ in secrets-encryption: name a backup from the time of the snapshot with --backup", b.File)
	}
	const changed = "The servers get secretsEncryption: %t from the snapshot, although the backup differs. Change it in your own manifests too"
	r.Progress.Say(r.Name, changed, files.Encrypted)
	err := b.SetServerConfig("secretsEncryption", files.Encrypted)
	if files.Secretbox {
		err = errors.Join(err, b.SetServerConfig("secretsEncryptionProvider", "secretbox"))
	}
	return err
}
