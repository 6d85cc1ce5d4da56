package controllers

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/cluster-api/util/collections"
	capicontrollerutil "sigs.k8s.io/cluster-api/util/controller"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/token"
)

// cacheLifetime is how long the workload cluster's cache stays in use after the connection is lost.
const cacheLifetime = 50 * time.Second

// modelController is the operator's process. It runs the real Reconciler against [modelAPI] and [modelWorkload].
type modelController struct {
	// reconciler is created by the first reconcile after a start.
	reconciler *Reconciler

	// volumes is the controller for local volumes, which runs in the same process.
	volumes modelVolumeController

	awake        bool
	stoppedUntil time.Time
	requeueAt    time.Time
	plan         plan
	// passedOver holds the outdated servers that the last plan replaces after the others.
	passedOver collections.Machines
	// reportsLostData is true while the Available condition reports that the endpoint serves a different cluster.
	reportsLostData bool
	// tokenErr is the reason why machines get no token, or nil.
	tokenErr  error
	lastToken tokenResult

	// nodes, nodesSeen and connected are the state of the cluster cache.
	nodes     []modelNode
	nodesSeen time.Time
	connected bool
	// staleUntil is when the cache leaves a server that is cut off.
	staleUntil time.Time
}

func (c *modelController) wake() { c.awake = true }

// Now and Since make the model the reconciler's clock.
func (m *model) Now() time.Time                  { return m.now }
func (m *model) Since(t time.Time) time.Duration { return m.now.Sub(t) }

// stepController reconciles if a watched object has changed, or if the last plan scheduled it.
func (m *model) stepController() {
	c := &m.controller
	if m.now.Before(c.stoppedUntil) {
		return
	}
	m.watchNodes()
	if !c.awake && (c.requeueAt.IsZero() || m.now.Before(c.requeueAt)) {
		return
	}
	defer m.restartOperator()
	c.awake, c.requeueAt = false, time.Time{}
	if c.reconciler == nil {
		c.reconciler = &Reconciler{
			Client: modelCache{m.api}, APIReader: m.api, Recorder: &events.FakeRecorder{}, Clock: m, TokenRotation: m.tokens != nil && !m.tokens.gateOff,
			InPlaceUpdates: m.updates != nil && !m.updates.gateOff, controller: capicontrollerutil.NewFakeController(), machineDeleter: modelDeleter{m},
		}
	}
	p, err := c.reconciler.run(context.Background(), m.scope(c.reconciler), modelSteps{m, c.reconciler})
	utilruntime.Must(err)
	c.plan = p
	if c.plan.requeueAfter > 0 {
		c.requeueAt = m.now.Add(c.plan.requeueAfter)
	}
	m.served = m.served || m.record().Served
}

// modelSteps replaces the steps of [Reconciler.run] that are too slow to simulate and that the model has no faults for: the
// kubeconfig, the validation of the spec, the Machines' metadata, and most of the status.
type modelSteps struct {
	m *model
	r *Reconciler
}

// adopt stores the repaired records in the model's object, from which the invariants read them.
func (do modelSteps) adopt(_ context.Context, s *scope) error {
	do.m.controlPlane.Annotations = maps.Clone(s.ControlPlane.Annotations)
	return nil
}

func (do modelSteps) reconcileCredentials(ctx context.Context, s *scope) error {
	do.m.reconcileCAs(do.r, s)
	if do.m.runsTasks() {
		do.m.drawLinkFaults()
	}
	do.m.reconcileToken(ctx, do.r, s)
	return nil
}

func (modelSteps) checkSpec(context.Context, *scope) error { return nil }

func (do modelSteps) sync(_ context.Context, s *scope) error {
	desired := s.desired()
	for _, server := range do.m.servers {
		if server.machine != nil && !server.isRetired() {
			do.m.syncAnnotations(server.machine, desired.Annotations(server.machine))
		}
	}
	return nil
}

func (do modelSteps) act(ctx context.Context, s *scope, p *plan) error {
	m, c := do.m, &do.m.controller
	c.plan, c.reportsLostData = *p, dataKept(s) != nil
	if m.volumes != nil {
		c.passedOver = s.passedOver()
	}
	m.noteEmptyCluster(s)
	m.checkNoEtcdWork(p)
	m.checkAdvice()
	err := m.act(ctx, do.r, s)
	if *p = c.plan; errors.Is(err, errNoConnection) {
		c.wake()
		return nil
	}
	return err
}

func (do modelSteps) report(_ context.Context, s *scope, p *plan) error {
	m := do.m
	for _, machine := range s.Machines {
		reportRemediated(p, machine)
		reportConsent(p, machine)
		if machine.Annotations == nil {
			// The response to an apply omits an empty map, but the model writes to it.
			machine.Annotations = map[string]string{}
		}
	}
	m.reportUpdate(s)
	do.r.reportInitialized(s, p)
	m.controlPlane.Status.Initialization = s.ControlPlane.Status.Initialization
	if m.tokens != nil {
		reportToken(s, p)
		m.controlPlane.Status.Token = s.ControlPlane.Status.Token
		m.controller.tokenErr = s.credentials.TokenErr
		p.requeue(token.CheckInterval)
	}
	return nil
}

