package integration

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
)

// recordAnnotation stands for the annotation with the initialization record in a list of the suffixes of lost Secrets.
const recordAnnotation = "the record"

// lose deletes Secrets by their suffixes, and the record.
func (h *hostedCluster) lose(suffixes ...string) {
	h.Helper()
	for _, suffix := range suffixes {
		if suffix != recordAnnotation {
			h.delete(&corev1.Secret{ObjectMeta: h.metaOf(h.name + suffix)})
			continue
		}
		h.change(func(cp *controlplanev1.KThreesHostedControlPlane) {
			delete(cp.Annotations, controlplanev1.InitializedAnnotation)
			delete(cp.Annotations, controlplanev1.RecordsRevisionAnnotation)
		})
	}
}

// record returns the initialization record, which is empty if it is missing.
func (h *hostedCluster) record() initialization.Record {
	h.Helper()
	record, err := initialization.Decode(h.controlPlane())
	require.NoError(h, err)
	if record == nil {
		return initialization.Record{}
	}
	return *record
}

func TestHosted_RepairsLostSecretsWithoutARestart(t *testing.T) {
	t.Parallel()
	h := runningHostedCluster(t)
	cas := []string{"-ca", "-cca", "-etcd", "-etcd-peer", "-proxy", "-sa"}
	repairs := func(suffixes ...string) {
		t.Helper()
		secrets, record := h.allSecrets(), h.record()
		h.lose(suffixes...)
		h.await("the repair of "+strings.Join(suffixes, ", "), h.step, func() error {
			if found := h.allSecrets(); len(found) != len(secrets) || !h.record().Served {
				return fmt.Errorf("the Secrets are %v; conditions: %s", slices.Sorted(maps.Keys(found)), hostedSummary(h.controlPlane()))
			}
			return h.settled()
		})
		for _, name := range []string{h.name + "-hosted-config", h.name + "-hosted-seed"} {
			require.Truef(t, maps.EqualFunc(secrets[name], h.allSecrets()[name], slices.Equal), "the data of Secret %s changed", name)
		}
		require.Equal(t, record.ClusterUID, h.record().ClusterUID)
		require.Equal(t, record.Certificates, h.record().Certificates)
	}
	assert.Empty(t, h.restartsDuring(func() {
		for _, suffix := range append([]string{"-token", "-kubeconfig", "-hosted-config", "-hosted-seed", "-k3s-records", recordAnnotation}, cas...) {
			repairs(suffix)
		}
		repairs("-token", "-hosted-config")
		repairs("-token", "-snapshot-tokens")
		repairs("-hosted-config", "-hosted-seed", "-kubeconfig")
		repairs(append([]string{"-token", "-kubeconfig"}, cas...)...)
		repairs(recordAnnotation, "-k3s-records")
		repairs(recordAnnotation, "-k3s-records", "-token", "-ca")
		h.delete(&appsv1.StatefulSet{ObjectMeta: h.metaOf(hostedName)})
	}))
	h.await("the garbage collector", h.stepNode, h.noServerRuns)
	h.settle("a new StatefulSet")

	h.rotateCAs()
	repairs(cas...)
	repairs(append([]string{caCopy}, cas...)...)

	// No copy of this CA is left, but the servers have it in their datastore.
	h.lose("-cca", "-hosted-seed", caCopy)
	h.awaitReason(controlplanev1.CertificatesAvailableCondition, controlplanev1.CertificatesLostReason)
	assert.Empty(t, h.restartsDuring(func() { h.stepFor(3, h.step) }))
	assert.NotContains(t, h.allSecrets(), h.name+"-cca")
	h.env.Create(t, &corev1.Secret{ObjectMeta: h.metaOf(h.name + "-cca"), Type: clusterv1.ClusterSecretType, Data: h.secrets[h.name+"-cca"]})
	h.settle("the CA from a backup")
}

func (h *hostedCluster) noServerRuns() error {
	if len(h.node.sandboxes) > 0 {
		return errors.New("the node still has a Pod")
	}
	return nil
}

// awaitSeeding waits until the Pod that has the CAs mounted is ready. The operator has not seen that yet.
func (h *hostedCluster) awaitSeeding() {
	h.Helper()
	h.await("the seeding server", h.step, func() error {
		if running := h.node.running(); len(running) == 0 || !running[0].ready {
			return errors.New("no server is ready")
		}
		return nil
	})
	require.NotNil(h, volumeAt(h.node.running()[0].pod, "/seed"))
}

