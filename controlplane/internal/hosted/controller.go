package hosted

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/version"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/lifecycle"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/records"
	"github.com/capk3s/capk3s/internal/cache/clusterindex"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// The role that these markers generate is granted in addition to the control plane provider's role.
// +kubebuilder:rbac:groups=controlplane.cluster.x-k8s.io,resources=kthreeshostedcontrolplanes,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=controlplane.cluster.x-k8s.io,resources=kthreeshostedcontrolplanes/status,verbs=patch
// +kubebuilder:rbac:groups=controlplane.cluster.x-k8s.io,resources=kthreeshostedcontrolplanes/finalizers,verbs=update
// +kubebuilder:rbac:groups=apps,resources=statefulsets,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=services;persistentvolumeclaims,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=pods,verbs=list;watch;delete
// +kubebuilder:rbac:groups=networking.k8s.io,resources=networkpolicies,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=policy,resources=poddisruptionbudgets,verbs=get;list;watch;create;patch;delete

const (
	// staleRetry is the requeue delay after an object turned out to have changed since it was read.
	staleRetry = time.Second

	// poll is the requeue delay for changes that cause no watch event.
	poll = 10 * time.Second
)

var kind = controlplanev1.GroupVersion.WithKind(controlplanev1.KThreesHostedControlPlaneKind)

// Reconciler reconciles KThreesHostedControlPlanes.
type Reconciler struct {
	// Client reads from the manager's cache, which may hold only the Secrets with the cluster name label, and only the objects of
	// [Kinds] with [controlplanev1.HostedLabel].
	Client client.Client

	// APIReader bypasses the cache. It confirms that an object is missing, and that a cluster is new.
	APIReader client.Reader

	// Recorder records events on the control planes.
	Recorder events.EventRecorder

	// WatchFilterValue restricts the reconciler to control planes whose cluster.x-k8s.io/watch-filter label has this value. If it
	// is empty, all are reconciled.
	WatchFilterValue string

	// PodOptions applies to the servers of all control planes.
	PodOptions PodOptions

	// Clock is the source of the current time. Nil means the system clock.
	Clock clock.PassiveClock

	// managementVersion returns the version of the management cluster's API server. If it is nil, that cluster is not K3s.
	managementVersion func(context.Context) (string, error)

	// newPorts is held from the check of a port until its Service exists, so that two control planes do not take the same one.
	newPorts sync.Mutex

	memories lifecycle.Memories[lifecycle.Memory, *lifecycle.Memory]
}

// scope holds everything that one reconcile has read.
type scope struct {
	facts
	now     time.Time
	memory  *lifecycle.Memory
	records *records.Store

	credentials credentials.Result
	encryption  encryption.Record
	config      serverConfig

	// servedUID is the UID of kube-system, as a server with the cluster's CAs returned it at the endpoint. It is empty if no such
	// server responded.
	servedUID types.UID

	// uploadFailure is the last failed upload of new CAs. It is set only until the next attempt is due.
	uploadFailure *refusal.Error
}

// SetupWithManager registers the reconciler with a manager.
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	r.Client = clusterindex.Client(r.Client, mgr.GetFieldIndexer())
	api, err := discovery.NewDiscoveryClientForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return fmt.Errorf("creating the discovery client: %w", err)
	}
	r.managementVersion = func(ctx context.Context) (string, error) {
		var info version.Info
		body, err := api.RESTClient().Get().AbsPath("/version").DoRaw(ctx)
		if err == nil {
			err = json.Unmarshal(body, &info)
		}
		return info.GitVersion, err
	}
	options, reconciler := isolation.Workers(mgr.GetLogger(), options, r)
	b := ctrl.NewControllerManagedBy(mgr).
		Named("kthreeshostedcontrolplane").
		WithOptions(options).
		For(&controlplanev1.KThreesHostedControlPlane{}).
		Watches(&controlplanev1.KThreesHostedControlPlane{}, isolation.SpecChangesFirst()).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(clusterToControlPlane), builder.WithPredicates(machines.IgnoreWorkerUpdates())).
		Watches(&corev1.Secret{}, handler.EnqueueRequestsFromMapFunc(r.secretToControlPlane))
	for _, object := range Kinds() {
		// Map by label, because the claim and the NetworkPolicy have no owner, and a restore drops the owners of the other objects.
		b = b.Watches(object, handler.EnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []ctrl.Request {
			return requestFor(o.GetNamespace(), o.GetLabels()[controlplanev1.HostedLabel])
		}))
	}
	if err := b.Complete(reconciler); err != nil {
		return fmt.Errorf("setting up the KThreesHostedControlPlane controller: %w", err)
	}
	return nil
}

func requestFor(namespace, name string) []ctrl.Request {
	if name == "" {
		return nil
	}
	return []ctrl.Request{{Namespace: namespace, Name: name}}
}

func clusterToControlPlane(_ context.Context, o client.Object) []ctrl.Request {
	if ref := o.(*clusterv1.Cluster).Spec.ControlPlaneRef; controlplanev1.IsKThreesHostedControlPlane(ref) {
		return requestFor(o.GetNamespace(), ref.Name)
	}
	return nil
}

