package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/pkg/k3s"
)

var etcdOnlyMember = etcdprobe.Result{State: etcdprobe.Down, EtcdOnly: true}

const newVersion = "v1.36.4+k3s1"

// addUnmatchedServer adds the Machine "new", which has neither a Node nor an address, and a member with the given name at 192.0.2.9.
func addUnmatchedServer(s *scope, member string) *clusterv1.Machine {
	machine := addServer(s, "new")
	machine.Spec.Version = newVersion
	machine.Spec.ProviderID = ""
	machine.Status = clusterv1.MachineStatus{}
	delete(s.workload.Nodes, "new")
	s.workload.Members[len(s.workload.Members)-1] = k3s.Member{Name: member, PeerURLs: []string{"https://192.0.2.9:2380"}}
	return machine
}

func sshMachine(host string, addresses ...any) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"kind": infrav1.MachineKind, "spec": map[string]any{"host": host}, "status": map[string]any{"addresses": addresses},
	}}
}

func TestDecide_DeletesAServerThatKeepsExitingOnlyAfterARevert(t *testing.T) {
	for name, tc := range map[string]struct {
		servers, replicas int32
		member            string
		probe             etcdprobe.Result
		infra             *unstructured.Unstructured
	}{
		"named after its Machine":  {1, 1, memberOf("new"), etcdOnlyMember, nil},
		"at the address of a host": {2, 3, "pi1-3fa2c9-1", etcdOnlyMember, sshMachine("pi1", map[string]any{"address": "192.0.2.9"})},
		"unmatched":                {3, 3, "host-1", etcdOnlyMember, nil},
		"without the fallback":     {2, 3, "host-1", downMember, nil},
		"in a scale-up":            {1, 3, "host-1", etcdOnlyMember, nil},
	} {
		t.Run(name, func(t *testing.T) {
			s := testScope(int(tc.servers))
			s.ControlPlane.Spec.Replicas = &tc.replicas
			s.ControlPlane.Spec.Version = newVersion
			machine := addUnmatchedServer(s, tc.member)
			s.InfraMachines["new"] = tc.infra
			s.probes = etcdprobe.Results{tc.member: tc.probe}
			assert.Equal(t, "192.0.2.9:6443", s.newSupervisors()[tc.member])
			assert.Zero(t, decide(s).machineChange)
			message := etcdCondition(s).Message
			assert.Regexp(t, `keeps exiting on Machine new\b.* journalctl -u k3s`, message)
			assert.NotContains(t, message, "has no Machine")

			s.ControlPlane.Spec.Version = testVersion
			require.Equal(t, machine, decide(s).delete)
			markDeleting(s, "new")
			p := decide(s)
			require.NotNil(t, p.placeholder)
			assert.Equal(t, tc.member, p.placeholder.Name)
			assert.Empty(t, p.release)
		})
	}
}

func TestDecide_KeepsTheWorkingServerWhileTheReadyNodeOfItsSuccessorIsStale(t *testing.T) {
	s := probedScope(2, etcdOnlyMember)
	*s.ControlPlane.Spec.Replicas = 1
	s.ControlPlane.Spec.Version = newVersion
	s.Machines["m1"].Spec.Version = newVersion
	s.workload.Nodes["m1"].Status.Conditions[0].LastTransitionTime = metav1.NewTime(s.now)
	assert.Len(t, s.newSupervisors(), 1, "only the new server needs the check")
	assert.Nil(t, decide(s).delete)
}

func TestFailedServer_IsNeverAServerThatRestartsOrBoots(t *testing.T) {
	s := probedScope(3, etcdOnlyMember)
	s.ControlPlane.Spec.Version = "v1.36.5+k3s1"
	addUnmatchedServer(s, memberOf("new"))
	s.probes[memberOf("new")] = healthyMember
	assert.Nil(t, s.failedServer())

	setNode(s, "m1", corev1.NodeReady, corev1.ConditionUnknown)
	assert.Nil(t, s.failedServer())
}

// updatingScope returns three servers with an upgrade in place and the fallback Never. The Node of m1 has the given age, and stopped being
// ready a minute after its creation. Its server refuses connections to K3s' own port.
func updatingScope(age time.Duration) *scope {
	s := probedScope(3, etcdOnlyMember)
	spec := &s.ControlPlane.Spec
	spec.Version = nextPatch
	spec.Rollout.Strategy.Type = controlplanev1.InPlace
	spec.Rollout.Strategy.InPlace.Fallback = controlplanev1.FallbackNever
	created := metav1.NewTime(s.now.Add(-age))
	s.Machines["m1"].CreationTimestamp = created
	s.workload.Nodes["m1"].CreationTimestamp = created
	setReady(s, "m1", corev1.ConditionUnknown, created.Add(time.Minute))
	return s
}

