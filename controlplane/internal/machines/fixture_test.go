package machines

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
)

const testVersion = "v1.36.3+k3s1"

var testTime = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// newDesired returns an initialized control plane with the given number of healthy servers, named m0, m1 and so on, oldest first.
func newDesired(servers int) *Desired {
	g := &Group{
		Cluster: &clusterv1.Cluster{Namespace: "ns", Name: "c1"},
		ControlPlane: &controlplanev1.KThreesControlPlane{
			Namespace: "ns", Name: "cp", UID: "cp-uid",
			Spec: controlplanev1.KThreesControlPlaneSpec{Version: testVersion},
		},
		Machines: collections.New(),
		Configs:  map[string]*bootstrapv1.KThreesConfig{},
	}
	d := &Desired{
		Group:  g,
		Etcd:   &etcd.View{Now: testTime, Initialized: true, Machines: g.Machines, Nodes: map[string]*corev1.Node{}},
		Record: &initialization.Record{Machine: "m0", Served: true},
	}
	for i := range servers {
		addServer(d, fmt.Sprintf("m%d", i))
	}
	return d
}

// addServer adds a healthy server with its Machine, KThreesConfig, Node and etcd member.
func addServer(d *Desired, name string) *clusterv1.Machine {
	machine := &clusterv1.Machine{
		Namespace: "ns", Name: name,
		CreationTimestamp: metav1.NewTime(testTime.Add(time.Duration(len(d.Machines)) * time.Minute)),
		Annotations:       map[string]string{controlplanev1.PreTerminateHookAnnotation: ""},
		Spec: clusterv1.MachineSpec{
			ClusterName: "c1", Version: testVersion,
			Bootstrap:         clusterv1.Bootstrap{DataSecretName: &name},
			InfrastructureRef: clusterv1.ContractVersionedObjectReference{APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "SandboxMachine", Name: name},
		},
		Status: clusterv1.MachineStatus{NodeRef: clusterv1.MachineNodeReference{Name: name}},
	}
	d.Machines.Insert(machine)
	d.Configs[name] = &bootstrapv1.KThreesConfig{Namespace: "ns", Name: name}
	d.Etcd.Nodes[name] = &corev1.Node{
		Name: name, Annotations: map[string]string{k3s.EtcdNodeNameAnnotation: memberName(name)},
		Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{
			{Type: corev1.NodeReady, Status: corev1.ConditionTrue},
			{Type: k3s.EtcdIsVoterCondition, Status: corev1.ConditionTrue, LastHeartbeatTime: metav1.NewTime(testTime)},
		}},
	}
	d.Etcd.Members = append(d.Etcd.Members, k3s.Member{Name: memberName(name)})
	return machine
}

func memberName(server string) string { return server + "-64d24546" }

// newRestoring returns a control plane with three lost servers, and a Machine named "restored" that is restoring a snapshot.
func newRestoring() *Desired {
	d := newDesired(3)
	for name, machine := range d.Machines {
		machine.Annotations[controlplanev1.EtcdMemberAnnotation] = memberName(name)
	}
	d.Record = &initialization.Record{Machine: "restored", Restore: &initialization.Restore{Snapshot: "/snapshot-1"}}
	addServer(d, "restored").Status = clusterv1.MachineStatus{}
	return d
}

func newClient(t *testing.T, objects ...client.Object) client.Client {
	t.Helper()
	scheme := runtime.NewScheme()
	require.NoError(t, clusterv1.AddToScheme(scheme))
	require.NoError(t, bootstrapv1.AddToScheme(scheme))
	return fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).Build()
}
