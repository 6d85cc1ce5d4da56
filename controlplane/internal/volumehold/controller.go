// Package volumehold keeps the disk of a deleted Machine until the user accepts the loss of its local volumes.
//
// Users, MachineSets and the control plane all delete Machines, so the controller sets hooks on every protected Machine. The hooks
// are not part of the Machine's template, because its owner would add them again after their removal. The controller also records
// each Machine's claims on that Machine, so that they are known during an outage.
package volumehold

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/labels"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/cache/clusterindex"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/remote/isolation"
)

// controllerName identifies the controller in logs and metrics.
const controllerName = "localvolumes"

// Reconciler protects the local volumes of all Machines of a Cluster.
type Reconciler struct {
	// Client reads from the manager's cache.
	Client client.Client

	// ClusterCache provides the connections to the workload clusters.
	ClusterCache clustercache.ClusterCache

	// Connect returns the client of a workload cluster, without sending a request. Nil means the connection of ClusterCache.
	Connect func(context.Context, *clusterv1.Cluster) (Workload, error)

	// Recorder records events on the Machines.
	Recorder events.EventRecorder

	// WatchFilterValue restricts the reconciler to Clusters whose cluster.x-k8s.io/watch-filter label has this value. If it is
	// empty, all Clusters are reconciled.
	WatchFilterValue string

	// Clock is the source of the current time. Nil means the system clock.
	Clock clock.PassiveClock

	// histories holds a *history for the key of each Cluster.
	histories sync.Map
}

// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines,verbs=list;watch;patch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines/status,verbs=patch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=list;watch
// +kubebuilder:rbac:groups=controlplane.cluster.x-k8s.io,resources=kthreescontrolplanes,verbs=list;watch
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

// SetupWithManager registers the reconciler with a manager. It adds no informer to those of the control plane controller.
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	r.Client = clusterindex.Client(r.Client, mgr.GetFieldIndexer())
	options, reconciler := isolation.Workers(mgr.GetLogger(), options, r)
	specOrMetadata := predicate.Or[client.Object](
		predicate.GenerationChangedPredicate{},
		predicate.LabelChangedPredicate{},
		predicate.AnnotationChangedPredicate{},
	)
	err := ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		For(&clusterv1.Cluster{}, builder.WithPredicates(specOrMetadata)).
		Watches(&clusterv1.Machine{}, handler.EnqueueRequestsFromMapFunc(machines.ToCluster),
			builder.WithPredicates(predicate.Funcs{UpdateFunc: machineChanged})).
		WatchesRawSource(r.ClusterCache.GetClusterSource(controllerName, machines.ToCluster)).
		Complete(reconciler)
	if err != nil {
		return fmt.Errorf("setting up the controller for local volumes: %w", err)
	}
	return nil
}

// machineChanged drops the updates of a running Machine's status, which are frequent in a large cluster.
func machineChanged(e event.UpdateEvent) bool {
	const waiting = controlplanev1.MachineWaitingForConsentCondition
	before, after := e.ObjectOld.(*clusterv1.Machine), e.ObjectNew.(*clusterv1.Machine)
	return awaitsRelease(after) || !maps.Equal(before.Annotations, after.Annotations) || conditions.Has(before, waiting) != conditions.Has(after, waiting)
}

// Reconcile updates the hooks, the records and the conditions of a Cluster's Machines.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	cluster := &clusterv1.Cluster{}
	err := r.Client.Get(ctx, req.NamespacedName, cluster)
	if client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, fmt.Errorf("reading Cluster %s: %w", req.Name, err)
	}
	inOtherShard := r.WatchFilterValue != "" && !labels.HasWatchLabel(cluster, r.WatchFilterValue)
	if err != nil || inOtherShard || annotations.IsPaused(cluster, cluster) {
		r.histories.Delete(req.NamespacedName)
		updateMetrics(req.NamespacedName, nil)
		return ctrl.Result{}, nil
	}
	f, err := r.read(ctx, cluster)
	if err != nil {
		return ctrl.Result{}, err
	}
	h := r.historyOf(cluster)
	if f.anyProtected() {
		f.observation = r.observe(ctx, cluster, f, h)
	}
	err = r.write(ctx, f)
	updateMetrics(req.NamespacedName, f.machines)
	if err != nil && f.claims != nil {
		// A Machine may lack a claim that was listed.
		h.listed = time.Time{}
	}
	switch {
	case apierrors.IsConflict(err):
		return ctrl.Result{RequeueAfter: time.Second}, nil
	case err != nil:
		return ctrl.Result{}, err
	case f.anyProtected():
		return ctrl.Result{RequeueAfter: h.untilNextList(r.now())}, nil
	}
	return ctrl.Result{}, nil
}

// read returns the facts from the management cluster. The Machines share their data with the cache.
func (r *Reconciler) read(ctx context.Context, cluster *clusterv1.Cluster) (*facts, error) {
	list := &clusterv1.MachineList{}
	ofCluster := client.MatchingLabels{clusterv1.ClusterNameLabel: cluster.Name}
	err := r.Client.List(ctx, list, client.InNamespace(cluster.Namespace), ofCluster, client.UnsafeDisableDeepCopy)
	if err != nil {
		return nil, fmt.Errorf("listing the Machines of Cluster %s: %w", cluster.Name, err)
	}
	ref := cluster.Spec.ControlPlaneRef
	f := &facts{cluster: cluster, protects: controlplanev1.IsK3sControlPlane(ref) && cluster.DeletionTimestamp.IsZero()}
	for i := range list.Items {
		f.machines = append(f.machines, &list.Items[i])
	}
	slices.SortFunc(f.machines, newestFirst)
	if !controlplanev1.IsKThreesControlPlane(ref) {
		return f, nil
	}
	controlPlane := &controlplanev1.KThreesControlPlane{}
	err = r.Client.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: ref.Name}, controlPlane, client.UnsafeDisableDeepCopy)
	if client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("reading KThreesControlPlane %s: %w", ref.Name, err)
	}
	if record := initialization.Parse(controlPlane).Record; record != nil {
		f.restoring = record.Restores()
		f.clusterUID = record.ClusterUID
		if !record.Served {
			f.neverServed = record.Machine
		}
	}
	return f, nil
}

// write updates each Machine. A failure does not keep the others from getting their hooks.
func (r *Reconciler) write(ctx context.Context, f *facts) error {
	var errs []error
	witness := f.witness()
	for _, machine := range f.machines {
		if !annotations.HasPaused(machine) {
			errs = append(errs, client.IgnoreNotFound(r.patch(ctx, machine, f.plan(machine, machine == witness))))
		}
	}
	return errors.Join(errs...)
}

func (r *Reconciler) historyOf(cluster *clusterv1.Cluster) *history {
	key := client.ObjectKeyFromObject(cluster)
	if known, found := r.histories.Load(key); found && known.(*history).cluster == cluster.UID {
		return known.(*history)
	}
	h := &history{cluster: cluster.UID}
	r.histories.Store(key, h)
	return h
}

func (r *Reconciler) now() time.Time {
	if r.Clock == nil {
		return time.Now()
	}
	return r.Clock.Now()
}
