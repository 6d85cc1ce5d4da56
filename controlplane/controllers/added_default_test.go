package controllers

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/tier"
)

// specPaths locates the KThreesConfigSpec schema in each of the two CRDs.
var specPaths = []struct{ crd, path string }{
	{"kthreesconfigs." + bootstrapv1.GroupVersion.Group, "/properties/spec"},
	{"kthreescontrolplanes." + controlplanev1.GroupVersion.Group, "/properties/spec/properties/kthreesConfigSpec"},
}

// A new release may add a default to its CRDs while servers exist.
func TestReconcile_NewCRDDefaultReplacesNoMachine(t *testing.T) {
	tier.Extended(t)
	cases := []struct {
		name string
		crds []int
	}{
		{name: "both providers are upgraded", crds: []int{0, 1}},
		{name: "the bootstrap provider is upgraded first", crds: []int{0}},
		{name: "the control plane provider is upgraded first", crds: []int{1}},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			f := newFixture(t, func(cp *controlplanev1.KThreesControlPlane) {
				cp.Spec.KThreesConfigSpec.ServerConfig.TLSSan = []string{"a"}
			})
			f.run(t, 3)
			require.True(t, conditions.IsTrue(&f.listMachines(t)[0], controlplanev1.MachineUpToDateCondition))
			for _, i := range tc.crds {
				addDefaultToCRD(t, i)
			}
			f.awaitDefault(t, tc.crds)

			f.run(t, 2)
			machines := f.listMachines(t)
			require.Len(t, machines, 1)
			assert.True(t, conditions.IsTrue(&machines[0], controlplanev1.MachineUpToDateCondition),
				conditions.GetMessage(&machines[0], controlplanev1.MachineUpToDateCondition))
			assert.True(t, conditions.IsFalse(f.controlPlane, controlplanev1.RollingOutCondition))

			before := f.controlPlane.DeepCopy()
			f.controlPlane.Spec.KThreesConfigSpec.ServerConfig.TLSSan = []string{"b"}
			require.NoError(t, env.Client.Patch(context.Background(), f.controlPlane, client.MergeFrom(before)))
			f.run(t, 1)
			assert.True(t, conditions.IsTrue(f.controlPlane, controlplanev1.RollingOutCondition), "a real change starts a rollout")
		})
	}
}

// addDefaultToCRD adds a default for clusterDomain to the CRD specPaths[i] until the test ends.
func addDefaultToCRD(t *testing.T, i int) {
	t.Helper()
	crd := &apiextensionsv1.CustomResourceDefinition{}
	require.NoError(t, env.Client.Get(context.Background(), client.ObjectKey{Name: specPaths[i].crd}, crd))
	version := slices.IndexFunc(crd.Spec.Versions, func(v apiextensionsv1.CustomResourceDefinitionVersion) bool { return v.Storage })
	patch := func(operation string) {
		patch := fmt.Sprintf(`[{"op":%q,"path":"/spec/versions/%d/schema/openAPIV3Schema%s/properties/serverConfig/properties/clusterDomain/default",`+
			`"value":"cluster.local"}]`, operation, version, specPaths[i].path)
		require.NoError(t, env.Client.Patch(context.Background(), crd, client.RawPatch(types.JSONPatchType, []byte(patch))))
	}
	patch("add")
	t.Cleanup(func() { patch("remove") })
}

// awaitDefault waits until the API server applies the default to objects of the given CRDs, and to no others.
func (f *fixture) awaitDefault(t *testing.T, crds []int) {
	t.Helper()
	ctx := context.Background()
	wants := func(i int) string {
		if slices.Contains(crds, i) {
			return "cluster.local"
		}
		return ""
	}
	require.Eventually(t, func() bool {
		config := &bootstrapv1.KThreesConfig{}
		require.NoError(t, env.Client.Get(ctx, client.ObjectKeyFromObject(&f.listMachines(t)[0]), config))
		require.NoError(t, env.Client.Get(ctx, client.ObjectKeyFromObject(f.controlPlane), f.controlPlane))
		return config.Spec.ServerConfig.ClusterDomain == wants(0) && f.controlPlane.Spec.KThreesConfigSpec.ServerConfig.ClusterDomain == wants(1)
	}, time.Minute, 50*time.Millisecond)
}
