package up

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/envtest"
)

// The test is not parallel, because each "up" replaces the policy.
func TestPolicy_RefusesOnlyTheDestructionOfTheOwnCluster(t *testing.T) {
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	own := &clusterv1.Cluster{}
	require.NoError(t, env.Client.Get(t.Context(), s.key("lab"), own))
	controlPlane := s.controlPlane()
	require.NoError(t, mergePatch(t.Context(), env.Client, controlPlane, `{"metadata":{"labels":{%q:"lab"}}}`, clusterv1.ClusterNameLabel))
	dryRun := client.NewDryRunClient(env.Client)
	require.Eventually(t, func() bool { return dryRun.Delete(t.Context(), own) != nil }, time.Minute, 20*time.Millisecond)

	namespace := func(name string) client.Object { return &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}} }
	crd := func(name string) client.Object {
		return &apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{Name: name}}
	}
	for _, object := range []client.Object{own, controlPlane, namespace(s.namespace), crd("clusters.cluster.x-k8s.io")} {
		require.ErrorContains(t, dryRun.Delete(t.Context(), object), "clusterctl k3s down", object.GetName())
	}
	require.ErrorContains(t, dryRun.DeleteAllOf(t.Context(), own, client.InNamespace(s.namespace)), "clusterctl k3s down")
	const restore = `{"spec":{"restore":{"snapshot":"/srv/a","requestedAt":"2027-01-01T00:00:00Z"}}}`
	require.ErrorContains(t, mergePatch(t.Context(), dryRun, controlPlane, restore), "clusterctl k3s up --snapshot")

	neighbor, namesake := envtest.Cluster(s.namespace, "shop"), envtest.Cluster(env.Namespace(t), "lab")
	env.Create(t, neighbor, namesake)
	other := envtest.ControlPlane(neighbor)
	env.Create(t, other)
	require.NoError(t, mergePatch(t.Context(), dryRun, other, restore))
	require.NoError(t, mergePatch(t.Context(), dryRun, controlPlane, `{"spec":{"replicas":3}}`))
	for _, moved := range []client.Object{own, controlPlane} {
		require.NoError(t, mergePatch(t.Context(), env.Client, moved, `{"metadata":{"annotations":{%q:""}}}`, clusterctlv1.DeleteForMoveAnnotation))
	}
	for _, object := range []client.Object{own, controlPlane, neighbor, namesake, other, namespace(namesake.Namespace), crd("machinepools.cluster.x-k8s.io")} {
		assert.NoError(t, dryRun.Delete(t.Context(), object), object.GetName())
	}
}
