//go:build linux

package environment

import (
	"context"
	"fmt"
	"net"
	"path/filepath"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/programs"
)

// veleroNamespace holds Velero's objects.
const veleroNamespace = "velero"

// veleroObjects are what an installation has besides the server. Its arguments are the folders of
// backups, snapshots and volumes. The BackupStorageLocation has a phase from the start, since a server
// that hasn't looked yet takes another minute to see what backups there are. The
// Deployment, which the server looks up at the end of a restore, runs nothing.
const veleroObjects = `apiVersion: v1
kind: Namespace
metadata: {name: velero}
---
apiVersion: velero.io/v1
kind: BackupStorageLocation
metadata: {namespace: velero, name: default}
spec:
  default: true
  provider: capk3s.io/folder
  objectStorage: {bucket: backups}
  config: {folder: %q}
  backupSyncPeriod: 1s
status: {phase: Available}
---
apiVersion: velero.io/v1
kind: VolumeSnapshotLocation
metadata: {namespace: velero, name: default}
spec:
  provider: capk3s.io/folder
  config: {snapshots: %q, volumes: %q}
---
apiVersion: apps/v1
kind: Deployment
metadata: {namespace: velero, name: velero}
spec:
  replicas: 0
  selector: {matchLabels: {deploy: velero}}
  template:
    metadata: {labels: {deploy: velero}}
    spec: {containers: [{name: velero, image: velero}]}
`

// StartVelero installs Velero and starts its server. All management clusters of
// an environment keep their backups and volume snapshots in one place.
func (m *Management) StartVelero(ctx context.Context) (*Process, error) {
	crds, err := manifest("velero/v*/crds.yaml")
	if err != nil {
		return nil, err
	}
	if _, err := m.Kubectl(ctx, "apply", "--server-side", "-f", crds); err != nil {
		return nil, err
	}
	if err := m.awaitCRDs(ctx); err != nil {
		return nil, err
	}
	folder := filepath.Join(m.env.Dir, "backups")
	if err := writeFiles(folder, nil); err != nil {
		return nil, err
	}
	objects := fmt.Appendf(nil, veleroObjects, folder, filepath.Join(m.env.Dir, "snapshots"), m.env.volumesDir())
	if err := m.Apply(ctx, objects); err != nil {
		return nil, err
	}
	plugin, err := programs.Find("velero-plugins/velero-plugin-folder")
	if err != nil {
		return nil, err
	}
	kubeconfig, err := m.writeKubeconfig("velero", administrators)
	if err != nil {
		return nil, err
	}
	return m.start(ctx, "velero", "velero", nil, []string{
		"server", "--kubeconfig=" + kubeconfig, "--namespace=" + veleroNamespace, "--plugin-dir=" + filepath.Dir(plugin),
		"--store-validation-frequency=1s", "--metrics-address=" + net.JoinHostPort(m.options.Address, "8085"),
		"--profiler-address=" + net.JoinHostPort(m.options.Address, "6060"),
	}, func(ctx context.Context) error {
		phase, err := m.VeleroPhase(ctx, "BackupStorageLocation", "default")
		if err == nil && phase != "Available" {
			err = fmt.Errorf("the place of backups is %q", phase)
		}
		return err
	})
}

// VeleroPhase is the phase that an object of Velero's is in; empty at first.
func (m *Management) VeleroPhase(ctx context.Context, kind, name string) (string, error) {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(schema.GroupVersionKind{Group: "velero.io", Version: "v1", Kind: kind})
	if err := m.Client.Get(ctx, client.ObjectKey{Namespace: veleroNamespace, Name: name}, object); err != nil {
		return "", fmt.Errorf("reading %s %s: %w", kind, name, err)
	}
	phase, _, err := unstructured.NestedString(object.Object, "status", "phase")
	return phase, err
}
