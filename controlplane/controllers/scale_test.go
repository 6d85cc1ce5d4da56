package controllers

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

func TestDecide_ScalesUpOnlyWhenPreflightChecksPass(t *testing.T) {
	cases := []struct {
		name    string
		servers int
		change  func(*scope)
		create  bool
		waits   string
	}{
		{name: "settled", servers: 1, create: true},
		{name: "token missing", servers: 1, change: func(s *scope) { s.credentials.Token = nil }, waits: "token"},
		{name: "certificates missing", servers: 1, change: func(s *scope) { s.credentials.Certificates = nil }, waits: "certificate"},
		{name: "infrastructure template missing", servers: 1, change: func(s *scope) { s.Template = nil }, waits: templateUnavailableReason},
		{name: "topology about to upgrade", servers: 1, change: func(s *scope) { s.Cluster.Spec.Topology.Version = "v1.37.0+k3s1" }, waits: "v1.37.0+k3s1"},
		{name: "an intermediate release before the topology's version", servers: 1, create: true, change: func(s *scope) {
			s.Cluster.Spec.Topology.Version = "v1.37.0+k3s1"
			s.Machines["m0"].Status.NodeInfo.KubeletVersion = "v1.36.1+k3s1"
			s.ControlPlane.Spec.Version = "v1.36.2+k3s1"
		}},
		{name: "topology at a step of an upgrade over several minors", servers: 1, create: true, change: func(s *scope) {
			s.Cluster.Spec.Topology.Version = "v1.38.0+k3s1"
			s.Cluster.Annotations = map[string]string{clusterv1.ClusterTopologyUpgradeStepAnnotation: testVersion}
		}},
		{name: "topology about to go to the next step", servers: 1, change: func(s *scope) {
			s.Cluster.Spec.Topology.Version = "v1.38.0+k3s1"
			s.Cluster.Annotations = map[string]string{clusterv1.ClusterTopologyUpgradeStepAnnotation: "v1.37.0+k3s1"}
		}, waits: "v1.37.0+k3s1"},
		{name: "a Machine is being deleted", servers: 3, change: func(s *scope) { markDeleting(s, "m1") }, waits: "m1 to be deleted"},
		{name: "workload unreachable", servers: 1, change: func(s *scope) { s.workload.NodesErr = errors.New("down") }, waits: "down"},
		{name: "Node not there yet", servers: 1, change: func(s *scope) { delete(s.workload.Nodes, "m0") }, waits: "m0 to have a Node"},
		{name: "Node not ready", servers: 1, change: func(s *scope) { setNode(s, "m0", corev1.NodeReady, corev1.ConditionFalse) }, waits: "to become ready"},
		{name: "an unready voter that can be remediated only after scaling up", servers: 2, create: true, change: func(s *scope) {
			setNode(s, "m1", corev1.NodeReady, corev1.ConditionFalse)
			markUnhealthy(s, "m1")
		}},
		{name: "etcd not readable", servers: 1, change: func(s *scope) { s.workload.MembersErr = errors.New("no leader") }, waits: "no leader"},
		{name: "learner", servers: 3, change: func(s *scope) { s.workload.Members[2].IsLearner = true }, waits: "learner m2"},
		{name: "member not started", servers: 1, change: func(s *scope) {
			s.workload.Members = append(s.workload.Members, k3s.Member{PeerURLs: []string{"https://10.0.0.9:2380"}})
		}, waits: "10.0.0.9"},
		{name: "member without a Machine", servers: 1, change: func(s *scope) {
			s.workload.Members = append(s.workload.Members, k3s.Member{Name: "gone-12345678"})
		}, waits: "No Machine matches etcd member gone-12345678"},
		{name: "Node without a Machine", servers: 1, change: func(s *scope) {
			s.workload.Nodes["gone"] = &corev1.Node{}
			s.workload.Nodes["gone"].Name = "gone"
		}, waits: "No Machine matches Node gone"},
		{name: "a Node that a removed server left behind", servers: 1, create: true, change: func(s *scope) {
			s.workload.Nodes["gone"] = &corev1.Node{
				Name: "gone", Annotations: map[string]string{k3s.EtcdRemovedNodeNameAnnotation: "gone-12345678"},
			}
		}},
		{
			name:    "voter unhealthy",
			servers: 3,
			change:  func(s *scope) { setNode(s, "m2", k3s.EtcdIsVoterCondition, corev1.ConditionFalse) },
			waits:   "m2 is not healthy",
		},
		{name: "external datastore needs no etcd", servers: 1, create: true, change: useDatabase},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(tc.servers)
			s.ControlPlane.Spec.Replicas = new(int32(5))
			if tc.change != nil {
				tc.change(s)
			}
			p := decide(s)
			assert.Equal(t, tc.create, p.create != nil)
			assert.Nil(t, p.delete)
			if tc.waits != "" {
				require.NotEmpty(t, p.waiting)
				assert.Contains(t, waitMessages(p), tc.waits)
			}
		})
	}
}

