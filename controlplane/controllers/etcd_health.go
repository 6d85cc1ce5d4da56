package controllers

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/internal/etcdprobe"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
)

const (
	// maxHealthAge is the longest time between the probe of a member and a step that relies on its health.
	maxHealthAge = 10 * time.Second

	// healthPoll is the interval of the probes during an operation, and while etcd has a problem.
	healthPoll = 10 * time.Second

	// fillingPoll is their interval while the database is almost full. The servers may stop soon after the alarm.
	fillingPoll = time.Minute

	// fallbackConfirmations is the number of further probes that must succeed to end a fallback to the Nodes.
	fallbackConfirmations = 4

	// etcdGracePeriod replaces the remote conditions grace period for EtcdClusterHealthy. A cluster without a quorum becomes
	// unreachable, so the condition must not stay true for minutes.
	etcdGracePeriod = 5 * time.Second
)

// readMemberHealth probes the etcd members. It must be the last read of a reconcile, so that its results are fresh. The earlier
// reads lose nothing by that, because a probe can only make a check fail.
func (s *scope) readMemberHealth(ctx context.Context) {
	if !s.embeddedEtcd() || s.workload.MembersErr != nil {
		s.memory.probesInterruptedSince = time.Time{}
		return
	}
	if s.usesPodEgress() {
		s.probes = etcdprobe.Skipped(s.workload.Members, etcdprobe.PodEgress)
	} else {
		s.probes = s.probeMembers(ctx)
	}
	view := s.etcd()
	for name, machine := range s.Machines {
		s.probes.DefaultQuota(view.MemberNameOf(machine), func() k3s.Config { return s.serverConfig(name) })
	}
	switch since := &s.memory.probesInterruptedSince; {
	case s.probes.Count(etcdprobe.Interrupted) == 0:
		*since = time.Time{}
	case since.IsZero():
		*since = s.now
	}
	s.probesInterruptedSince = s.memory.probesInterruptedSince
}

// probeMembers repeats the probes before it reports the end of a fallback. Behind a firewall, they all succeed if each happens to
// pass through the member's own server, and the status would then change at rest.
func (s *scope) probeMembers(ctx context.Context) etcdprobe.Results {
	probes := s.remote.ProbeMembers(ctx, s.workload.Members)
	for range fallbackConfirmations {
		if !s.memory.probesUnsupported || probes.Count(etcdprobe.Healthy) < len(probes) {
			break
		}
		probes = s.remote.ProbeMembers(ctx, s.workload.Members)
	}
	s.memory.probesUnsupported = probes.Count(etcdprobe.Unsupported) > 0
	return probes
}

// usesPodEgress reports whether the tunnel cannot reach each member. The Nodes also show settings that are not in the spec.
func (s *scope) usesPodEgress() bool {
	if len(s.workload.Members) <= 1 {
		return false
	}
	for _, node := range s.workload.Nodes {
		if strings.Contains(node.Annotations["k3s.io/node-args"], `"--egress-selector-mode","pod"`) {
			return true
		}
	}
	return !operation.ReachesEachServer(len(s.workload.Members), s.serverConfig(""))
}

var errStaleHealth = errors.New("postponed a change to the servers, because more than 10 seconds have passed since the etcd members were probed")

// requireFreshHealth returns an error if the plan relies on probes that have become too old, as with a slow management cluster.
func (s *scope) requireFreshHealth(p *plan) error {
	if p.disrupts && s.probes.Age() > maxHealthAge {
		return errStaleHealth
	}
	return nil
}

// healthInterval returns the time until the members must be probed again, or zero if the periodic check is enough.
func healthInterval(s *scope, p *plan) time.Duration {
	if len(s.probes) == s.probes.Count(etcdprobe.Unsupported) {
		return 0
	}
	view := s.etcd()
	troubled := s.probes.Count(etcdprobe.Down, etcdprobe.CutOff) > 0 || view.NoAlarm() != nil || view.HealthKnown() != nil
	starting := len(s.Machines.Filter(view.IsStarting)) > 0 && len(s.Machines.Filter(view.IsHealthy)) < len(s.Machines)
	busy := slices.ContainsFunc(serverOperations, func(kind operation.Kind) bool { return p.progress(s, kind).Stage != operation.Idle })
	switch {
	case troubled, starting, busy:
		return healthPoll
	case view.AlmostFull() != "":
		return fillingPoll
	}
	return 0
}

