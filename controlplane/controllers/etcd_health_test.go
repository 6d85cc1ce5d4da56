package controllers

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

var (
	healthyMember = etcdprobe.Result{State: etcdprobe.Healthy, Size: 79, Quota: 100}
	fillingMember = etcdprobe.Result{State: etcdprobe.Healthy, Size: 80, Quota: 100}
	fullMember    = etcdprobe.Result{State: etcdprobe.Healthy, Size: 100, Quota: 100, Alarms: []string{"NOSPACE"}}
	downMember    = etcdprobe.Result{State: etcdprobe.Down}
)

// probedScope returns a scope whose Nodes all look healthy, and in which only the member of m1 has the given result.
func probedScope(servers int, m1 etcdprobe.Result) *scope {
	s := testScope(servers)
	s.probes, s.probesInterruptedSince = etcdprobe.Results{}, s.now
	for name := range s.Machines {
		s.probes[memberOf(name)] = healthyMember
	}
	s.probes[memberOf("m1")] = m1
	return s
}

func TestDecide_DisruptsServersOnlyIfTheProbesAllowIt(t *testing.T) {
	steps := map[string]func(*scope) bool{
		"creation": func(s *scope) bool {
			*s.ControlPlane.Spec.Replicas = 5
			return decide(s).create != nil
		},
		"removal": func(s *scope) bool {
			markDeleting(s, "m0")
			return decide(s).remove != nil
		},
		"restart": func(s *scope) bool { return (&plan{}).admit(s, disruption{restart: s.Machines["m0"]}) == nil },
	}
	for name, tc := range map[string]struct {
		m1      etcdprobe.Result
		since   time.Duration
		allowed bool
	}{
		"healthy":              {m1: healthyMember, allowed: true},
		"almost full":          {m1: fillingMember, allowed: true},
		"full":                 {m1: fullMember},
		"down":                 {m1: downMember, since: time.Hour},
		"cut off":              {m1: etcdprobe.Result{State: etcdprobe.CutOff}},
		"unsupported":          {m1: etcdprobe.Result{State: etcdprobe.Unsupported}, allowed: true},
		"just interrupted":     {m1: etcdprobe.Result{State: etcdprobe.Interrupted}, since: 89 * time.Second},
		"interrupted for long": {m1: etcdprobe.Result{State: etcdprobe.Interrupted}, since: 90 * time.Second, allowed: true},
	} {
		for step, taken := range steps {
			// With four voters, the quorum alone would allow the removal.
			s := probedScope(4, tc.m1)
			s.probesInterruptedSince = s.now.Add(-tc.since)
			assert.Equal(t, tc.allowed, taken(s), "%s: %s", name, step)
		}
	}
}

func TestDecide_DeletesNoServerForAFailedProbeAlone(t *testing.T) {
	s := probedScope(3, downMember)
	p := decide(s)
	assert.Nil(t, p.delete)
	assert.Equal(t, healthPoll, p.requeueAfter)

	markUnhealthy(s, "m1")
	s.Template = nil
	assert.Nil(t, decide(s).delete, "a server that may work needs a replacement")

	setNode(s, "m1", corev1.NodeReady, corev1.ConditionUnknown)
	assert.Equal(t, s.Machines["m1"], decide(s).delete)
}

func TestHealthInterval_IsShortOnlyWhileANewNodeOpensItsTunnel(t *testing.T) {
	interrupted := etcdprobe.Result{State: etcdprobe.Interrupted}
	for name, tc := range map[string]struct {
		m1      etcdprobe.Result
		nodeAge time.Duration
		want    time.Duration
	}{
		"no tunnel yet":        {interrupted, 2 * time.Second, joinPoll},
		"no response yet":      {downMember, 2 * time.Second, joinPoll},
		"healthy":              {healthyMember, 2 * time.Second, 0},
		"no tunnel for long":   {interrupted, 15 * time.Second, healthPoll},
		"a Node of the future": {interrupted, -time.Hour, healthPoll},
	} {
		s := probedScope(3, tc.m1)
		s.etcd().NodeOf(s.Machines["m1"]).CreationTimestamp = metav1.NewTime(s.now.Add(-tc.nodeAge))
		assert.Equal(t, tc.want, healthInterval(s, &plan{}), name)
	}
}