func TestDecide_RemovesAServerOnlyWhenEtcdKeepsItsQuorum(t *testing.T) {
	cases := []struct {
		name   string
		change func(*scope)
		delete string
		waits  string
	}{
		{name: "settled: the oldest", delete: "m0"},
		{name: "the delete-machine annotation first", change: func(s *scope) {
			s.Machines["m2"].Annotations[clusterv1.DeleteMachineAnnotation] = ""
		}, delete: "m2"},
		{name: "an outdated server first", change: func(s *scope) { s.Machines["m1"].Spec.Version = "v1.35.1+k3s1" }, delete: "m1"},
		{name: "an unhealthy server first", change: func(s *scope) { setNode(s, "m2", k3s.EtcdIsVoterCondition, corev1.ConditionFalse) }, delete: "m2"},
		{name: "the fullest failure domain first", change: func(s *scope) {
			s.Cluster.Status.FailureDomains = []clusterv1.FailureDomain{{Name: "a", ControlPlane: new(true)}, {Name: "b", ControlPlane: new(true)}}
			s.Machines["m0"].Spec.FailureDomain, s.Machines["m1"].Spec.FailureDomain, s.Machines["m2"].Spec.FailureDomain = "a", "b", "b"
		}, delete: "m1"},
		{name: "a server in a withdrawn failure domain first", change: func(s *scope) {
			s.Cluster.Status.FailureDomains = []clusterv1.FailureDomain{{Name: "a", ControlPlane: new(true)}, {Name: "b", ControlPlane: new(false)}}
			s.Machines["m0"].Spec.FailureDomain, s.Machines["m1"].Spec.FailureDomain, s.Machines["m2"].Spec.FailureDomain = "a", "a", "b"
		}, delete: "m2"},
		{name: "an unhealthy server before the fullest failure domain", change: func(s *scope) {
			s.Cluster.Status.FailureDomains = []clusterv1.FailureDomain{{Name: "a", ControlPlane: new(true)}, {Name: "b", ControlPlane: new(true)}}
			s.Machines["m0"].Spec.FailureDomain, s.Machines["m1"].Spec.FailureDomain, s.Machines["m2"].Spec.FailureDomain = "a", "b", "b"
			setNode(s, "m0", k3s.EtcdIsVoterCondition, corev1.ConditionFalse)
		}, delete: "m0"},
		{name: "with an external datastore, an unready server first", change: func(s *scope) {
			useDatabase(s)
			setNode(s, "m1", corev1.NodeReady, corev1.ConditionUnknown)
		}, delete: "m1"},
		{name: "with an external datastore, the last ready server is kept", change: func(s *scope) {
			useDatabase(s)
			setNode(s, "m1", corev1.NodeReady, corev1.ConditionFalse)
			setNode(s, "m2", corev1.NodeReady, corev1.ConditionFalse)
			s.Machines["m0"].Annotations[clusterv1.DeleteMachineAnnotation] = ""
		}, waits: "no other server is ready"},
		{name: "the etcd Lease holder last", change: func(s *scope) { s.workload.LeaseHolder = "M0" }, delete: "m1"},
		{name: "the etcd Lease holder last, if its Node name has a domain", change: func(s *scope) {
			s.workload.LeaseHolder = "m0"
			node := s.workload.Nodes["m0"]
			delete(s.workload.Nodes, "m0")
			node.Name, s.Machines["m0"].Status.NodeRef.Name = "m0.example", "m0.example"
			s.workload.Nodes["m0.example"] = node
		}, delete: "m1"},
		{name: "an unhealthy etcd Lease holder before a healthy server", change: func(s *scope) {
			s.workload.LeaseHolder = "m1"
			setNode(s, "m1", k3s.EtcdIsVoterCondition, corev1.ConditionFalse)
		}, delete: "m1"},
		{name: "an etcd Lease holder with the delete-machine annotation first", change: func(s *scope) {
			s.workload.LeaseHolder = "m1"
			s.Machines["m1"].Annotations[clusterv1.DeleteMachineAnnotation] = ""
		}, delete: "m1"},
		{name: "two of three are unhealthy", change: func(s *scope) {
			setNode(s, "m1", k3s.EtcdIsVoterCondition, corev1.ConditionFalse)
			setNode(s, "m2", k3s.EtcdIsVoterCondition, corev1.ConditionFalse)
		}, waits: "needs 2"},
		{name: "one at a time", change: func(s *scope) { markDeleting(s, "m0") }, waits: "m0 to be deleted"},
		{name: "unreachable", change: func(s *scope) { s.workload.NodesErr = errors.New("down") }, waits: "down"},
		{name: "etcd not readable", change: func(s *scope) { s.workload.MembersErr = errors.New("no leader") }, waits: "no leader"},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(3)
			s.ControlPlane.Spec.Replicas = new(int32(1))
			if tc.change != nil {
				tc.change(s)
			}
			p := decide(s)
			assert.Nil(t, p.create)
			if tc.delete == "" {
				require.Nil(t, p.delete)
				assert.Contains(t, waitMessages(p), tc.waits)
				return
			}
			require.NotNil(t, p.delete)
			assert.Equal(t, tc.delete, p.delete.Name)
		})
	}
}

