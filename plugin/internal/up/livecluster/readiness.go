package livecluster

import (
	"cmp"
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// AwaitReady waits until each named host has joined or is a spare, etcd has its members, and running providers have reported that.
func AwaitReady(ctx context.Context, m *target.Management, name string, hosts access.Hosts, p *progress.Printer) error {
	providers := m.WatchProviders()
	return p.Await(ctx, name, "Waiting for all hosts to join", func() error {
		live, err := Read(ctx, m, name)
		if err != nil {
			return err
		}
		if _, err := initialization.RecordOf(live.KThrees()); err != nil {
			return err
		}
		if problem := providers.Problem(ctx, live.Cluster); problem != "" {
			return progress.PendingError(problem)
		}
		var waitingHost string
		for _, h := range hosts {
			state, isSettled := live.Describe(h.Name)
			if state != "" {
				p.Say(h.Name, "%s", state)
			}
			if !isSettled {
				waitingHost = cmp.Or(waitingHost, "host "+h.Name+" has neither joined nor is a spare")
			}
		}
		reason := cmp.Or(live.controlPlaneProblem(), waitingHost, live.missingMachines(), live.healthProblem())
		if reason == "" {
			reason = providers.Confirm(ctx, live.Cluster)
		}
		if reason != "" {
			return progress.PendingError(reason)
		}
		return nil
	})
}

// Describe returns the progress of a host, and whether it has joined or is a spare. The state is empty before the provider's first report.
func (l *State) Describe(name string) (state string, isSettled bool) {
	host := l.Host(name)
	switch {
	case host == nil:
		return "Its KThreesSSHHost was deleted", true
	case host.Status.State == "":
		return "", false
	case conditions.IsFalse(host, clusterv1.ReadyCondition):
		return conditions.GetMessage(host, clusterv1.ReadyCondition), false
	case host.Status.State == infrav1.HostAvailable:
		return "Available for a Machine", claim.Of(host).ID == ""
	}
	for i := range l.SSHMachines.Items {
		machine := &l.SSHMachines.Items[i]
		if machine.Name == host.Status.Machine && conditions.IsFalse(machine, clusterv1.ReadyCondition) {
			return conditions.GetMessage(machine, clusterv1.ReadyCondition), false
		}
	}
	for i := range l.Machines.Items {
		switch machine := &l.Machines.Items[i]; {
		case machine.Spec.InfrastructureRef.Name != host.Status.Machine:
		case localvolume.IsRetired(machine):
			return "Kept for the local volumes of the deleted Machine " + machine.Name, true
		case !machine.DeletionTimestamp.IsZero():
			return describeDeletion(machine), false
		case machine.Status.NodeRef.IsDefined():
			return "Joined as Node " + machine.Status.NodeRef.Name, isReady(machine)
		default:
			return "Waiting for its Node", false
		}
	}
	return "Claimed by machine " + host.Status.Machine, host.Status.State == infrav1.HostClaimed
}

func isReady(machine *clusterv1.Machine) bool {
	return machine.DeletionTimestamp.IsZero() && conditions.IsTrue(machine, clusterv1.MachineReadyCondition)
}

// IsServer reports whether a Machine belongs to the control plane.
func IsServer(machine *clusterv1.Machine) bool {
	return metav1.HasLabel(machine.ObjectMeta, clusterv1.MachineControlPlaneLabel)
}

func describeDeletion(machine *clusterv1.Machine) string {
	return WithCause("Machine "+machine.Name+" is being deleted", conditions.GetMessage(machine, clusterv1.MachineDeletingCondition))
}

// controlPlaneProblem returns what keeps the operator from creating servers, or "".
func (l *State) controlPlaneProblem() string {
	controlPlane := l.KThrees()
	if ptr.Deref(l.Cluster.Spec.Paused, false) {
		return "the Cluster is paused. To continue, set its spec.paused to false"
	}
	for _, condition := range []string{controlplanev1.SpecValidCondition, controlplanev1.TokenAvailableCondition, controlplanev1.CertificatesAvailableCondition} {
		if conditions.IsFalse(controlPlane, condition) {
			return fmt.Sprintf("%s is false: %s", condition, conditions.GetMessage(controlPlane, condition))
		}
	}
	for i := range l.Machines.Items {
		if machine := &l.Machines.Items[i]; IsServer(machine) && !machine.DeletionTimestamp.IsZero() && !localvolume.IsRetired(machine) {
			return describeDeletion(machine)
		}
	}
	return ""
}

// missingMachines returns "" if the control plane and the MachineDeployments have their ready Machines.
func (l *State) missingMachines() string {
	var servers, workers []clusterv1.Machine
	for _, machine := range l.Machines.Items {
		switch {
		case localvolume.IsRetired(&machine):
		case IsServer(&machine):
			servers = append(servers, machine)
		default:
			workers = append(workers, machine)
		}
	}
	var wantedWorkers int32
	for _, deployment := range l.Deployments.Items {
		wantedWorkers += ptr.Deref(deployment.Spec.Replicas, 0)
	}
	return cmp.Or(countReady("servers", servers, ptr.Deref(l.KThrees().Spec.Replicas, 1)), countReady("workers", workers, wantedWorkers))
}

// countReady returns "" if enough of the Machines are ready.
func countReady(role string, machines []clusterv1.Machine, wanted int32) string {
	var ready int32
	var cause string
	for i := range machines {
		switch machine := &machines[i]; {
		case isReady(machine):
			ready++
		case machine.DeletionTimestamp.IsZero():
			cause = cmp.Or(cause, WithCause("Machine "+machine.Name+" is not ready", conditions.GetMessage(machine, clusterv1.MachineReadyCondition)))
		}
	}
	if ready >= wanted {
		return ""
	}
	return WithCause(fmt.Sprintf("%d of %d %s are ready", ready, wanted, role), cause)
}

// healthProblem returns "" once the operator has recorded the cluster, and reports a healthy etcd for the current spec.
func (l *State) healthProblem() string {
	controlPlane := l.KThrees()
	isCurrent := controlPlane.Status.ObservedGeneration >= controlPlane.Generation
	hasServers := ptr.Deref(controlPlane.Status.ReadyReplicas, 0) >= ptr.Deref(controlPlane.Spec.Replicas, 1)
	hasEtcd := !k3s.UsesDatastore(&controlPlane.Spec.KThreesConfigSpec)
	switch {
	case !l.IsRecorded() || !isCurrent || !hasServers:
		return "the operator has not reported the servers yet"
	case hasEtcd && !conditions.IsTrue(controlPlane, controlplanev1.EtcdClusterHealthyCondition):
		return WithCause("etcd does not have all its members yet", conditions.GetMessage(controlPlane, controlplanev1.EtcdClusterHealthyCondition))
	case !conditions.IsTrue(l.Cluster, clusterv1.ClusterAvailableCondition):
		return WithCause("the Cluster is not available", conditions.GetMessage(l.Cluster, clusterv1.ClusterAvailableCondition))
	}
	return ""
}
