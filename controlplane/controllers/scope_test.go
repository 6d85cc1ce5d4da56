package controllers

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

const testVersion = "v1.36.3+k3s1"

var testTime = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// testScope returns the scope of a settled control plane with the given number of healthy servers, named m0, m1 and so on.
func testScope(servers int) *scope {
	group := machines.Group{
		Cluster: &clusterv1.Cluster{
			Name: "c1", Namespace: "ns",
			Spec: clusterv1.ClusterSpec{
				ControlPlaneEndpoint: clusterv1.APIEndpoint{Host: "10.0.0.1", Port: 6443},
				ControlPlaneRef: clusterv1.ContractVersionedObjectReference{
					APIGroup: controlplanev1.GroupVersion.Group, Kind: "KThreesControlPlane", Name: "cp",
				},
			},
			Status: clusterv1.ClusterStatus{
				Initialization: clusterv1.ClusterInitializationStatus{InfrastructureProvisioned: new(true)},
			},
		},
		ControlPlane: &controlplanev1.KThreesControlPlane{
			Name: "cp", Namespace: "ns", UID: types.UID("cp-uid"),
			Spec: controlplanev1.KThreesControlPlaneSpec{
				Replicas: new(int32(servers)), //nolint:gosec // a handful
				Version:  testVersion,
				MachineTemplate: controlplanev1.KThreesControlPlaneMachineTemplate{
					Spec: controlplanev1.KThreesControlPlaneMachineTemplateSpec{
						InfrastructureRef: clusterv1.ContractVersionedObjectReference{
							APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "SandboxMachineTemplate", Name: "t1",
						},
					},
				},
			},
		},
		Template:      &unstructured.Unstructured{},
		Machines:      collections.New(),
		Configs:       map[string]*bootstrapv1.KThreesConfig{},
		InfraMachines: map[string]*unstructured.Unstructured{},
	}
	s := (&Reconciler{Clock: clocktesting.NewFakePassiveClock(testTime)}).newScope(group)
	s.credentials = credentials.Result{Certificates: &certs.Set{}, Token: &token.Token{Server: "secret"}}
	s.workload = workload.Observation{Ready: servers > 0, Nodes: map[string]*corev1.Node{}}
	if servers == 0 {
		s.workload.NodesErr, s.workload.MembersErr = errNoServerYet, errNoServerYet
		return s
	}
	setAnnotation(s, controlplanev1.InitializedAnnotation, `{"machine":"m0","served":true}`)
	for i := range servers {
		addServer(s, fmt.Sprintf("m%d", i))
	}
	return s
}

// addServer adds a healthy server: Machine, KThreesConfig, Node and etcd member.
func addServer(s *scope, name string) *clusterv1.Machine {
	machine := &clusterv1.Machine{
		Name: name, Namespace: "ns",
		CreationTimestamp: metav1.NewTime(testTime.Add(time.Duration(len(s.Machines)) * time.Minute)),
		Labels:            map[string]string{clusterv1.ClusterNameLabel: "c1", clusterv1.MachineControlPlaneLabel: ""},
		Annotations:       map[string]string{controlplanev1.PreTerminateHookAnnotation: ""},
		Spec: clusterv1.MachineSpec{
			ClusterName: "c1", Version: testVersion, ProviderID: "sandbox:///" + name,
			Bootstrap: clusterv1.Bootstrap{DataSecretName: new(name)},
		},
		Status: clusterv1.MachineStatus{
			NodeRef:  clusterv1.MachineNodeReference{Name: name},
			NodeInfo: &corev1.NodeSystemInfo{KubeletVersion: testVersion},
		},
	}
	s.Machines.Insert(machine)
	s.Configs[name] = &bootstrapv1.KThreesConfig{Name: name, Namespace: "ns"}
	s.workload.Nodes[name] = &corev1.Node{
		Name:        name,
		Labels:      map[string]string{k3s.ControlPlaneLabel: "true"},
		Annotations: map[string]string{k3s.EtcdNodeNameAnnotation: memberOf(name)},
		Spec:        corev1.NodeSpec{ProviderID: "sandbox:///" + name},
		Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{
			{Type: corev1.NodeReady, Status: corev1.ConditionTrue},
			{Type: k3s.EtcdIsVoterCondition, Status: corev1.ConditionTrue, LastHeartbeatTime: metav1.NewTime(testTime)},
		}},
	}
	s.workload.Members = append(s.workload.Members, k3s.Member{Name: memberOf(name)})
	return machine
}

func memberOf(machine string) string {
	return machine + "-64d24546"
}

