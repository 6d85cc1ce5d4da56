// Package workerupdate changes the K3s version of workers in place, through Cluster API's in-place update hooks.
//
// [Hooks] tells Cluster API that a MachineSet's version can be changed in place. Cluster API then writes the new version to a Machine
// and marks it. [Reconciler] updates the host of a marked Machine, and reports in the Machine's UpdatingInPlace condition, which
// [Hooks] passes on to Cluster API. The hooks are not authenticated and run in every replica, so they never write anything.
package workerupdate

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimecatalog "sigs.k8s.io/cluster-api/api/runtime/catalog"
	runtimehooksv1 "sigs.k8s.io/cluster-api/api/runtime/hooks/v1alpha1"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/labels"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation/inplace"
)

// isWorker reports whether a Machine is a worker that is bootstrapped by a KThreesConfig.
func isWorker(machine *clusterv1.Machine) bool {
	ref := machine.Spec.Bootstrap.ConfigRef
	return ref.APIGroup == bootstrapv1.GroupVersion.Group && ref.Kind == bootstrapv1.KThreesConfigKind && !util.IsControlPlaneMachine(machine)
}

// isManaged reports whether a Cluster has a KThreesControlPlane and matches the manager's watch filter.
func isManaged(cluster *clusterv1.Cluster, watchFilter string) bool {
	watched := watchFilter == "" || labels.HasWatchLabel(cluster, watchFilter)
	return controlplanev1.IsKThreesControlPlane(cluster.Spec.ControlPlaneRef) && watched
}

// isRequested reports whether Cluster API waits for a Machine's update. It sets the first annotation before it writes the new
// version to the Machine, and the second one afterwards.
func isRequested(machine *clusterv1.Machine) bool {
	pending := strings.Split(machine.Annotations[runtimev1.PendingHooksAnnotation], ",")
	return metav1.HasAnnotation(machine.ObjectMeta, clusterv1.UpdateInProgressAnnotation) &&
		slices.Contains(pending, runtimecatalog.HookName(runtimehooksv1.UpdateMachine))
}

// hasWork reports whether a Machine is a worker whose update is requested, or has left something to remove.
func hasWork(machine *clusterv1.Machine) bool {
	if !isWorker(machine) || !machine.DeletionTimestamp.IsZero() {
		return false
	}
	return isRequested(machine) ||
		metav1.HasAnnotation(machine.ObjectMeta, controlplanev1.InPlaceUpdateAnnotation) ||
		conditions.Has(machine, controlplanev1.UpdatingInPlaceCondition)
}

// recordOf returns the record of a Machine's update. It is zero if there is none, or if it was copied from a different Machine.
func recordOf(machine *clusterv1.Machine) inplace.Record {
	if record := inplace.Parse(machine.Annotations[controlplanev1.InPlaceUpdateAnnotation]); record.Machine == machine.Name {
		return record
	}
	return inplace.Record{}
}