func TestDecide_BlamesTheFailingMemberIfANewServerCannotJoin(t *testing.T) {
	s := probedScope(4, downMember)
	*s.ControlPlane.Spec.Replicas = 3
	neverJoined(s, "m3")
	s.Machines["m1"].Spec.Version = "v1.36.2+k3s1"
	p := decide(s)
	require.Len(t, p.waiting, 1)
	assert.Equal(t, etcd.MemberFailingReason, p.waiting[0].reason)
	assert.Contains(t, p.waiting[0].message, "Machine m1")
}

func TestRequireFreshHealth_RefusesAnAdmittedStepAfterTenSeconds(t *testing.T) {
	s, p := probedScope(3, etcdprobe.Result{State: etcdprobe.Healthy, At: time.Now().Add(-11 * time.Second)}), &plan{}
	require.NoError(t, s.requireFreshHealth(p))
	require.Nil(t, p.admit(s, disruption{create: &machines.Creation{}}))
	require.ErrorIs(t, s.requireFreshHealth(p), errStaleHealth)
}

// slowDeletion makes the probes stale while it deletes a Node. Any other request to the workload cluster panics.
type slowDeletion struct {
	workload.Cluster
	s *scope
}

func (d slowDeletion) DeleteNode(context.Context, *corev1.Node) error {
	d.s.probes = staleProbes()
	return nil
}

func staleProbes() etcdprobe.Results {
	return etcdprobe.Results{"m": {State: etcdprobe.Healthy, At: time.Now().Add(-maxHealthAge - time.Second)}}
}

func TestAct_TakesNoAdmittedStepWithStaleProbes(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	s := f.newScope(machines.Group{Cluster: f.cluster, ControlPlane: f.controlPlane})
	require.NoError(t, f.loadRecords(t.Context(), s))
	s.remote = slowDeletion{s: s}

	creation := &plan{disrupts: true, deleteNodes: []*corev1.Node{{}}, create: &machines.Creation{}}
	require.ErrorIs(t, f.act(t.Context(), s, creation), errStaleHealth)
	assert.Empty(t, f.listMachines(t))

	restart := &plan{disrupts: true, update: inplace.Plan{Action: inplace.Switch}}
	require.ErrorIs(t, f.act(t.Context(), s, restart), errStaleHealth)

	removal := &plan{disrupts: true, placeholder: &k3s.Member{Name: "m"}}
	require.ErrorIs(t, f.changeMembers(t.Context(), s, removal), errStaleHealth)
}

func TestEtcdCondition_ReportsTheProbes(t *testing.T) {
	for name, tc := range map[string]struct {
		m1           etcdprobe.Result
		status       metav1.ConditionStatus
		reason, says string
		poll         time.Duration
	}{
		"healthy":     {healthyMember, "True", controlplanev1.EtcdHealthyReason, "^$", 0},
		"almost full": {fillingMember, "True", controlplanev1.EtcdAlmostFullReason, "#raise-the-quota", fillingPoll},
		"full":        {fullMember, "False", controlplanev1.EtcdAlarmReason, "NOSPACE", healthPoll},
		"corrupt":     {etcdprobe.Result{State: etcdprobe.Healthy, Alarms: []string{"CORRUPT"}}, "False", controlplanev1.EtcdAlarmReason, "CORRUPT", healthPoll},
		"down":        {downMember, "False", controlplanev1.EtcdNotHealthyReason, "Machine m1", healthPoll},
		"unsupported": {etcdprobe.Result{State: etcdprobe.Unsupported}, "True", controlplanev1.EtcdHealthyReason, "inferred from the Nodes", 0},
		"interrupted": {etcdprobe.Result{State: etcdprobe.Interrupted}, "True", controlplanev1.EtcdHealthyReason, "^$", healthPoll},
	} {
		s := probedScope(3, tc.m1)
		c := etcdCondition(s)
		assert.Equal(t, tc.status, c.Status, name)
		assert.Equal(t, tc.reason, c.Reason, name)
		assert.Regexp(t, tc.says, c.Message, name)
		assert.Equal(t, tc.poll, healthInterval(s, &plan{}), name)
		assert.Equal(t, tc.reason != controlplanev1.EtcdAlarmReason, availableCondition(s).Status == metav1.ConditionTrue, name)
	}
}

