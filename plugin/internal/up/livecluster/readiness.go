package livecluster

import (
	"cmp"
	"context"
	"fmt"
	"slices"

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
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// AwaitReady waits until each named host has joined or is a spare, etcd has its members, the kept volumes have their Nodes,
// and running providers have reported that.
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
			return unconfirmed(problem)
		}
		var waitingHost *delay
		for _, h := range hosts {
			state, isSettled := live.Describe(h.Name)
			if state != "" {
				p.Say(h.Name, "%s", state)
			}
			if !isSettled {
				waitingHost = cmp.Or(waitingHost, &delay{Reason: "host " + h.Name + " is not ready yet"})
			}
		}
		if delayed := cmp.Or(live.controlPlaneProblem(), live.missingMachines(), waitingHost, live.healthProblem()); delayed != nil {
			return delayed
		}
		if err := live.CheckVolumes(ctx); err != nil {
			return err
		}
		if problem := providers.Confirm(ctx, live.Cluster); problem != "" {
			return unconfirmed(problem)
		}
		return nil
	})
}

type delay = progress.DelayError

// unconfirmed withholds the advice for a stopped provider, because the providers start or move in every healthy creation and recovery.
func unconfirmed(problem string) *delay {
	return &delay{Reason: "the providers have not reported yet", Cause: problem}
}

// causeOf returns the message of a condition on one line.
func causeOf(object conditions.Getter, condition string) string {
	return output.Unbulleted(conditions.GetMessage(object, condition))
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
			return describeDeletion(machine).Reason, false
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

func describeDeletion(machine *clusterv1.Machine) *delay {
	// A deletion that waits for the user's consent is explained at once.
	reason := WithCause("Machine "+machine.Name+" is being deleted", causeOf(machine, controlplanev1.MachineWaitingForConsentCondition))
	return &delay{Reason: reason, Cause: causeOf(machine, clusterv1.MachineDeletingCondition)}
}

// passingKeyStates are the reasons for unavailable keys that end without the user's help.
var passingKeyStates = []string{controlplanev1.TokenUnverifiedReason, controlplanev1.TokenRotatingReason, controlplanev1.CertificatesUnverifiedReason}

// controlPlaneProblem returns what keeps the operator from creating servers, or nil.
func (l *State) controlPlaneProblem() *delay {
	controlPlane := l.KThrees()
	if ptr.Deref(l.Cluster.Spec.Paused, false) {
		return &delay{Reason: "the Cluster is paused. To continue, set its spec.paused to false"}
	}
	for _, condition := range []string{controlplanev1.SpecValidCondition, controlplanev1.TokenAvailableCondition, controlplanev1.CertificatesAvailableCondition} {
		switch cause := causeOf(controlPlane, condition); {
		case !conditions.IsFalse(controlPlane, condition):
		case conditions.GetReason(controlPlane, condition) == controlplanev1.SettingsIgnoredReason:
			// The spec has only warnings, which stop nothing.
		case slices.Contains(passingKeyStates, conditions.GetReason(controlPlane, condition)):
			return &delay{Reason: "the operator has not verified the token and the CAs yet", Cause: cause}
		default:
			return &delay{Reason: condition + " is false: " + cause}
		}
	}
	for i := range l.Machines.Items {
		if machine := &l.Machines.Items[i]; IsServer(machine) && !machine.DeletionTimestamp.IsZero() && !localvolume.IsRetired(machine) {
			return describeDeletion(machine)
		}
	}
	return nil
}

// missingMachines returns nil if the control plane and the MachineDeployments have their ready Machines.
func (l *State) missingMachines() *delay {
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

// countReady returns nil if enough of the Machines are ready.
func countReady(role string, machines []clusterv1.Machine, wanted int32) *delay {
	var ready int32
	var cause string
	for i := range machines {
		switch machine := &machines[i]; {
		case isReady(machine):
			ready++
		case machine.DeletionTimestamp.IsZero():
			cause = cmp.Or(cause, WithCause("Machine "+machine.Name+" is not ready", causeOf(machine, clusterv1.MachineReadyCondition)))
		default:
			cause = cmp.Or(cause, describeDeletion(machine).Error())
		}
	}
	if ready >= wanted {
		return nil
	}
	return &delay{Reason: fmt.Sprintf("%d of %d %s are ready", ready, wanted, role), Cause: cause}
}

// healthProblem returns nil once the operator has recorded the cluster, and reports a healthy etcd for the current spec.
func (l *State) healthProblem() *delay {
	controlPlane := l.KThrees()
	isCurrent := controlPlane.Status.ObservedGeneration >= controlPlane.Generation
	hasServers := ptr.Deref(controlPlane.Status.ReadyReplicas, 0) >= ptr.Deref(controlPlane.Spec.Replicas, 1)
	hasEtcd := !k3s.UsesDatastore(&controlPlane.Spec.KThreesConfigSpec)
	switch {
	case !l.IsRecorded() || !isCurrent || !hasServers:
		return &delay{Reason: "the operator has not reported the servers yet"}
	case hasEtcd && !conditions.IsTrue(controlPlane, controlplanev1.EtcdClusterHealthyCondition):
		return &delay{Reason: "etcd does not have all its members yet", Cause: causeOf(controlPlane, controlplanev1.EtcdClusterHealthyCondition)}
	case !conditions.IsTrue(l.Cluster, clusterv1.ClusterAvailableCondition):
		return &delay{Reason: "the Cluster is not available yet", Cause: causeOf(l.Cluster, clusterv1.ClusterAvailableCondition)}
	}
	return nil
}
