package hosted

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

func TestReconcile_FromAStaleCacheLeavesTheCopiesToTheGarbageCollector(t *testing.T) {
	scheme := runtime.NewScheme()
	require.NoError(t, errors.Join(clientgoscheme.AddToScheme(scheme), controlplanev1.AddToScheme(scheme), clusterv1.AddToScheme(scheme)))
	deleting := metav1.ObjectMeta{
		Namespace: "default", Name: "c", UID: "uid", DeletionTimestamp: new(metav1.Now()), Finalizers: []string{controlplanev1.Finalizer},
	}
	controlPlane, cluster := &controlplanev1.KThreesHostedControlPlane{ObjectMeta: deleting}, &clusterv1.Cluster{ObjectMeta: deleting}
	cluster.Spec.ControlPlaneRef = clusterv1.ContractVersionedObjectReference{
		APIGroup: controlplanev1.GroupVersion.Group, Kind: "KThreesHostedControlPlane", Name: "c",
	}
	secret := &corev1.Secret{
		Namespace: "default", Name: hostedserver.ConfigSecretName("c"), Labels: map[string]string{controlplanev1.ManagedLabel: ""},
	}
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(cluster, controlPlane, secret).Build()
	r := &Reconciler{Client: c, APIReader: c}
	reconcile := func() error {
		known := facts{cluster: cluster, controlPlane: controlPlane.DeepCopy()}
		_, err := r.reconcile(t.Context(), &scope{facts: known, memory: r.memories.Of(cluster, controlPlane)})
		return err
	}

	require.NoError(t, reconcile())
	require.True(t, apierrors.IsNotFound(reconcile()), "the first reconcile removed the finalizer")

	require.NoError(t, c.Get(t.Context(), client.ObjectKeyFromObject(secret), secret))
	assert.True(t, metav1.IsControlledBy(secret, controlPlane))
}

func TestFindRestoredKey_IgnoresKeysThatACurrentOrPreviousClusterOwns(t *testing.T) {
	cluster := &clusterv1.Cluster{Namespace: "default", Name: "c", UID: "current"}
	previous := cluster.DeepCopy()
	previous.UID = "previous"
	for want, ownerSets := range map[string][][]metav1.OwnerReference{
		"c-token": {nil},
		"":        {{clustersecret.ClusterReference(cluster)}, {clustersecret.ClusterReference(previous)}},
	} {
		for _, owners := range ownerSets {
			secret := &corev1.Secret{
				Namespace: "default", Name: "c-token", Labels: map[string]string{controlplanev1.ManagedLabel: ""}, OwnerReferences: owners,
			}
			f := &facts{cluster: cluster, controlPlane: &controlplanev1.KThreesHostedControlPlane{}}
			found, err := f.findRestoredKey(t.Context(), fake.NewClientBuilder().WithObjects(secret).Build())
			require.NoError(t, err)
			assert.Equal(t, want, found, owners)
		}
	}
}