func TestDecide_DoesNothingWhenSettled(t *testing.T) {
	for _, servers := range []int{1, 3, 5} {
		p := decide(testScope(servers))
		assert.Equal(t, plan{}, p, "%d servers", servers)
	}
}

func TestDecide_ReplacesTheOnlyServerBeforeReleasingIt(t *testing.T) {
	s := testScope(1)
	markDeleting(s, "m0")
	p := decide(s)
	assert.NotNil(t, p.create, "a replacement joins")
	assert.Nil(t, p.remove, "the only voter stays")
	assert.Empty(t, p.release)

	withoutNodeRef(s, "m0")
	assert.NotNil(t, decide(s).create, "a replacement is created even if the Machine has no nodeRef")
	setNode(s, "m0", corev1.NodeReady, corev1.ConditionFalse)
	assert.NotNil(t, decide(s).create, "a replacement is created even if the kubelet is not ready")

	addServer(s, "m1")
	p = decide(s)
	require.NotNil(t, p.remove)
	assert.Equal(t, "m0", p.remove.machine.Name)
	assert.Equal(t, memberOf("m0"), p.remove.member)
}

func waitMessages(p plan) string {
	var text string
	for _, h := range p.waiting {
		text += h.reason + ": " + h.message + "\n"
	}
	return text
}

