package integration

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cluster-api/util/test/builder"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
)

var (
	// veleroOrder is the order in which Velero restores the kinds of a hosted cluster. The control plane comes last.
	veleroOrder = []string{
		"PersistentVolumeClaim", "Secret", "Pod", "Service", "Cluster", builder.GenericInfrastructureClusterKind, "NetworkPolicy",
		"PodDisruptionBudget", "StatefulSet", controlplanev1.KThreesHostedControlPlaneKind,
	}

	// controlPlaneFirst lets the operator act before any Secret, and start a server before the claim, is restored.
	controlPlaneFirst = []string{
		controlplanev1.KThreesHostedControlPlaneKind, builder.GenericInfrastructureClusterKind, "Cluster", "Secret", "StatefulSet", "Service",
		"Pod", "NetworkPolicy", "PodDisruptionBudget", "PersistentVolumeClaim",
	}
)

// onlyKinds returns the objects of the given kinds, in the order of the kinds.
func onlyKinds(objects []*unstructured.Unstructured, kinds ...string) (selected []*unstructured.Unstructured) {
	for _, kind := range kinds {
		for _, object := range objects {
			if object.GetKind() == kind {
				selected = append(selected, object)
			}
		}
	}
	return selected
}

// veleroBackup returns the objects that Velero would restore, in their order. Each claim keeps its volume, and so its data.
func (h *hostedCluster) veleroBackup(order []string) []*unstructured.Unstructured {
	return mapped(onlyKinds(h.backup(), order...), func(object *unstructured.Unstructured) *unstructured.Unstructured {
		if object.GetLabels()["velero.io/exclude-from-backup"] == "true" {
			return nil
		}
		restored := velero(object)
		unstructured.RemoveNestedField(restored.Object, "spec", "nodeName")
		removeAllocations(h, restored)
		return restored
	})
}

// removeAllocations removes a Service's cluster IPs and node ports, which the API server may have given to a different Service.
func removeAllocations(tb testing.TB, service *unstructured.Unstructured) {
	tb.Helper()
	unstructured.RemoveNestedField(service.Object, "spec", "clusterIP")
	unstructured.RemoveNestedField(service.Object, "spec", "clusterIPs")
	if ports, found, _ := unstructured.NestedSlice(service.Object, "spec", "ports"); found {
		for _, port := range ports {
			delete(port.(map[string]any), "nodePort")
		}
		require.NoError(tb, unstructured.SetNestedSlice(service.Object, ports, "spec", "ports"))
	}
}

// withoutClaim removes the claim from a backup.
func withoutClaim(object *unstructured.Unstructured) *unstructured.Unstructured {
	if object.GetKind() == "PersistentVolumeClaim" {
		return nil
	}
	return object
}

// withEmptyVolume makes the claim in a backup get a new volume.
func withEmptyVolume(object *unstructured.Unstructured) *unstructured.Unstructured {
	unstructured.RemoveNestedField(object.Object, "spec", "volumeName")
	return object
}

// withoutRecord removes both copies of the initialization record from a backup.
func (h *hostedCluster) withoutRecord(object *unstructured.Unstructured) *unstructured.Unstructured {
	if object.GetName() == h.name+"-k3s-records" {
		return nil
	}
	unstructured.RemoveNestedField(object.Object, "metadata", "annotations", controlplanev1.InitializedAnnotation)
	return object
}

// restoreAfterLoss deletes all objects and creates those of a backup. The operator and the node take a step after each kind.
func (h *hostedCluster) restoreAfterLoss(objects []*unstructured.Unstructured) {
	h.Helper()
	h.setPaused(true)
	h.node.powerOff()
	h.awaitRemaining(h.deleteObjects)
	h.process.die()
	h.awaitNextSecond()
	owners := 0
	for i, object := range objects {
		h.restoreOne(object)
		if kind := object.GetKind(); kind == "Cluster" || kind == controlplanev1.KThreesHostedControlPlaneKind {
			if owners++; owners == 2 {
				h.awaitOwner()
				h.stepFor(3, h.step)
			}
		}
		if i+1 == len(objects) || objects[i+1].GetKind() != object.GetKind() {
			h.step()
		}
	}
}

