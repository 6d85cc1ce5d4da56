// Package workertoken creates, extends and revokes the tokens of workers with joinToken PerMachine.
//
// A worker's token is stored in the Secret <machine>-k3s-join, from which the bootstrap provider renders the bootstrap data. The
// token is valid while the workload cluster has a matching bootstrap token Secret. That Secret is created once the Machine has
// its bootstrap data, and deleted once it has a Node. A K3s agent retries until its token is accepted, so it may start first.
//
// A snapshot restore removes the Nodes of newer workers. Their tokens are then reopened, and no MachineHealthCheck replaces them
// until they have had time to rejoin.
//
// Machines get no finalizer. A token that cannot be deleted expires within 15 minutes.
package workertoken

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/labels"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/backoff"
	"github.com/capk3s/capk3s/internal/token/joinsecret"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

// staleRetry is the requeue delay after a write failed because the object had changed since it was read.
const staleRetry = time.Second

// Reconciler reconciles the join tokens of worker Machines.
type Reconciler struct {
	// Client reads from the manager's cache, which holds only Secrets with the cluster name label.
	Client client.Client

	// APIReader bypasses the cache. It confirms that a Secret is missing.
	APIReader client.Reader

	// ClusterCache provides the connections to the workload clusters.
	ClusterCache clustercache.ClusterCache

	// Recorder records events on the Machines.
	Recorder events.EventRecorder

	// WatchFilterValue restricts the reconciler to the Machines of Clusters whose cluster.x-k8s.io/watch-filter label has this
	// value. These are the Clusters that ClusterCache connects to. If it is empty, all Machines are reconciled.
	WatchFilterValue string

	// Clock is the source of the current time. Nil means the system clock.
	Clock clock.PassiveClock

	// outages is keyed by the namespaced name of the Cluster.
	outages backoff.Retries
}

// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines/status,verbs=patch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=list;watch
// +kubebuilder:rbac:groups=bootstrap.cluster.x-k8s.io,resources=kthreesconfigs,verbs=list;watch
// +kubebuilder:rbac:groups=controlplane.cluster.x-k8s.io,resources=kthreescontrolplanes,verbs=list;watch
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch;create;patch
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

// scope holds the objects that are read while reconciling one Machine.
type scope struct {
	machine *clusterv1.Machine
	cluster *clusterv1.Cluster
	now     time.Time

	// config is empty if the KThreesConfig does not exist.
	config *bootstrapv1.KThreesConfig

	// secret is the Secret with the name of the Machine's join Secret, or nil if there is none.
	secret *corev1.Secret
}

// Reconcile brings the token of one Machine to its desired state. For a worker that has joined, it reads only from the cache.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	s, err := r.read(ctx, req.NamespacedName)
	if s == nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	result, err := r.reconcile(ctx, s)
	if isStale(err) {
		return ctrl.Result{RequeueAfter: staleRetry}, nil
	}
	if err != nil {
		result = blocked(bootstrapv1.InternalErrorReason,
			"Failed to reconcile Secret %s, and will retry. Check the control plane provider's log for the error", joinsecret.Name(s.machine.Name))
	}
	switch reportErr := r.report(ctx, s.machine, result); {
	case isStale(reportErr):
		result.requeueWithin(staleRetry)
	case reportErr != nil:
		err = errors.Join(err, reportErr)
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: result.requeueAfter}, nil
}

func isStale(err error) bool { return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) }

// read fetches a Machine and its related objects from the cache. It returns nil if the Machine must not be reconciled.
func (r *Reconciler) read(ctx context.Context, key client.ObjectKey) (*scope, error) {
	s := &scope{
		machine: &clusterv1.Machine{}, cluster: &clusterv1.Cluster{}, config: &bootstrapv1.KThreesConfig{},
		now: cmp.Or[clock.PassiveClock](r.Clock, clock.RealClock{}).Now(),
	}
	named := func(name string) client.ObjectKey { return client.ObjectKey{Namespace: key.Namespace, Name: name} }
	if err := r.Client.Get(ctx, key, s.machine); err != nil || !isWorker(s.machine) {
		return nil, err
	}
	if err := r.Client.Get(ctx, named(s.machine.Spec.ClusterName), s.cluster); err != nil {
		return nil, fmt.Errorf("reading Cluster %s: %w", s.machine.Spec.ClusterName, err)
	}
	otherShard := r.WatchFilterValue != "" && !labels.HasWatchLabel(s.cluster, r.WatchFilterValue)
	// The pause check also keeps tokens valid while clusterctl move deletes the Machines from the source cluster.
	if !controlplanev1.IsK3sControlPlane(s.cluster.Spec.ControlPlaneRef) || annotations.IsPaused(s.cluster, s.machine) || otherShard {
		return nil, nil
	}
	config := s.machine.Spec.Bootstrap.ConfigRef.Name
	if err := r.Client.Get(ctx, named(config), s.config); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("reading KThreesConfig %s: %w", config, err)
	}
	var err error
	if s.secret, err = clustersecret.Read(ctx, named(joinsecret.Name(key.Name)), r.Client); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	return s, nil
}

