package workerupdate

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/annotations"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const (
	// staleRetry is the requeue delay after a write failed because the Machine had changed since it was read.
	staleRetry = 200 * time.Millisecond

	// nodeTimeout limits the read of a Node. A cluster without etcd quorum passes its health probes while its requests hang.
	nodeTimeout = 5 * time.Second
)

// Reconciler updates the hosts of the worker Machines that Cluster API has marked for an in-place update.
type Reconciler struct {
	// Client reads from the manager's cache.
	Client client.Client

	// APIReader bypasses the cache. It is used only while a Machine is being updated.
	APIReader client.Reader

	// ClusterCache provides the connections to the workload clusters.
	ClusterCache clustercache.ClusterCache

	// Recorder records events on the Machines.
	Recorder events.EventRecorder

	// WatchFilterValue restricts the reconciler to the Machines of Clusters whose cluster.x-k8s.io/watch-filter label has this
	// value. If it is empty, all Machines are reconciled.
	WatchFilterValue string

	// Clock is the source of the current time. Nil means the system clock.
	Clock clock.PassiveClock

	// runner replaces the workload cluster's task runner in tests.
	runner nodetask.Runner

	// results maps the key of a Machine to the inplace.Result of its last action.
	results sync.Map
}

// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines/status,verbs=patch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinedeployments,verbs=get
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=get;list;watch
// +kubebuilder:rbac:groups=bootstrap.cluster.x-k8s.io,resources=kthreesconfigs,verbs=list;watch
// +kubebuilder:rbac:groups=controlplane.cluster.x-k8s.io,resources=kthreescontrolplanes,verbs=list;watch
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

// SetupWithManager registers the reconciler with a manager. It adds no informer to those of the control plane controller, and
// queues no Machine that is not being updated.
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	updating := predicate.NewPredicateFuncs(func(o client.Object) bool { return hasWork(o.(*clusterv1.Machine)) })
	// The change that ends the work is queued too, so that the Machine's result is forgotten.
	updating.UpdateFunc = func(e event.UpdateEvent) bool {
		return hasWork(e.ObjectOld.(*clusterv1.Machine)) || hasWork(e.ObjectNew.(*clusterv1.Machine))
	}
	options, reconciler := isolation.Workers(mgr.GetLogger(), options, r)
	err := ctrl.NewControllerManagedBy(mgr).
		Named("workerupdate").
		WithOptions(options).
		For(&clusterv1.Machine{}, builder.WithPredicates(updating)).
		Complete(reconciler)
	if err != nil {
		return fmt.Errorf("setting up the worker update controller: %w", err)
	}
	return nil
}

// Reconcile takes the next step of one worker's update.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	s := &scope{now: cmp.Or[clock.PassiveClock](r.Clock, clock.RealClock{}).Now()}
	var err error
	if s.machine, s.cluster, err = r.readMachine(ctx, req.NamespacedName); s.machine == nil {
		r.results.Delete(req.NamespacedName)
		return ctrl.Result{}, err
	}
	if annotations.IsPaused(s.cluster, s.machine) {
		return ctrl.Result{RequeueAfter: pollInterval}, nil
	}
	if err := r.read(ctx, s); err != nil {
		return ctrl.Result{}, err
	}
	p := plan(s)
	if err = r.save(ctx, s, p.Record); err == nil {
		err = r.report(ctx, s.machine, p.Status)
	}
	if err == nil && p.Action != "" {
		r.run(ctx, s, p.Action)
	}
	switch {
	case apierrors.IsConflict(err):
		return ctrl.Result{RequeueAfter: staleRetry}, nil
	case err != nil:
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	return ctrl.Result{RequeueAfter: p.RequeueAfter}, nil
}

// readMachine returns a Machine and its Cluster, or nil if there is nothing to do. The Machine comes from the API server, because
// a stale record could repeat an action of an earlier phase.
func (r *Reconciler) readMachine(ctx context.Context, key client.ObjectKey) (*clusterv1.Machine, *clusterv1.Cluster, error) {
	cached := &clusterv1.Machine{}
	cluster := &clusterv1.Cluster{}
	if err := r.Client.Get(ctx, key, cached); err != nil || !hasWork(cached) {
		return nil, nil, client.IgnoreNotFound(err)
	}
	if err := r.Client.Get(ctx, client.ObjectKey{Namespace: key.Namespace, Name: cached.Spec.ClusterName}, cluster); err != nil {
		return nil, nil, fmt.Errorf("reading Cluster %s: %w", cached.Spec.ClusterName, err)
	}
	if !isManaged(cluster, r.WatchFilterValue) {
		return nil, nil, nil
	}
	if annotations.IsPaused(cluster, cached) {
		return cached, cluster, nil
	}
	machine := &clusterv1.Machine{}
	if err := r.APIReader.Get(ctx, key, machine); err != nil || !hasWork(machine) {
		return nil, nil, client.IgnoreNotFound(err)
	}
	return machine, cluster, nil
}