// setReady changes the Ready condition of a server's Node at the given time.
func setReady(s *scope, name string, status corev1.ConditionStatus, at time.Time) *corev1.NodeCondition {
	ready := &s.workload.Nodes[name].Status.Conditions[0]
	ready.Status = status
	ready.LastTransitionTime = metav1.NewTime(at)
	return ready
}

// An upgrade in place waits for an old server whose Node is not ready. K3s restarts there, and closes its own port before etcd's.
func TestDecide_DoesNotEraseAnOldServerThatRestarts(t *testing.T) {
	const age = 100 * 24 * time.Hour
	dropStatus := func(s *scope) {
		s.Machines["m1"].Status = clusterv1.MachineStatus{}
		s.Machines["m1"].Annotations[controlplanev1.EtcdMemberAnnotation] = memberOf("m1")
	}
	for name, change := range map[string]func(*scope){
		"its Node is not ready":   func(*scope) {},
		"its Node is unreachable": func(s *scope) { setReady(s, "m1", corev1.ConditionUnknown, s.now) },
		"its clock was reset":     func(s *scope) { setReady(s, "m1", corev1.ConditionFalse, s.now.Add(-2*age)) },
		"its kubelet has reported for long without being ready": func(s *scope) {
			setReady(s, "m1", corev1.ConditionFalse, s.now.Add(-age)).LastHeartbeatTime = metav1.NewTime(s.now)
		},
		"after a move": func(s *scope) {
			dropStatus(s)
			s.Machines["m1"].CreationTimestamp = metav1.NewTime(s.now)
		},
		"its Node was deleted before a move": func(s *scope) {
			dropStatus(s)
			delete(s.workload.Nodes, "m1")
			removeMemberOf(s, "m1")
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := updatingScope(age)
			setReady(s, "m1", corev1.ConditionFalse, s.now)
			require.Contains(t, s.newSupervisors(), memberOf("m1"), "the operator checks this server's port")
			change(s)
			assert.Nil(t, s.failedServer())
			assert.Nil(t, decide(s).delete)
			assert.NotContains(t, etcdCondition(s).Message, "keeps exiting")
			assert.NotContains(t, s.desired().Annotations(s.Machines["m1"]), controlplanev1.FailedStartAnnotation)
		})
	}
}

func TestFailedServer_IsRecordedUntilItWorks(t *testing.T) {
	s := updatingScope(2 * time.Minute)
	machine := s.Machines["m1"]
	pass := func(duration time.Duration) {
		machine.Annotations = s.desired().Annotations(machine)
		s.now = s.now.Add(duration)
	}
	require.Same(t, machine, decide(s).delete)

	// A later attempt to start K3s makes the Node ready for a moment. The cluster is then moved.
	pass(time.Hour)
	setReady(s, "m1", corev1.ConditionTrue, s.now)
	pass(time.Minute)
	setReady(s, "m1", corev1.ConditionUnknown, s.now)
	observed := s.workload
	loseStatus(s)
	pass(time.Minute)
	s.workload = observed
	require.Same(t, machine, s.failedServer())

	// The cause was temporary.
	setReady(s, "m1", corev1.ConditionTrue, s.now)
	pass(3 * time.Minute)
	pass(time.Minute)
	assert.NotContains(t, machine.Annotations, controlplanev1.FailedStartAnnotation)
	setReady(s, "m1", corev1.ConditionUnknown, s.now)
	assert.Nil(t, s.failedServer())
}

