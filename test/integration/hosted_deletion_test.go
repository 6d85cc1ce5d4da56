package integration

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cluster-api/util/test/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// stepConfined is a step that fails if a Pod exists without the NetworkPolicy.
func (h *hostedCluster) stepConfined() {
	h.Helper()
	// The policy is read first, because it is deleted last.
	if len(list(h.fixture, &networkingv1.NetworkPolicyList{}).Items) == 0 {
		require.Empty(h, list(h.fixture, &corev1.PodList{}).Items, "Pods without their NetworkPolicy")
	}
	h.step()
}

// Argo CD deletes with foreground propagation.
func TestHosted_AForegroundDeletionDoesNotWaitForWorkersWithoutServers(t *testing.T) {
	t.Parallel()
	h := runningHostedCluster(t)
	cp := h.controlPlane()
	h.addWorker(h.name + "-worker")
	require.NoError(t, h.env.Client.Delete(background, cp, client.PropagationPolicy(metav1.DeletePropagationForeground)))
	h.await("the deletion of the control plane", h.stepConfined, func() error { return errorUnlessGone(cp) })
}

func TestHosted_DeletingOnlyTheControlPlaneKeepsTheDataAndItsKeys(t *testing.T) {
	t.Parallel()
	for _, propagation := range []metav1.DeletionPropagation{metav1.DeletePropagationForeground, metav1.DeletePropagationBackground} {
		t.Run(string(propagation), func(t *testing.T) {
			skipUnlessThorough(t, propagation == metav1.DeletePropagationBackground)
			t.Parallel()
			h := runningHostedCluster(t)
			cp, data := h.controlPlane(), h.store()
			h.ownLikeV061(cp)
			h.step()
			keys := h.readSecrets()

			require.NoError(t, h.env.Client.Delete(background, cp, client.PropagationPolicy(propagation)))
			if propagation == metav1.DeletePropagationForeground {
				// The garbage collector acts while the operator is down.
				h.awaitNoControllers()
			}
			h.await("the deletion of the control plane", h.stepConfined, func() error { return errorUnlessGone(cp.DeepCopy()) })
			h.awaitNoControllers()
			require.True(t, assert.ObjectsAreEqual(keys, h.readSecrets()), "the token and the CAs, including the root CA")

			h.env.Create(t, &controlplanev1.KThreesHostedControlPlane{ObjectMeta: h.metaOf(hostedName), Spec: cp.Spec})
			h.settle("the servers with the same keys")
			assert.Same(t, data, h.store())

			require.NoError(t, h.env.Client.Delete(background, h.cluster(), client.PropagationPolicy(propagation)))
			h.awaitRemaining(h.stepConfined)
		})
	}
}

// ownLikeV061 makes the control plane the controller of the NetworkPolicy and the copies.
func (h *hostedCluster) ownLikeV061(cp *controlplanev1.KThreesHostedControlPlane) {
	h.Helper()
	for _, object := range []client.Object{
		&networkingv1.NetworkPolicy{ObjectMeta: h.metaOf(hostedName)},
		&corev1.Secret{ObjectMeta: h.metaOf(h.name + "-hosted-config")}, &corev1.Secret{ObjectMeta: h.metaOf(h.name + "-hosted-seed")},
	} {
		h.env.Refresh(h, object)
		object.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(cp, hostedKinds[0])})
		require.NoError(h, h.env.Client.Update(background, object))
	}
}

// The keys are restored by hand, and the manifests come from Git. Surviving workers would trust an empty cluster with those keys.
func TestHostedRestore_KeysWithoutTheRecordStartNoEmptyCluster(t *testing.T) {
	t.Parallel()
	h := runningHostedCluster(t)
	objects := h.veleroBackup([]string{"Secret", "Cluster", builder.GenericInfrastructureClusterKind, controlplanev1.KThreesHostedControlPlaneKind})
	h.restoreAfterLoss(mapped(mapped(objects, h.withoutRecord), func(object *unstructured.Unstructured) *unstructured.Unstructured {
		if object.GetKind() == "Secret" && !h.isKept(object.GetName()) {
			return nil
		}
		return object
	}))
	h.requireDataLost()

	// The operator has adopted the keys by now, and a new process must still recognize them.
	h.process.die()
	h.stepFor(3, h.step)
	h.requireDataLost()
	require.Empty(t, list(h.fixture, &corev1.PersistentVolumeClaimList{}).Items)
	h.initializeAgain()
}

func TestHosted_RecoverySecretReopensTheDatastoreOfADeletedCluster(t *testing.T) {
	t.Parallel()
	h := runningHostedCluster(t, withDatabase(1))
	kept, data := h.awaitRecoverySecret(h.step), h.store()
	manifest := mapped(onlyKinds(h.backup(), "Cluster", builder.GenericInfrastructureClusterKind, controlplanev1.KThreesHostedControlPlaneKind), velero)
	require.NoError(t, h.env.Client.Delete(background, h.cluster()))
	h.awaitRemaining(h.step, "Secret "+kept.Name)

	h.recreateSecrets(kept)
	for _, object := range manifest {
		object.SetAnnotations(nil)
		h.restoreOne(object)
	}
	h.settle("the servers with the kept keys")
	assert.Same(t, data, h.store())
}
