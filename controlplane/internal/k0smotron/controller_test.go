package k0smotron

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"
)

func TestReconcile_ReleasesAMachineOnlyIfItsOwnHostIsCleaned(t *testing.T) {
	const group, own = "infrastructure.cluster.x-k8s.io", `{address: "fd00::1", port: 22, providerID: "remote-machine://fd00::1:22"}`
	scheme := runtime.NewScheme()
	require.NoError(t, clusterv1.AddToScheme(scheme))
	require.NoError(t, apiextensionsv1.AddToScheme(scheme))
	for name, tc := range map[string]struct {
		spec, reason string
		deletedFor   time.Duration
	}{
		"its own host":        {spec: own},
		"a running cleanup":   {spec: own, deletedFor: time.Minute},
		"a failed bootstrap":  {spec: `{address: a, port: 22}`},
		"a running bootstrap": {spec: `{address: a, port: 22}`, deletedFor: 20 * time.Minute},
		"a different host":    {spec: `{address: a, port: 22, providerID: "remote-machine://b:22"}`, reason: wrongHostReason},
		"a different port":    {spec: `{address: a, port: 2201, providerID: "remote-machine://a:2202"}`, reason: wrongHostReason},
		"no host":             {spec: `{pool: a}`, deletedFor: time.Second, reason: noHostReason},
		"a stuck cleanup":     {spec: own, deletedFor: time.Hour, reason: cleanupOverdueReason},
	} {
		t.Run(name, func(t *testing.T) {
			machine := &clusterv1.Machine{Namespace: "ns", Name: "m", Finalizers: []string{clusterv1.MachineFinalizer}}
			machine.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{APIGroup: group, Kind: Kind, Name: "r"}
			remote := &unstructured.Unstructured{}
			manifest := `{apiVersion: ` + group + `/v1beta2, kind: RemoteMachine, metadata: {namespace: ns, name: r, finalizers: [a]}, spec: ` + tc.spec + `}`
			require.NoError(t, yaml.Unmarshal([]byte(manifest), remote))
			if tc.deletedFor > 0 {
				remote.SetDeletionTimestamp(new(metav1.NewTime(time.Now().Add(-tc.deletedFor))))
			}
			crd := &apiextensionsv1.CustomResourceDefinition{
				Name: "remotemachines." + group, Labels: map[string]string{"cluster.x-k8s.io/v1beta2": "v1beta2"},
			}
			c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(machine, remote, crd).WithStatusSubresource(machine).Build()
			reconcile := func() (resourceVersion string) {
				_, err := (&Reconciler{Client: c, APIReader: c}).Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(machine)})
				require.NoError(t, err)
				require.NoError(t, c.Get(t.Context(), client.ObjectKeyFromObject(machine), machine))
				return machine.ResourceVersion
			}

			written := reconcile()
			assert.Equal(t, written, reconcile())
			assert.Contains(t, machine.Annotations, clusterctlv1.BlockMoveAnnotation)

			require.NoError(t, c.Delete(t.Context(), machine))
			written = reconcile()
			assert.Equal(t, written, reconcile())
			assert.Equal(t, tc.reason, conditions.GetReason(machine, BlockedCondition))
			assert.Equal(t, tc.reason != "", metav1.HasAnnotation(machine.ObjectMeta, hook))
		})
	}
}
