// Package workervolumes delays the deletion of a worker until the user accepts the loss of its local volumes.
//
// Cluster API deletes workers itself, so the controller sets a pre-drain hook on each Machine that requests the protection. The hook
// is not part of the Machine's template, because the MachineSet would add it again after its removal.
package workervolumes

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/labels"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const (
	hook = controlplanev1.LocalVolumesHookAnnotation

	// poll is the interval for the state that is not watched: the Cluster, the Node and the volumes.
	poll = 20 * time.Second

	// requestTimeout limits the reads from a workload cluster, which hang while etcd has no quorum.
	requestTimeout = 15 * time.Second
)

// Reconciler sets and removes the pre-drain hook of workers with protected local volumes.
type Reconciler struct {
	// Client reads from the manager's cache.
	Client client.Client

	// ClusterCache provides the connections to the workload clusters.
	ClusterCache clustercache.ClusterCache

	// Recorder records events on the Machines.
	Recorder events.EventRecorder

	// WatchFilterValue restricts the reconciler to the Machines of Clusters whose cluster.x-k8s.io/watch-filter label has this
	// value. If it is empty, all Machines are reconciled.
	WatchFilterValue string
}

// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines,verbs=list;watch;patch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines/status,verbs=patch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=list;watch
// +kubebuilder:rbac:groups=controlplane.cluster.x-k8s.io,resources=kthreescontrolplanes,verbs=list;watch
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

// SetupWithManager registers the reconciler with a manager. It adds no informer to those of the control plane controller.
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	options, reconciler := isolation.Workers(mgr.GetLogger(), options, r)
	err := ctrl.NewControllerManagedBy(mgr).
		Named("workervolumes").
		WithOptions(options).
		For(&clusterv1.Machine{}, builder.WithPredicates(predicate.NewPredicateFuncs(func(o client.Object) bool { return hasWork(o.(*clusterv1.Machine)) }))).
		Complete(reconciler)
	if err != nil {
		return fmt.Errorf("setting up the controller for the workers' local volumes: %w", err)
	}
	return nil
}

// hasWork reports whether a worker's hook may have to be set or removed.
func hasWork(machine *clusterv1.Machine) bool {
	hasHook := metav1.HasAnnotation(machine.ObjectMeta, hook)
	switch {
	case util.IsControlPlaneMachine(machine):
		return false
	case !machine.DeletionTimestamp.IsZero():
		return hasHook
	}
	return hasHook != localvolume.Protects(machine.Annotations)
}

// Reconcile sets or removes the hook of one Machine.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	machine, cluster := &clusterv1.Machine{}, &clusterv1.Cluster{}
	if err := r.Client.Get(ctx, req.NamespacedName, machine); err != nil || !hasWork(machine) {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	// A move or a restore can create the Cluster after its Machines.
	err := r.Client.Get(ctx, client.ObjectKey{Namespace: machine.Namespace, Name: machine.Spec.ClusterName}, cluster)
	switch {
	case apierrors.IsNotFound(err):
		return ctrl.Result{RequeueAfter: poll}, nil
	case err != nil:
		return ctrl.Result{}, fmt.Errorf("reading Cluster %s: %w", machine.Spec.ClusterName, err)
	case r.WatchFilterValue != "" && !labels.HasWatchLabel(cluster, r.WatchFilterValue):
		return ctrl.Result{}, nil
	case annotations.IsPaused(cluster, machine):
		return ctrl.Result{RequeueAfter: poll}, nil
	}
	held, err := r.reconcile(ctx, cluster, machine)
	switch {
	case apierrors.IsConflict(err):
		return ctrl.Result{RequeueAfter: time.Second}, nil
	case err != nil:
		return ctrl.Result{}, client.IgnoreNotFound(err)
	case held:
		return ctrl.Result{RequeueAfter: poll}, nil
	}
	return ctrl.Result{}, nil
}

func (r *Reconciler) reconcile(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine) (held bool, _ error) {
	protected := localvolume.Protects(machine.Annotations) && controlplanev1.IsK3sControlPlane(cluster.Spec.ControlPlaneRef)
	if machine.DeletionTimestamp.IsZero() {
		return false, r.setHook(ctx, machine, protected)
	}
	var hold *refusal.Error
	if protected && !isExempt(cluster, machine) && !r.isRestoring(ctx, cluster) {
		hold = r.checkVolumes(ctx, cluster, machine)
	}
	if err := r.report(ctx, machine, hold); err != nil || hold != nil {
		return hold != nil, err
	}
	return false, r.setHook(ctx, machine, false)
}

// isExempt reports whether a deletion may continue, whatever volumes the Node has.
func isExempt(cluster *clusterv1.Cluster, machine *clusterv1.Machine) bool {
	remediated := collections.IsUnhealthy(machine) || annotations.HasRemediateMachine(machine)
	return localvolume.HasConsent(machine) || remediated || !cluster.DeletionTimestamp.IsZero() || !mayHaveNode(machine)
}

