package controllers

import (
	"cmp"
	"context"
	"errors"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/backoff"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/remote/sshclient"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// +kubebuilder:rbac:groups=infrastructure.cluster.x-k8s.io,resources=kthreessshhosts;kthreessshmachines,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=infrastructure.cluster.x-k8s.io,resources=kthreessshhosts/status;kthreessshmachines/status,verbs=patch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters;machines,verbs=get;list;watch
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups="",resources=namespaces,verbs=get
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

// Provider reconciles KThreesSSHHosts and KThreesSSHMachines. It is exported for the manager, and is not a supported API.
type Provider struct {
	Client client.Client

	// APIReader reads Secrets and Machines, which the cache omits or trims.
	APIReader        client.Reader
	Recorder         events.EventRecorder
	WatchFilterValue string

	// Namespace is the namespace to which the manager's cache is restricted, or empty.
	Namespace string

	// dial replaces the network in tests.
	dial sshclient.DialFunc

	secrets secretNames
	retries backoff.Retries
}

// connectionRetry has a low limit, because no watch reports a repaired host.
var connectionRetry = backoff.Policy{First: 10 * time.Second, Limit: time.Minute, Factor: 2}

// jobPoll is the delay between two connections to a running job. Each of them also waits on the host.
const jobPoll = time.Second

// errStaleCache ends a reconcile without a retry. The watch triggers the next one when the cache receives the current object.
var errStaleCache = errors.New("the cache has a previous version of the object")

// confirmCurrent reads an object from the API server into live, and returns [errStaleCache] if cached is a different version. Call it
// before each connection, because the cache may lack the result of the last one.
func (p *Provider) confirmCurrent(ctx context.Context, cached, live client.Object) error {
	if err := p.APIReader.Get(ctx, client.ObjectKeyFromObject(cached), live); err != nil {
		return err
	}
	if live.GetResourceVersion() != cached.GetResourceVersion() {
		return errStaleCache
	}
	return nil
}

// run runs a script of package hostops.
func (p *Provider) run(ctx context.Context, host *infrav1.KThreesSSHHost, script string) (hostops.Report, *refusal.Error) {
	target, err := p.readTarget(ctx, host)
	if err != nil {
		return hostops.Report{}, cmp.Or(refusal.In(err), unreadableSecret(host, err))
	}
	output, refused := target.Run(ctx, script)
	if refused != nil {
		return hostops.Report{}, refused
	}
	return hostops.ParseReport(output)
}

// delay returns the time until the next attempt of an operation, or zero if it is due.
func (p *Provider) delay(operation string) time.Duration {
	return max(time.Until(p.retries.Get(operation).Next), 0)
}

func (p *Provider) manages(object client.Object) bool {
	return p.WatchFilterValue == "" || object.GetLabels()[clusterv1.WatchLabel] == p.WatchFilterValue
}

// patch writes a change under an optimistic lock, unless it has no effect.
func (p *Provider) patch(ctx context.Context, object client.Object, change func()) error {
	if changes, changed := changesOf(object, change); changed {
		return p.Client.Patch(ctx, object, changes)
	}
	return nil
}

// conditioned is a host or a machine.
type conditioned interface {
	client.Object
	conditions.Setter
}

// report writes a change of the status together with the Ready condition, which is true if problem is nil.
func (p *Provider) report(ctx context.Context, object conditioned, problem *refusal.Error, change func()) error {
	ready := metav1.Condition{Type: clusterv1.ReadyCondition, Status: metav1.ConditionTrue, Reason: clusterv1.ReadyReason}
	if problem != nil {
		ready = metav1.Condition{Type: ready.Type, Status: metav1.ConditionFalse, Reason: problem.Reason, Message: problem.Message}
	}
	warns := problem != nil && !problem.Waiting && conditions.GetReason(object, ready.Type) != ready.Reason
	err := p.patchStatus(ctx, object, func() {
		change()
		conditions.Set(object, ready)
	})
	if warns && err == nil {
		p.Recorder.Eventf(object, nil, corev1.EventTypeWarning, ready.Reason, "Reconcile", "%s", text.Truncate(ready.Message, maxEventMessage))
	}
	return err
}

func (p *Provider) patchStatus(ctx context.Context, object client.Object, change func()) error {
	if changes, changed := changesOf(object, change); changed {
		return p.Client.Status().Patch(ctx, object, changes)
	}
	return nil
}

func changesOf(object client.Object, change func()) (_ client.Patch, changed bool) {
	before := object.DeepCopyObject().(client.Object)
	change()
	return client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}), !equality.Semantic.DeepEqual(before, object)
}

func (p *Provider) addFinalizer(ctx context.Context, object client.Object) error {
	return p.patch(ctx, object, func() { controllerutil.AddFinalizer(object, infrav1.Finalizer) })
}

func (p *Provider) removeFinalizer(ctx context.Context, object client.Object) error {
	return p.patch(ctx, object, func() { controllerutil.RemoveFinalizer(object, infrav1.Finalizer) })
}
