package controllers

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/internal/text"
)

// A cluster without a quorum becomes unreachable, so two conditions must not stay true for the remote conditions grace period.
const (
	// etcdGracePeriod applies to EtcdClusterHealthy.
	etcdGracePeriod = 5 * time.Second

	// availableGracePeriod applies to Available. It outlasts the restart of a single server.
	availableGracePeriod = 45 * time.Second

	// outageNotice is the time without a successful probe after which the cluster cache starts a reconcile. A cluster at rest would
	// otherwise get none until the cache disconnects.
	outageNotice = 20 * time.Second
)

// etcdGraceLeft returns how much longer EtcdClusterHealthy may stay true although the members are unknown.
func (s *scope) etcdGraceLeft() time.Duration {
	return s.graceLeft(controlplanev1.EtcdClusterHealthyCondition, etcdGracePeriod)
}

// availableGraceLeft is like etcdGraceLeft for the Available condition.
func (s *scope) availableGraceLeft() time.Duration {
	if !s.embeddedEtcd() {
		return s.graceLeft(controlplanev1.AvailableCondition, s.grace.remoteConditions)
	}
	return s.graceLeft(controlplanev1.AvailableCondition, availableGracePeriod)
}

func (s *scope) graceLeft(conditionType string, grace time.Duration) time.Duration {
	if s.unreachableSince.IsZero() || !conditions.IsTrue(s.ControlPlane, conditionType) {
		return 0
	}
	if errors.Is(s.workload.NodesErr, clustercache.ErrClusterNotConnected) {
		// No request has failed. The operator has just started, and has not tried to connect yet.
		grace = s.grace.remoteConditions
	}
	return max(0, grace-s.now.Sub(s.unreachableSince))
}

// lostMemberAdvice returns the remedy for servers whose member was removed, or "". It is safe only if the members are those of the
// recorded cluster: a server that an empty cluster does not list may have the only copy of the data.
func lostMemberAdvice(s *scope) string {
	lost := s.Active().Filter(s.etcd().LostMember)
	if len(lost) == 0 || s.record.Restores() || !servesRecordedCluster(s) {
		return ""
	}
	return fmt.Sprintf("K3s removes the etcd member of a deleted Node, and that server cannot join again. To replace it, run: kubectl delete machine -n %s %s",
		s.Cluster.Namespace, strings.Join(machines.Names(lost), " "))
}

func etcdCondition(s *scope) metav1.Condition {
	const healthy = controlplanev1.EtcdClusterHealthyCondition
	view := s.etcd()
	last := conditions.Get(s.ControlPlane, healthy)
	unknown := view.MembersKnown()
	alarm := view.NoAlarm()
	switch {
	case view.External:
		return condition(healthy, metav1.ConditionTrue, controlplanev1.EtcdHealthyReason, "The servers use an external datastore")
	case !view.Initialized:
		return condition(healthy, metav1.ConditionUnknown, controlplanev1.EtcdUnknownReason, notInitializedMessage(s))
	case alarm != nil:
		return condition(healthy, metav1.ConditionFalse, controlplanev1.EtcdAlarmReason, alarm.Message)
	case s.alarmMayPersist():
		return *last
	case unknown != nil && s.etcdGraceLeft() > 0:
		return *last
	case unknown != nil:
		return condition(healthy, metav1.ConditionUnknown, controlplanev1.EtcdUnknownReason,
			unknown.Message+". If this persists, see "+etcd.Runbook+"#diagnose-an-unreachable-cluster")
	}
	problems := view.Problems()
	almostFull := view.AlmostFull()
	fallback := view.Fallback()
	message := text.Bullets(slices.DeleteFunc(append(problems, lostMemberAdvice(s), almostFull, fallback), func(line string) bool { return line == "" }))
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

// restartingServers returns the names of the Machines whose etcd member is expected to be down, because the operator restarts K3s.
func (s *scope) restartingServers() (names []string) {
	if update := s.inPlace.record; update.Restarts(s.now) {
		names = append(names, update.Machine)
	}
	if rotation := s.rotation.record; rotation.Restarts(s.now) {
		names = append(names, rotation.Restarting)
	}
	return names
}
