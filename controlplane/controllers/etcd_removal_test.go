package controllers

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/backoff"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestDecide_HoldsDeletingServerUntilItsMemberIsRemoved(t *testing.T) {
	const name = "m1"
	cases := []struct {
		name        string
		servers     int
		change      func(*scope)
		remove      bool
		release     bool
		placeholder bool
		waits       string
	}{
		{name: "drained: the member's removal is requested", servers: 3, remove: true},
		{name: "still being drained", servers: 3, change: func(s *scope) { s.Machines[name].Status.Conditions[0].Reason = "DrainingNode" }},
		{name: "another hook comes first", servers: 3, change: func(s *scope) {
			s.Machines[name].Annotations[clusterv1.PreTerminateDeleteHookAnnotationPrefix+"/backup"] = ""
		}},
		{name: "removal in progress", servers: 3, change: func(s *scope) {
			s.workload.Nodes[name].Annotations[k3s.EtcdRemoveAnnotation] = "true"
		}, waits: removingMemberReason},
		{name: "member removed, and K3s has recorded it", servers: 3, change: func(s *scope) {
			removeMemberOf(s, name)
			s.workload.Nodes[name].Annotations = map[string]string{k3s.EtcdRemovedNodeNameAnnotation: memberOf(name)}
		}, release: true},
		{name: "member removed, but the Node does not show it", servers: 3, change: func(s *scope) {
			removeMemberOf(s, name)
			s.workload.Nodes[name].Annotations[k3s.EtcdRemoveAnnotation] = "true"
		}, release: true},
		{name: "member removed and recorded, then requested again", servers: 3, change: func(s *scope) {
			removeMemberOf(s, name)
			s.Machines[name].Annotations[controlplanev1.EtcdMemberAnnotation] = memberOf(name)
			s.workload.Nodes[name].Annotations = map[string]string{
				k3s.EtcdRemovedNodeNameAnnotation: memberOf(name), k3s.EtcdRemoveAnnotation: "true",
			}
		}, release: true},
		{name: "the server rejoined after an earlier member was removed", servers: 3, change: func(s *scope) {
			s.workload.Nodes[name].Annotations[k3s.EtcdRemovedNodeNameAnnotation] = name + "-00000000"
		}, remove: true},
		{name: "Node deleted, member removed", servers: 3, change: func(s *scope) {
			removeMemberOf(s, name)
			delete(s.workload.Nodes, name)
		}, release: true},
		{name: "Node deleted, member still present", servers: 3, change: func(s *scope) {
			s.Machines[name].Annotations[controlplanev1.EtcdMemberAnnotation] = memberOf(name)
			delete(s.workload.Nodes, name)
		}, placeholder: true},
		{name: "Node deleted, removal in progress", servers: 3, change: func(s *scope) {
			s.Machines[name].Annotations[controlplanev1.EtcdMemberAnnotation] = memberOf(name)
			delete(s.workload.Nodes, name)
			s.workload.Placeholder = workload.PlaceholderNode(&s.workload.Members[1])
		}, waits: removingMemberReason},
		{name: "never joined", servers: 3, change: func(s *scope) {
			neverJoined(s, name)
		}, release: true},
		{name: "a voter without a nodeRef because its provider ID is wrong", servers: 3, change: func(s *scope) {
			withoutNodeRef(s, name)
		}, remove: true},
		{name: "a voter that has no Node yet", servers: 3, change: func(s *scope) {
			atAddress(s, neverJoined(s, name), memberOf(name))
		}, placeholder: true, waits: removingMemberReason},
		{name: "a voter that has no Node yet, of a Machine without addresses", servers: 3, change: func(s *scope) {
			atAddress(s, neverJoined(s, name), memberOf(name))
			s.Machines[name].Status.Addresses = nil
		}, placeholder: true, waits: removingMemberReason},
		{name: "a voter that has no Node yet, of a Machine whose address is not in etcd", servers: 3, change: func(s *scope) {
			atAddress(s, neverJoined(s, name), memberOf(name))
			s.Machines[name].Status.Addresses[0].Address = "host-7"
		}, placeholder: true, waits: removingMemberReason},
		{name: "one of two voters has a Node that may belong to the Machine", servers: 2, change: func(s *scope) {
			boot(neverJoined(s, name), time.Hour)
			s.workload.Members = append(s.workload.Members, k3s.Member{Name: "host-7-1"})
			s.workload.Nodes["host-7"] = &corev1.Node{Annotations: map[string]string{k3s.EtcdNodeNameAnnotation: "host-7-1"}}
		}, waits: "etcd member host-7-1. This may be the server of Machine m1"},
		{name: "one of two voters has no Node and a different address", servers: 2, change: func(s *scope) {
			atAddress(s, boot(neverJoined(s, name), time.Minute), memberOf(name))
			s.Machines[name].Status.Addresses[0].Address = "host-7"
		}, placeholder: true, waits: removingMemberReason},
		{name: "booting, and may still join", servers: 2, change: func(s *scope) {
			boot(neverJoined(s, name), time.Minute)
		}, waits: "Machine m1 may still join etcd"},
		{name: "booting, and about to join", servers: 2, change: func(s *scope) {
			atAddress(s, boot(neverJoined(s, name), time.Minute), "")
			s.workload.Members[1].IsLearner = true
		}, waits: "Machine m1 may still join etcd"},
		{name: "boot timeout passed without joining", servers: 2, change: func(s *scope) {
			boot(neverJoined(s, name), etcd.BootTimeout)
		}, release: true},
		{name: "no bootstrap data", servers: 2, change: func(s *scope) { withoutData(neverJoined(s, name)) }, release: true},
		{name: "bootstrap data is rendered, but not set on the Machine yet", servers: 2, change: func(s *scope) {
			withoutData(neverJoined(s, name))
			metav1.SetMetaDataAnnotation(&s.Configs[name].ObjectMeta, clusterv1.MachineCertificatesExpiryDateAnnotation,
				s.now.Add(k3s.CertificateLifetime).Format(time.RFC3339))
		}, waits: "Machine m1 may still join etcd"},
		{name: "booting while another voter is dead", servers: 3, change: func(s *scope) {
			boot(neverJoined(s, name), time.Minute)
			setNode(s, "m0", corev1.NodeReady, corev1.ConditionUnknown)
		}, release: true},
		{name: "a member that has not started yet", servers: 3, change: func(s *scope) {
			atAddress(s, neverJoined(s, name), "")
		}, waits: etcd.MemberJoiningReason},
		{name: "no Node, and the cluster is unreachable", servers: 3, change: func(s *scope) {
			neverJoined(s, name)
			s.ControlPlane.Status.Initialization.ControlPlaneInitialized = new(true)
			loseAPI(s)
		}, waits: "down"},
		{name: "never joined, and an older Node had its address", servers: 3, change: func(s *scope) {
			neverJoined(s, name)
			s.Machines[name].Status.Addresses = clusterv1.MachineAddresses{{Type: clusterv1.MachineInternalIP, Address: "10.0.0.7"}}
			s.workload.Nodes["m0"].Status.Addresses = []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: "10.0.0.7"}}
		}, release: true},
		{name: "unreachable", servers: 3, change: func(s *scope) { s.workload.NodesErr = errors.New("down") }, waits: "down"},
		{name: "no server is left", servers: 2, change: func(s *scope) {
			markDeleting(s, "m0")
			loseAPI(s)
		}, waits: "may hold the cluster's data"},
		{name: "allow-init is set, but another Machine is not being deleted", servers: 2, change: func(s *scope) {
			loseAPI(s)
			setAnnotation(s, controlplanev1.AllowInitAnnotation, "true")
		}, waits: "down"},
		{name: "a learner is joining", servers: 3, change: func(s *scope) { s.workload.Members[2].IsLearner = true }, waits: "learner"},
		{name: "another server's health is unknown because its Node was deleted", servers: 3, change: func(s *scope) {
			s.Machines["m2"].Annotations[controlplanev1.EtcdMemberAnnotation] = memberOf("m2")
			delete(s.workload.Nodes, "m2")
			s.Machines["m2"].Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineNodeReadyCondition, Reason: clusterv1.MachineNodeDeletedReason}}
		}, waits: "Restart K3s on Machine m2"},
		{name: "quorum would be lost", servers: 3, change: func(s *scope) {
			setNode(s, "m0", corev1.NodeReady, corev1.ConditionUnknown)
		}, waits: "needs 2"},
		{name: "one of two servers", servers: 2, remove: true},
		{name: "external datastore", servers: 3, change: func(s *scope) {
			s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.ExtraConfig = map[string]jsonValue{"datastore-endpoint": {}}
		}, release: true},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(tc.servers)
			markDeleting(s, name)
			if tc.change != nil {
				tc.change(s)
			}
			p := decide(s)
			assert.Equal(t, tc.remove, p.remove != nil)
			assert.Equal(t, tc.release, len(p.release) == 1)
			assert.Equal(t, tc.placeholder, p.placeholder != nil)
			if tc.waits != "" {
				assert.Contains(t, waitMessages(p), tc.waits)
				assert.NotZero(t, p.requeueAfter)
			}
		})
	}
}

