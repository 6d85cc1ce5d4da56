package hosted

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestReconcile_KeepsMemoryOnlyForControlPlanesOfItsShard(t *testing.T) {
	scheme := runtime.NewScheme()
	require.NoError(t, controlplanev1.AddToScheme(scheme))
	for label, want := range map[string]bool{"a": true, "b": false} {
		controlPlane := &controlplanev1.KThreesHostedControlPlane{
			ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "c", Labels: map[string]string{clusterv1.WatchLabel: label}},
		}
		key := client.ObjectKeyFromObject(controlPlane)
		r := &Reconciler{Client: fake.NewClientBuilder().WithScheme(scheme).WithObjects(controlPlane).Build(), WatchFilterValue: "a"}
		r.memories.Store(key, &memory{})

		_, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: key})

		require.NoError(t, err)
		_, kept := r.memories.Load(key)
		assert.Equal(t, want, kept, "label %s", label)
	}
}
