package cachetrim

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// ForBootstrap is the cache transform of a process that runs only the bootstrap provider. It omits the content of all Secrets and
// all managed fields. Machines, MachinePools and Clusters, which the provider never writes, keep only the fields that it reads.
func ForBootstrap(object any) (any, error) { return compact(trimForBootstrap(object)), nil }

func trimForBootstrap(object any) any {
	switch o := object.(type) {
	case *corev1.Secret:
		return omitContent(o)
	case *clusterv1.Machine:
		return bootstrapMachine(o)
	case *clusterv1.MachinePool:
		trimmed := &clusterv1.MachinePool{TypeMeta: o.TypeMeta, ObjectMeta: identity(&o.ObjectMeta)}
		trimmed.Spec.ClusterName, trimmed.Spec.Template.Spec = o.Spec.ClusterName, bootstrapMachineSpec(&o.Spec.Template.Spec)
		return trimmed
	case *clusterv1.Cluster:
		return bootstrapCluster(o)
	case metav1.Object:
		o.SetManagedFields(nil)
	}
	return object
}

func bootstrapMachine(machine *clusterv1.Machine) *clusterv1.Machine {
	trimmed := &clusterv1.Machine{TypeMeta: machine.TypeMeta, ObjectMeta: identity(&machine.ObjectMeta), Spec: bootstrapMachineSpec(&machine.Spec)}
	trimmed.Status.NodeRef = machine.Status.NodeRef
	if util.IsControlPlaneMachine(machine) {
		// Only servers are listed by label, and a joining server is given the addresses of the others.
		trimmed.Labels, trimmed.Status.Addresses = machine.Labels, machine.Status.Addresses
		if metav1.HasAnnotation(machine.ObjectMeta, controlplanev1.RetiredAnnotation) {
			trimmed.Annotations = map[string]string{controlplanev1.RetiredAnnotation: ""}
		}
	}
	return trimmed
}

func bootstrapMachineSpec(spec *clusterv1.MachineSpec) clusterv1.MachineSpec {
	return clusterv1.MachineSpec{
		ClusterName: spec.ClusterName, Version: spec.Version, Bootstrap: spec.Bootstrap,
		InfrastructureRef: clusterv1.ContractVersionedObjectReference{Kind: spec.InfrastructureRef.Kind},
	}
}

func bootstrapCluster(cluster *clusterv1.Cluster) *clusterv1.Cluster {
	trimmed := &clusterv1.Cluster{
		TypeMeta: cluster.TypeMeta, ObjectMeta: identity(&cluster.ObjectMeta),
		Spec: clusterv1.ClusterSpec{
			Paused: cluster.Spec.Paused, ControlPlaneEndpoint: cluster.Spec.ControlPlaneEndpoint, ControlPlaneRef: cluster.Spec.ControlPlaneRef,
			ClusterNetwork: cluster.Spec.ClusterNetwork,
		},
		Status: clusterv1.ClusterStatus{Initialization: cluster.Status.Initialization},
	}
	if initialized := conditions.Get(cluster, clusterv1.ClusterControlPlaneInitializedCondition); initialized != nil {
		trimmed.Status.Conditions = []metav1.Condition{*initialized}
	}
	return trimmed
}