// atAddress gives a Machine an address, and adds an etcd member with the given name at that address.
func atAddress(s *scope, machine *clusterv1.Machine, member string) {
	machine.Status.Addresses = clusterv1.MachineAddresses{{Type: clusterv1.MachineExternalIP, Address: "10.0.0.7"}}
	s.workload.Members = append(s.workload.Members, k3s.Member{Name: member, PeerURLs: []string{"https://10.0.0.7:2380"}})
}

// boot marks a Machine as booting: its bootstrap data has been ready for the given duration, and its infrastructure is not ready.
func boot(machine *clusterv1.Machine, since time.Duration) *clusterv1.Machine {
	machine.Status.Conditions = append(machine.Status.Conditions,
		metav1.Condition{
			Type:               clusterv1.MachineBootstrapConfigReadyCondition,
			Status:             metav1.ConditionTrue,
			LastTransitionTime: metav1.NewTime(testTime.Add(-since)),
		},
		metav1.Condition{Type: clusterv1.MachineInfrastructureReadyCondition, Status: metav1.ConditionFalse, LastTransitionTime: metav1.NewTime(testTime)},
	)
	return machine
}

func TestDecide_RemovesOneMemberAtATime(t *testing.T) {
	s := testScope(5)
	markDeleting(s, "m3")
	markDeleting(s, "m1")
	p := decide(s)
	require.NotNil(t, p.remove)
	assert.Equal(t, "m1", p.remove.machine.Name)

	s.workload.Nodes["m3"].Annotations[k3s.EtcdRemoveAnnotation] = "true"
	p = decide(s)
	assert.Nil(t, p.remove, "the removal of m3 is in progress")
	assert.Contains(t, waitMessages(p), "K3s to remove etcd member "+memberOf("m3"))
}

