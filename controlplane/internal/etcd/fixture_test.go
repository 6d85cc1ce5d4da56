package etcd

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

var testTime = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// change modifies the state of a cluster.
type change func(*View)

// newView returns a cluster with the given number of healthy, day-old servers named m0, m1 and so on, and applies the changes.
func newView(servers int, changes ...change) *View {
	v := &View{Now: testTime, Initialized: true, Machines: collections.New(), Nodes: map[string]*corev1.Node{}}
	created := metav1.NewTime(testTime.Add(-24 * time.Hour))
	for i := range servers {
		name := fmt.Sprintf("m%d", i)
		v.Machines.Insert(&clusterv1.Machine{
			Name: name, CreationTimestamp: created, Annotations: map[string]string{
				controlplanev1.PreTerminateHookAnnotation: "", controlplanev1.EtcdMemberAnnotation: memberName(name),
			},
			Spec:   clusterv1.MachineSpec{Bootstrap: clusterv1.Bootstrap{DataSecretName: &name}},
			Status: clusterv1.MachineStatus{NodeRef: clusterv1.MachineNodeReference{Name: name}},
		})
		v.Nodes[name] = &corev1.Node{
			Name: name, CreationTimestamp: created,
			Labels:      map[string]string{k3s.ControlPlaneLabel: "true"},
			Annotations: map[string]string{k3s.EtcdNodeNameAnnotation: memberName(name)},
			Status:      nodeStatus(corev1.ConditionTrue, corev1.ConditionTrue),
		}
		v.Members = append(v.Members, k3s.Member{Name: memberName(name)})
	}
	for _, apply := range changes {
		apply(v)
	}
	return v
}

func memberName(server string) string { return server + "-64d24546" }

func nodeStatus(ready, voter corev1.ConditionStatus) corev1.NodeStatus {
	return corev1.NodeStatus{Conditions: []corev1.NodeCondition{
		{Type: corev1.NodeReady, Status: ready},
		{Type: k3s.EtcdIsVoterCondition, Status: voter, LastHeartbeatTime: metav1.NewTime(testTime)},
	}}
}

// down makes etcd report a server's member as unhealthy.
func down(server string) change {
	return func(v *View) { v.Nodes[server].Status = nodeStatus(corev1.ConditionTrue, corev1.ConditionFalse) }
}

// silent makes a server's kubelet stop reporting, while its Node still shows a healthy voter.
func silent(server string) change {
	return func(v *View) { v.Nodes[server].Status = nodeStatus(corev1.ConditionUnknown, corev1.ConditionTrue) }
}

func learner(server string) change {
	return func(v *View) { v.Member(memberName(server)).IsLearner = true }
}

func justRegistered(server string) change {
	return func(v *View) { v.Nodes[server].CreationTimestamp = metav1.NewTime(testTime) }
}

func deleting(server string) change {
	return func(v *View) { v.Machines[server].DeletionTimestamp = new(metav1.NewTime(testTime)) }
}

func withoutHook(server string) change    { return func(v *View) { RemoveHook(v.Machines[server]) } }
func withoutMachine(server string) change { return func(v *View) { delete(v.Machines, server) } }
func withoutNode(server string) change    { return func(v *View) { delete(v.Nodes, server) } }

// nodeDeleted deletes a server's Node, and lets Cluster API report that.
func nodeDeleted(server string) change {
	return func(v *View) {
		delete(v.Nodes, server)
		v.Machines[server].Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineNodeReadyCondition, Reason: clusterv1.MachineNodeDeletedReason}}
	}
}

func withoutMember(server string) change {
	return func(v *View) {
		v.Members = slices.DeleteFunc(v.Members, func(m k3s.Member) bool { return m.Name == memberName(server) })
	}
}

func withNodeAnnotations(server string, annotations map[string]string) change {
	return func(v *View) { v.Nodes[server].Annotations = annotations }
}

// unidentified leaves a server without a Node and without anything else that links its Machine to its member.
func unidentified(server string) change {
	return func(v *View) {
		if member := v.Member(memberName(server)); member != nil {
			member.Name = memberName("host-" + server)
		}
		delete(v.Nodes, server)
		delete(v.Machines[server].Annotations, controlplanev1.EtcdMemberAnnotation)
		v.Machines[server].Status = clusterv1.MachineStatus{}
	}
}

// orphanedVoter adds a member named "orphan" that has neither a Machine nor a Node.
func orphanedVoter(v *View) { v.Members = append(v.Members, k3s.Member{Name: "orphan"}) }

func unstartedMember(v *View) {
	v.Members = append(v.Members, k3s.Member{PeerURLs: []string{"https://192.0.2.9:2380"}, IsLearner: true})
}

func membersUnknown(v *View) { v.Members, v.MembersErr = nil, errors.New("timeout") }

func externalDatastore(v *View) {
	v.External, v.Members, v.MembersErr = true, nil, errors.New("etcd disabled")
}

// checkCase is a cluster with the expected result of a check. An empty reason means that the check passes.
type checkCase struct {
	view *View

	// fact is a part of the expected message.
	reason, fact string
}

func runChecks(t *testing.T, check func(*View) *refusal.Error, cases map[string]checkCase) {
	t.Helper()
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			refused := check(tc.view)
			if tc.reason == "" {
				assert.Nil(t, refused)
				return
			}
			require.NotNil(t, refused)
			assert.Equal(t, tc.reason, refused.Reason)
			assert.Contains(t, refused.Message, tc.fact)
		})
	}
}
