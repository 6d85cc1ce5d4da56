package clusterindex

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/envtest"
)

var env *envtest.Env

func TestMain(m *testing.M) { envtest.Main(m, &env, envtest.Shared()) }

// spy records the field selector of the last List.
type spy struct {
	client.Client
	fields string
}

func (s *spy) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	s.fields = ""
	if selector := (&client.ListOptions{}).ApplyOptions(opts).FieldSelector; selector != nil {
		s.fields = selector.String()
	}
	return s.Client.List(ctx, list, opts...)
}

// newFleet creates the clusters a and b, each with a server and a worker, and returns a running cache of their namespace and of
// another namespace with the same objects.
func newFleet(t *testing.T) (namespace string, informers cache.Cache, cached client.Client) {
	for range 2 {
		namespace = env.Namespace(t)
		for _, name := range []string{"a", "b"} {
			cluster := envtest.Cluster(namespace, name)
			env.Create(t, envtest.Machine(cluster, name+"-worker"), envtest.Machine(cluster, name+"-server", func(m *clusterv1.Machine) {
				m.Labels[clusterv1.MachineControlPlaneLabel] = ""
			}))
		}
	}
	informers, err := cache.New(env.Config, cache.Options{Scheme: env.Scheme})
	require.NoError(t, err)
	go func() { assert.NoError(t, informers.Start(t.Context())) }()
	require.True(t, informers.WaitForCacheSync(t.Context()))
	cached, err = client.New(env.Config, client.Options{Scheme: env.Scheme, Cache: &client.CacheOptions{Reader: informers, Unstructured: true}})
	require.NoError(t, err)
	return namespace, informers, cached
}

func names(t *testing.T, c client.Client, list client.ObjectList, opts ...client.ListOption) (found []string) {
	t.Helper()
	require.NoError(t, c.List(t.Context(), list, opts...))
	require.NoError(t, meta.EachListItem(list, func(item runtime.Object) error {
		found = append(found, item.(client.Object).GetName())
		return nil
	}))
	return found
}

func TestList_UsesTheIndexForOneCluster(t *testing.T) {
	namespace, informers, cached := newFleet(t)
	ofA, servers := client.MatchingLabels{clusterv1.ClusterNameLabel: "a"}, client.HasLabels{clusterv1.MachineControlPlaneLabel}
	for name, tc := range map[string]struct {
		opts   []client.ListOption
		fields string
		want   []string
	}{
		"a cluster":        {[]client.ListOption{ofA}, field + "=a", []string{"a-server", "a-worker"}},
		"its servers":      {[]client.ListOption{ofA, servers}, field + "=a/servers", []string{"a-server"}},
		"a further label":  {[]client.ListOption{ofA, client.HasLabels{"other"}}, field + "=a", nil},
		"all servers":      {[]client.ListOption{servers}, "", []string{"a-server", "b-server"}},
		"without selector": {nil, "", []string{"a-server", "a-worker", "b-server", "b-worker"}},
	} {
		t.Run(name, func(t *testing.T) {
			untyped := &unstructured.UnstructuredList{}
			untyped.SetGroupVersionKind(clusterv1.GroupVersion.WithKind("MachineList"))
			// Each case has its own client, as each controller does, so most find the index already added.
			inner := &spy{Client: cached}
			c := Client(inner, informers)
			for _, list := range []client.ObjectList{&clusterv1.MachineList{}, untyped} {
				assert.ElementsMatch(t, tc.want, names(t, c, list, append(tc.opts, client.InNamespace(namespace))...), "%T", list)
				assert.Equal(t, tc.fields, inner.fields, "%T", list)
			}
		})
	}
}

func TestList_FollowsAChangedLabel(t *testing.T) {
	namespace, informers, cached := newFleet(t)
	c := Client(cached, informers)
	ofA := func() []string {
		return names(t, c, &clusterv1.MachineList{}, client.InNamespace(namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: "a"})
	}
	require.Len(t, ofA(), 2)
	machine := envtest.Machine(envtest.Cluster(namespace, "b"), "b-worker")
	env.Refresh(t, machine)
	machine.Labels[clusterv1.ClusterNameLabel] = "a"
	require.NoError(t, env.Client.Update(t.Context(), machine))
	assert.Eventually(t, func() bool { return len(ofA()) == 3 }, time.Minute, 10*time.Millisecond)
}

func TestList_FallsBackForAnUncachedClient(t *testing.T) {
	namespace, informers, _ := newFleet(t)
	ofCluster := client.MatchingLabels{clusterv1.ClusterNameLabel: "a"}
	found := names(t, Client(env.Client, informers), &clusterv1.MachineList{}, client.InNamespace(namespace), ofCluster)
	assert.ElementsMatch(t, []string{"a-server", "a-worker"}, found)
}
