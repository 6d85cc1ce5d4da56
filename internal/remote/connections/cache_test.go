package connections

import (
	"encoding/base64"
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrlmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestCache_ReplacesAConnectionOnlyWithAWorkingKubeconfig(t *testing.T) {
	f := newFixture(t)
	f.connected(f.key, nil)
	first := f.current(f.key)
	f.endpoint.revoked.Store("second", true)
	require.NoError(t, env.Client.Update(t.Context(), kubeconfigSecret(f.key, f.endpoint.kubeconfig(t, "second"))))
	for range 3 {
		now := time.Now()
		await(t, "a probe", func() bool { return f.GetHealthCheckingState(t.Context(), f.key).LastProbeSuccessTime.After(now) })
	}
	require.Same(t, first, f.current(f.key))

	f.endpoint.revoked.Delete("second")
	f.awaitEvents(f.key.Name, 2)
	assert.Equal(t, "second", f.current(f.key).config.BearerToken)
	await(t, "the previous socket to close", func() bool { return f.endpoint.sockets.Load() == 1 })
}

func TestCache_DisconnectsAtTheFirstUnauthorizedProbe(t *testing.T) {
	f := newFixture(t, func(o *Options) { o.RetryInterval = time.Hour })
	f.connected(f.key, nil)
	f.endpoint.revoked.Store("first", true)
	f.awaitEvents(f.key.Name, 2)
	await(t, "one probe and one attempt to connect", func() bool { return f.GetHealthCheckingState(t.Context(), f.key).ConsecutiveFailures == 2 })
	_, err := f.GetClient(t.Context(), f.key)
	require.ErrorIs(t, err, clustercache.ErrClusterNotConnected)
}

func TestCache_ReportsTheRecoveryFromAFailedProbe(t *testing.T) {
	f := newFixture(t, func(o *Options) { o.ProbeInterval = 500 * time.Millisecond })
	f.connected(f.key, nil)
	first := f.current(f.key)
	f.endpoint.unavailable.Store(true)
	await(t, "a failed probe", func() bool { return f.GetHealthCheckingState(t.Context(), f.key).ConsecutiveFailures > 0 })
	f.endpoint.unavailable.Store(false)
	f.awaitEvents(f.key.Name, 2)
	assert.Same(t, first, f.current(f.key))
}

func TestProbe_ReadsNoBodyFromAHealthyAPIServer(t *testing.T) {
	f := newFixture(t)
	f.connected(f.key, nil)
	before := f.endpoint.gets.Load()
	require.NoError(t, f.current(f.key).probe(t.Context(), time.Minute))
	assert.Equal(t, before, f.endpoint.gets.Load())
}

func TestCache_DeletionReleasesSocketsGoroutinesAndMetrics(t *testing.T) {
	const clusters = 10
	f := newFixture(t)
	series := func() (count int) {
		families, err := ctrlmetrics.Registry.Gather()
		assert.NoError(t, err)
		for _, family := range families {
			if strings.HasPrefix(family.GetName(), "capi_cluster_cache_") {
				count += strings.Count(family.String(), f.key.Namespace)
			}
		}
		return count
	}
	require.NoError(t, env.Client.Delete(t.Context(), f.connected(f.key, nil)))
	await(t, "the first socket to close", func() bool { return f.endpoint.sockets.Load() == 0 })
	goroutines := runtime.NumGoroutine()
	var stale client.Client
	for i := range clusters {
		key := client.ObjectKey{Namespace: f.key.Namespace, Name: fmt.Sprint("c", i)}
		f.connected(key, nil)
		require.NoError(t, f.Watch(t.Context(), key, f.events.nodeWatcher()))
		stale, _ = f.GetClient(t.Context(), key)
		require.NoError(t, stale.List(t.Context(), &corev1.NodeList{}))
	}
	assert.EqualValues(t, clusters, f.endpoint.sockets.Load())
	await(t, "three series for each cluster", func() bool { return series() == 3*clusters })

	require.NoError(t, env.Client.DeleteAllOf(t.Context(), &clusterv1.Cluster{}, client.InNamespace(f.key.Namespace)))
	await(t, "the sockets to close", func() bool { return f.endpoint.sockets.Load() == 0 })
	await(t, "the goroutines to end", func() bool { return runtime.NumGoroutine() < goroutines+clusters })
	assert.Zero(t, series())
	require.ErrorIs(t, stale.List(t.Context(), &corev1.NodeList{}), clustercache.ErrClusterNotConnected)
	require.ErrorIs(t, stale.Get(t.Context(), f.key, &corev1.Pod{}), clustercache.ErrClusterNotConnected)
}

func TestCache_DropsADeadConnectionAndWatchesAgainAfterRecovery(t *testing.T) {
	f := newFixture(t, func(o *Options) { o.ProbeTimeout = 400 * time.Millisecond })
	outages := &events{ctx: t.Context()}
	f.connected(f.key, nil)
	f.awaitEvents(f.key.Name, 1)
	require.NoError(t, outages.Watch(f.GetClusterSource("outages", outages.record, clustercache.WatchForProbeFailure(time.Second))))
	createServer(t, "before")
	require.NoError(t, f.Watch(t.Context(), f.key, f.events.nodeWatcher()))
	f.awaitEvents("before", 1)

	f.endpoint.dropping.Store(true)
	f.awaitEvents(f.key.Name, 2)
	assert.GreaterOrEqual(t, f.GetHealthCheckingState(t.Context(), f.key).ConsecutiveFailures, maxFailures)
	require.ErrorIs(t, f.Watch(t.Context(), f.key, f.events.nodeWatcher()), clustercache.ErrClusterNotConnected)
	await(t, "events for the outage and the disconnect", func() bool { return outages.counter(f.key.Name).Load() == 2 })

	f.endpoint.dropping.Store(false)
	f.awaitEvents(f.key.Name, 3)
	require.NoError(t, f.Watch(t.Context(), f.key, f.events.nodeWatcher()))
	f.awaitEvents("before", 2)
	node := createServer(t, "after")
	f.awaitEvents("after", 1)
	require.NoError(t, env.Client.Delete(t.Context(), node))
	f.awaitEvents("after", 2)
	await(t, "the dead sockets to close", func() bool { return f.endpoint.sockets.Load() == 1 })
}

func TestCache_ConnectsOnlyWhileAClusterMatchesTheFilters(t *testing.T) {
	f := newFixture(t, func(o *Options) {
		o.WatchFilterValue, o.ClusterFilter = "a", func(c *clusterv1.Cluster) bool { return c.Name != "foreign" }
	})
	for name, shard := range map[string]string{"foreign": "a", "other": "b"} {
		createCluster(t, client.ObjectKey{Namespace: f.key.Namespace, Name: name}, f.endpoint.kubeconfig(t, "first"), map[string]string{clusterv1.WatchLabel: shard})
	}
	cluster := f.connected(f.key, map[string]string{clusterv1.WatchLabel: "a"})
	cluster.Labels = nil
	require.NoError(t, env.Client.Update(t.Context(), cluster))
	await(t, "all sockets to close", func() bool { return f.current(f.key) == nil && f.endpoint.sockets.Load() == 0 })
}

// The controller can see a deletion and the following creation as one change.
func TestCache_ReconnectsWhenTheClusterUIDChanges(t *testing.T) {
	f := newFixture(t, func(o *Options) { o.ProbeInterval = time.Hour })
	cluster := f.connected(f.key, nil)
	first := f.current(f.key)
	f.mu.Lock()
	state := *f.clusters[f.key]
	state.uid = "previous"
	f.clusters[f.key] = &state
	f.mu.Unlock()
	cluster.Labels = map[string]string{"changed": "true"}
	require.NoError(t, env.Client.Update(t.Context(), cluster))
	f.awaitEvents(f.key.Name, 2)
	assert.NotSame(t, first, f.current(f.key))
}

func TestCache_UsesTheInClusterAddressOnlyForItsOwnCluster(t *testing.T) {
	pod := &corev1.Pod{
		Namespace: env.Namespace(t), Name: "operator",
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "manager", Image: "image"}}},
	}
	env.Create(t, pod)
	t.Setenv("POD_NAMESPACE", pod.Namespace)
	t.Setenv("POD_NAME", pod.Name)
	for uid, own := range map[string]bool{string(pod.UID): true, "different": false} {
		t.Run(fmt.Sprint("own=", own), func(t *testing.T) {
			t.Setenv("POD_UID", uid)
			f := newFixture(t)
			// The API server needs a client certificate. The endpoint ignores it.
			kubeconfig := strings.Replace(string(f.endpoint.kubeconfig(t, "first")), "token: first",
				fmt.Sprintf("client-certificate-data: %s\n    client-key-data: %s",
					base64.StdEncoding.EncodeToString(env.Config.CertData), base64.StdEncoding.EncodeToString(env.Config.KeyData)), 1)
			createCluster(t, f.key, []byte(kubeconfig), nil)
			f.awaitEvents(f.key.Name, 1)
			config, err := f.GetRESTConfig(t.Context(), f.key)
			require.NoError(t, err)
			assert.Equal(t, own, config.Host == env.Config.Host)
		})
	}
}