// serverOperations lists the operations that add, remove or restart servers.
var serverOperations = []operation.Kind{
	operation.Scaling, operation.Rollout, operation.Remediation, operation.CARotation, operation.TokenRotation, operation.ServerUpdate,
}

// etcdGraceLeft returns how much longer EtcdClusterHealthy may stay true although the members are unknown.
func (s *scope) etcdGraceLeft() time.Duration {
	if s.unreachableSince.IsZero() || !conditions.IsTrue(s.ControlPlane, controlplanev1.EtcdClusterHealthyCondition) {
		return 0
	}
	grace := etcdGracePeriod
	if errors.Is(s.workload.NodesErr, clustercache.ErrClusterNotConnected) {
		// No request has failed. The operator has just started, and has not tried to connect yet.
		grace = s.grace.remoteConditions
	}
	return max(0, grace-s.now.Sub(s.unreachableSince))
}

func etcdCondition(s *scope) metav1.Condition {
	const healthy = controlplanev1.EtcdClusterHealthyCondition
	view, last := s.etcd(), conditions.Get(s.ControlPlane, healthy)
	unknown, alarm := view.MembersKnown(), view.NoAlarm()
	switch {
	case view.External:
		return condition(healthy, metav1.ConditionTrue, controlplanev1.EtcdHealthyReason, "The servers use an external datastore")
	case !view.Initialized:
		return condition(healthy, metav1.ConditionUnknown, controlplanev1.EtcdUnknownReason, notInitializedMessage(s))
	case alarm != nil:
		return condition(healthy, metav1.ConditionFalse, controlplanev1.EtcdAlarmReason, alarm.Message)
	case s.alarmMayPersist(), unknown != nil && s.etcdGraceLeft() > 0:
		return *last
	case unknown != nil:
		return condition(healthy, metav1.ConditionUnknown, controlplanev1.EtcdUnknownReason,
			unknown.Message+". If this persists, see "+etcd.Runbook+"#diagnose-an-unreachable-cluster")
	}
	problems, almostFull, fallback := view.Problems(), view.AlmostFull(), view.Fallback()
	message := text.Bullets(slices.DeleteFunc(append(problems, almostFull, fallback), func(line string) bool { return line == "" }))
	switch {
	case len(problems) > 0:
		return condition(healthy, metav1.ConditionFalse, controlplanev1.EtcdNotHealthyReason, message)
	case almostFull != "":
		return condition(healthy, metav1.ConditionTrue, controlplanev1.EtcdAlmostFullReason, message)
	case fallback != "":
		return condition(healthy, metav1.ConditionTrue, controlplanev1.EtcdHealthyReason, fallback)
	}
	return condition(healthy, metav1.ConditionTrue, controlplanev1.EtcdHealthyReason, "")
}

// alarmMayPersist reports whether the status has an alarm that no member can confirm or clear. K3s exits when it cannot write, so
// the alarm is the likely cause of the outage.
func (s *scope) alarmMayPersist() bool {
	reported := conditions.GetReason(s.ControlPlane, controlplanev1.EtcdClusterHealthyCondition) == controlplanev1.EtcdAlarmReason
	return reported && s.probes.Count(etcdprobe.Healthy) == 0 && s.etcd().Fallback() == ""
}

// reportEtcd exports the metrics of etcd, and records a warning event when its database becomes almost full or has an alarm. Call
// it before the conditions are set.
func (r *Reconciler) reportEtcd(s *scope) {
	updateEtcdMetrics(s)
	c := etcdCondition(s)
	warns := c.Reason == controlplanev1.EtcdAlarmReason || c.Reason == controlplanev1.EtcdAlmostFullReason
	if warns && conditions.GetReason(s.ControlPlane, c.Type) != c.Reason {
		r.event(s, corev1.EventTypeWarning, c.Reason, "Wait", "%s", c.Message)
	}
}