func TestDecide_RemovesNoSecondMemberWhileTheNodeCacheIsStale(t *testing.T) {
	s := testScope(5)
	markDeleting(s, "m3")
	markDeleting(s, "m1")
	s.retries = map[string]backoff.Retry{memberOf("m1"): {Next: testTime.Add(10 * time.Second)}}
	s.removalBase, s.workload.Nodes["m1"].ResourceVersion = "7", "7"
	p := decide(s)
	assert.Nil(t, p.remove)
	assert.Contains(t, waitMessages(p), "K3s to remove etcd member "+memberOf("m1"))

	s.workload.Nodes["m1"].ResourceVersion = "9"
	assert.NotNil(t, decide(s).remove, "the request for m1 is gone")
}

func TestDecide_PollsOftenJustAfterARemovalRequest(t *testing.T) {
	s := testScope(3)
	markDeleting(s, "m1")
	assert.Equal(t, removalPoll, decide(s).requeueAfter, "with the request")

	s.workload.Nodes["m1"].Annotations[k3s.EtcdRemoveAnnotation] = "true"
	s.memory.lastRemoval = s.now.Add(-time.Second)
	assert.Equal(t, removalPoll, decide(s).requeueAfter, "after the request")

	s.now = s.now.Add(removedServerLifetime)
	assert.Equal(t, fastPoll, decide(s).requeueAfter, "if the removal is stuck")
}