// mayHaveNode reports whether a Machine has a nodeRef, or has run on an existing host. A move or a restore drops the nodeRef, and a
// MachineSet can delete the Machine before Cluster API has set it again.
func mayHaveNode(machine *clusterv1.Machine) bool {
	ranOnHost := localvolume.OnExistingHost(machine) && machine.Spec.ProviderID != ""
	return machine.Status.NodeRef.IsDefined() || ranOnHost
}

func (r *Reconciler) isRestoring(ctx context.Context, cluster *clusterv1.Cluster) bool {
	ref, controlPlane := cluster.Spec.ControlPlaneRef, &controlplanev1.KThreesControlPlane{}
	if ref.Kind != controlplanev1.KThreesControlPlaneKind || r.Client.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: ref.Name}, controlPlane) != nil {
		return false
	}
	record := initialization.Parse(controlPlane).Record
	return record != nil && record.Restores()
}

// checkVolumes returns why the deletion must wait, or nil. An unreachable cluster says nothing about the Node, so it holds the deletion.
func (r *Reconciler) checkVolumes(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine) *refusal.Error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	key := client.ObjectKeyFromObject(cluster)
	remote, err := workload.HealthyClient(ctx, r.ClusterCache, key)
	if err == nil {
		remote, err = r.ClusterCache.GetUncachedClient(ctx, key)
	}
	if err != nil {
		return localvolume.Hold(machine, "", nil, err)
	}
	node, err := findNode(ctx, remote, machine)
	if err != nil {
		ctrl.LoggerFrom(ctx).Info("Failed to read the Machine's Node", "cause", err.Error())
		return localvolume.Hold(machine, "", nil, err)
	}
	if !localvolume.Recoverable(machine, node) {
		return nil
	}
	volumes, err := localvolume.List(ctx, remote)
	if err != nil {
		ctrl.LoggerFrom(ctx).Info("Failed to list the local volumes", "cause", err.Error())
	}
	return localvolume.Hold(machine, node.Name, volumes, err)
}

// findNode returns the Node of a Machine, or nil if it does not exist. Without a nodeRef, it compares the provider IDs.
func findNode(ctx context.Context, remote client.Reader, machine *clusterv1.Machine) (*corev1.Node, error) {
	if ref := machine.Status.NodeRef; ref.IsDefined() {
		node := &corev1.Node{}
		if err := remote.Get(ctx, client.ObjectKey{Name: ref.Name}, node); err != nil {
			return nil, client.IgnoreNotFound(err)
		}
		return node, nil
	}
	nodes := &corev1.NodeList{}
	if err := remote.List(ctx, nodes); err != nil {
		return nil, err
	}
	for i := range nodes.Items {
		if node := &nodes.Items[i]; node.Spec.ProviderID == machine.Spec.ProviderID {
			return node, nil
		}
	}
	return nil, nil
}

func (r *Reconciler) setHook(ctx context.Context, machine *clusterv1.Machine, wanted bool) error {
	if metav1.HasAnnotation(machine.ObjectMeta, hook) == wanted {
		return nil
	}
	patch := client.MergeFromWithOptions(machine.DeepCopy(), client.MergeFromWithOptimisticLock{})
	if wanted {
		metav1.SetMetaDataAnnotation(&machine.ObjectMeta, hook, "")
	} else {
		delete(machine.Annotations, hook)
	}
	if err := r.Client.Patch(ctx, machine, patch); err != nil {
		return fmt.Errorf("patching the pre-drain hook of Machine %s: %w", machine.Name, err)
	}
	return nil
}

// report sets the condition that explains a hold, or removes it if hold is nil. A new cause is also an event.
func (r *Reconciler) report(ctx context.Context, machine *clusterv1.Machine, hold *refusal.Error) error {
	const conditionType = controlplanev1.MachineWaitingForConsentCondition
	// The patch replaces the whole list of conditions, so it needs a lock to keep the changes of other controllers.
	patch := client.MergeFromWithOptions(machine.DeepCopy(), client.MergeFromWithOptimisticLock{})
	switch {
	case hold == nil && conditions.Has(machine, conditionType):
		conditions.Delete(machine, conditionType)
	case hold != nil && hold.Message != conditions.GetMessage(machine, conditionType):
		conditions.Set(machine, metav1.Condition{Type: conditionType, Status: metav1.ConditionTrue, Reason: hold.Reason, Message: hold.Message})
	default:
		return nil
	}
	if err := r.Client.Status().Patch(ctx, machine, patch); err != nil {
		return fmt.Errorf("patching the status of Machine %s: %w", machine.Name, err)
	}
	if hold != nil {
		r.Recorder.Eventf(machine, nil, corev1.EventTypeWarning, hold.Reason, "Delete", "%s", hold.Message)
	}
	return nil
}
