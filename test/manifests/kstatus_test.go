package manifests

import (
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/test/kstatus"
)

// Helm begins to wait before the operator has seen an object.
func TestCRDs_MakeKStatusWaitForTheFirstReconcile(t *testing.T) {
	t.Parallel()
	const (
		group   = "controlplane.cluster.x-k8s.io/"
		current = `{version: v1.36.3+k3s1, machineTemplate: {spec: {infrastructureRef: {apiGroup: a.io, kind: ATemplate, name: a}}}}`
		oldRef  = `{apiVersion: a.io/v1, kind: ATemplate, name: a}`
	)
	for _, tt := range []struct {
		apiVersion, kind, spec string
		want                   kstatus.Status
	}{
		{group + "v1beta4", "KThreesControlPlane", current, kstatus.InProgress},
		{group + "v1beta3", "KThreesControlPlane", current, kstatus.InProgress},
		{group + "v1beta2", "KThreesControlPlane", `{version: v1.36.3+k3s1, machineTemplate: {infrastructureRef: ` + oldRef + `}}`, kstatus.InProgress},
		{group + "v1beta1", "KThreesControlPlane", `{version: v1.36.3+k3s1, infrastructureTemplate: ` + oldRef + `}`, kstatus.InProgress},
		{group + "v1beta4", "KThreesHostedControlPlane", `{version: v1.36.3+k3s1}`, kstatus.InProgress},
		{"infrastructure.cluster.x-k8s.io/v1alpha1", "KThreesSSHHost", `{pool: a, address: a, secretName: a}`, kstatus.InProgress},
		{"infrastructure.cluster.x-k8s.io/v1alpha1", "KThreesSSHCluster", `{}`, kstatus.Current},
	} {
		t.Run(tt.kind+" "+tt.apiVersion, func(t *testing.T) {
			namespace := env.Namespace(t)
			// The second apply shows that the default has no owner, and is not a change.
			for range 2 {
				object := &unstructured.Unstructured{}
				require.NoError(t, yaml.Unmarshal([]byte("{apiVersion: "+tt.apiVersion+", kind: "+tt.kind+", spec: "+tt.spec+"}"), object))
				object.SetNamespace(namespace)
				object.SetName("a")
				require.NoError(t, env.Client.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(object), client.FieldOwner("helm")))
				env.Refresh(t, object)
				kstatus.Require(t, object, tt.want, "")
				require.EqualValues(t, 1, object.GetGeneration())
				require.NotContains(t, toJSON(t, object.Object["metadata"]), "observedGeneration")
			}
		})
	}
}