// If K3s promotes the learner before the cleanup stops it, the only other server loses its quorum.
func TestDecide_HoldsAJoiningServerThatWaitedForItsHost(t *testing.T) {
	for name, tc := range map[string]struct {
		host     string
		members  []k3s.Member
		deleted  time.Duration
		released bool
	}{
		"a started learner":     {host: "pi1", members: []k3s.Member{{Name: "pi1-3fa2c9-1", IsLearner: true}}, deleted: time.Hour},
		"a learner that starts": {host: "pi1", members: []k3s.Member{{IsLearner: true}}, deleted: time.Hour},
		"before it joins":       {host: "pi1"},
		"it never joined":       {host: "pi1", deleted: 6 * time.Minute, released: true},
		"it never had a host":   {released: true},
	} {
		s := testScope(1)
		addUnmatchedServer(s, "")
		s.workload.Members = append(s.workload.Members[:1], tc.members...)
		s.InfraMachines["new"] = sshMachine(tc.host)
		rendered := s.now.Add(-2 * time.Hour)
		if tc.host == "" {
			rendered = s.now
		}
		s.Configs["new"].Annotations = map[string]string{
			clusterv1.MachineCertificatesExpiryDateAnnotation: rendered.Add(k3s.CertificateLifetime).Format(time.RFC3339),
		}
		markDeleting(s, "new").DeletionTimestamp = new(metav1.NewTime(s.now.Add(-tc.deleted)))
		assert.Equal(t, tc.released, len(decide(s).release) > 0, name)
	}
}

func TestEtcdCondition_AdvisesDeletingTheMachineOfADeletedNode(t *testing.T) {
	s := testScope(3)
	s.Machines["m2"].Annotations[controlplanev1.EtcdMemberAnnotation] = memberOf("m2")
	delete(s.workload.Nodes, "m2")
	removeMemberOf(s, "m2")
	c := etcdCondition(s)
	assert.Equal(t, metav1.ConditionFalse, c.Status, "although the Machine is new")
	assert.Contains(t, c.Message, "kubectl delete machine -n ns m2")

	s.record.ClusterUID = "recorded"
	s.workload.ClusterUID = "empty"
	assert.NotContains(t, etcdCondition(s).Message, "delete", "the server may have the only copy of the data")
}

func TestEtcdCondition_IsHealthyWhileAPromotedMemberStartsToServe(t *testing.T) {
	s := testScope(2)
	*s.ControlPlane.Spec.Replicas = 3
	machine := addUnmatchedServer(s, memberOf("new"))
	s.probes = etcdprobe.Results{memberOf("new"): {State: etcdprobe.Down, K3sListens: true}}
	assert.Equal(t, metav1.ConditionTrue, etcdCondition(s).Status)
	assert.Nil(t, s.failedServer())

	s.now = machine.CreationTimestamp.Add(etcd.JoinTimeout)
	assert.Equal(t, metav1.ConditionFalse, etcdCondition(s).Status)
}

func TestEtcdCondition_IsHealthyWhileTheFirstServerHasNoAddress(t *testing.T) {
	s := testScope(1)
	clear(s.Machines)
	s.workload.Members = nil
	clear(s.workload.Nodes)
	addUnmatchedServer(s, "host-1")
	assert.Equal(t, metav1.ConditionTrue, etcdCondition(s).Status)
}

func TestAvailable_IsNotTrueForLongWithoutAQuorum(t *testing.T) {
	s := testScope(3)
	s.setCondition(s.ControlPlane, availableCondition(s))
	loseAPI(s)
	s.unreachableSince = s.now
	s.now = s.now.Add(30 * time.Second)
	s.setCondition(s.ControlPlane, availableCondition(s))
	require.True(t, conditions.IsTrue(s.ControlPlane, controlplanev1.AvailableCondition), "a single server may be restarting")
	require.LessOrEqual(t, outageNotice+availableGracePeriod, 70*time.Second, "a probe and its interval take up to 20 more of the 90 seconds")

	s.now = s.now.Add(decide(s).requeueAfter)
	s.setCondition(s.ControlPlane, availableCondition(s))
	assert.True(t, conditions.IsUnknown(s.ControlPlane, controlplanev1.AvailableCondition))
	assert.Contains(t, conditions.GetMessage(s.ControlPlane, controlplanev1.AvailableCondition), quorumRunbook)
}

func TestAvailable_IsFalseWhileServersHaveDifferentEncryptionKeys(t *testing.T) {
	for annotation, want := range map[string]metav1.ConditionStatus{
		"reencrypt_finished-new": metav1.ConditionFalse, "reencrypt_finished-old": metav1.ConditionTrue, "": metav1.ConditionTrue,
	} {
		s := testScope(2)
		s.workload.Nodes["m0"].Annotations[encryptionHashAnnotation] = annotation
		s.workload.Nodes["m1"].Annotations[encryptionHashAnnotation] = "start-old"
		assert.Equal(t, want, availableCondition(s).Status, annotation)
	}
}
