// Package volumemove returns the local volumes that existing hosts have kept through a restore to the cluster, and reports lost volumes.
//
// A restore gives each server a new Node name, and the Node of a PersistentVolume is immutable. The controller therefore recreates each
// volume for the Node of the host that keeps its directory. [localvolume.Survey.Assess] plans the steps. Once no volume lacks a Node and
// no host keeps a directory, the controller runs only when a Machine or the connection changes.
package volumemove

import (
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/annotations"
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
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/cache/clusterindex"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/remote/isolation"
)

// controllerName identifies the controller in logs and metrics.
const controllerName = "volumemove"

const (
	// fastPoll applies while the operator is making progress, and slowPoll while it waits for the user. Volumes and hosts are not watched.
	fastPoll = 3 * time.Second
	slowPoll = 30 * time.Second

	// workloadTimeout limits all requests of a reconcile to the workload cluster.
	workloadTimeout = time.Minute
)

// Reconciler moves and reports the local volumes of each Cluster that has a KThreesControlPlane.
type Reconciler struct {
	// Client reads from the manager's cache.
	Client client.Client

	// APIReader reads the KThreesSSHHosts, whose CRD may not be installed.
	APIReader client.Reader

	// ClusterCache provides the connections to the workload clusters.
	ClusterCache clustercache.ClusterCache

	// Recorder records events on the control plane.
	Recorder events.EventRecorder

	// WatchFilterValue restricts the reconciler to Clusters whose cluster.x-k8s.io/watch-filter label has this value. If it is
	// empty, all Clusters are reconciled.
	WatchFilterValue string
}

// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines,verbs=list;watch;patch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=list;watch
// +kubebuilder:rbac:groups=controlplane.cluster.x-k8s.io,resources=kthreescontrolplanes,verbs=list;watch
// +kubebuilder:rbac:groups=controlplane.cluster.x-k8s.io,resources=kthreescontrolplanes/status,verbs=patch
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
			builder.WithPredicates(predicate.Funcs{UpdateFunc: nodeChanged})).
		WatchesRawSource(r.ClusterCache.GetClusterSource(controllerName, machines.ToCluster)).
		Complete(reconciler)
	if err != nil {
		return fmt.Errorf("setting up the controller that moves local volumes: %w", err)
	}
	return nil
}

func nodeChanged(e event.UpdateEvent) bool {
	return e.ObjectOld.(*clusterv1.Machine).Status.NodeRef != e.ObjectNew.(*clusterv1.Machine).Status.NodeRef
}

// Reconcile takes the next steps for a Cluster's volumes, and updates the condition of its control plane.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	after, err := r.reconcile(ctx, req.NamespacedName)
	if apierrors.IsConflict(err) {
		return ctrl.Result{RequeueAfter: time.Second}, nil
	}
	if err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	return ctrl.Result{RequeueAfter: after}, nil
}

// reconcile returns the delay until the next reconcile, or zero if a watch triggers it. It returns only errors of the management cluster.
func (r *Reconciler) reconcile(ctx context.Context, key client.ObjectKey) (time.Duration, error) {
	cluster, controlPlane := &clusterv1.Cluster{}, &controlplanev1.KThreesControlPlane{}
	if err := r.Client.Get(ctx, key, cluster); err != nil {
		return 0, err
	}
	ref := cluster.Spec.ControlPlaneRef
	inOtherShard := r.WatchFilterValue != "" && !labels.HasWatchLabel(cluster, r.WatchFilterValue)
	if inOtherShard || annotations.IsPaused(cluster, cluster) || !cluster.DeletionTimestamp.IsZero() || !controlplanev1.IsKThreesControlPlane(ref) {
		return 0, nil
	}
	if err := r.Client.Get(ctx, client.ObjectKey{Namespace: key.Namespace, Name: ref.Name}, controlPlane); err != nil {
		return 0, err
	}
	switch record := initialization.Parse(controlPlane).Record; {
	case annotations.HasPaused(controlPlane):
		return slowPoll, nil
	case record != nil && record.Restores():
		// The restore can still be canceled, and has not deleted the stale Nodes yet.
		return fastPoll, nil
	}
	remote, err := r.ClusterCache.GetUncachedClient(ctx, key)
	if errors.Is(err, clustercache.ErrClusterNotConnected) {
		return 0, nil
	}
	if err == nil {
		_, err = workload.HealthyClient(ctx, r.ClusterCache, key)
	}
	if err != nil {
		return slowPoll, nil
	}
	return (&scope{Reconciler: r, cluster: cluster, controlPlane: controlPlane, remote: remote}).reconcile(ctx)
}

// scope is a reconcile of a reachable cluster.
type scope struct {
	*Reconciler
	cluster      *clusterv1.Cluster
	controlPlane *controlplanev1.KThreesControlPlane
	remote       client.Client
}

func (s *scope) reconcile(ctx context.Context) (time.Duration, error) {
	list := &clusterv1.MachineList{}
	ofCluster := client.MatchingLabels{clusterv1.ClusterNameLabel: s.cluster.Name}
	if err := s.Client.List(ctx, list, client.InNamespace(s.cluster.Namespace), ofCluster, client.UnsafeDisableDeepCopy); err != nil {
		return 0, fmt.Errorf("listing the Machines of Cluster %s: %w", s.cluster.Name, err)
	}
	survey := &localvolume.Survey{Cluster: s.cluster, Machines: list.Items, Replicas: int(ptr.Deref(s.controlPlane.Spec.Replicas, 1))}
	if err := survey.ReadHosts(ctx, s.APIReader); err != nil {
		return 0, err
	}
	remoteCtx, cancel := context.WithTimeout(ctx, workloadTimeout)
	defer cancel()
	if err := survey.ReadWorkload(remoteCtx, s.remote); err != nil {
		ctrl.LoggerFrom(ctx).Info("Failed to read the local volumes", "cause", err.Error())
		return slowPoll, nil
	}
	found := survey.Assess()
	failure := s.changeVolumes(remoteCtx, survey.Moving != nil, found.Steps)
	err := errors.Join(s.markInUse(ctx, survey.Hosts, found.Steps), s.markYielding(ctx, survey.Machines, found.Steps), s.report(ctx, &found, failure))
	moving := len(found.Waiting) > 0 || survey.Moving != nil
	reported := len(found.Away)+len(found.Lost)+len(found.Unused) > 0 || found.Incomplete
	marked := len(found.Steps.InUse) > 0 || found.Steps.Yielding != ""
	switch {
	case failure != nil:
		return slowPoll, err
	case moving:
		return fastPoll, err
	case reported, marked:
		return slowPoll, err
	}
	return 0, err
}
