package integration

import (
	"context"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	bootstrapcontrollers "github.com/capk3s/capk3s/bootstrap/controllers"
	controlplanecontrollers "github.com/capk3s/capk3s/controlplane/controllers"
)

// operator is both providers, called step by step. Its processes die as the schedule says; each is followed by one
// that knows nothing.
type operator struct {
	*fixture
	schedule *schedule

	process      *process
	controlPlane reconcile.Reconciler
	volumes      reconcile.Reconciler
	configs      reconcile.Reconciler
	processes    int
}

func newOperator(s *fixture, faults *schedule) *operator {
	s.workloads = core.workloads
	o := &operator{fixture: s, schedule: faults}
	o.restart()
	return o
}

// restart starts a process.
func (o *operator) restart() {
	o.Helper()
	o.processes++
	o.process = &process{schedule: o.schedule}
	config := o.process.connect()
	uncached, err := client.New(config, client.Options{Scheme: o.env.Scheme, Mapper: o.env.Client.RESTMapper()})
	require.NoError(o, err)
	recorder := &recorder{sink: spoken}
	mgr := newManager(o, config, "operator")
	controlPlane := &controlplanecontrollers.Reconciler{
		Client: uncached, APIReader: uncached, ClusterCache: &silentSource{o.workloads}, Recorder: recorder, Clock: &o.clock,
	}
	require.NoError(o, controlPlane.SetupWithManager(background, mgr, controller.Options{}))
	o.controlPlane = controlPlane
	o.volumes = &controlplanecontrollers.LocalVolumesReconciler{Client: uncached, ClusterCache: o.workloads, Recorder: recorder, Clock: &o.clock}
	o.configs = &bootstrapcontrollers.Reconciler{Client: uncached, APIReader: uncached, Recorder: recorder}
}

// step reconciles everything once, in a new process if the last one has crashed.
func (o *operator) step() {
	o.Helper()
	if o.process.crashed() {
		o.restart()
	}
	o.reconcile(o.controlPlane, o.key())
	o.reconcile(o.volumes, o.key())
	for _, config := range list(o.fixture, &bootstrapv1.KThreesConfigList{}).Items {
		o.reconcile(o.configs, client.ObjectKeyFromObject(&config))
	}
	if o.waitsForRestoreGracePeriod() == nil {
		o.clock.skip(controlplanecontrollers.DefaultRestoreGracePeriod)
	}
}

// reconcile expects errors, since writes fail.
func (o *operator) reconcile(r reconcile.Reconciler, key client.ObjectKey) {
	if _, err := r.Reconcile(background, ctrl.Request{NamespacedName: key}); err != nil {
		spoken.add(err.Error())
	}
}

// silentSource is the access to workload clusters without its events, which nobody would take from a manager that
// isn't started.
type silentSource struct{ clustercache.ClusterCache }

// GetClusterSource returns a source without events.
func (s *silentSource) GetClusterSource(string, func(context.Context, client.Object) []ctrl.Request, ...clustercache.GetClusterSourceOption) source.Source {
	return source.Func(func(context.Context, workqueue.TypedRateLimitingInterface[ctrl.Request]) error { return nil })
}