func TestEtcdCondition_KeepsAnAlarmButNotHealthWhileUnreachable(t *testing.T) {
	for name, tc := range map[string]struct {
		before       etcdprobe.Result
		since        time.Duration
		notConnected bool
		reason       string
	}{
		"one failed read":          {before: healthyMember, reason: controlplanev1.EtcdHealthyReason},
		"an outage":                {before: healthyMember, since: etcdGracePeriod, reason: controlplanev1.EtcdUnknownReason},
		"the operator has started": {before: healthyMember, since: time.Minute, notConnected: true, reason: controlplanev1.EtcdHealthyReason},
		"an outage after an alarm": {before: fullMember, since: time.Hour, reason: controlplanev1.EtcdAlarmReason},
	} {
		s := probedScope(3, tc.before)
		s.setCondition(s.ControlPlane, etcdCondition(s))
		loseAPI(s)
		s.probes, s.unreachableSince = nil, s.now.Add(-tc.since)
		if tc.notConnected {
			s.workload.NodesErr = clustercache.ErrClusterNotConnected
		}
		s.setCondition(s.ControlPlane, etcdCondition(s))
		assert.Equal(t, tc.reason, conditions.GetReason(s.ControlPlane, controlplanev1.EtcdClusterHealthyCondition), name)
	}
}

// The scope has no connection, so a probe would panic.
func TestReadMemberHealth_OpensNoTunnelWithPodEgress(t *testing.T) {
	s := testScope(3)
	s.workload.Nodes["m1"].Annotations["k3s.io/node-args"] = `["server","--egress-selector-mode","pod"]`
	s.readMemberHealth(t.Context())
	assert.Contains(t, etcdCondition(s).Message, etcdprobe.PodEgress)
}

func TestUpdateEtcdMetrics_KeepsTheFullestMemberThroughAnOutage(t *testing.T) {
	s := probedScope(3, fullMember)
	s.ControlPlane.Namespace = "etcd-metrics"
	updateEtcdMetrics(s)
	s.probes = nil
	updateEtcdMetrics(s)
	labels := []string{"etcd-metrics", "cp", "c1"}
	assert.Equal(t, 100.0, testutil.ToFloat64(etcdSize.WithLabelValues(labels...)))
	assert.Equal(t, 1.0, testutil.ToFloat64(etcdAlarm.WithLabelValues(append(labels, "NOSPACE")...)))

	s.probes = etcdprobe.Skipped(s.workload.Members, etcdprobe.PodEgress)
	updateEtcdMetrics(s)
	assert.False(t, etcdSize.DeleteLabelValues(labels...))
}

// scriptedProbes returns the next of its states for each probe.
type scriptedProbes struct {
	workload.Cluster
	states []etcdprobe.State
}

func (p *scriptedProbes) ProbeMembers(context.Context, []k3s.Member, map[string]string) etcdprobe.Results {
	state := p.states[0]
	p.states = p.states[1:]
	return etcdprobe.Results{memberOf("m0"): {State: state}}
}

func TestReadMemberHealth_EndsAFallbackOnlyAfterSeveralProbes(t *testing.T) {
	s := testScope(1)
	for _, states := range [][]etcdprobe.State{
		{etcdprobe.Unsupported},
		{etcdprobe.Healthy, etcdprobe.Unsupported},
		slices.Repeat([]etcdprobe.State{etcdprobe.Healthy}, 1+fallbackConfirmations),
		{etcdprobe.Healthy},
	} {
		remote := &scriptedProbes{states: states}
		s.remote = remote
		s.readMemberHealth(t.Context())
		assert.Empty(t, remote.states)
		assert.Equal(t, states[len(states)-1], s.probes[memberOf("m0")].State)
	}
}

// recordedProbes returns the same result for each member, and records the members that were probed.
type recordedProbes struct {
	workload.Cluster
	result etcdprobe.Result
	probed []string
}

func (p *recordedProbes) ProbeMembers(_ context.Context, members []k3s.Member, _ map[string]string) etcdprobe.Results {
	results := etcdprobe.Results{}
	for _, member := range members {
		p.probed = append(p.probed, member.Name)
		p.result.At = time.Now().Add(time.Duration(len(p.probed)))
		results[member.Name] = p.result
	}
	return results
}

func TestProbeAndDecide_ProbesTheMembersInTurnAtRest(t *testing.T) {
	s, remote := testScope(3), &recordedProbes{result: healthyMember}
	s.remote = remote
	for range 4 {
		s.memory.probedAt = s.memory.probedAt.Add(-token.CheckInterval)
		s.probeAndDecide(t.Context())
		assert.Equal(t, 3, s.probes.Count(etcdprobe.Healthy))
	}
	assert.Equal(t, slices.Repeat([]string{memberOf("m0"), memberOf("m1"), memberOf("m2")}, 2), remote.probed)
}