func TestClient_CachesTrimmedServerNodesWithoutDiscovery(t *testing.T) {
	f := newFixture(t)
	f.connected(f.key, nil)
	server := createServer(t, "server", func(n *corev1.Node) {
		n.Annotations = map[string]string{k3s.EtcdNodeNameAnnotation: "member", "example.com/other": "kept on the server"}
		n.Spec.ProviderID = "test://server"
		n.Status = corev1.NodeStatus{
			Images:     []corev1.ContainerImage{{Names: []string{"image"}}},
			Addresses:  []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: "192.0.2.1"}},
			Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady}, {Type: k3s.EtcdIsVoterCondition}, {Type: corev1.NodeDiskPressure}},
			NodeInfo:   corev1.NodeSystemInfo{KubeletVersion: "v1.36.0+k3s1", OSImage: "Linux"},
		}
	})
	createServer(t, "worker", func(n *corev1.Node) { n.Labels = nil })
	c, err := f.GetClient(t.Context(), f.key)
	require.NoError(t, err)
	nodes := &corev1.NodeList{}
	require.NoError(t, c.List(t.Context(), nodes, client.HasLabels{k3s.ControlPlaneLabel}))
	require.Equal(t, []corev1.Node{{
		Name: "server", UID: server.UID, ResourceVersion: server.ResourceVersion, CreationTimestamp: server.CreationTimestamp,
		Labels: server.Labels, Annotations: map[string]string{k3s.EtcdNodeNameAnnotation: "member"},
		Spec: corev1.NodeSpec{ProviderID: "test://server"},
		Status: corev1.NodeStatus{
			Addresses: server.Status.Addresses, Conditions: server.Status.Conditions[:2], NodeInfo: corev1.NodeSystemInfo{KubeletVersion: "v1.36.0+k3s1"},
		},
	}}, nodes.Items)
	assert.True(t, apierrors.IsNotFound(c.Get(t.Context(), client.ObjectKey{Name: "worker"}, &corev1.Node{})))

	patched := nodes.Items[0].DeepCopy()
	patched.Annotations[k3s.EtcdRemoveAnnotation] = "true"
	require.NoError(t, c.Patch(t.Context(), patched, client.MergeFromWithOptions(&nodes.Items[0], client.MergeFromWithOptimisticLock{})))
	env.Refresh(t, server)
	assert.Contains(t, server.Annotations, "example.com/other")

	_, err = snapshot.List(t.Context(), c)
	assert.True(t, apierrors.IsNotFound(err), "a kind that is not served: %v", err)
	require.NoError(t, f.current(f.key).probe(t.Context(), probeTimeout))
	var paths []any
	for path := range f.endpoint.paths.Range {
		paths = append(paths, path)
	}
	assert.ElementsMatch(t, []any{"/", probePath, "/api/v1/nodes", "/api/v1/nodes/server", "/apis/k3s.cattle.io/v1/etcdsnapshotfiles"}, paths)
}

func TestMapper_MatchesTheDiscoveryOfTheAPIServer(t *testing.T) {
	env.Require(t)
	for _, k := range kinds {
		if k.groupVersion == k3sGroupVersion {
			continue // Only K3s serves these kinds.
		}
		kind := k.groupVersion.WithKind(k.kind)
		want, err := env.Client.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
		require.NoError(t, err)
		got, err := newMapper().RESTMapping(kind.GroupKind(), kind.Version)
		require.NoError(t, err)
		assert.Equal(t, want, got)
	}
}
