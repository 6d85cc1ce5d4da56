package etcd

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// Runbook is the page that explains each state of etcd.
const Runbook = "https://github.com/capk3s/capk3s/blob/main/docs/etcd.md"

const (
	// nodeLag is how long a Node can stay ready after its server has failed.
	nodeLag = 90 * time.Second

	// machineLag is how long Cluster API may take to copy a Node's condition to its Machine.
	machineLag = 20 * time.Second

	// tunnelLag is how long after its Node a new server is expected to open its tunnel.
	tunnelLag = 15 * time.Second

	// fullPercent is the share of its quota from which a database is reported as almost full.
	fullPercent = 80
)

// probeOf returns the probe of a Machine's member. It is zero if the member was not probed.
func (v *View) probeOf(machine *clusterv1.Machine) etcdprobe.Result {
	if member := v.MemberOf(machine); member != nil {
		return v.Probes[member.Name]
	}
	return etcdprobe.Result{}
}

// IsFailing reports whether a probe showed that a Machine's member is down or cut off.
func (v *View) IsFailing(machine *clusterv1.Machine) bool { return v.probeOf(machine).Failing() }

// AwaitsFirstProbe reports whether a Machine's Node has just registered, and the probe of its member does not succeed yet.
func (v *View) AwaitsFirstProbe(machine *clusterv1.Machine) bool {
	node, probe := v.NodeOf(machine), v.probeOf(machine)
	hasFailed := probe.Failing() || probe.State == etcdprobe.Interrupted
	return hasFailed && node != nil && v.Now.Sub(node.CreationTimestamp.Time).Abs() < tunnelLag
}

// failure describes the failing member of a Machine.
func (v *View) failure(machine *clusterv1.Machine) string {
	if v.KeepsExiting(machine) {
		return v.exitMessage(machine)
	}
	if v.memberIsStarting(machine) {
		return "The etcd member is starting"
	}
	if slices.Contains(v.Restarting, machine.Name) {
		return "K3s is restarting, as the operator requested"
	}
	probe := v.probeOf(machine)
	message := "The etcd member is not healthy: " + probe.Cause
	if probe.State == etcdprobe.CutOff && v.clusterAPIIsStale(machine) {
		return message + ". Cluster API still reports the Node as ready, so it is probably connected to this server and reads stale data. " +
			"Stop K3s on Machine " + machine.Name + " to make Cluster API reconnect. See " + Runbook + "#stop-a-server-that-is-cut-off"
	}
	return message + ". If this persists, see " + Runbook + "#repair-or-replace-a-member"
}

// clusterAPIIsStale reports whether Cluster API has missed that a Machine's Node is no longer ready. Its connection probe needs no
// etcd, so it never leaves a server that is cut off. It then can neither remediate nor drain any Machine of the cluster.
func (v *View) clusterAPIIsStale(machine *clusterv1.Machine) bool {
	node := v.NodeOf(machine)
	if node == nil || k3s.NodeReady(node) == metav1.ConditionTrue {
		return false
	}
	since, _ := k3s.DownSince(node)
	return v.Now.Sub(since) > machineLag && conditions.IsTrue(machine, clusterv1.MachineNodeReadyCondition)
}

// NoMemberFailing returns an error if a probe showed that the member of any Machine is down or cut off.
func (v *View) NoMemberFailing() *refusal.Error {
	if v.Probes.Count(etcdprobe.Down, etcdprobe.CutOff) == 0 {
		return nil
	}
	if exiting := v.NoServerExiting(); exiting != nil {
		return exiting
	}
	for _, machine := range v.sorted() {
		if v.memberIsStarting(machine) {
			return refusal.Wait(MemberFailingReason, "Waiting for the etcd member of Machine %s to start", machine.Name)
		}
		if v.IsFailing(machine) && slices.Contains(v.Restarting, machine.Name) {
			return refusal.Wait(MemberFailingReason, "Waiting for Machine %s to restart K3s", machine.Name)
		}
		if v.IsFailing(machine) {
			return refusal.New(MemberFailingReason, "Waiting for Machine %s to recover or be removed. %s", machine.Name, v.failure(machine))
		}
	}
	return nil
}

// NoAlarm returns an error while etcd has an alarm.
func (v *View) NoAlarm() *refusal.Error {
	switch alarms := v.Probes.Alarms(); {
	case len(alarms) == 0:
		return nil
	case slices.Equal(alarms, []string{"NOSPACE"}):
		return refusal.New(AlarmReason, "etcd has the alarm NOSPACE and rejects all writes, because its database has reached the quota. "+
			"The data is intact. Do not delete servers or restore a snapshot. See %s#recover-from-a-full-database", Runbook)
	default:
		return refusal.New(AlarmReason, "etcd has the alarm %s and rejects all writes, because the data of its members differs. "+
			"See %s#corrupt-data", strings.Join(alarms, " and "), Runbook)
	}
}

// HealthKnown returns an error while the probe of a member is interrupted and its Node is not reliable yet. A failing server often
// interrupts the probes that pass through it, and its Node shows the failure only later.
func (v *View) HealthKnown() *refusal.Error {
	for _, machine := range v.sorted() {
		if probe := v.probeOf(machine); v.awaitsProbe(probe) && v.IsHealthyVoter(machine) {
			return refusal.New(HealthUnknownReason, "Waiting for the etcd member of Machine %s to report its health: %s", machine.Name, probe.Cause)
		}
	}
	return nil
}

func (v *View) awaitsProbe(probe etcdprobe.Result) bool {
	return probe.State == etcdprobe.Interrupted && v.Now.Sub(v.InterruptedSince) < nodeLag
}

// Fallback says why the health of some members is taken from their Nodes, or returns "". It names no member, because behind a
// firewall the reachable member depends on the server that the endpoint selects.
func (v *View) Fallback() string {
	var causes []string
	for _, probe := range v.Probes {
		unknown := probe.State == etcdprobe.Unsupported || probe.State == etcdprobe.Interrupted
		if unknown && !v.awaitsProbe(probe) {
			causes = append(causes, probe.Cause)
		}
	}
	if len(causes) == 0 {
		return ""
	}
	return "The health of etcd is inferred from the Nodes, because " + slices.Min(causes) + ". See " + Runbook + "#when-members-cannot-be-probed"
}

// AlmostFull returns a warning if a member's database is close to its quota, or "". It has no sizes, which would cause writes.
func (v *View) AlmostFull() string {
	if 100*v.Probes.Fullest().Usage() < fullPercent {
		return ""
	}
	return fmt.Sprintf("The etcd database has reached %d%% of its quota. At 100%%, the cluster rejects all writes. See %s#raise-the-quota", fullPercent, Runbook)
}

// CertificateExpiry returns when a server's certificates expire, or zero if its member was not probed successfully. K3s issues them
// together. That of port 6443 is no evidence, because the servers share it and renew it while they run.
func (v *View) CertificateExpiry(machine *clusterv1.Machine) time.Time {
	return v.Probes[v.MemberNameOf(machine)].CertificateExpiry
}