func TestDecide_RemovesDeadMemberFirstWhenTwoMachinesAreDeleted(t *testing.T) {
	s := testScope(3)
	markDeleting(s, "m0")
	kill(s, "m1")
	markDeleting(s, "m1")
	p := decide(s)
	require.NotNil(t, p.remove)
	assert.Equal(t, "m1", p.remove.machine.Name)
	assert.Contains(t, waitMessages(p), etcd.QuorumReason+": Removing Machine m0")
}

// etcd rejects the removal of a healthy voter while another voter is dead, and K3s would retry forever.
func TestDecide_WithdrawsRemovalWhenAnotherVoterDies(t *testing.T) {
	s := testScope(3)
	markDeleting(s, "m1")
	s.workload.Nodes["m1"].Annotations[k3s.EtcdRemoveAnnotation] = "true"
	kill(s, "m2")
	p := decide(s)
	require.NotNil(t, p.withdraw)
	assert.Equal(t, memberOf("m1"), p.withdraw.member)
	require.NotNil(t, p.remediate, "the dead server is remediated first")
	assert.Equal(t, "m2", p.delete.Name)

	delete(s.workload.Nodes["m1"].Annotations, k3s.EtcdRemoveAnnotation)
	markDeleting(s, "m2")
	p = decide(s)
	assert.Nil(t, p.withdraw)
	require.NotNil(t, p.remove)
	assert.Equal(t, memberOf("m2"), p.remove.member)
}

func TestDecide_LearnerDoesNotBlockItsOwnRemoval(t *testing.T) {
	s := testScope(3)
	markDeleting(s, "m2")
	s.workload.Members[2].IsLearner = true
	p := decide(s)
	require.NotNil(t, p.remove)
	assert.Equal(t, memberOf("m2"), p.remove.member)

	removeMemberOf(s, "m2")
	atAddress(s, neverJoined(s, "m2"), "")
	s.workload.Members[2].IsLearner = true
	assert.Len(t, decide(s).release, 1, "K3s cannot remove a learner that never started, because it has no name")
}

func TestDecide_RetriesMemberRemovalAfterBackoff(t *testing.T) {
	s := testScope(3)
	markDeleting(s, "m1")
	s.retries = map[string]backoff.Retry{memberOf("m1"): {Next: testTime.Add(10 * time.Second)}}
	p := decide(s)
	assert.Nil(t, p.remove)
	assert.Contains(t, waitMessages(p), "K3s did not remove etcd member "+memberOf("m1")+". Retrying at 2026-12-01T12:00:10Z")
	s.now = s.now.Add(10 * time.Second)
	assert.NotNil(t, decide(s).remove)
}

// The Node's annotation may name a member that has left etcd.
func TestDecide_FindsRenamedMemberByAddress(t *testing.T) {
	s := testScope(3)
	removeMemberOf(s, "m1")
	atAddress(s, s.Machines["m1"], "m1-00000000")
	status, message := s.etcd().MemberHealth(s.Machines["m1"])
	assert.Equal(t, metav1.ConditionTrue, status, message)
	assert.Empty(t, s.etcd().Orphans())
	markDeleting(s, "m1")
	p := decide(s)
	require.NotNil(t, p.remove)
	assert.Equal(t, "m1-00000000", p.remove.member)
}

func TestDecide_ReleasesAllServersOfLostClusterWhenInitIsAllowed(t *testing.T) {
	s := testScope(3)
	for name := range s.Machines {
		markDeleting(s, name)
	}
	loseAPI(s)
	assert.Empty(t, decide(s).release)
	setAnnotation(s, controlplanev1.AllowInitAnnotation, "true")
	assert.Len(t, decide(s).release, 3)
	s.workload.Ready = true
	assert.Empty(t, decide(s).release, "the cluster is not lost while a server responds")
}

