package k0smotron

import (
	"context"
	"fmt"
	"maps"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/cluster-api/controllers/external"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/labels"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// poll is the interval for reading the RemoteMachine of a deleted Machine. The kind is not watched, because it may not be installed.
const poll = 10 * time.Second

// Reconciler blocks the move of each Machine on an existing host, and holds its deletion if the cleanup would erase a different host.
// It also does so in a paused Cluster, because a move and a restore pause it.
type Reconciler struct {
	Client client.Client

	// APIReader reads RemoteMachines, because the cache omits the spec of a worker's.
	APIReader client.Reader

	// WatchFilterValue restricts the reconciler to Clusters whose cluster.x-k8s.io/watch-filter label has this value, unless it is empty.
	WatchFilterValue string
}

// SetupWithManager registers the reconciler with a manager.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager, options controller.Options) error {
	onExistingHost := predicate.NewPredicateFuncs(func(o client.Object) bool {
		spec := &o.(*clusterv1.Machine).Spec
		return spec.InfrastructureRef.Kind == Kind && spec.Bootstrap.ConfigRef.Kind == bootstrapv1.KThreesConfigKind
	})
	// The name appears in metrics, so it must not change.
	err := ctrl.NewControllerManagedBy(mgr).Named("remotehosts").WithOptions(options).For(&clusterv1.Machine{}, builder.WithPredicates(onExistingHost)).Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the controller for existing hosts: %w", err)
	}
	return nil
}

// Reconcile protects the host of one Machine.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	machine := &clusterv1.Machine{}
	if err := r.Client.Get(ctx, req.NamespacedName, machine); err != nil || machine.Spec.InfrastructureRef.Kind != Kind {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if r.WatchFilterValue != "" {
		cluster := &clusterv1.Cluster{}
		err := r.Client.Get(ctx, client.ObjectKey{Namespace: machine.Namespace, Name: machine.Spec.ClusterName}, cluster)
		if err != nil || !labels.HasWatchLabel(cluster, r.WatchFilterValue) {
			return ctrl.Result{}, err
		}
	}
	desired := machine.DeepCopy()
	if machine.DeletionTimestamp.IsZero() {
		metav1.SetMetaDataAnnotation(&desired.ObjectMeta, hook, "")
		metav1.SetMetaDataAnnotation(&desired.ObjectMeta, clusterctlv1.BlockMoveAnnotation, "A move would lose the reservation of the host. See "+manual+"#limits")
		return ctrl.Result{}, r.write(ctx, machine, desired)
	}

	remote := &remoteMachine{}
	object, err := external.GetObjectFromContractVersionedRef(ctx, r.APIReader, machine.Spec.InfrastructureRef, machine.Namespace)
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, remote)
	}
	if client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, fmt.Errorf("reading the RemoteMachine of Machine %s: %w", machine.Name, err)
	}
	if obstacle := remote.obstacle(time.Now()); obstacle != nil {
		conditions.Set(desired, *obstacle)
	} else {
		conditions.Delete(desired, BlockedCondition)
		delete(desired.Annotations, hook)
	}
	if err := r.write(ctx, machine, desired); err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: poll}, nil
}

// write patches either the annotations or the conditions. The watch event of the first patch causes the second.
func (r *Reconciler) write(ctx context.Context, machine, desired *clusterv1.Machine) (err error) {
	switch {
	case !maps.Equal(machine.Annotations, desired.Annotations):
		err = r.Client.Patch(ctx, desired, client.MergeFrom(machine))
	case !equality.Semantic.DeepEqual(conditions.Get(machine, BlockedCondition), conditions.Get(desired, BlockedCondition)):
		err = r.Client.Status().Patch(ctx, desired, client.MergeFromWithOptions(machine, client.MergeFromWithOptimisticLock{}))
	}
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("patching Machine %s: %w", machine.Name, err)
	}
	return nil
}