// loseStatus drops every status, as a restore or clusterctl move does, and makes the workload cluster unreachable.
func loseStatus(s *scope) {
	s.ControlPlane.Status, s.Cluster.Status.Conditions = controlplanev1.KThreesControlPlaneStatus{}, nil
	for name, machine := range s.Machines {
		machine.Annotations[controlplanev1.EtcdMemberAnnotation] = memberOf(name)
		machine.Status = clusterv1.MachineStatus{}
	}
	s.workload = workload.Unreachable(errors.New("down"))
}

// newFirstServer returns the scope of a control plane whose first server, m0, is booting to initialize the cluster.
func newFirstServer(replicas int) *scope {
	s := testScope(1)
	s.ControlPlane.Spec.Replicas = new(int32(replicas)) //nolint:gosec // a handful
	setAnnotation(s, controlplanev1.InitializedAnnotation, `{"machine":"m0"}`)
	neverJoined(s, "m0")
	booting := &bootingError{state: initialization.State{Machine: "m0"}}
	s.workload.Ready, s.workload.NodesErr, s.workload.MembersErr = false, booting, booting
	return s
}

// withoutData resets a Machine to its state right after creation, without bootstrap data or a Node.
func withoutData(machine *clusterv1.Machine) *clusterv1.Machine {
	machine.Spec.Bootstrap.DataSecretName, machine.Spec.ProviderID = nil, ""
	machine.Status.NodeRef = clusterv1.MachineNodeReference{}
	return machine
}

// markDeleting marks a Machine as deleted, drained and waiting for the pre-terminate hook.
func markDeleting(s *scope, name string) *clusterv1.Machine {
	machine := s.Machines[name]
	machine.DeletionTimestamp = new(metav1.NewTime(testTime))
	machine.Status.Conditions = []metav1.Condition{{
		Type: clusterv1.MachineDeletingCondition, Status: metav1.ConditionTrue,
		Reason: clusterv1.MachineDeletingWaitingForPreTerminateHookReason,
	}}
	return machine
}

// setNode changes the condition of a server's Node.
func setNode(s *scope, name string, conditionType corev1.NodeConditionType, status corev1.ConditionStatus) {
	for i := range s.workload.Nodes[name].Status.Conditions {
		if s.workload.Nodes[name].Status.Conditions[i].Type == conditionType {
			s.workload.Nodes[name].Status.Conditions[i].Status = status
		}
	}
}

// removeMemberOf removes a server's etcd member.
func removeMemberOf(s *scope, name string) {
	var kept []k3s.Member
	for _, m := range s.workload.Members {
		if m.Name != memberOf(name) {
			kept = append(kept, m)
		}
	}
	s.workload.Members = kept
}

// useDatabase switches the control plane to an external datastore.
func useDatabase(s *scope) {
	s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.Datastore.Endpoint = "postgres://db/k3s"
	s.workload.Members, s.workload.MembersErr = nil, errors.New("etcd disabled")
}

// loseAPI makes the workload cluster unreachable.
func loseAPI(s *scope) {
	s.workload.Ready, s.workload.NodesErr, s.workload.MembersErr = false, errors.New("down"), errors.New("down")
}

// setAnnotation sets an annotation of the control plane.
func setAnnotation(s *scope, key, value string) {
	metav1.SetMetaDataAnnotation(&s.ControlPlane.ObjectMeta, key, value)
	s.parseRecord()
}

// certificatesInput returns the input with which a reconciler would reconcile the scope's CAs.
func certificatesInput(r *Reconciler, s *scope) certs.Input {
	in := r.credentialsInput(s)
	return in.CertificatesInput()
}

// messageOf returns the message of a failed check, or "".
func messageOf(failure *refusal.Error) string {
	if failure == nil {
		return ""
	}
	return failure.Message
}

// connect gives a scope the connection that r would use.
func connect(r *Reconciler, s *scope) *Reconciler {
	s.remote = r.remote(s)
	return r
}

func TestClusterState_DecodesTheRecordOnceForEachResourceVersion(t *testing.T) {
	s := testScope(1)
	s.ControlPlane.ResourceVersion = "1"
	first := s.memory.record(s.ControlPlane).Record
	assert.Same(t, first, s.memory.record(s.ControlPlane).Record)

	setAnnotation(s, controlplanev1.InitializedAnnotation, `{"machine":"m1"}`)
	s.ControlPlane.ResourceVersion = "2"
	assert.Equal(t, "m1", s.memory.record(s.ControlPlane).Record.Machine)
}