func (r *Reconciler) secretToControlPlane(ctx context.Context, secret client.Object) []ctrl.Request {
	cluster := &clusterv1.Cluster{}
	key := client.ObjectKey{Namespace: secret.GetNamespace(), Name: secret.GetLabels()[clusterv1.ClusterNameLabel]}
	if key.Name == "" || r.Client.Get(ctx, key, cluster) != nil {
		return nil
	}
	return clusterToControlPlane(ctx, cluster)
}

// Reconcile moves one KThreesHostedControlPlane toward its spec.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	after, err := r.reconcileOwned(ctx, req.NamespacedName)
	if apierrors.IsConflict(err) || errors.Is(err, errStale) {
		return ctrl.Result{RequeueAfter: staleRetry}, nil
	}
	if machines.LacksRole(err) {
		// No watch reports a new role, and the backoff after errors grows to 16 minutes.
		ctrl.LoggerFrom(ctx).Error(err, "Waiting for permissions on the infrastructure provider's objects")
		return ctrl.Result{RequeueAfter: poll}, nil
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: after}, nil
}

// reconcileOwned reconciles a control plane once Cluster API has made a Cluster its owner. It returns the requeue delay.
func (r *Reconciler) reconcileOwned(ctx context.Context, key client.ObjectKey) (time.Duration, error) {
	controlPlane := &controlplanev1.KThreesHostedControlPlane{}
	cluster, err := lifecycle.Start{
		Client: r.Client, Recorder: r.Recorder, WatchFilterValue: r.WatchFilterValue, Forget: func(bool) { r.memories.Drop(key) },
		// clusterctl pauses a Cluster before it checks whether the move is blocked, and leaves it paused if it is.
		BeforePause: func(cluster *clusterv1.Cluster) (bool, error) { return r.guardMove(ctx, cluster, controlPlane) },
	}.Read(ctx, key, controlPlane)
	if cluster == nil {
		return 0, err
	}
	s := &scope{
		cluster: cluster, controlPlane: controlPlane,
		now:    cmp.Or[clock.PassiveClock](r.Clock, clock.RealClock{}).Now(),
		memory: r.memories.Of(cluster, controlPlane),
	}
	before := controlPlane.Status.DeepCopy()
	after, err := r.reconcile(k3s.WithKubeconfigProxy(ctx, r.Client, client.ObjectKeyFromObject(cluster)), s)
	s.memory.ReportError(controlPlane, err, s.now)
	lifecycle.ReportProgress(controlPlane, s.serversReady())
	return after, errors.Join(err, r.writeStatus(ctx, s, before))
}

// reconcile reads, plans, writes and reports. It changes the control plane's status only in memory.
func (r *Reconciler) reconcile(ctx context.Context, s *scope) (time.Duration, error) {
	if err := s.read(ctx, r.Client, r.APIReader); err != nil {
		return 0, err
	}
	if !s.controlPlane.DeletionTimestamp.IsZero() {
		return poll, r.reconcileDelete(ctx, s)
	}
	if err := r.disown(ctx, s); err != nil {
		return 0, err
	}
	if conflict := refusal.In(r.owner(s).CheckControlPlaneRef(s.cluster)); conflict != nil {
		r.setConditions(s, warning(controlplanev1.AvailableCondition, conflict))
		lifecycle.SetStalled(s.controlPlane, nil)
		return 0, nil
	}
	if err := r.loadRecord(ctx, s); err != nil {
		return 0, err
	}
	if endpoint := s.defaultEndpoint(); !s.spec().ControlPlaneEndpoint.IsValid() && endpoint.IsValid() {
		return 0, r.patch(ctx, s.controlPlane, func(c *controlplanev1.KThreesHostedControlPlane) { c.Spec.ControlPlaneEndpoint = endpoint })
	}
	stored, err := readCopy(ctx, r.keeper(s), hostedserver.ConfigSecretName(s.cluster.Name))
	if err != nil {
		return 0, err
	}
	if s.encryption, err = r.readEncryption(ctx, s, stored); err != nil {
		return 0, err
	}
	if err := r.readConfig(ctx, s, stored); err != nil {
		return 0, err
	}
	s.restrict(&r.PodOptions, stored)
	credentialsErr := r.reconcileCredentials(ctx, s, stored)
	if err := r.confirmEncryption(ctx, s, stored); err != nil {
		return 0, err
	}
	s.config.warnings = append(s.config.warnings, s.releaseWarnings()...)
	s.observe(ctx)
	p := decide(s)
	actErr := r.act(ctx, s, &p)
	r.report(s, &p, actErr)
	if refusal.In(actErr) != nil {
		return poll, credentialsErr
	}
	return s.requeueAfter(), errors.Join(credentialsErr, actErr)
}

// patch writes a change to the control plane, outside its status, with an optimistic lock. The write triggers the next reconcile.
func (r *Reconciler) patch(
	ctx context.Context, controlPlane *controlplanev1.KThreesHostedControlPlane, change func(*controlplanev1.KThreesHostedControlPlane),
) error {
	changed := controlPlane.DeepCopy()
	change(changed)
	if err := r.Client.Patch(ctx, changed, client.MergeFromWithOptions(controlPlane, client.MergeFromWithOptimisticLock{})); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("patching KThreesHostedControlPlane %s: %w", controlPlane.Name, err)
	}
	controlPlane.ResourceVersion = changed.ResourceVersion
	return nil
}