// act carries out the plan, and waits for its work in the background.
func (m *model) act(ctx context.Context, r *Reconciler, s *scope) error {
	m.acting.Lock()
	defer func() {
		stops := m.runsTasks() && m.logRemoteWrites()
		m.acting.Unlock()
		s.memory.background.Wait()
		if stops {
			panic(stopped{})
		}
	}()
	return r.act(ctx, s, &m.controller.plan)
}

var (
	modelTemplate = &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "infrastructure.cluster.x-k8s.io/v1beta1", "kind": "SandboxMachineTemplate",
		"spec": map[string]any{"template": map[string]any{"spec": map[string]any{}}},
	}}
	modelCredentials = credentials.Result{Certificates: &certs.Set{}, Token: &token.Token{Server: "secret"}}
)

// scope returns the scope that [Reconciler.readScope] would read. The Machines are shared with the model, because copying them is
// slow.
func (m *model) scope(r *Reconciler) *scope {
	controlPlane := *m.controlPlane
	controlPlane.Annotations = m.storedAnnotations()
	controlPlane.Status.Conditions = []metav1.Condition{{Type: controlplanev1.SpecValidCondition, Status: metav1.ConditionTrue}}
	group := machines.Group{
		Cluster: m.cluster, ControlPlane: &controlPlane, Template: modelTemplate,
		Machines: collections.New(), Configs: map[string]*bootstrapv1.KThreesConfig{},
	}
	for _, server := range m.servers {
		if server.machine != nil {
			group.Machines[server.name], group.Configs[server.name] = server.machine, server.config
		}
	}
	s := r.newScope(group)
	s.remote, s.credentials = modelWorkload{m}, modelCredentials
	return s
}

// watchNodes updates the cache of the workload cluster. Heartbeats do not start a reconcile.
func (m *model) watchNodes() {
	c := &m.controller
	if m.connected() && !m.hasStaleCache() {
		nodes := m.nodes()
		if !slices.EqualFunc(nodes, c.nodes, equalIgnoringHeartbeats) {
			c.wake()
		}
		c.nodes, c.nodesSeen = nodes, m.now
	}
	if connected := m.now.Sub(c.nodesSeen) <= cacheLifetime; connected != c.connected {
		c.connected = connected
		c.wake()
	}
}

func equalIgnoringHeartbeats(a, b modelNode) bool {
	a.kubeletSeen, a.ready.heartbeat, a.isVoter.heartbeat = b.kubeletSeen, b.ready.heartbeat, b.isVoter.heartbeat
	return a == b
}

// stopped is the panic value with which a write stops the operator.
type stopped struct{}

// restartOperator recovers from a stop, and starts a new process without any in-memory state some time later.
func (m *model) restartOperator() {
	switch reason := recover().(type) {
	case nil:
	case stopped:
		m.controller = modelController{awake: true, plan: m.controller.plan, stoppedUntil: m.now.Add(m.within(20 * time.Minute))}
		m.logf("the operator is stopped until %s", m.controller.stoppedUntil.Sub(testTime))
	default:
		panic(reason)
	}
}

// recordWrite logs a write by the controller, which triggers another reconcile. In an unreliable cluster, the control plane
// object may be replaced or the operator may stop right after the write.
func (m *model) recordWrite(format string, args ...any) {
	m.logf("the control plane "+format, args...)
	m.controller.wake()
	if m.records.replacedOften && m.unreliable && m.chance(10) {
		m.replaceObject()
	}
	if m.writes++; m.writes == m.stopAfter || m.unreliable && m.chance(20) {
		panic(stopped{})
	}
}

// advises reports whether the last plan has a failed check with the given reason whose message contains subject.
func (c *modelController) advises(reason, subject string) bool {
	return slices.ContainsFunc(c.plan.waiting, func(blocked blockedChange) bool {
		return blocked.reason == reason && strings.Contains(blocked.message, subject)
	})
}

// waitsFor describes the changes that the last plan postponed.
func (c *modelController) waitsFor() []string {
	var reasons []string
	for _, blocked := range c.plan.waiting {
		reasons = append(reasons, string(blocked.change)+": "+blocked.message)
	}
	if wait := c.plan.rotation.Wait; wait != "" {
		reasons = append(reasons, "Rotating the tokens: "+wait)
	}
	if status := c.plan.update.Status; status.Reason != "" {
		reasons = append(reasons, status.Reason+": "+status.Message)
	}
	if c.tokenErr != nil {
		reasons = append(reasons, "Providing the token: "+c.tokenErr.Error())
	}
	if r := c.plan.refused; r != nil {
		reasons = append(reasons, "Remediating Machine "+r.machine.Name+": "+r.Message)
	}
	return reasons
}