// isWorker reports whether a Machine is a worker that is bootstrapped by a KThreesConfig.
func isWorker(machine *clusterv1.Machine) bool {
	ref := machine.Spec.Bootstrap.ConfigRef
	return ref.APIGroup == bootstrapv1.GroupVersion.Group && ref.Kind == bootstrapv1.KThreesConfigKind && !util.IsControlPlaneMachine(machine)
}

// reconcile manages an existing join Secret regardless of spec.joinToken, because the field may have been changed after the
// bootstrap data was rendered.
func (r *Reconciler) reconcile(ctx context.Context, s *scope) (outcome, error) {
	requested := joinsecret.IsRequestedBy(s.config) && len(s.machine.Name) <= joinsecret.MaxMachineName
	if s.secret == nil {
		// A worker without a token cannot rejoin after a restore.
		if err := r.holdRemediation(ctx, s.machine, false); err != nil {
			return outcome{}, err
		}
		if !requested || !s.machine.DeletionTimestamp.IsZero() || !needsToken(s.machine, s.now) {
			return outcome{}, nil
		}
		if result, err := r.provideSecret(ctx, s); s.secret == nil {
			return result, err
		}
	}
	token, err := joinsecret.Read(s.secret, s.machine)
	switch {
	case err != nil && requested:
		// Poll, because a Secret without the cluster name label is not watched.
		return blocked(bootstrapv1.ForeignSecretReason, "Secret %s %v", s.secret.Name, err).retryIn(retryInterval), nil
	case err != nil:
		return outcome{}, nil
	case s.machine.Spec.Bootstrap.DataSecretName == nil:
		return r.prepareSecret(ctx, s)
	}
	return r.reconcileToken(ctx, s, token)
}

// reconcileToken makes the token of a Machine with bootstrap data valid or revokes it.
func (r *Reconciler) reconcileToken(ctx context.Context, s *scope, token joinsecret.Token) (outcome, error) {
	record, err := r.restoreRecord(ctx, s.cluster)
	if err != nil {
		return outcome{}, err
	}
	// Record the join and a restore first, because they must not be forgotten if the workload cluster is unreachable.
	current := readState(s.secret).observe(s.machine).observeRestore(s.machine, record, s.now)
	if err := r.writeStateAndHold(ctx, s, current); err != nil {
		return outcome{}, err
	}
	if current.holdsRemediation() && isRestored(record) {
		if current, err = r.followRestore(ctx, s, current); err != nil {
			return r.unavailable(ctx, s, true, err), nil
		}
		if err := r.writeStateAndHold(ctx, s, current); err != nil {
			return outcome{}, err
		}
	}
	p := planToken(s.machine, current, s.now)
	valid := p.state.Expires.After(s.now)
	if !valid && !current.Expires.After(s.now) {
		return p.outcome, nil
	}
	remote, err := r.readRemoteToken(ctx, s, token)
	if err != nil {
		return r.unavailable(ctx, s, valid, err), nil
	}
	if !valid {
		if err := remote.revoke(ctx); err != nil {
			return r.unavailable(ctx, s, valid, err), nil
		}
		return p.outcome, r.writeState(ctx, s, p.state)
	}
	if remote.isForeign() {
		return blocked(bootstrapv1.JoinTokenConflictReason, "The worker cannot join, because Secret %s in the workload cluster holds a "+
			"different token with the same ID. Delete the Machine so that it is replaced", remote.key()).retryIn(extensionInterval), nil
	}
	if err := r.writeState(ctx, s, p.state); err != nil {
		return outcome{}, err
	}
	if err := remote.setExpiry(ctx, s.machine, p.state.Expires); err != nil {
		return r.unavailable(ctx, s, valid, err), nil
	}
	return p.outcome, nil
}

// report sets the Machine's JoinTokenReady condition, and records an event if the condition changed.
func (r *Reconciler) report(ctx context.Context, machine *clusterv1.Machine, result outcome) error {
	const conditionType = bootstrapv1.MachineJoinTokenReadyCondition
	if conditions.GetReason(machine, conditionType) == result.reason && conditions.GetMessage(machine, conditionType) == result.message {
		return nil
	}
	// The patch replaces the whole list of conditions, so it needs a lock to keep the changes of other controllers.
	patch := client.MergeFromWithOptions(machine.DeepCopy(), client.MergeFromWithOptimisticLock{})
	if result.reason == "" {
		conditions.Delete(machine, conditionType)
	} else {
		conditions.Set(machine, metav1.Condition{Type: conditionType, Status: result.status, Reason: result.reason, Message: result.message})
	}
	if err := r.Client.Status().Patch(ctx, machine, patch); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("patching the status of Machine %s: %w", machine.Name, err)
	}
	if result.reason != "" {
		eventType := corev1.EventTypeNormal
		if result.warning {
			eventType = corev1.EventTypeWarning
		}
		r.Recorder.Eventf(machine, nil, eventType, result.reason, "ReconcileJoinToken", "%s", result.message)
	}
	return nil
}
