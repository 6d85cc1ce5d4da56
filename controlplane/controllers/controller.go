package controllers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	capicontrollerutil "sigs.k8s.io/cluster-api/util/controller"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/lifecycle"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/pkg/token"
)

// +kubebuilder:rbac:groups=controlplane.cluster.x-k8s.io,resources=kthreescontrolplanes,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=controlplane.cluster.x-k8s.io,resources=kthreescontrolplanes/status,verbs=patch
// +kubebuilder:rbac:groups=controlplane.cluster.x-k8s.io,resources=kthreescontrolplanes/finalizers,verbs=update
// +kubebuilder:rbac:groups=controlplane.cluster.x-k8s.io,resources=kthreescontrolplanetemplates,verbs=get;list;patch
// +kubebuilder:rbac:groups=bootstrap.cluster.x-k8s.io,resources=kthreesconfigs,verbs=list;watch;create;patch;delete
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=get;list;watch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines/status,verbs=patch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinepools,verbs=list;watch
// +kubebuilder:rbac:groups=infrastructure.cluster.x-k8s.io,resources=*,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,verbs=get;list;watch
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions;customresourcedefinitions/status,verbs=patch,resourceNames=kthreescontrolplanes.controlplane.cluster.x-k8s.io;kthreescontrolplanetemplates.controlplane.cluster.x-k8s.io
// With the OwnerReferencesPermissionEnforcement admission plugin, changing the owners of a Secret needs the delete permission.
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

const (
	// GuessedManager is the placeholder field manager that the API server assigns to the existing fields when server-side apply
	// is used on an object without managedFields. An object can lose its managedFields while its conversion webhook is down: see
	// https://github.com/kubernetes/kubernetes/issues/136919.
	GuessedManager = machines.GuessedManager

	// DefaultRemoteConditionsGracePeriod is the default of [Reconciler.RemoteConditionsGracePeriod], as in
	// KubeadmControlPlane.
	DefaultRemoteConditionsGracePeriod = 5 * time.Minute

	// minRemoteConditionsGracePeriod must exceed the 75 seconds that the cluster cache can take to drop a dead connection. The
	// reconciler stops polling when the grace period ends, and would miss the recovery if the cache had not disconnected by then.
	minRemoteConditionsGracePeriod = 2 * time.Minute

	// DefaultRestoreGracePeriod is the default and the minimum of [Reconciler.RestoreGracePeriod]. A restore rolls
	// resourceVersion back, so a client with an existing watch can miss updates for hours. After this period the cluster
	// caches, including Cluster API's own, have dropped their connections and will list again.
	DefaultRestoreGracePeriod = time.Minute
)

// Reconciler reconciles KThreesControlPlanes.
type Reconciler struct {
	// Client reads from the manager's cache. Secrets are cached only if they have the cluster name label, and bootstrap data
	// Secrets may be cached without their data.
	Client client.Client

	// APIReader reads directly from the API server. It is used when the cache may be stale, such as to confirm a NotFound error.
	APIReader client.Reader

	// ClusterCache provides the connections to the workload clusters.
	ClusterCache clustercache.ClusterCache

	// Recorder records events on the control planes.
	Recorder events.EventRecorder

	// WatchFilterValue restricts the reconciler to objects whose cluster.x-k8s.io/watch-filter label has this value.
	// If it is empty, all objects are reconciled.
	WatchFilterValue string

	// Clock is the source of the current time. Nil means the system clock.
	Clock clock.PassiveClock

	// RemoteConditionsGracePeriod is how long conditions keep their last known state while a workload cluster is
	// unreachable. Zero means [DefaultRemoteConditionsGracePeriod].
	RemoteConditionsGracePeriod time.Duration

	// RestoreGracePeriod is how long a workload cluster must be unreachable before a requested restore starts. Zero means
	// [DefaultRestoreGracePeriod].
	RestoreGracePeriod time.Duration

	// TokenRotation enables spec.rollout.rotateTokensAfter. A rotation that has already changed the datastore is finished even if
	// TokenRotation is false.
	TokenRotation bool

	// InPlaceUpdates enables the rollout strategy InPlace. An update that has already stopped K3s is finished even if InPlaceUpdates
	// is false.
	InPlaceUpdates bool

	controller     capicontrollerutil.Controller
	announcements  controller.Controller
	machineDeleter capicontrollerutil.ClientWithDeleteResponse
	probeTurns     *isolation.Turns
	states         lifecycle.Memories[clusterState, *clusterState]
}

// Reconcile moves one KThreesControlPlane toward its spec.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	controlPlane := &controlplanev1.KThreesControlPlane{}
	start := lifecycle.Start{Client: r.Client, Recorder: r.Recorder, WatchFilterValue: r.WatchFilterValue, Forget: func(deleted bool) {
		if deleted {
			r.controller.ClearConsistencyStore(req.NamespacedName, "")
		}
		if r.states.Drop(req.NamespacedName) {
			snapshots.DeleteMetrics(req.NamespacedName)
			deleteEtcdMetrics(req.NamespacedName)
		}
	}}
	start.WithoutCluster = func() (bool, error) { return r.deleteWithoutCluster(ctx, controlPlane) }
	cluster, err := start.Read(ctx, req.NamespacedName, controlPlane)
	if cluster == nil {
		return ctrl.Result{}, err
	}

	before := controlPlane.DeepCopy()
	result, reconcileErr := r.reconcile(ctx, cluster, controlPlane)
	// A missing role is a wait. Helm prints its message only if the generation counts as observed.
	lacksRole := machines.LacksRole(reconcileErr)
	if reconcileErr == nil || lacksRole {
		controlPlane.Status.ObservedGeneration = controlPlane.Generation
	}
	r.states.Of(cluster, controlPlane).ReportError(controlPlane, reconcileErr, r.now())
	lifecycle.ReportProgress(controlPlane, nil)
	if lacksRole {
		// No watch reports a new role, and the backoff after errors grows to 16 minutes.
		ctrl.LoggerFrom(ctx).Error(reconcileErr, "Waiting for permissions on the infrastructure provider's objects")
		result.RequeueAfter = min(cmp.Or(result.RequeueAfter, slowPoll), slowPoll)
		reconcileErr = nil
	}
	err = errors.Join(reconcileErr, r.writeStatus(ctx, before, controlPlane))
	// This step is last, because Cluster API falls back to its own limit if the time has passed when Reconcile returns.
	if memory := r.states.Lookup(req.NamespacedName); err == nil && memory != nil && memory.inBurst(r.now()) {
		r.controller.DeferNextReconcileForObject(controlPlane, time.Now().Add(nextStep))
	}
	return result, err
}

