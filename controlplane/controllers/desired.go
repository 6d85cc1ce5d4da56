package controllers

import (
	"maps"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/feature"
	"sigs.k8s.io/cluster-api/util/labels/format"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/clusternetwork"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

// defaultNodeDeletionTimeoutSeconds is what Cluster API's webhook puts into a Machine that has none. Without it here
// the Machines would differ from what is desired for ever, and be applied in every reconcile.
const defaultNodeDeletionTimeoutSeconds int32 = 10

// desiredMachine is a server's Machine as it should be. What never changes is taken from the given one, which the API
// server doesn't know yet if the server is new.
func desiredMachine(s *scope, machine *clusterv1.Machine) *clusterv1.Machine {
	template := s.controlPlane.Spec.MachineTemplate
	desired := &clusterv1.Machine{
		TypeMeta: metav1.TypeMeta{APIVersion: clusterv1.GroupVersion.String(), Kind: "Machine"},
		ObjectMeta: metav1.ObjectMeta{
			Name:      machine.Name,
			Namespace: s.controlPlane.Namespace,
			// With it, apply fails instead of creating a Machine again that was deleted meanwhile.
			UID:             machine.UID,
			Labels:          machineLabels(s),
			Annotations:     machineAnnotations(s, machine),
			OwnerReferences: []metav1.OwnerReference{clustersecret.Reference(s.controlPlane)},
		},
		Spec: clusterv1.MachineSpec{
			ClusterName:       s.cluster.Name,
			Version:           machine.Spec.Version,
			Bootstrap:         clusterv1.Bootstrap{ConfigRef: machine.Spec.Bootstrap.ConfigRef},
			InfrastructureRef: machine.Spec.InfrastructureRef,
			FailureDomain:     machine.Spec.FailureDomain,
			ReadinessGates:    readinessGates(s),
			Deletion: clusterv1.MachineDeletionSpec{
				NodeDrainTimeoutSeconds:        template.Spec.Deletion.NodeDrainTimeoutSeconds,
				NodeVolumeDetachTimeoutSeconds: template.Spec.Deletion.NodeVolumeDetachTimeoutSeconds,
				NodeDeletionTimeoutSeconds:     ptr.To(ptr.Deref(template.Spec.Deletion.NodeDeletionTimeoutSeconds, defaultNodeDeletionTimeoutSeconds)),
			},
		},
	}
	desired.Spec.Taints = template.Spec.Taints
	if len(template.Spec.Taints) > 0 && !feature.Gates.Enabled(feature.MachineTaintPropagation) {
		// Without the gate Cluster API's webhook refuses new taints. Those that are there stay: an upgrade of the operator may have
		// forgotten the gate, and the pods of all clusters would move onto their servers.
		desired.Spec.Taints = machine.Spec.Taints
	}
	return desired
}

// machineLabels are the labels of a Machine and of what it refers to. The user's can't hide Cluster API's. Managers
// that see the control plane because of its watch filter label must see its servers, too.
func machineLabels(s *scope) map[string]string {
	labels := copyMap(s.controlPlane.Spec.MachineTemplate.ObjectMeta.Labels)
	if filter, ok := s.controlPlane.Labels[clusterv1.WatchLabel]; ok {
		labels[clusterv1.WatchLabel] = filter
	}
	maps.Copy(labels, ownLabels(s))
	return labels
}

// ownLabels are the labels that Cluster API asks for. Objects are created with these alone: labels that are set
// at creation could not be taken away by a later apply.
func ownLabels(s *scope) map[string]string {
	return map[string]string{
		clusterv1.ClusterNameLabel:             s.cluster.Name,
		clusterv1.MachineControlPlaneLabel:     "",
		clusterv1.MachineControlPlaneNameLabel: format.MustFormatValue(s.controlPlane.Name),
	}
}

// machineAnnotations are the user's, the hook that holds back the deletion for etcd's sake, the remediation that a
// replacement is for, and the recorded etcd member. A hook that was taken off a deleting Machine stays off.
func machineAnnotations(s *scope, machine *clusterv1.Machine) map[string]string {
	annotations := copyMap(s.controlPlane.Spec.MachineTemplate.ObjectMeta.Annotations)
	if s.embeddedEtcd() {
		annotations[controlplanev1.PreTerminateHookAnnotation] = ""
	}
	if machine.CreationTimestamp.IsZero() {
		if owed := s.controlPlane.Annotations[controlplanev1.RemediationInProgressAnnotation]; owed != "" {
			annotations[controlplanev1.RemediationForAnnotation] = owed
		}
		return annotations
	}
	if record, ok := machine.Annotations[controlplanev1.RemediationForAnnotation]; ok {
		annotations[controlplanev1.RemediationForAnnotation] = record
	}
	if _, held := machine.Annotations[controlplanev1.PreTerminateHookAnnotation]; !held && !machine.DeletionTimestamp.IsZero() {
		delete(annotations, controlplanev1.PreTerminateHookAnnotation)
	}
	member := s.workload.memberNameOf(machine)
	if record := s.record(); record.Restores() && machine.Name != record.Machine {
		// A lost server's address may be the new one's by now.
		member = machine.Annotations[controlplanev1.EtcdMemberAnnotation]
	}
	if member != "" {
		annotations[controlplanev1.EtcdMemberAnnotation] = member
	}
	return annotations
}

// readinessGates are the control plane's own gate, so that a Machine with an unhealthy etcd member isn't ready, and the
// user's.
func readinessGates(s *scope) []clusterv1.MachineReadinessGate {
	var gates []clusterv1.MachineReadinessGate
	if s.embeddedEtcd() {
		gates = append(gates, clusterv1.MachineReadinessGate{ConditionType: controlplanev1.MachineEtcdMemberHealthyCondition})
	}
	for _, gate := range s.controlPlane.Spec.MachineTemplate.Spec.ReadinessGates {
		if gate.ConditionType != controlplanev1.MachineEtcdMemberHealthyCondition {
			gates = append(gates, gate)
		}
	}
	return gates
}

// ownerReference makes the control plane an owner that isn't the controller; clustersecret.Reference makes it the controller.
func ownerReference(controlPlane *controlplanev1.KThreesControlPlane) metav1.OwnerReference {
	reference := clustersecret.Reference(controlPlane)
	reference.Controller, reference.BlockOwnerDeletion = nil, nil
	return reference
}

func copyMap(m map[string]string) map[string]string {
	c := maps.Clone(m)
	if c == nil {
		c = map[string]string{}
	}
	return c
}

// desiredConfig is the KThreesConfig of a new server. The first server's role is assigned later, once it is
// recorded that the cluster is initialized.
func desiredConfig(s *scope, c *creation, name string) *bootstrapv1.KThreesConfig {
	var annotations map[string]string
	switch {
	case c.snapshot != "":
		annotations = map[string]string{
			bootstrapv1.BootstrapRoleAnnotation: bootstrapv1.RoleRestore, bootstrapv1.RestoreSnapshotAnnotation: c.snapshot,
		}
	case !c.first:
		annotations = map[string]string{bootstrapv1.BootstrapRoleAnnotation: bootstrapv1.RoleJoin}
	}
	if network := clusternetwork.Annotation(s.network()); network != "" {
		annotations = copyMap(annotations)
		annotations[bootstrapv1.ClusterNetworkAnnotation] = network
	}
	return &bootstrapv1.KThreesConfig{
		ObjectMeta: metav1.ObjectMeta{
			Name:            name,
			Namespace:       s.controlPlane.Namespace,
			Labels:          ownLabels(s),
			Annotations:     annotations,
			OwnerReferences: []metav1.OwnerReference{ownerReference(s.controlPlane)},
		},
		Spec: *s.controlPlane.Spec.KThreesConfigSpec.DeepCopy(),
	}
}
