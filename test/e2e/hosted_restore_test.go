//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// TestHosted_VeleroRestoresChangeNoKey loses a management cluster twice, while the worker lives on.
func TestHosted_VeleroRestoresChangeNoKey(t *testing.T) {
	parallelHeavy(t, 8)
	first, second := startManagement(t, 17, "hosted-lost", withHostedOperator), startManagement(t, 18, "hosted-second", withHostedOperator)
	third := startManagement(t, 19, "hosted-third", withHostedOperator)
	h := prepareHosted(t, first, "hosted-velero").start(1, atAddress(1))
	h.awaitSettled(1, 1)
	h.awaitMovable()
	keys, uid, workers := h.keys(), h.clusterUID(), h.workers()
	h.runVelero("Backup", "hosted-with-data", "snapshotVolumes: true")
	h.runVelero("Backup", "hosted-without-data", "snapshotVolumes: false")
	first.Stop()

	// The worst case: the volume is empty, the control plane comes last, and a different application has taken the CA's name.
	h.hostAt(second)
	h.create(t.Context(), &corev1.Namespace{Name: h.namespace})
	foreign := &corev1.Secret{Namespace: h.namespace, Name: h.name + "-ca", Data: map[string][]byte{"ca.crt": []byte("theirs")}}
	h.create(t.Context(), foreign)
	h.runVelero("Restore", "hosted-all-but", "backupName: hosted-without-data, excludedResources: [kthreeshostedcontrolplanes]")
	assert.Empty(t, h.secret(h.name+"-token").OwnerReferences)
	h.awaitRefusal()
	h.runVelero("Restore", "hosted-control-plane", "backupName: hosted-without-data, includedResources: [kthreeshostedcontrolplanes]")
	h.awaitCondition(controlplanev1.CertificatesAvailableCondition, controlplanev1.ForeignSecretReason)
	h.awaitCondition(controlplanev1.AvailableCondition, controlplanev1.DataLostReason)
	h.scaleServers(0)
	assert.NoFileExists(t, filepath.Join(h.volumeDir(), "state.db"), "K3s never started")
	h.kubectl("delete", "pvc", h.claimName())
	h.runVelero("Restore", "hosted-volume", "backupName: hosted-with-data, includedResources: [persistentvolumeclaims, persistentvolumes]")
	h.scaleServers(1)
	h.awaitHeartbeats()
	assert.Equal(t, foreign.ResourceVersion, h.secret(foreign.Name).ResourceVersion, "the foreign Secret is untouched")
	h.kubectl("delete", "secret", foreign.Name)
	h.awaitKeys(keys)
	h.awaitSettled(1, 1)
	assert.Equal(t, uid, h.clusterUID())
	second.Stop()

	// The usual case: one restore in Velero's own order, with the volume.
	h.hostAt(third)
	h.runVelero("Restore", "hosted-everything", "backupName: hosted-with-data")
	h.awaitKeys(keys)
	h.awaitSettled(1, 1)
	h.awaitHeartbeats()
	assert.Equal(t, uid, h.clusterUID())
	assert.Equal(t, workers, h.workers())
	h.scaleWorkers(2)
	h.awaitSettled(1, 2)
	h.requireNothingLeft(h.volumeDir())
}

// runVelero runs a Backup or a Restore of the cluster's namespace. fields are further fields of its spec.
func (h *hostedCluster) runVelero(kind, name, fields string) {
	h.t.Helper()
	server, err := h.at.StartVelero(h.t.Context())
	require.NoError(h.t, err)
	defer server.Stop()
	// awaitPhase takes the object's name from the cluster's namespace.
	await := func(kind, name string) {
		(&cluster{t: h.t, at: h.at, name: h.name, namespace: name}).awaitPhase(h.at, kind)
	}
	if kind == "Restore" {
		await("Backup", "hosted-with-data")
		await("Backup", "hosted-without-data")
	}
	require.NoError(h.t, h.at.Apply(h.t.Context(), fmt.Appendf(nil,
		"---\n{apiVersion: velero.io/v1, kind: %s, metadata: {namespace: velero, name: %s}, spec: {includedNamespaces: [%s], %s}}", kind, name, h.namespace, fields)))
	await(kind, name)
}

// TestHosted_AMoveIsBlockedAndThenKeepsTheVolume follows the procedure in docs/hosted.md.
func TestHosted_AMoveIsBlockedAndThenKeepsTheVolume(t *testing.T) {
	parallelHeavy(t, 10)
	source, target := startManagement(t, 20, "hosted-source", withHostedOperator), startManagement(t, 21, "hosted-target", withHostedOperator)
	h := prepareHosted(t, source, "hosted-move").start(1, atAddress(2))
	h.awaitSettled(1, 1)
	h.awaitMovable()
	keys, uid, volume, pods := h.keys(), h.clusterUID(), h.volumeDir(), h.podUIDs()
	require.NoError(t, target.Client.Create(t.Context(), &corev1.Namespace{Name: h.namespace}))

	// clusterctl waits more than six minutes for a blocked move.
	_, err := source.Clusterctl(t.Context(), "move", "--namespace="+h.namespace, "--to-kubeconfig="+target.Kubeconfig)
	require.ErrorContains(t, err, "not ready to move")
	assert.Equal(t, pods, h.podUIDs())
	assert.True(t, *get(h.cluster, &clusterv1.Cluster{}).Spec.Paused, "clusterctl leaves the Cluster paused")

	h.annotate(controlplanev1.AllowMoveAnnotation)
	h.patch(get(h.cluster, &clusterv1.Cluster{}), `{"spec":{"paused":false}}`)
	h.move(target)
	h.at = source
	h.eventually("the source's server to stop", func(context.Context) error {
		if left := h.kubectl("get", "statefulsets,pods,services", "--output=name"); left != "" {
			return errors.New(left)
		}
		return nil
	})
	assert.Nil(t, getNamed(h.cluster, h.claimName(), &corev1.PersistentVolumeClaim{}).DeletionTimestamp)
	require.FileExists(t, filepath.Join(volume, "state.db"))

	h.hostAt(target)
	h.awaitCondition(controlplanev1.AvailableCondition, controlplanev1.DataLostReason)
	h.scaleServers(0)
	h.createClaim()
	h.copyFiles(volume, h.volumeDir())
	h.scaleServers(1)
	h.awaitSettled(1, 1)
	h.awaitHeartbeats()
	h.awaitKeys(keys)
	assert.Equal(t, uid, h.clusterUID())
	assert.Contains(t, h.controlPlane().Annotations, clusterctlv1.BlockMoveAnnotation, "the next move is blocked again")
}
