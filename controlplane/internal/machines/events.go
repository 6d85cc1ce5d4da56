package machines

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// IgnoreWorkerUpdates returns a predicate for Machines and Clusters that drops the updates that only describe workers. In a
// large cluster some worker always changes, and each reconcile sends requests to the servers.
func IgnoreWorkerUpdates() predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		if before, ok := e.ObjectOld.(*clusterv1.Cluster); ok {
			return !equality.Semantic.DeepEqual(withoutWorkers(before), withoutWorkers(e.ObjectNew.(*clusterv1.Cluster)))
		}
		// A sole server waits for the in-place update of a worker before it restarts. A token rotation, which waits for workers
		// to join, polls instead.
		const update = controlplanev1.InPlaceUpdateAnnotation
		return isServer(e.ObjectOld) || isServer(e.ObjectNew) || e.ObjectOld.GetAnnotations()[update] != e.ObjectNew.GetAnnotations()[update]
	}}
}

func isServer(machine client.Object) bool {
	_, labeled := machine.GetLabels()[clusterv1.MachineControlPlaneLabel]
	owner := metav1.GetControllerOfNoCopy(machine)
	owned := owner != nil && owner.Kind == controlplanev1.KThreesControlPlaneKind
	return labeled || owned
}

// workerConditions lists the conditions of a Cluster that Cluster API computes wholly or partly from the workers. No control plane
// controller reads them.
var workerConditions = []string{
	clusterv1.ClusterAvailableCondition, clusterv1.ClusterWorkersAvailableCondition,
	clusterv1.ClusterWorkerMachinesReadyCondition, clusterv1.ClusterWorkerMachinesUpToDateCondition,
	clusterv1.ClusterRollingOutCondition, clusterv1.ClusterScalingUpCondition, clusterv1.ClusterScalingDownCondition,
	clusterv1.ClusterRemediatingCondition,
}

// withoutWorkers returns a shallow copy of a Cluster without the fields that change when a worker's status changes.
func withoutWorkers(cluster *clusterv1.Cluster) *clusterv1.Cluster {
	c := *cluster
	c.ResourceVersion = ""
	c.ManagedFields = nil
	c.Status.Workers = nil
	c.Status.Conditions = slices.DeleteFunc(slices.Clone(c.Status.Conditions), func(condition metav1.Condition) bool {
		return slices.Contains(workerConditions, condition.Type)
	})
	return &c
}

// ToCluster maps a Cluster or one of its Machines to that Cluster.
func ToCluster(_ context.Context, object client.Object) []reconcile.Request {
	key := client.ObjectKeyFromObject(object)
	if machine, isMachine := object.(*clusterv1.Machine); isMachine {
		key.Name = machine.Spec.ClusterName
	}
	return []reconcile.Request{{NamespacedName: key}}
}
