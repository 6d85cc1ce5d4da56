// Package servermachine builds the Machine and the KThreesConfig of a new server. The control plane provider uses it for every
// server that it creates, and "clusterctl k3s up" for the first one, so that the provider considers that server up to date.
package servermachine

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/labels/format"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/internal/spec/machinename"
)

// Builder builds the objects of a control plane's new servers. They have no owner references, because the control plane may not
// have a UID yet.
type Builder struct {
	Cluster      *clusterv1.Cluster
	ControlPlane *controlplanev1.KThreesControlPlane
}

// Bootstrap describes how a new server starts.
type Bootstrap struct {
	// Role is the bootstrap role of a server that restores no snapshot. It is empty if the role is assigned later.
	Role string

	// Snapshot is the name or path of the etcd snapshot that the server restores, or empty.
	Snapshot string

	// Discards is true if the snapshot may be restored although previous servers still run.
	Discards bool

	// Network holds the network settings that the server inherits from the Cluster.
	Network clusternetwork.Network
}

// Naming returns the generator of Machine names for spec.machineNaming.template.
func (b Builder) Naming() machinename.Naming {
	return machinename.Naming{Template: b.ControlPlane.Spec.MachineNaming.Template, Cluster: b.Cluster.Name, ControlPlane: b.ControlPlane.Name}
}

// Labels returns the labels that Cluster API requires on control plane objects.
func (b Builder) Labels() map[string]string {
	return map[string]string{
		clusterv1.ClusterNameLabel:             b.Cluster.Name,
		clusterv1.MachineControlPlaneLabel:     "",
		clusterv1.MachineControlPlaneNameLabel: format.MustFormatValue(b.ControlPlane.Name),
	}
}

// ObjectMeta returns the metadata that a server's Machine, KThreesConfig and infrastructure machine have in common.
func (b Builder) ObjectMeta(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: b.ControlPlane.Namespace, Name: name, Labels: b.Labels()}
}

// Machine returns a Machine that references the KThreesConfig and the infrastructure machine with the same name. It omits the
// fields of spec.machineTemplate that change without a rollout, because the provider applies those to every Machine.
func (b Builder) Machine(name string, infrastructure schema.GroupKind) *clusterv1.Machine {
	return &clusterv1.Machine{
		ObjectMeta: b.ObjectMeta(name),
		Spec: clusterv1.MachineSpec{
			ClusterName: b.Cluster.Name,
			Version:     b.ControlPlane.Spec.Version,
			Bootstrap: clusterv1.Bootstrap{ConfigRef: clusterv1.ContractVersionedObjectReference{
				APIGroup: bootstrapv1.GroupVersion.Group, Kind: bootstrapv1.KThreesConfigKind, Name: name,
			}},
			InfrastructureRef: clusterv1.ContractVersionedObjectReference{APIGroup: infrastructure.Group, Kind: infrastructure.Kind, Name: name},
		},
	}
}

// Config returns a KThreesConfig with a copy of spec.kthreesConfigSpec.
func (b Builder) Config(name string, bootstrap Bootstrap) *bootstrapv1.KThreesConfig {
	config := &bootstrapv1.KThreesConfig{ObjectMeta: b.ObjectMeta(name), Spec: *b.ControlPlane.Spec.KThreesConfigSpec.DeepCopy()}
	annotate := func(key, value string) { metav1.SetMetaDataAnnotation(&config.ObjectMeta, key, value) }
	switch {
	case bootstrap.Snapshot != "":
		annotate(bootstrapv1.BootstrapRoleAnnotation, bootstrapv1.RoleRestore)
		annotate(bootstrapv1.RestoreSnapshotAnnotation, bootstrap.Snapshot)
		if bootstrap.Discards {
			annotate(bootstrapv1.RestoreDiscardsAnnotation, "true")
		}
	case bootstrap.Role != "":
		annotate(bootstrapv1.BootstrapRoleAnnotation, bootstrap.Role)
	}
	if network := clusternetwork.Annotation(bootstrap.Network); network != "" {
		annotate(bootstrapv1.ClusterNetworkAnnotation, network)
	}
	return config
}
