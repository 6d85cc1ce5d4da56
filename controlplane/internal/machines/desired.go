package machines

import (
	"maps"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/feature"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/internal/spec/servermachine"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

// defaultNodeDeletionTimeoutSeconds is the default that Cluster API's Machine webhook sets. The desired state must use the same
// default, or every reconcile would find a difference and apply the Machine again.
const defaultNodeDeletionTimeoutSeconds int32 = 10

// Desired computes the desired state of the control plane's Machines and KThreesConfigs.
type Desired struct {
	*Group

	Etcd   *etcd.View
	Record *initialization.Record

	// Updating is the name of the Machine on which an in-place update may restart K3s, or empty.
	Updating string
}

// Creation describes a new Machine.
type Creation struct {
	// Name is set only for a server that restores a snapshot. Other Machines get a generated name.
	Name string

	// Snapshot is the name or path of the etcd snapshot that the new server will restore. It is empty for all other servers.
	Snapshot string

	// Discards is true if the snapshot may be restored although held servers still run.
	Discards bool

	// First is true if the server will initialize the cluster. Its KThreesConfig is then created without a bootstrap role. The
	// controller assigns the init role later, after it has recorded which Machine initializes the cluster.
	First bool

	FailureDomain string
}

// Machine returns the desired state of a Machine. Immutable fields are copied from the given Machine, which may be new.
func (d *Desired) Machine(machine *clusterv1.Machine) *clusterv1.Machine {
	template := d.ControlPlane.Spec.MachineTemplate
	desired := &clusterv1.Machine{
		APIVersion: clusterv1.GroupVersion.String(), Kind: "Machine",
		Name:      machine.Name,
		Namespace: d.ControlPlane.Namespace,
		// With the UID set, the apply fails instead of recreating a Machine that was deleted.
		UID:             machine.UID,
		Labels:          d.machineLabels(),
		Annotations:     d.Annotations(machine),
		OwnerReferences: []metav1.OwnerReference{clustersecret.Reference(d.ControlPlane), clustersecret.ClusterReference(d.Cluster)},
		Spec: clusterv1.MachineSpec{
			ClusterName:       d.Cluster.Name,
			Version:           machine.Spec.Version,
			Bootstrap:         clusterv1.Bootstrap{ConfigRef: machine.Spec.Bootstrap.ConfigRef},
			InfrastructureRef: machine.Spec.InfrastructureRef,
			FailureDomain:     machine.Spec.FailureDomain,
			ReadinessGates:    d.readinessGates(),
			Deletion: clusterv1.MachineDeletionSpec{
				NodeDrainTimeoutSeconds:        template.Spec.Deletion.NodeDrainTimeoutSeconds,
				NodeVolumeDetachTimeoutSeconds: template.Spec.Deletion.NodeVolumeDetachTimeoutSeconds,
				NodeDeletionTimeoutSeconds:     new(ptr.Deref(template.Spec.Deletion.NodeDeletionTimeoutSeconds, defaultNodeDeletionTimeoutSeconds)),
			},
		},
	}
	if d.AcceptsTaints() {
		desired.Spec.Taints = template.Spec.Taints
	}
	return desired
}

// AcceptsTaints reports whether Cluster API accepts Machines with taints, which depends on its feature gate MachineTaintPropagation.
//
// A Machine with taints shows that it does, even if this provider's gate is disabled. That is the state after a takeover, because
// cluster-api-k3s has no such gate. Replacements without the taints would allow workloads to be scheduled on the servers.
func (g *Group) AcceptsTaints() bool {
	tainted := g.WithRetired().Filter(func(m *clusterv1.Machine) bool { return len(m.Spec.Taints) > 0 })
	return len(tainted) > 0 || feature.Gates.Enabled(feature.MachineTaintPropagation)
}

// machineLabels returns the labels of a Machine, its KThreesConfig and its infrastructure machine. The user's labels cannot
// override Cluster API's. The watch filter label is copied so that managers with --watch-filter also see these objects.
func (d *Desired) machineLabels() map[string]string {
	labels := copyMap(d.ControlPlane.Spec.MachineTemplate.ObjectMeta.Labels)
	if filter, ok := d.ControlPlane.Labels[clusterv1.WatchLabel]; ok {
		labels[clusterv1.WatchLabel] = filter
	}
	maps.Copy(labels, d.Labels())
	return labels
}

// Labels returns the labels that Cluster API requires on control plane objects.
//
// KThreesConfigs and infrastructure machines are created with only these labels. The user's labels are added afterwards with
// server-side apply, so that they can be removed again. Server-side apply cannot remove a label that was set at creation.
func (g *Group) Labels() map[string]string { return g.builder().Labels() }

// Annotations returns a Machine's annotations: the user's, the etcd pre-terminate hook, the records of a remediation, a
// restart and a failed start, the name of its etcd member, and skip-remediation during an in-place update. It does not add the hook
// again once it was removed from a deleted Machine.
func (d *Desired) Annotations(machine *clusterv1.Machine) map[string]string {
	annotations := copyMap(d.ControlPlane.Spec.MachineTemplate.ObjectMeta.Annotations)
	if !d.Etcd.External && !localvolume.IsRetired(machine) {
		annotations[controlplanev1.PreTerminateHookAnnotation] = ""
	}
	if machine.CreationTimestamp.IsZero() {
		if pending := d.ControlPlane.Annotations[controlplanev1.RemediationInProgressAnnotation]; pending != "" {
			annotations[controlplanev1.RemediationForAnnotation] = pending
		}
		return annotations
	}
	for _, key := range []string{controlplanev1.RemediationForAnnotation, controlplanev1.RestartedAfterAnnotation} {
		if record, ok := machine.Annotations[key]; ok {
			annotations[key] = record
		}
	}
	if d.Etcd.HasFailedStart(machine) {
		annotations[controlplanev1.FailedStartAnnotation] = ""
	}
	if _, held := machine.Annotations[controlplanev1.PreTerminateHookAnnotation]; !held && !machine.DeletionTimestamp.IsZero() {
		delete(annotations, controlplanev1.PreTerminateHookAnnotation)
	}
	// The annotation also stops external remediation, such as a reboot. One that the user has set is left to the user.
	value, set := machine.Annotations[clusterv1.MachineSkipRemediationAnnotation]
	setByUser := set && value != inplace.SkipRemediationValue
	if machine.Name == d.Updating && !setByUser {
		annotations[clusterv1.MachineSkipRemediationAnnotation] = inplace.SkipRemediationValue
	}
	member := d.Etcd.MemberNameOf(machine)
	predatesRestore := d.Record.Restores() && machine.Name != d.Record.Machine
	if predatesRestore || localvolume.IsRetired(machine) {
		// Keep the etcd member annotation unchanged. MemberNameOf can match by IP address, and a newer server may have reused
		// this Machine's address. MemberNameOf would then return that server's member.
		member = machine.Annotations[controlplanev1.EtcdMemberAnnotation]
	}
	if member != "" {
		annotations[controlplanev1.EtcdMemberAnnotation] = member
	}
	return annotations
}

// readinessGates returns the user's readiness gates and, with embedded etcd, a gate for the health of the etcd member.
func (d *Desired) readinessGates() []clusterv1.MachineReadinessGate {
	var gates []clusterv1.MachineReadinessGate
	if !d.Etcd.External {
		gates = append(gates, clusterv1.MachineReadinessGate{ConditionType: controlplanev1.MachineEtcdMemberHealthyCondition})
	}
	for _, gate := range d.ControlPlane.Spec.MachineTemplate.Spec.ReadinessGates {
		if gate.ConditionType != controlplanev1.MachineEtcdMemberHealthyCondition {
			gates = append(gates, gate)
		}
	}
	return gates
}

// ownerReference returns a non-controller owner reference to the control plane.
func ownerReference(controlPlane *controlplanev1.KThreesControlPlane) metav1.OwnerReference {
	reference := clustersecret.Reference(controlPlane)
	reference.Controller = nil
	reference.BlockOwnerDeletion = nil
	return reference
}

func copyMap(m map[string]string) map[string]string {
	c := maps.Clone(m)
	if c == nil {
		c = map[string]string{}
	}
	return c
}

// Config returns the KThreesConfig of a new server. The network parameter holds the network settings inherited from the Cluster.
func (d *Desired) Config(c *Creation, name string, network clusternetwork.Network) *bootstrapv1.KThreesConfig {
	bootstrap := servermachine.Bootstrap{Snapshot: c.Snapshot, Discards: c.Discards, Network: network}
	if !c.First {
		bootstrap.Role = bootstrapv1.RoleJoin
	}
	config := d.builder().Config(name, bootstrap)
	config.OwnerReferences = []metav1.OwnerReference{ownerReference(d.ControlPlane)}
	return config
}

func (g *Group) builder() servermachine.Builder {
	return servermachine.Builder{Cluster: g.Cluster, ControlPlane: g.ControlPlane}
}
