package restore

import (
	"path"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// trialNeedsBucket explains why a trial cannot use a snapshot file.
const trialNeedsBucket = "A previous server still responds, so all servers must be deleted after a trial restore. That would delete every copy " +
	"of a snapshot file. Restore a snapshot from the S3 bucket, or stop K3s on the previous servers"

// needsTrial reports whether the operator or Cluster API stays connected to a previous server that the restore may discard.
//
// Such a client would resume its watches on the restored cluster, and miss its Nodes. Only an outage makes it list again, so the
// previous servers must be deleted first. They cannot verify the snapshot without the endpoint, so a trial restore does that.
func (in *Input) needsTrial() bool {
	clusterAPIConnected := !in.Connected && conditions.IsTrue(in.Cluster, clusterv1.ClusterRemoteConnectionProbeCondition)
	// After a failed attempt, the Nodes are not read, so the health of the connection is unknown.
	mayRespond := !in.Record.Served && in.Connected && in.connectionsSettled()
	connected := in.respondsOnConnection() || mayRespond || clusterAPIConnected
	return connected && !in.discardHasBegun() && in.discardsPreviousServers()
}

// trialPossible returns an error if a restore needs a trial, but its snapshot is on a server's disk.
func (in *Input) trialPossible() *refusal.Error {
	if in.needsTrial() && path.IsAbs(in.Catalog.Requested().Name) {
		return refusal.New(snapshots.UnavailableReason, "%s", trialNeedsBucket)
	}
	return nil
}

// whyCancelTrial returns the reason to cancel a trial, or "". The previous servers probably have newer data than the snapshot, so the
// user's consent must last until they are deleted.
func (in *Input) whyCancelTrial() string {
	request := &in.ControlPlane.Spec.Restore
	tooLate := PhaseOf(in.Record) == EndingTrial && in.discardHasBegunAfterTrial()
	switch {
	case !InTrial(in.Record) || tooLate:
		return ""
	case request.Snapshot == "":
		return "The restore was canceled because spec.restore was removed during its trial. The previous servers are kept"
	case !ptr.Deref(request.DiscardCurrentData, false):
		return "The restore was canceled because spec.restore.discardCurrentData was cleared during its trial. The previous servers are kept"
	case path.IsAbs(in.Record.Restore.Snapshot):
		return "The restore was canceled. " + trialNeedsBucket
	}
	return ""
}

// discardHasBegunAfterTrial reports whether a trial that has passed may have cost a server. All of them are deleted at once, including
// that of the trial.
func (in *Input) discardHasBegunAfterTrial() bool {
	return in.Active()[in.Record.Machine] == nil || len(in.PreviousMachines()) < len(in.Machines)-1
}

// passTrial records that the server of a trial is ready, which starts the deletion of all servers. It first repeats the checks for
// the final server, because the spec and the Secrets may have changed during the trial.
func (p *planner) passTrial(record *initialization.Record) {
	if p.waitFor(p.checkSuccessor()...) || p.waitFor(p.checkHosts(p.Checks.HostAvailable)) {
		return
	}
	record.Restore.TrialPassed = true
	record.Abandoned = true
	p.plan.Record = record
}

// planEndOfTrial deletes all servers after a successful trial, including that of the trial, and then starts the final restore.
func (p *planner) planEndOfTrial() {
	if len(p.Machines) > 0 {
		p.plan.Discard = p.Machines.SortedByCreationTimestamp()
		p.waitFor(refusal.New(PreviousServersReason, "Waiting for all servers to be deleted. A trial has shown that the snapshot can be restored"))
		return
	}
	if !p.waitFor(p.previousServersGone(), p.Checks.CertificatesAvailable) {
		p.startRestore(initialization.Restore{RequestedAt: p.Record.Restore.RequestedAt, Snapshot: p.Record.Restore.Snapshot})
	}
}
