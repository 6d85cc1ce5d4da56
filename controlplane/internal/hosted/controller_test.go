package hosted

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestReconcile_KeepsMemoryOnlyForControlPlanesOfItsShard(t *testing.T) {
	scheme := runtime.NewScheme()
	require.NoError(t, errors.Join(controlplanev1.AddToScheme(scheme), clusterv1.AddToScheme(scheme)))
	for label, want := range map[string]bool{"a": true, "b": false} {
		controlPlane := &controlplanev1.KThreesHostedControlPlane{
			Namespace: "default", Name: "c", Labels: map[string]string{clusterv1.WatchLabel: label},
		}
		key := client.ObjectKeyFromObject(controlPlane)
		r := &Reconciler{Client: fake.NewClientBuilder().WithScheme(scheme).WithObjects(controlPlane).Build(), WatchFilterValue: "a"}
		r.memories.Of(&clusterv1.Cluster{}, controlPlane)

		_, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: key})

		require.NoError(t, err)
		assert.Equal(t, want, r.memories.Drop(key), "label %s", label)
	}
}

func TestReconcile_ReportsAMissingClusterDuringDeletion(t *testing.T) {
	scheme := runtime.NewScheme()
	require.NoError(t, errors.Join(controlplanev1.AddToScheme(scheme), clusterv1.AddToScheme(scheme)))
	controlPlane := &controlplanev1.KThreesHostedControlPlane{
		Namespace: "default", Name: "c", Labels: map[string]string{clusterv1.ClusterNameLabel: "gone"},
		DeletionTimestamp: new(metav1.Now()), Finalizers: []string{controlplanev1.Finalizer},
		OwnerReferences: []metav1.OwnerReference{{APIVersion: clusterv1.GroupVersion.String(), Kind: clusterv1.ClusterKind, Name: "gone"}},
	}
	recorder := events.NewFakeRecorder(1)
	r := &Reconciler{Client: fake.NewClientBuilder().WithScheme(scheme).WithObjects(controlPlane).Build(), Recorder: recorder}

	_, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(controlPlane)})

	require.NoError(t, err)
	require.Len(t, recorder.Events, 1)
	assert.Contains(t, <-recorder.Events, "Warning ClusterMissing The servers cannot be deleted because Cluster gone does not exist")
}
