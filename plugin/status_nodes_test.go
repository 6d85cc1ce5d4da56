package plugin_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/envtest"
)

var machineReady = metav1.Condition{Type: clusterv1.ReadyCondition, Status: metav1.ConditionTrue, Reason: "Ready"}

// workerOnHost creates a Machine whose KThreesSSHMachine and Node have its name.
func (f *fixture) workerOnHost(t *testing.T, name string, reported ...metav1.Condition) {
	t.Helper()
	machine := envtest.Machine(f.cluster, name, func(m *clusterv1.Machine) {
		m.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{APIGroup: infrav1.GroupVersion.Group, Kind: infrav1.MachineKind, Name: name}
	})
	env.Create(t, machine)
	machine.Status.NodeRef.Name = name
	for _, condition := range reported {
		conditions.Set(machine, condition)
	}
	require.NoError(t, env.Client.Status().Update(t.Context(), machine))
}

func TestStatus_ListsTheWorkersThatAreNotReady(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.server(t, "server", nil)
	f.workerOnHost(t, "healthy", machineReady)
	text := f.run(t, "status", "c").out
	assert.Regexp(t, `Workers: +1 of 1 ready\n`, text)
	assert.NotContains(t, text, "WORKER")

	f.workerOnHost(t, "broken", metav1.Condition{
		Type: clusterv1.ReadyCondition, Status: metav1.ConditionFalse, Reason: "NotReady", Message: "* NodeHealthy:\n  * Node.DiskPressure: the disk is full",
	})
	assert.Regexp(t, `(?s)Workers: +1 of 2 ready\n.*WORKER +NODE +READY +MESSAGE\nbroken +broken +False +NodeHealthy: Node.DiskPressure: the disk is full\n\n`,
		f.run(t, "status", "c").out)
}

func TestStatus_ListsHostsAndSparesAndShowsNoDeadHostAsReady(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	template := &infrav1.KThreesSSHMachineTemplate{Namespace: f.cluster.Namespace, Name: "servers"}
	template.Spec.Template.Spec.Pool = "own"
	env.Create(t, template)
	f.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.MachineTemplate.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{
			APIGroup: infrav1.GroupVersion.Group, Kind: infrav1.MachineTemplateKind, Name: template.Name,
		}
	})
	f.workerOnHost(t, "running", machineReady)
	f.workerOnHost(t, "silent", metav1.Condition{
		Type: clusterv1.MachineNodeReadyCondition, Status: metav1.ConditionUnknown, Reason: clusterv1.MachineNodeReadyUnknownReason,
	})
	unreachable := metav1.Condition{Type: clusterv1.ReadyCondition, Status: metav1.ConditionFalse, Reason: infrav1.UnreachableReason, Message: "No route"}
	for _, h := range []struct {
		name, pool, machine string
		state               infrav1.HostState
		ready               metav1.Condition
	}{
		{"pi1", "own", "running", infrav1.HostClaimed, machineReady},
		{"pi2", "own", "silent", infrav1.HostClaimed, machineReady},
		{"pi3", "own", "", infrav1.HostAvailable, machineReady},
		{"pi4", "own", "", infrav1.HostUnavailable, unreachable},
		{"pi5", "own", "of-a-different-cluster", infrav1.HostClaimed, machineReady},
		{"pi6", "foreign", "", infrav1.HostAvailable, machineReady},
	} {
		host := &infrav1.KThreesSSHHost{Namespace: f.cluster.Namespace, Name: h.name}
		host.Spec = infrav1.KThreesSSHHostSpec{Pool: h.pool, Address: "localhost:1", SecretName: "ssh"}
		env.Create(t, host)
		host.Status = infrav1.KThreesSSHHostStatus{State: h.state, Machine: h.machine}
		conditions.Set(host, h.ready)
		require.NoError(t, env.Client.Status().Update(t.Context(), host))
	}
	assert.Regexp(t, `HOST +POOL +ADDRESS +STATE +MACHINE +READY +MESSAGE
pi1 +own +localhost:1 +Claimed +running +True +-
pi2 +own +localhost:1 +Claimed +silent +False +Node silent has stopped reporting\. .*#replace-a-dead-host
pi3 +own +localhost:1 +Available \(spare\) +- +- +-
pi4 +own +localhost:1 +Unavailable +- +False +No route

`, f.run(t, "status", "c").out)
}