func TestChangeMembers_RequestsNoRemovalOnStaleNode(t *testing.T) {
	env.Require(t)
	ctx := context.Background()
	s := testScope(3)
	r := connect(&Reconciler{
		ClusterCache: clustercache.NewFakeClusterCache(env.Client, client.ObjectKeyFromObject(s.Cluster)),
		Recorder:     events.NewFakeRecorder(10),
	}, s)
	node := &corev1.Node{}
	node.Name, node.Annotations = "asked-once", map[string]string{k3s.EtcdNodeNameAnnotation: "asked-once-1"}
	env.Create(t, node)
	t.Cleanup(func() { assert.NoError(t, env.Client.Delete(ctx, node)) })
	outdated := node.DeepCopy()
	request := func(node *corev1.Node) error {
		return r.changeMembers(ctx, s, &plan{remove: &removal{machine: s.Active().Oldest(), node: node, member: "asked-once-1"}})
	}
	require.NoError(t, request(node))
	env.Refresh(t, node)
	assert.Equal(t, "true", node.Annotations[k3s.EtcdRemoveAnnotation])
	assert.Equal(t, outdated.ResourceVersion, s.memory.removalBase, "the next reconcile must recognize the stale Node")
	assert.Equal(t, s.now, s.memory.lastRemoval)

	// K3s records the removal and deletes the request annotation.
	delete(node.Annotations, k3s.EtcdRemoveAnnotation)
	node.Annotations[k3s.EtcdRemovedNodeNameAnnotation] = "asked-once-1"
	require.NoError(t, env.Client.Update(ctx, node))
	assert.True(t, apierrors.IsConflict(request(outdated)))
	env.Refresh(t, node)
	assert.NotContains(t, node.Annotations, k3s.EtcdRemoveAnnotation)
}

func TestObserve_ReadsEtcdLeaseHolderOnlyBeforeARemoval(t *testing.T) {
	env.Require(t)
	ctx := context.Background()
	lease := &coordinationv1.Lease{
		Namespace: metav1.NamespaceSystem, Name: k3s.EtcdLease,
		Spec: coordinationv1.LeaseSpec{HolderIdentity: new("m1")},
	}
	env.Create(t, lease)
	t.Cleanup(func() { require.NoError(t, env.Client.Delete(ctx, lease)) })
	outdate := func(s *scope) { s.Machines["m0"].Spec.Version = "v1.35.1+k3s1" }
	cases := []struct {
		name   string
		change func(*scope)
		want   string
	}{
		{name: "settled"},
		{name: "scaling down", change: func(s *scope) { s.ControlPlane.Spec.Replicas = new(int32(1)) }, want: "m1"},
		{name: "a rollout that adds a server first", change: outdate},
		{name: "a rollout that removes a server first", change: func(s *scope) {
			outdate(s)
			s.ControlPlane.Spec.Rollout.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(0))
		}, want: "m1"},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(3)
			if tc.change != nil {
				tc.change(s)
			}
			assert.Equal(t, tc.want, readLeaseHolder(t, s))
		})
	}
}

func TestDecide_ScalesDownWithoutEtcdLeaseHolder(t *testing.T) {
	env.Require(t)
	s := testScope(3)
	s.ControlPlane.Spec.Replicas = new(int32(1))
	assert.Empty(t, readLeaseHolder(t, s))
	assert.NotNil(t, decide(s).delete)
}

// readLeaseHolder returns the Lease holder that a reconcile of s reads from the test's API server.
func readLeaseHolder(t *testing.T, s *scope) string {
	t.Helper()
	s.credentials.Certificates = nil
	connect(&Reconciler{ClusterCache: connected{clustercache.NewFakeEmptyClusterCache()}}, s)
	observed := workload.Observe(t.Context(), s.remote, s.query(initialization.Served))
	require.NoError(t, observed.NodesErr)
	return observed.LeaseHolder
}

func TestDecide_KeepsTheMemberWhoseAddressIsTheEndpoint(t *testing.T) {
	for endpoint, removed := range map[string]bool{"192.0.2.1": true, "192.0.2.11": false} {
		s := testScope(3)
		s.Cluster.Spec.ControlPlaneEndpoint.Host = endpoint
		s.workload.Members[0].PeerURLs = []string{"https://192.0.2.11:2380"}
		markDeleting(s, "m0")
		assert.Equal(t, removed, decide(s).remove != nil, endpoint)
	}
}
