package controllers

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// A silent endpoint does not prove that the previous servers are lost. A load balancer does not forward to a deleted Machine, and
// kube-vip releases its address without a quorum. A restore therefore depends on where a previous server responds:
//
//	it responds                 without discardCurrentData     with discardCurrentData
//	at the endpoint             the request is rejected        it is deleted first, after the checks
//	on an existing connection   the request is rejected        it is deleted after a trial restore
//	to the restored server      the restored server waits      it is deleted once the restored server is ready
//	nowhere                     it is deleted once the restored server is ready

// saveFirst precedes all advice that can delete the only copy of the data or of a snapshot.
const saveFirst = "Save the data of the previous servers before you discard them: " +
	"https://github.com/capk3s/capk3s/blob/main/docs/restore.md#save-a-servers-data"

// howToDiscard is the request that replaces running servers.
const howToDiscard = "set spec.restore.discardCurrentData to true and spec.restore.requestedAt to the current time"

// stillConnectedMessage rejects a request if [scope.respondsOnConnection] is true.
const stillConnectedMessage = "The control plane endpoint is silent, but a server still responds on the operator's existing connection. " +
	"To keep its data, repair the endpoint. " + saveFirst + ". To restore anyway, " + howToDiscard

// connectionsSettled reports whether a connection to a stopped server has had time to fail. The user may have stopped that server
// just before the request, long after the endpoint became silent.
func (s *scope) connectionsSettled() bool {
	requested := s.ControlPlane.Spec.Restore.RequestedAt.Time
	return !s.unreachableSince.IsZero() && min(s.now.Sub(s.unreachableSince), s.now.Sub(requested)) >= s.grace.restore
}

// respondsOnConnection reports whether a previous server passes the health probes of a connection that outlived its route.
func (s *scope) respondsOnConnection() bool {
	return s.connectionsSettled() && s.restore.connected && s.workload.NodesErr == nil && s.record.Served
}

// needsTrial reports whether the operator or Cluster API stays connected to a previous server that the restore may discard.
//
// Such a client would resume its watches on the restored cluster, and miss its Nodes. Only an outage makes it list again, so the
// previous servers must be deleted first. They cannot verify the snapshot without the endpoint, so a trial restore does that.
func (s *scope) needsTrial() bool {
	clusterAPIConnected := !s.restore.connected && conditions.IsTrue(s.Cluster, clusterv1.ClusterRemoteConnectionProbeCondition)
	// After a failed attempt, the Nodes are not read, so the health of the connection is unknown.
	mayRespond := !s.record.Served && s.restore.connected && s.connectionsSettled()
	connected := s.respondsOnConnection() || mayRespond || clusterAPIConnected
	return connected && !s.discardHasBegun() && s.discardsPreviousServers()
}

// trialNeedsBucket explains why a trial cannot use a snapshot file.
const trialNeedsBucket = "A previous server still responds, so all servers must be deleted after a trial restore. That would delete every copy " +
	"of a snapshot file. Restore a snapshot from the S3 bucket, or stop K3s on the previous servers"

// trialPossible returns an error if a restore needs a trial, but its snapshot is on a server's disk.
func trialPossible(s *scope) *refusal.Error {
	if s.needsTrial() && path.IsAbs(s.catalog().Requested().Name) {
		return refusal.New(snapshots.UnavailableReason, "%s", trialNeedsBucket)
	}
	return nil
}

// whyCancelTrial returns the reason to cancel a trial, or "". The previous servers probably have newer data than the snapshot, so the
// user's consent must last until they are deleted.
func whyCancelTrial(s *scope) string {
	request := &s.ControlPlane.Spec.Restore
	tooLate := s.trialPassed() && s.discardHasBegunAfterTrial()
	switch {
	case !s.inTrial() || tooLate:
		return ""
	case request.Snapshot == "":
		return "The restore was canceled because spec.restore was removed during its trial. The previous servers are kept"
	case !ptr.Deref(request.DiscardCurrentData, false):
		return "The restore was canceled because spec.restore.discardCurrentData was cleared during its trial. The previous servers are kept"
	case path.IsAbs(s.record.Restore.Snapshot):
		return "The restore was canceled. " + trialNeedsBucket
	}
	return ""
}