func TestHosted_FinishesTheInitializationAfterALoss(t *testing.T) {
	skipUnlessThorough(t, true)
	t.Parallel()
	t.Run("the record, while seeding", func(t *testing.T) {
		t.Parallel()
		h := newHostedCluster(t)
		h.awaitSeeding()
		uid := h.store().read().uid
		h.lose(recordAnnotation, "-k3s-records")
		h.settle("the initialization")
		assert.Equal(t, uid, h.record().ClusterUID)
	})
	t.Run("the token, before it has a copy", func(t *testing.T) {
		t.Parallel()
		h := newHostedCluster(t)
		h.node.ingress = func(int) *corev1.LoadBalancerIngress { return nil }
		h.awaitReason(controlplanev1.ResourcesReadyCondition, controlplanev1.WaitingForAddressReason)
		h.lose("-token")
		delete(h.secrets, h.name+"-token") // No server has used it, so it may be replaced.
		h.node.ingress = ipIngress
		h.annotate(controlplanev1.AllowInitAnnotation)
		h.settle("the initialization")
	})
	t.Run("the data, in the first restart", func(t *testing.T) {
		t.Parallel()
		h := newHostedCluster(t)
		h.awaitSeeding()
		store := h.store()
		h.await("the end of the seeding server", h.step, func() error {
			if len(h.node.running()) > 0 {
				return errors.New("it is running")
			}
			return nil
		})
		store.write(storedCluster{})
		h.awaitReason(controlplanev1.AvailableCondition, controlplanev1.DataLostReason)
		require.False(t, h.workersMayJoin())
		h.initializeAgain()
	})
}

// initializeAgain lets the operator start an empty cluster with the same keys, and waits until it has.
func (h *hostedCluster) initializeAgain(afterAnnotating ...func()) {
	h.Helper()
	previous := h.workers
	h.workers.rootCA = ""
	h.annotate(controlplanev1.AllowInitAnnotation)
	for _, f := range afterAnnotating {
		f()
	}
	h.settle("the new cluster")
	h.workers.rootCA, h.workers.uid = h.node.running()[0].server.rootCA(), h.store().read().uid
	require.NotEqual(h, previous.uid, h.workers.uid)
	require.Equal(h, h.workers.uid, h.record().ClusterUID)
	require.NotContains(h, h.controlPlane().Annotations, controlplanev1.AllowInitAnnotation)
}

// requireDataLost checks that the loss of the data is reported, and that neither the node nor the operator hides it.
func (h *hostedCluster) requireDataLost() {
	h.Helper()
	h.stepFor(3, h.stepNode)
	h.awaitReason(controlplanev1.AvailableCondition, controlplanev1.DataLostReason)
	h.stepFor(3, h.step)
	require.Nil(h, h.node.endpoint.next(), "a server is ready")
}

func TestHosted_StartsNoEmptyClusterUnlessAllowed(t *testing.T) {
	t.Parallel()
	for name, change := range map[string][]func(*hostedManifest){"SQLite": nil, "external datastore": {withDatabase(2)}} {
		t.Run(name, func(t *testing.T) {
			// The tests of a deleted claim and of a restore without data also cover SQLite.
			skipUnlessThorough(t, change == nil)
			t.Parallel()
			h := runningHostedCluster(t, change...)
			store, replicas := h.store(), *h.controlPlane().Spec.Replicas
			saved, record := store.read(), h.record()

			assert.Empty(t, h.restartsDuring(func() {
				h.annotate(controlplanev1.AllowInitAnnotation)
				h.stepFor(2, h.step)
			}))
			require.NotContains(t, h.controlPlane().Annotations, controlplanev1.AllowInitAnnotation, "a healthy cluster drops the annotation")
			require.Equal(t, record, h.record())

			stopAndWrite := func(data storedCluster) {
				h.scale(0)
				h.await("the servers to stop", h.step, h.noServerRuns)
				store.write(data)
			}
			store.write(storedCluster{})
			h.requireDataLost()
			stopAndWrite(saved)
			h.scale(replicas)
			h.settle("the restored data")

			stopAndWrite(storedCluster{})
			h.initializeAgain(func() {
				h.stepFor(2, h.step)
				h.scale(replicas)
			})
			store.write(storedCluster{})
			h.requireDataLost()
		})
	}
}

func TestHosted_DoesNotCompleteTheDeletionOfItsClaim(t *testing.T) {
	t.Parallel()
	h := runningHostedCluster(t)
	pod := h.node.running()[0].pod
	h.delete(&corev1.PersistentVolumeClaim{ObjectMeta: h.metaOf(hostedClaim)})
	h.changeSetting()
	h.awaitReason(controlplanev1.ResourcesReadyCondition, controlplanev1.ClaimDeletingReason)
	for _, h.node.probesTimeOut = range []bool{false, true} {
		h.stepFor(5, h.step)
		require.Lenf(t, h.node.running(), 1, "running servers; probes time out: %t", h.node.probesTimeOut)
		require.Equal(t, pod.UID, h.node.running()[0].pod.UID)
	}
	h.node.probesTimeOut = false

	h.delete(pod)
	h.requireDataLost()
	require.Empty(t, list(h.fixture, &corev1.PersistentVolumeClaimList{}).Items)
	h.initializeAgain()
}