// reconcile reads the current state, plans the changes and carries them out. It updates controlPlane.Status only in memory; the
// caller writes it to the API server.
func (r *Reconciler) reconcile(ctx context.Context, cluster *clusterv1.Cluster, controlPlane *controlplanev1.KThreesControlPlane) (ctrl.Result, error) {
	proxy := credentials.ReadProxy(ctx, cluster.Namespace, controlPlane.Spec.ProxyURLFrom, r.Client, r.APIReader)
	ctx = proxy.Into(ctx, r.Client, client.ObjectKeyFromObject(cluster))
	s, err := r.readScope(ctx, cluster, controlPlane)
	if err != nil {
		return ctrl.Result{}, err
	}
	s.proxy = proxy
	if !controlPlane.DeletionTimestamp.IsZero() {
		return r.reconcileDelete(ctx, s)
	}
	if conflict := s.OwnershipConflict(); conflict != nil {
		r.reportOwnershipConflict(s, conflict.Reason, conflict.Message)
		return ctrl.Result{}, r.prepareForDeletion(ctx, s)
	}
	if err := r.readExpiring(ctx, s); err != nil {
		return ctrl.Result{}, err
	}
	p, err := r.run(ctx, s, r)
	err = errors.Join(err, r.prepareForDeletion(ctx, s))
	// A token rotation on the servers causes no watch event, so the token is verified periodically.
	p.requeue(token.CheckInterval)
	s.memory.resyncs.scheduled(r.now())
	if err == nil {
		p.recordStep(s.memory, r.now())
	}
	return ctrl.Result{RequeueAfter: p.requeueAfter}, err
}

// steps are the steps of [Reconciler.run] that the simulation replaces or observes. [Reconciler] implements them.
type steps interface {
	adopt(context.Context, *scope) error
	reconcileCredentials(context.Context, *scope) error
	checkSpec(context.Context, *scope) error
	sync(context.Context, *scope) error
	act(context.Context, *scope, *plan) error
	report(context.Context, *scope, *plan) error
}

// run takes the steps of a reconcile in order, and returns its plan.
func (r *Reconciler) run(ctx context.Context, s *scope, do steps) (plan, error) {
	if err := r.loadRecords(ctx, s); err != nil {
		return plan{}, err
	}
	if err := do.adopt(ctx, s); err != nil {
		return plan{}, err
	}
	s.SetRetiredAside()

	// From here on, a failed step does not end the reconcile. The plan's checks block the changes that need its result. Others, such
	// as the removal of a dead etcd member, must continue, and the status must show the failure.
	credentialsErr := r.confirmNotStarted(ctx, s)
	if credentialsErr == nil {
		credentialsErr = do.reconcileCredentials(ctx, s)
	}
	specErr := do.checkSpec(ctx, s)
	r.readWorkload(ctx, s)
	r.readTokenRotation(ctx, s)
	s.readInPlaceUpdate(ctx)
	r.readRestartingWorkers(ctx, s)
	r.readHosts(ctx, s)
	s.readLocalVolumes(ctx)
	p := s.probeAndDecide(ctx)
	syncErr := do.sync(ctx, s)
	actErr := do.act(ctx, s, &p)
	reportErr := do.report(ctx, s, &p)
	return p, errors.Join(s.InfraErr, credentialsErr, specErr, syncErr, actErr, reportErr)
}

func (r *Reconciler) adopt(ctx context.Context, s *scope) error { return r.writer(s).Adopt(ctx) }

// gracePeriods are the grace periods of a [Reconciler], with the defaults applied.
type gracePeriods struct {
	remoteConditions, restore time.Duration
}

func (r *Reconciler) gracePeriods() gracePeriods {
	return gracePeriods{
		remoteConditions: cmp.Or(r.RemoteConditionsGracePeriod, DefaultRemoteConditionsGracePeriod),
		restore:          cmp.Or(r.RestoreGracePeriod, DefaultRestoreGracePeriod),
	}
}

func (g gracePeriods) validate() error {
	if g.remoteConditions < minRemoteConditionsGracePeriod {
		return fmt.Errorf("the remote conditions grace period of %s can end before a dead connection is dropped: set --remote-conditions-grace-period to at least %s",
			g.remoteConditions, minRemoteConditionsGracePeriod)
	}
	if g.restore < DefaultRestoreGracePeriod {
		return fmt.Errorf("the restore grace period of %s can end before connections to the previous servers are closed: set --restore-grace-period to at least %s",
			g.restore, DefaultRestoreGracePeriod)
	}
	return nil
}

func (r *Reconciler) now() time.Time {
	if r.Clock == nil {
		return time.Now()
	}
	return r.Clock.Now()
}
