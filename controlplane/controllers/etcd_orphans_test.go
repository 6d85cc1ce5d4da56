package controllers

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// connected is a cluster cache that uses the test's API server as the workload cluster.
type connected struct{ clustercache.ClusterCache }

func (connected) GetClient(context.Context, client.ObjectKey) (client.Client, error) {
	return env.Client, nil
}

func (connected) GetUncachedClient(context.Context, client.ObjectKey) (client.Client, error) {
	return env.Client, nil
}

func (connected) Watch(context.Context, client.ObjectKey, clustercache.Watcher) error { return nil }

var ghost = k3s.Member{Name: "ghost-64d24546", PeerURLs: []string{"https://10.0.0.9:2380"}}

func TestDecide_RemovesOrphanMemberThroughPlaceholderNode(t *testing.T) {
	cases := []struct {
		name              string
		servers           int
		change            func(*scope)
		placeholder       bool
		deletePlaceholder bool
		waits             string
	}{
		{name: "neither Machine nor Node", servers: 3, placeholder: true},
		{name: "a Machine's annotation names the member", servers: 3, change: func(s *scope) {
			s.Machines["m0"].Annotations[controlplanev1.EtcdMemberAnnotation] = ghost.Name
		}},
		{name: "the member has a Node, but its Machine was not restored", servers: 3, change: func(s *scope) {
			s.workload.Nodes["ghost"] = &corev1.Node{}
			s.workload.Nodes["ghost"].Annotations = map[string]string{k3s.EtcdNodeNameAnnotation: ghost.Name}
		}},
		{name: "a learner that has started", servers: 3, placeholder: true, change: func(s *scope) { s.workload.Members[3].IsLearner = true }},
		{name: "not started", servers: 3, change: func(s *scope) { s.workload.Members[3].Name = "" }},
		{name: "the member may belong to a Machine without a Node", servers: 3, change: func(s *scope) { neverJoined(s, "m2") }, waits: "m2 to be provisioned"},
		{name: "the member may belong to a Machine whose Node names no member yet", servers: 3, change: func(s *scope) {
			s.workload.Nodes["m2"].Annotations = nil
			s.workload.Members[2].Name = memberOf("host")
		}, waits: "may belong to Machine m2"},
		{name: "the member may belong to a Node without a Machine", servers: 3, change: func(s *scope) {
			s.workload.Nodes["ghost"] = &corev1.Node{}
		}, waits: "may belong to Node ghost"},
		{name: "a Machine is being deleted", servers: 3, change: func(s *scope) { markDeleting(s, "m2") }, waits: ""},
		{name: "the orphan blocks the removal of a deleting server", servers: 2, placeholder: true, change: func(s *scope) {
			markDeleting(s, "m0")
		}},
		{name: "etcd would lose its quorum", servers: 2, change: func(s *scope) { kill(s, "m0") }, waits: "too few"},
		{name: "unreachable", servers: 3, change: func(s *scope) { s.workload.NodesErr = errors.New("down") }},
		{name: "removal in progress", servers: 3, change: func(s *scope) { s.workload.Placeholder = workload.PlaceholderNode(&ghost) }},
		{name: "K3s has removed the member", servers: 3, deletePlaceholder: true, change: func(s *scope) {
			s.workload.Members = s.workload.Members[:3]
			s.workload.Placeholder = workload.PlaceholderNode(&ghost)
			s.workload.Placeholder.Annotations = map[string]string{k3s.EtcdRemovedNodeNameAnnotation: ghost.Name}
		}},
		{name: "the member is removed, but the Node does not show it", servers: 3, deletePlaceholder: true, change: func(s *scope) {
			s.workload.Members = s.workload.Members[:3]
			s.workload.Placeholder = workload.PlaceholderNode(&ghost)
		}},
		{name: "the Node shows the removal, but etcd still lists the member", servers: 3, change: func(s *scope) {
			s.workload.Placeholder = workload.PlaceholderNode(&ghost)
			s.workload.Placeholder.Annotations = map[string]string{k3s.EtcdRemovedNodeNameAnnotation: ghost.Name}
		}},
		{name: "K3s rejected the removal", servers: 3, deletePlaceholder: true, change: func(s *scope) {
			s.workload.Placeholder = workload.PlaceholderNode(&ghost)
			delete(s.workload.Placeholder.Annotations, k3s.EtcdRemoveAnnotation)
		}},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(tc.servers)
			s.workload.Members = append(s.workload.Members, ghost)
			if tc.change != nil {
				tc.change(s)
			}
			p := decide(s)
			assert.Equal(t, tc.placeholder, p.placeholder != nil)
			assert.Equal(t, tc.deletePlaceholder, len(p.deleteNodes) == 1)
			assert.Contains(t, waitMessages(p), tc.waits)
			assert.Nil(t, p.create)
			assert.Nil(t, p.delete)
		})
	}
}

func TestChangeMembers_CreatesPlaceholderOnlyForMemberWithoutNode(t *testing.T) {
	env.Require(t)
	ctx := context.Background()
	s := testScope(3)
	r := connect(&Reconciler{
		ClusterCache: connected{clustercache.NewFakeEmptyClusterCache()},
		Recorder:     events.NewFakeRecorder(10),
	}, s)
	require.NoError(t, r.changeMembers(ctx, s, &plan{placeholder: &ghost}))
	node := workload.PlaceholderNode(&ghost)
	env.Refresh(t, node)
	t.Cleanup(func() { assert.NoError(t, client.IgnoreNotFound(env.Client.Delete(ctx, node))) })
	assert.Equal(t, "true", node.Annotations[k3s.EtcdRemoveAnnotation])
	assert.Equal(t, "10.0.0.9", node.Annotations[k3s.EtcdNodeAddressAnnotation])
	assert.Contains(t, node.Labels, k3s.EtcdLabel)
	assert.True(t, k3s.IsControlPlaneNode(node), "the cache holds only control plane Nodes")
	s.credentials.Certificates, s.workload = nil, workload.Observation{}
	r.readWorkload(ctx, s)
	require.NoError(t, s.workload.NodesErr, "Nodes can be read without the CA Secrets")
	assert.True(t, s.workload.Ready)
	require.NotNil(t, s.workload.Placeholder)
	assert.Equal(t, node.Name, s.workload.Placeholder.Name)
	assert.NotContains(t, s.workload.Nodes, node.Name, "the placeholder does not count as a server")

	require.NoError(t, s.remote.DeleteNode(ctx, node))
	assert.Error(t, env.Client.Get(ctx, client.ObjectKeyFromObject(node), node))

	named, addressed := &corev1.Node{}, &corev1.Node{}
	named.Name, named.Annotations = "named", map[string]string{k3s.EtcdNodeNameAnnotation: ghost.Name}
	addressed.Name, addressed.Status.Addresses = "addressed", []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: "10.0.0.9"}}
	for _, living := range []*corev1.Node{named, addressed} {
		status := living.Status
		env.Create(t, living)
		living.Status = status
		require.NoError(t, env.Client.Status().Update(ctx, living))
		require.NoError(t, r.changeMembers(ctx, s, &plan{placeholder: &ghost}))
		assert.Errorf(t, env.Client.Get(ctx, client.ObjectKeyFromObject(node), node), "Node %s has the member, but is not cached yet", living.Name)
		require.NoError(t, env.Client.Delete(ctx, living))
	}
}