func TestDecide_RequeuesWhileTheTemplateIsMissing(t *testing.T) {
	s := testScope(0)
	s.ControlPlane.Spec.Replicas, s.Template = new(int32(1)), nil
	p := decide(s)
	assert.Nil(t, p.create)
	assert.Equal(t, slowPoll, p.requeueAfter)

	s = testScope(3)
	s.ControlPlane.Spec.Remediation.RetryPeriodSeconds, s.Template = new(int32(600)), nil
	kill(s, "m1").Annotations[controlplanev1.RemediationForAnnotation] = remediationRecord("x", time.Minute, 0)
	assert.Equal(t, slowPoll, decide(s).requeueAfter, "a longer retry period does not delay the poll")
}

func TestDecide_RequeuesAfterCredentialErrors(t *testing.T) {
	later := refusal.New(controlplanev1.TokenContestedReason, "taken")
	later.RetryAfter = 10 * time.Minute
	sooner := refusal.New(controlplanev1.CertificatesLostReason, "lost")
	sooner.RetryAfter = 30 * time.Second
	cases := []struct {
		name                   string
		tokenErr, certificates error
		want                   time.Duration
	}{
		{name: "no error"},
		{name: "one error", tokenErr: later, want: 10 * time.Minute},
		{name: "the shorter of two delays", tokenErr: later, certificates: sooner, want: 30 * time.Second},
		{name: "an error without RetryAfter", tokenErr: refusal.New(controlplanev1.TokenInvalidReason, "empty"), want: slowPoll},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(1)
			s.credentials.TokenErr, s.credentials.CertificatesErr = tc.tokenErr, tc.certificates
			assert.Equal(t, tc.want, decide(s).requeueAfter)
		})
	}
}

func TestDecide_RollsOutWithinMaxSurge(t *testing.T) {
	cases := []struct {
		name           string
		servers, surge int
		change         func(*scope)
		create, delete bool
		wait           time.Duration
	}{
		{name: "maxSurge 1: create first", servers: 3, surge: 1, create: true},
		{name: "maxSurge 1: then delete the outdated server", servers: 4, surge: 1, delete: true},
		{name: "maxSurge 0: delete first", servers: 3, surge: 0, delete: true},
		{name: "maxSurge 0: then create the replacement", servers: 2, surge: 0, create: true},
		{name: "no change while the replacement has no Node", servers: 4, surge: 1, change: func(s *scope) { delete(s.workload.Nodes, "m3") }},
		{name: "maxSurge 1: no deletion while a replacement starts", servers: 4, surge: 1, change: func(s *scope) { neverJoined(s, "m3") }},
		{name: "maxSurge 0: no deletion while a replacement starts", servers: 3, surge: 0, change: func(s *scope) { neverJoined(s, "m2") }},
		{name: "maxSurge 1: no deletion while an updated server is not ready", servers: 4, surge: 1, change: func(s *scope) {
			setNode(s, "m3", corev1.NodeReady, corev1.ConditionFalse)
		}},
		{
			name:    "maxSurge 0: no deletion while an updated server is not ready",
			servers: 3,
			surge:   0,
			change:  func(s *scope) { setNode(s, "m2", corev1.NodeReady, corev1.ConditionFalse) },
		},
		{name: "no deletion if no replacement can be created", servers: 3, surge: 0, change: func(s *scope) { s.Template = nil }},
		{name: "a dead server is deleted, because it prevents the replacement from joining", servers: 4, surge: 1, delete: true, change: func(s *scope) {
			neverJoined(s, "m3")
			setNode(s, "m0", k3s.EtcdIsVoterCondition, corev1.ConditionFalse)
		}},
		{name: "maxSurge 1: a rebooting server is not dead", servers: 4, surge: 1, wait: 4 * time.Minute, change: func(s *scope) {
			neverJoined(s, "m3")
			reboot(s, "m0", time.Minute)
		}},
		{name: "maxSurge 0: a rebooting server is not dead", servers: 3, surge: 0, wait: 4 * time.Minute, change: func(s *scope) {
			neverJoined(s, "m2")
			reboot(s, "m0", time.Minute)
		}},
		{name: "maxSurge 1: a voter with an unready kubelet is not dead", servers: 4, surge: 1, change: func(s *scope) {
			neverJoined(s, "m3")
			setNode(s, "m0", corev1.NodeReady, corev1.ConditionFalse)
		}},
		{name: "maxSurge 0: a voter with an unready kubelet is not dead", servers: 3, surge: 0, change: func(s *scope) {
			neverJoined(s, "m2")
			setNode(s, "m0", corev1.NodeReady, corev1.ConditionFalse)
		}},
		{name: "a server whose Node was deleted is dead", servers: 4, surge: 1, delete: true, change: func(s *scope) {
			neverJoined(s, "m3")
			delete(s.workload.Nodes, "m0")
			s.Machines["m0"].Annotations[controlplanev1.EtcdMemberAnnotation] = memberOf("m0")
		}},
		{name: "no deletion for a replacement that never started", servers: 4, surge: 1, change: func(s *scope) {
			neverJoined(s, "m3")
			markUnhealthy(s, "m3")
			s.ControlPlane.Spec.Remediation.MaxRetry = new(int32(0))
			s.Machines["m3"].Annotations[controlplanev1.RemediationForAnnotation] = remediationRecord("x", time.Minute, 0)
		}},
		{name: "no change when all servers are up to date", servers: 3, surge: 1, change: func(s *scope) { s.Machines["m0"].Spec.Version = testVersion }},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(tc.servers)
			s.ControlPlane.Spec.Replicas = new(int32(3))
			s.ControlPlane.Spec.Rollout.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt(tc.surge))
			s.Machines["m0"].Spec.Version = "v1.35.1+k3s1"
			if tc.change != nil {
				tc.change(s)
			}
			p := decide(s)
			assert.Equal(t, tc.create, p.create != nil, waitMessages(p))
			assert.Equal(t, tc.delete, p.delete != nil, waitMessages(p))
			if tc.delete {
				assert.Equal(t, "m0", p.delete.Name)
			}
			if tc.wait > 0 {
				assert.Equal(t, tc.wait, p.requeueAfter, "the requeue is due when the server counts as dead")
			}
		})
	}
}

