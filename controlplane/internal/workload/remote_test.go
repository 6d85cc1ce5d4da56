package workload

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/capk3s/capk3s/internal/initialization"
)

// newRemote returns a connected cluster that has the given objects, and a client for that cluster.
func newRemote(t *testing.T, objects ...client.Object) (*Remote, client.Client) {
	t.Helper()
	scheme := runtime.NewScheme()
	require.NoError(t, corev1.AddToScheme(scheme))
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).Build()
	cluster := &clusterv1.Cluster{Namespace: "ns", Name: "c1"}
	return &Remote{Cluster: cluster, Cache: clustercache.NewFakeClusterCache(c, client.ObjectKeyFromObject(cluster))}, c
}

// probedCache is a cluster cache with a given number of failed health probes. It starts no watches.
type probedCache struct {
	clustercache.ClusterCache
	failures int
}

func (c probedCache) GetHealthCheckingState(context.Context, client.ObjectKey) clustercache.HealthCheckingState {
	return clustercache.HealthCheckingState{ConsecutiveFailures: c.failures}
}

func (probedCache) Watch(context.Context, client.ObjectKey, clustercache.Watcher) error { return nil }

// withRemoteNodes is a stubCluster that lists its Nodes through a cluster cache.
type withRemoteNodes struct {
	*stubCluster
	remote *Remote
}

func (c withRemoteNodes) ServerNodes(ctx context.Context) ([]corev1.Node, error) {
	return c.remote.ServerNodes(ctx)
}

// Requests to an unreachable cluster would block a reconcile worker until they time out.
func TestObserve_SendsNoRequestWhileTheClusterCacheReportsAFailure(t *testing.T) {
	remote, _ := newRemote(t)
	for name, tc := range map[string]struct {
		cache     clustercache.ClusterCache
		reachable bool
	}{
		"healthy":             {cache: probedCache{ClusterCache: remote.Cache}, reachable: true},
		"failed health probe": {cache: probedCache{ClusterCache: remote.Cache, failures: 1}},
		"not connected":       {cache: probedCache{ClusterCache: clustercache.NewFakeEmptyClusterCache()}},
	} {
		t.Run(name, func(t *testing.T) {
			c := withRemoteNodes{&stubCluster{}, &Remote{Cluster: remote.Cluster, Cache: tc.cache}}
			o := Observe(t.Context(), c, Query{Phase: initialization.Served, ServerCA: "fingerprint", CAHash: true, LeaseHolder: true})
			assert.Equal(t, tc.reachable, o.Ready)
			assert.Equal(t, tc.reachable, o.NodesErr == nil, o.NodesErr)
			assert.Equal(t, tc.reachable, o.MembersErr == nil, o.MembersErr)
			assert.Equal(t, tc.reachable, len(c.requests) > 0, c.requests)
		})
	}
}

func etcdProxyObject(apiVersion, kind string) *unstructured.Unstructured {
	object := &unstructured.Unstructured{}
	object.SetAPIVersion(apiVersion)
	object.SetKind(kind)
	object.SetNamespace(metav1.NamespaceSystem)
	object.SetName("etcd-proxy")
	return object
}

func TestDeleteEtcdProxy_DeletesTheAddonAndItsDaemonSet(t *testing.T) {
	objects := []client.Object{etcdProxyObject("k3s.cattle.io/v1", "Addon"), etcdProxyObject("apps/v1", "DaemonSet")}
	remote, c := newRemote(t, objects...)
	require.NoError(t, remote.DeleteEtcdProxy(t.Context()))
	for _, object := range objects {
		err := c.Get(t.Context(), client.ObjectKeyFromObject(object), object)
		assert.True(t, apierrors.IsNotFound(err), "%s: %v", object.GetObjectKind().GroupVersionKind().Kind, err)
	}
}

func TestDeleteEtcdProxy_KeepsADaemonSetWithoutAnAddon(t *testing.T) {
	daemonSet := etcdProxyObject("apps/v1", "DaemonSet")
	remote, c := newRemote(t, daemonSet)
	require.NoError(t, remote.DeleteEtcdProxy(t.Context()))
	assert.NoError(t, c.Get(t.Context(), client.ObjectKeyFromObject(daemonSet), daemonSet))
}