// discardHasBegunAfterTrial reports whether a trial that has passed may have cost a server. All of them are deleted at once, including
// that of the trial.
func (s *scope) discardHasBegunAfterTrial() bool {
	return s.Active()[s.record.Machine] == nil || len(s.previousMachines()) < len(s.Machines)-1
}

// passTrial records that the server of a trial is ready, which starts the deletion of all servers. It first repeats the checks for
// the final server, because the spec and the Secrets may have changed during the trial.
func (p *plan) passTrial(s *scope, record *initialization.Record) {
	if p.waitFor(restoreSnapshot, failed(s, mayCreateRestoredSuccessor...)...) || p.waitFor(restoreSnapshot, p.hostAvailable(s, s.Machines)) {
		return
	}
	record.Restore.TrialPassed = true
	record.Abandoned = true
	p.record = record
}

// planEndOfTrial deletes all servers after a successful trial, including that of the trial, and then starts the final restore.
func planEndOfTrial(s *scope, p *plan) {
	if len(s.Machines) > 0 {
		p.discard = s.Machines.SortedByCreationTimestamp()
		p.waitFor(restoreSnapshot, refusal.New(previousServersReason, "Waiting for all servers to be deleted. A trial has shown that the snapshot can be restored"))
		return
	}
	if !p.waitFor(restoreSnapshot, previousServersGone(s)) {
		p.startRestore(s, initialization.Restore{RequestedAt: s.record.Restore.RequestedAt, Snapshot: s.record.Restore.Snapshot})
	}
}

// inTrial reports whether a restore has started a trial, and not yet its final server.
func (s *scope) inTrial() bool { return s.record.Restores() && s.record.Restore.Trial }

// trialPassed reports whether a restore is between its trial and its final server.
func (s *scope) trialPassed() bool { return s.record.Restores() && s.record.Restore.TrialPassed }

// discardExpired reports whether a request is too old to discard servers that may be running.
func (s *scope) discardExpired(requested *controlplanev1.RestoreSpec) bool {
	return requested.RequestedAt.Before(&s.ControlPlane.CreationTimestamp) || s.now.Sub(requested.RequestedAt.Time) > discardPeriod
}

// discardsPreviousServers reports whether spec.restore allows a restore although previous servers may be running.
func (s *scope) discardsPreviousServers() bool {
	request := &s.ControlPlane.Spec.Restore
	return ptr.Deref(request.DiscardCurrentData, false) && !s.discardExpired(request)
}

// previousServersGone returns an error until the servers that a restore replaces have been unreachable for the restore grace
// period.
func previousServersGone(s *scope) *refusal.Error {
	settled := !s.restore.connected || s.needsTrial()
	if settled && s.now.Sub(s.unreachableSince) >= s.grace.restore {
		return nil
	}
	return refusal.New(previousServersReason, "Waiting for the restore grace period to end. The servers that the restore "+
		"replaces must be unreachable for %s, so that all connections to them have closed", s.grace.restore)
}

// heldServersGivenUp returns an error while a replacement may still recover a cluster of held servers with all its data.
func heldServersGivenUp(s *scope) *refusal.Error {
	replacement := s.Active().Oldest()
	replacementOverdue := replacement != nil && s.IsOverdue(replacement, replacement.CreationTimestamp.Time, s.now)
	dataGivenUp := s.discardsPreviousServers() || initialization.ReinitAllowed(s.ControlPlane)
	if !s.onlyHeldServers() || dataGivenUp || replacementOverdue {
		return nil
	}
	return refusal.New(machines.ServerHeldReason, "Waiting for a replacement to join the deleted %s, which may still be running with the current data. "+
		"%s. To restore now and lose all data written since the snapshot, %s", text.Machines(s.unreachableHeld()), saveFirst, howToDiscard)
}