// reboot simulates a server that has been down for the given duration.
func reboot(s *scope, name string, ago time.Duration) {
	setNode(s, name, k3s.EtcdIsVoterCondition, corev1.ConditionFalse)
	setNode(s, name, corev1.NodeReady, corev1.ConditionUnknown)
	for i := range s.workload.Nodes[name].Status.Conditions {
		s.workload.Nodes[name].Status.Conditions[i].LastTransitionTime = metav1.NewTime(testTime.Add(-ago))
	}
}

func TestDecide_DeletesNeverReadyServerFirstWhenTheSpecIsCorrected(t *testing.T) {
	s := testScope(4)
	s.ControlPlane.Spec.Replicas = new(int32(3))
	s.ControlPlane.Spec.Version = "v1.36.4+k3s1"
	setNode(s, "m3", corev1.NodeReady, corev1.ConditionFalse)
	p := decide(s)
	require.NotNil(t, p.delete, waitMessages(p))
	assert.Equal(t, "m3", p.delete.Name, "all servers are outdated, but the others are ready")

	setNode(s, "m3", corev1.NodeReady, corev1.ConditionTrue)
	withoutNodeRef(s, "m3")
	p = decide(s)
	require.NotNil(t, p.delete, waitMessages(p))
	assert.Equal(t, "m3", p.delete.Name, "Cluster API can never match the Machine to its Node")
}

// withoutNodeRef gives a server's Node the wrong provider ID, so that its Machine has no nodeRef.
func withoutNodeRef(s *scope, name string) {
	removeMemberOf(s, name)
	atAddress(s, s.Machines[name], memberOf(name))
	s.Machines[name].Status.NodeRef = clusterv1.MachineNodeReference{}
	s.workload.Nodes[name].Spec.ProviderID = "cloud://region/" + name
}