// read fills in the rest of the scope, unless the update has ended.
func (r *Reconciler) read(ctx context.Context, s *scope) error {
	if s.record = recordOf(s.machine); !s.record.Active() && !isRequested(s.machine) {
		return nil
	}
	if result, found := r.results.Load(client.ObjectKeyFromObject(s.machine)); found {
		s.result = result.(inplace.Result)
	}
	named := func(name string) client.ObjectKey {
		return client.ObjectKey{Namespace: s.machine.Namespace, Name: name}
	}
	s.controlPlane = &controlplanev1.KThreesControlPlane{}
	s.config = &bootstrapv1.KThreesConfig{}
	if err := r.Client.Get(ctx, named(s.cluster.Spec.ControlPlaneRef.Name), s.controlPlane); err != nil {
		return fmt.Errorf("reading KThreesControlPlane %s: %w", s.cluster.Spec.ControlPlaneRef.Name, err)
	}
	if name := s.machine.Labels[clusterv1.MachineDeploymentNameLabel]; name != "" {
		deployment := &clusterv1.MachineDeployment{}
		switch err := r.APIReader.Get(ctx, named(name), deployment); {
		case err == nil:
			// A paused MachineDeployment does not roll out, so its version may change back before the Machine gets it.
			s.superseded = deployment.Spec.Template.Spec.Version != s.machine.Spec.Version && !ptr.Deref(deployment.Spec.Paused, false)
		case !apierrors.IsNotFound(err):
			return fmt.Errorf("reading MachineDeployment %s: %w", name, err)
		}
	}
	config := s.machine.Spec.Bootstrap.ConfigRef.Name
	switch err := r.Client.Get(ctx, named(config), s.config); {
	case apierrors.IsNotFound(err):
		s.unreachable = wait("Waiting for KThreesConfig %s to exist. If it was deleted, delete the Machine", config)
	case err != nil:
		return fmt.Errorf("reading KThreesConfig %s: %w", config, err)
	default:
		s.node, s.unreachable = r.readNode(ctx, s)
		return r.readSettings(ctx, s)
	}
	return nil
}

// readNode reads a worker's Node from the API server, because the cluster cache holds only the servers' Nodes.
func (r *Reconciler) readNode(ctx context.Context, s *scope) (*corev1.Node, *refusal.Error) {
	if !s.machine.Status.NodeRef.IsDefined() {
		return nil, wait("Waiting for the Machine to have a Node")
	}
	ctx, cancel := context.WithTimeout(ctx, nodeTimeout)
	defer cancel()
	cluster := client.ObjectKeyFromObject(s.cluster)
	node := &corev1.Node{}
	c, err := workload.HealthyClient(ctx, r.ClusterCache, cluster)
	if err == nil {
		c, err = r.ClusterCache.GetUncachedClient(ctx, cluster)
	}
	if err == nil {
		err = c.Get(ctx, client.ObjectKey{Name: s.machine.Status.NodeRef.Name}, node)
	}
	switch {
	case apierrors.IsNotFound(err):
		return nil, wait("Waiting for Node %s to exist. If it was deleted, delete the Machine", s.machine.Status.NodeRef.Name)
	case err != nil:
		ctrl.LoggerFrom(ctx).V(2).Info("Failed to read the Node", "cause", err.Error())
		return nil, wait("Waiting for a connection to the workload cluster")
	}
	return node, nil
}

// run runs an action of the saved record on the worker's host, and remembers the result.
func (r *Reconciler) run(ctx context.Context, s *scope, action inplace.Action) {
	image := nodetask.Image(s.controlPlane.Spec.NodeTasks, s.serverConfig, s.record.Version)
	host := nodetask.Host{Node: s.node.Name, DataDir: s.dataDir, Image: image, Worker: true}
	executor := inplace.Executor{Runner: (&workload.Remote{Cluster: s.cluster, Cache: r.ClusterCache}).Tasks, Host: host}
	if r.runner != nil {
		executor.Runner = func(context.Context) (nodetask.Runner, error) { return r.runner, nil }
	}
	r.results.Store(client.ObjectKeyFromObject(s.machine), executor.Run(ctx, s.record, action, s.result, s.now))
}

// readSettings reads the K3s settings that a task on the worker depends on.
func (r *Reconciler) readSettings(ctx context.Context, s *scope) error {
	serverSpec := &s.controlPlane.Spec.KThreesConfigSpec
	agentSpec := &s.config.Spec
	dropIns, err := speccheck.ReadDropIns(ctx, s.machine.Namespace, []*bootstrapv1.KThreesConfigSpec{serverSpec, agentSpec}, r.Client, r.APIReader)
	if err != nil {
		return err
	}
	s.dropIns = dropIns
	agentSpec = dropIns.Resolve(agentSpec)
	// An invalid spec yields the defaults. The host refuses the update if the data directory is then wrong.
	agent, err := k3s.AgentConfig(k3s.Agent{Endpoint: k3s.EndpointOf(s.cluster)}, agentSpec)
	if err != nil {
		agent = k3s.Config{}
	}
	s.serverConfig = dropIns.ServerSettings(s.cluster, serverSpec)
	s.dataDir = agent.WithDropIns(agentSpec).DataDir()
	return nil
}