// previousMachines returns the Machines that a restore keeps until the restored server is ready.
func (s *scope) previousMachines() collections.Machines {
	return s.Machines.Filter(func(m *clusterv1.Machine) bool {
		keepsDisk := m.DeletionTimestamp.IsZero() || etcd.HasHook(m)
		return m.Name != s.record.Machine && keepsDisk
	})
}

// previousServersDown returns an error if the restored server exists, and may be waiting for previous servers to stop.
func previousServersDown(s *scope) *refusal.Error {
	previous := s.previousMachines().Filter(s.hasJoined)
	config := s.Configs[s.record.Machine]
	discards := config != nil && config.Annotations[bootstrapv1.RestoreDiscardsAnnotation] == "true"
	if len(previous) == 0 || s.Machines[s.record.Machine] == nil || discards {
		return nil
	}
	return refusal.New(machines.ServerHeldReason, "The restored server does not start while K3s is running on the previous %s, which may have newer data "+
		"than the snapshot. The journal of k3s on Machine %s shows such a wait. To keep that data, remove spec.restore",
		text.Machines(previous), s.record.Machine)
}

// restoredServerIsLate reports whether the restored server, which must exist, has had time to boot.
func (s *scope) restoredServerIsLate() bool {
	return s.restore.endpointSilent || s.IsOverdue(s.Machines[s.record.Machine], s.record.Time.Time, s.now)
}

// silentEndpointDelay is how long after the start of the restored server's boot a silent endpoint is reported.
const silentEndpointDelay = 2 * time.Minute

// readSilentEndpoint finds out whether no server responds at the endpoint although the restored server has had time to boot. It sends
// a request only if a previous Machine could be the cause.
func (s *scope) readSilentEndpoint(ctx context.Context) {
	server := s.Machines[s.record.Machine]
	if !s.record.Restores() || s.record.Served || s.workload.Ready || server == nil || len(s.previousMachines()) == 0 {
		return
	}
	start := s.BootStart(server)
	s.restore.endpointSilent = !start.IsZero() && s.now.Sub(start) > silentEndpointDelay && !workload.EndpointResponds(ctx, s.remote)
}

// endpointForwards returns an error if the previous Machines may keep the endpoint from forwarding to the restored server. Some
// infrastructure providers cannot configure their load balancer while a stopped machine is one of its backends.
//
// The operator cannot distinguish that from a slow boot, and the previous disks may hold the last copy of the data. The user must
// therefore check the restored server, and decide.
func endpointForwards(s *scope, server *clusterv1.Machine) *refusal.Error {
	if !s.restore.endpointSilent {
		return nil
	}
	previous := s.previousMachines()
	evidence := ""
	for _, name := range machines.Names(previous) {
		c := conditions.Get(previous[name], clusterv1.MachineInfrastructureReadyCondition)
		if c != nil && c.Status == metav1.ConditionFalse {
			detail := strings.Join(strings.Fields(cmp.Or(c.Message, c.Reason)), " ")
			evidence = fmt.Sprintf(" The infrastructure of Machine %s is not ready (%s).", name, text.Truncate(detail, 200))
			break
		}
	}
	var actions []string
	if held := previous.Filter(collections.HasDeletionTimestamp); len(held) > 0 {
		actions = append(actions, fmt.Sprintf("remove the annotation %s from %s", controlplanev1.PreTerminateHookAnnotation, text.Machines(held)))
	}
	if active := previous.Filter(collections.ActiveMachines); len(active) > 0 {
		actions = append(actions, fmt.Sprintf("run kubectl delete machine -n %s %s", s.Cluster.Namespace, strings.Join(machines.Names(active), " ")))
	}
	return refusal.New(silentEndpointReason, "No server responds at the control plane endpoint %s. If K3s is running on Machine %s, repair the "+
		"load balancer, which may not forward to it while it still lists the previous %s.%s %s. To delete them with their disks, %s",
		k3s.EndpointOf(s.Cluster), server.Name, text.Machines(previous), evidence, saveFirst, strings.Join(actions, ", and "))
}