// requireRestored waits for the servers, and checks that the control plane owns its objects again.
func (h *hostedCluster) requireRestored() {
	h.Helper()
	h.settle("the restored cluster")
	require.Equal(h, h.workers.uid, h.record().ClusterUID)
	cp := h.controlPlane()
	for _, object := range onlyKinds(h.backup(), "Secret", "StatefulSet", "Service", "NetworkPolicy", "PodDisruptionBudget") {
		outlivesIt := object.GetKind() == "NetworkPolicy" || slices.Contains(hostedserver.SecretNames(h.name), object.GetName())
		require.Equalf(h, !outlivesIt, metav1.IsControlledBy(object, cp), "the control plane controls %s %s", object.GetKind(), object.GetName())
	}
	h.requireAtRest()
}

func TestHostedRestore_KeepsKeysAndData(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change     []func(*hostedManifest)
		exhaustive bool
	}{"SQLite": {}, "external datastore": {[]func(*hostedManifest){withDatabase(2)}, true}} {
		t.Run(name, func(t *testing.T) {
			skipUnlessThorough(t, tc.exhaustive)
			t.Parallel()
			h := runningHostedCluster(t, tc.change...)
			for _, order := range [][]string{veleroOrder, controlPlaneFirst} {
				h.restoreAfterLoss(h.veleroBackup(order))
				h.requireRestored()
			}
			for seed := range uint64(thoroughness(t) - 1) { //nolint:gosec // The thoroughness is positive.
				objects := h.veleroBackup(veleroOrder)
				rand.New(rand.NewPCG(seed, 0)).Shuffle(len(objects), func(i, j int) { objects[i], objects[j] = objects[j], objects[i] }) //nolint:gosec // A test order.
				h.restoreAfterLoss(objects)
				h.requireRestored()
			}
		})
	}
}

func TestHostedRestore_WithoutDataStartsNoEmptyCluster(t *testing.T) {
	t.Parallel()
	h := runningHostedCluster(t)
	h.restoreAfterLoss(mapped(h.veleroBackup(veleroOrder), withoutClaim))
	h.requireDataLost()
	require.Empty(t, list(h.fixture, &corev1.PersistentVolumeClaimList{}).Items)
	h.initializeAgain()
	if thoroughness(t) == 1 {
		return
	}

	// Only the claim shows that this cluster is not new.
	objects := h.veleroBackup(slices.DeleteFunc(slices.Clone(veleroOrder), func(kind string) bool { return kind == "Pod" || kind == "StatefulSet" }))
	h.restoreAfterLoss(mapped(mapped(objects, withEmptyVolume), h.withoutRecord))
	h.requireDataLost()
	h.initializeAgain()
}

// The client that restores an object becomes a manager of its fields, so server-side apply alone no longer removes them.
func TestHostedRestore_RemovedSettingsTakeEffect(t *testing.T) {
	skipUnlessThorough(t, true)
	t.Parallel()
	h := newHostedCluster(t, func(m *hostedManifest) {
		m.Spec.NodeSelector = map[string]string{"pool": "previous"}
		m.Spec.Service.Annotations = map[string]string{"balancer.test/pool": "previous"}
	})
	h.podOptions.ServiceAnnotations = []string{"*"}
	h.settle("the initialization")
	h.restoreAfterLoss(h.veleroBackup(veleroOrder))
	h.requireRestored()

	h.requireRollingRestart(func() {
		h.change(func(cp *controlplanev1.KThreesHostedControlPlane) {
			cp.Spec.NodeSelector, cp.Spec.Service = nil, controlplanev1.HostedServiceSpec{}
		})
	})
	assert.Empty(t, h.node.running()[0].pod.Spec.NodeSelector)
	assert.Empty(t, list(h.fixture, &corev1.ServiceList{}).Items[0].Annotations)
}

// The original cluster finishes its initialization after the backup, so workers may trust its CAs.
func TestHostedRestore_FromTheInitializationDoesNotSeedAgain(t *testing.T) {
	t.Parallel()
	h := newHostedCluster(t)
	h.awaitSeeding()
	objects := h.veleroBackup(veleroOrder)
	h.settle("the initialization")

	if thoroughness(t) > 1 {
		h.restoreAfterLoss(objects)
		h.requireRestored()
		assert.Nil(t, volumeAt(h.node.running()[0].pod, "/seed"))
	}
	h.restoreAfterLoss(mapped(objects, withEmptyVolume))
	h.requireDataLost()
}
