package restore

import (
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// planRestoredServer creates the server that restores the snapshot, and waits until it accepts requests. If the restore
// is canceled before then, it deletes that server and rejects the request.
func (p *planner) planRestoredServer() {
	record := p.draftRecord()
	server := p.Machines[record.Machine]
	if cause := p.whyCancelRestore(); cause != "" {
		record.Restore.Message = cause
		record.Restore.TrialPassed = false
	}
	canceled := record.Restore.Message != ""
	if !canceled {
		p.releaseDeletedMachines()
	}
	switch {
	case canceled && server == nil:
		p.rejectRestore(record)
	case canceled:
		p.waitFor(refusal.New(controlplanev1.RestoreRefusedReason, "%s", record.Restore.Message), machines.HostBlocksDeletion(server))
		if PhaseOf(p.Record) == EndingTrial {
			p.plan.Record = record
		}
		p.abandon(server, record)
	case p.Workload.Ready && record.Restore.Trial:
		p.passTrial(record)
	case p.Workload.Ready:
		record.Served = true
		record.Abandoned = false
		p.plan.Record = record
	case server == nil && !record.Abandoned:
		if !p.waitFor(p.checkCreation()...) {
			p.plan.Create = &machines.Creation{Name: record.Machine, Snapshot: record.Restore.Snapshot, Discards: p.discardsPreviousServers()}
		}
	case server == nil:
		// Read the snapshot name from the spec again, because the user may have corrected it since the failed attempt.
		if name := p.Catalog.Requested().Name; name != "" && p.ControlPlane.Spec.Restore.RequestedAt.Equal(&record.Restore.RequestedAt) {
			record.Restore.Snapshot = name
		}
		if !p.waitFor(p.checkCreation()...) {
			p.startRestore(*record.Restore)
		}
	case !server.DeletionTimestamp.IsZero():
		deletion := refusal.Wait(machines.DeletingReason, "Waiting for Machine %s to be deleted before it is replaced", server.Name)
		p.waitFor(deletion, machines.HostBlocksDeletion(server))
		p.abandon(server, record)
	default:
		p.explainRestoredServer(server)
	}
}

// releaseDeletedMachines lets the user delete a previous server's Machine during the restore. With a fixed pool of hosts, that is the
// only way to free a host for the restored server.
func (p *planner) releaseDeletedMachines() {
	for _, machine := range p.Machines.SortedByCreationTimestamp() {
		deletedDuringRestore := machine.Name != p.Record.Machine && p.Record.Time.Before(machine.DeletionTimestamp)
		if deletedDuringRestore && !p.waitFor(p.snapshotSurvivesCleanup()) {
			p.plan.Discard = append(p.plan.Discard, machine)
		}
	}
}

// abandon plans to delete a server that failed to initialize or restore the cluster. The server must never have accepted
// requests.
func (p *planner) abandon(server *clusterv1.Machine, record *initialization.Record) {
	// Mark the attempt as failed in the initialization record annotation, so that the next attempt uses a new Machine name.
	if !record.Abandoned {
		record.Abandoned = true
		p.plan.Record = record
	}
	p.plan.Discard = append(p.plan.Discard, server)
}

// whyCancelRestore returns the reason to cancel a restore in progress, or "" to continue. It is called only until the restored
// server accepts requests.
func (in *Input) whyCancelRestore() string {
	// A server that is still booting is not canceled, because a GitOps tool may have removed the request.
	guarded := in.previousServersDown() != nil && in.restoredServerIsLate()
	switch {
	case in.Workload.PreviousServers:
		return "The restore was canceled because the previous servers came back before the restored server was ready. " +
			saveFirst + ". To replace them, " + howToDiscard
	case in.Requested != nil && ptr.Deref(in.Requested.DiscardCurrentData, false):
		return "The restore was canceled by a newer request"
	case in.ControlPlane.Spec.Restore.Snapshot == "" && guarded:
		return "The restore was canceled because spec.restore was removed while previous servers may still be running"
	case in.ControlPlane.Spec.Restore.Snapshot == "" && initialization.ReinitAllowed(in.ControlPlane):
		return "The restore was canceled because spec.restore was removed and the k3s-allow-init annotation was set"
	}
	return in.whyCancelTrial()
}

// restoredServerIsLate reports whether the restored server, which must exist, has had time to boot.
func (in *Input) restoredServerIsLate() bool {
	return in.EndpointSilent || in.IsOverdue(in.Machines[in.Record.Machine], in.Record.Time.Time, in.Now)
}