func TestProbeAndDecide_ProbesEachMemberInEverySecondCheck(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, remote := testScope(3), &recordedProbes{result: healthyMember}
		s.remote = remote
		var counts []int
		for range 5 {
			remote.probed = nil
			s.memory.probedAt = s.memory.probedAt.Add(-token.CheckInterval)
			s.probeAndDecide(t.Context())
			counts = append(counts, len(remote.probed))
			time.Sleep(token.CheckInterval)
		}
		assert.Equal(t, []int{3, 1, 2, 1, 2}, counts)
	})
}

func TestProbeAndDecide_ProbesAllMembersWhenTheRestEnds(t *testing.T) {
	for name, change := range map[string]func(*scope, *recordedProbes){
		"a watch event":      func(s *scope, _ *recordedProbes) { s.memory.probedAt = s.memory.probedAt.Add(time.Minute) },
		"an operation":       func(s *scope, _ *recordedProbes) { *s.ControlPlane.Spec.Replicas = 5 },
		"a silent Node":      func(s *scope, _ *recordedProbes) { setNode(s, "m2", corev1.NodeReady, corev1.ConditionUnknown) },
		"a failed member":    func(_ *scope, remote *recordedProbes) { remote.result = downMember },
		"a failed probe":     func(_ *scope, remote *recordedProbes) { remote.result.State = etcdprobe.Unsupported },
		"a filling database": func(_ *scope, remote *recordedProbes) { remote.result = fillingMember },
	} {
		s, remote := testScope(3), &recordedProbes{result: healthyMember}
		s.remote = remote
		s.probeAndDecide(t.Context())
		remote.probed = nil
		s.memory.probedAt = s.memory.probedAt.Add(-token.CheckInterval)

		change(s, remote)
		s.probeAndDecide(t.Context())
		assert.Subset(t, remote.probed, []string{memberOf("m0"), memberOf("m1"), memberOf("m2")}, name)
	}
}

func TestProbeAndDecide_WaitsForATurnOnlyAtRest(t *testing.T) {
	for name, tt := range map[string]struct {
		change func(*scope, *recordedProbes)
		wait   time.Duration
	}{
		"at rest":         {func(*scope, *recordedProbes) {}, probeTurn},
		"a changed spec":  {func(s *scope, _ *recordedProbes) { s.ControlPlane.Generation++ }, 0},
		"an operation":    {func(s *scope, _ *recordedProbes) { *s.ControlPlane.Spec.Replicas = 5 }, 0},
		"a failed member": {func(_ *scope, remote *recordedProbes) { remote.result = downMember }, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			s, remote := testScope(3), &recordedProbes{result: healthyMember}
			s.remote = remote
			s.ControlPlane.Status.ObservedGeneration = s.ControlPlane.Generation
			tt.change(s, remote)
			s.probeAndDecide(t.Context())

			s.probeTurns = isolation.NewTurns(1, probeTurn)
			s.probeTurns.Take(t.Context())
			start := time.Now()
			s.probeAndDecide(t.Context())
			assert.Equal(t, tt.wait, time.Since(start), name)
		})
	}
}

func TestEtcdCondition_AdvisesNoRepairDuringARequestedRestart(t *testing.T) {
	updating := func(machine string, phase inplace.Phase, since time.Duration) func(*scope) {
		return func(s *scope) {
			s.inPlace.record = inplace.Record{Machine: machine, Phase: phase, Since: metav1.NewTime(s.now.Add(-since))}
		}
	}
	rotating := func(since time.Duration) func(*scope) {
		return func(s *scope) {
			s.rotation.record.Restarting = "m1"
			s.rotation.record.Since = metav1.NewTime(s.now.Add(-since))
		}
	}
	for name, tc := range map[string]struct {
		change   func(*scope)
		expected bool
	}{
		"update":                       {updating("m1", inplace.Switching, time.Minute), true},
		"update that takes too long":   {updating("m1", inplace.Switching, 6*time.Minute), false},
		"update that has not begun":    {updating("m1", inplace.Staging, time.Minute), false},
		"update of a different server": {updating("m0", inplace.Switching, time.Minute), false},
		"rotation":                     {rotating(time.Minute), true},
		"rotation that takes too long": {rotating(3 * time.Minute), false},
	} {
		t.Run(name, func(t *testing.T) {
			s := probedScope(3, downMember)
			tc.change(s)
			want := "#repair-or-replace-a-member"
			if tc.expected {
				want = "K3s is restarting"
			}
			c := etcdCondition(s)
			assert.Equal(t, metav1.ConditionFalse, c.Status)
			assert.Contains(t, c.Message, want)
			assert.Error(t, s.etcd().CanRemove(s.Machines["m2"]))
		})
	}
}
