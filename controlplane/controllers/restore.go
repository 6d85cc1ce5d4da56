package controllers

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// A restore replaces all servers with a single new server that starts from a snapshot. Two constraints determine the order of the
// steps. The old and the restored cluster have the same keys, so they must never be behind the endpoint at the same time. In
// addition, the old servers' disks may hold the only copy of the data until the snapshot has proven to work.
// restore_guard.go decides when they may be deleted. If they come back before the restored server is ready, that server is deleted instead.
//
// Each step is saved in the initialization record annotation before it is carried out.

const (
	// discardPeriod is how long after spec.restore.requestedAt a restore may delete reachable servers. The limit prevents a
	// request that was left in a manifest from running a second time if the record of its completion is lost.
	discardPeriod = time.Hour

	// verifyPeriod is how long after spec.restore.requestedAt the operator keeps trying to verify the spec and the snapshot.
	// After that, it rejects the restore request.
	verifyPeriod = time.Minute
)

// requestedRestore returns spec.restore if the request has not been processed yet, or nil.
func (s *scope) requestedRestore() *controlplanev1.RestoreSpec {
	return s.parsed.RequestedRestore(s.ControlPlane)
}

// planRestore plans the next step of a snapshot restore. It returns true if the restore blocks all other changes, such as
// scaling.
func planRestore(s *scope, p *plan) (exclusive bool) {
	requested := s.requestedRestore()
	// A newer request takes over a restore while no server responds, and a trial once its servers are deleted.
	superseded := requested != nil && !s.restore.endpointResponds
	trialSuperseded := requested != nil && len(s.Machines) == 0
	continues := s.record.Restores() && !superseded
	switch {
	case s.trialPassed() && whyCancelTrial(s) != "":
		planRestoredServer(s, p)
	case s.trialPassed() && !trialSuperseded:
		planEndOfTrial(s, p)
	case continues && s.record.Served:
		planRestoreCleanup(s, p)
	case continues:
		planRestoredServer(s, p)
	case requested == nil:
		return false
	case s.restore.endpointResponds:
		return planDiscardOfRunningServers(s, p, requested)
	default:
		if !planStartOfRestore(s, p, requested) {
			return false
		}
	}
	p.requeue(fastPoll)
	return true
}

// planStartOfRestore handles a restore request while no server responds at the endpoint.
func planStartOfRestore(s *scope, p *plan, requested *controlplanev1.RestoreSpec) (exclusive bool) {
	// A replacement may still recover all data, so scaling must continue.
	if p.waitFor(restoreSnapshot, heldServersGivenUp(s)) {
		return false
	}

	// A server that responds on an existing connection probably has newer data than the snapshot.
	mayDiscard := s.discardsPreviousServers() || s.discardHasBegun()
	if s.respondsOnConnection() && !mayDiscard {
		p.rejectRequest(s, stillConnectedMessage)
		return false
	}

	// A first server that never accepted requests has no data, but could still start a second cluster.
	if first := s.Machines[s.record.Machine]; first != nil && !s.record.Served {
		p.waitFor(restoreSnapshot, refusal.New(machines.DeletingReason, "Deleting Machine %s, which never accepted requests", first.Name), machines.HostBlocksDeletion(first))
		p.abandon(first, s.draftRecord())
		return true
	}

	if p.waitFor(restoreSnapshot, append(failed(s, mayRestore...), previousServersGone(s), trialPossible(s))...) {
		// The request may be a leftover in the manifest of a new cluster.
		if len(s.Machines) == 0 && !s.record.Served {
			p.waitFor(restoreSnapshot, refusal.New(machines.ClusterLostReason, "To create a new cluster instead, remove spec.restore"))
		}
		return true
	}
	p.startRestore(s, initialization.Restore{RequestedAt: requested.RequestedAt, Snapshot: s.catalog().Requested().Name, Trial: s.needsTrial()})
	return true
}

// planDiscardOfRunningServers handles a restore request while the servers are still reachable. It deletes them if
// spec.restore.discardCurrentData is set and the restore checks pass. Otherwise it rejects the request permanently, so that a
// request that was left in a manifest cannot destroy data later.
func planDiscardOfRunningServers(s *scope, p *plan, requested *controlplanev1.RestoreSpec) (exclusive bool) {
	rejection := whyKeepData(s, requested)
	verifies := rejection == "" && !s.discardHasBegun()
	if verifies && s.restore.err != nil && s.now.Sub(requested.RequestedAt.Time).Abs() < verifyPeriod {
		p.requeue(fastPoll)
		return p.waitFor(restoreSnapshot, refusal.New(restoreUnverifiedReason, "Waiting to verify the restore: %v", s.restore.err))
	}
	if failures := failed(s, mayDiscardServers...); verifies && len(failures) > 0 {
		rejection = strings.Join(messagesOf(failures), ". ") + nothingDeleted
	}
	if verifies && rejection == "" {
		switch blocked := cmp.Or(p.hostsReachable(s), p.hostAvailable(s, s.Machines)); {
		case blocked == nil:
		case blocked.Waiting:
			return p.waitFor(restoreSnapshot, blocked)
		default:
			rejection = blocked.Message + nothingDeleted
		}
	}
	if rejection != "" {
		p.rejectRequest(s, rejection)
		return false
	}
	if verifies && s.catalog().Verified() == "" {
		record := s.draftRecord()
		markInitialized(record)
		record.Tolerated = s.toleratedProblems()
		record.Verified = &initialization.Restore{RequestedAt: requested.RequestedAt, Snapshot: s.catalog().Requested().Name}
		p.record = record
	}
	// The endpoint is polled because some servers keep running for a while after their Machines are deleted.
	p.requeue(fastPoll)
	p.discard = s.Machines.SortedByCreationTimestamp()
	return p.waitFor(restoreSnapshot, refusal.New(previousServersReason, "Waiting for the previous servers to be deleted"))
}

// nothingDeleted follows the cause of a rejection.
const nothingDeleted = ". No server was deleted. To request the restore again, set spec.restore.requestedAt to the current time"

// whyKeepData returns a message that explains why a restore must not delete the running servers, or "" if it may delete them.
func whyKeepData(s *scope, requested *controlplanev1.RestoreSpec) string {
	endpoint := k3s.EndpointOf(s.Cluster)
	discard := ptr.Deref(requested.DiscardCurrentData, false)
	expired := s.discardExpired(requested)
	switch {
	case len(s.Machines) == 0 && !s.discardsPreviousServers():
		return fmt.Sprintf("A K3s server responds at the control plane endpoint %s, but this cluster has no Machines. Restore the Machines from a "+
			"backup, or stop that server. Then set spec.restore.requestedAt to the current time", endpoint)
	case !discard:
		return fmt.Sprintf("The control plane is still reachable at %s. %s. To replace its servers and lose all data written since the snapshot, %s",
			endpoint, saveFirst, howToDiscard)
	case expired && len(s.Active()) > 0:
		return "The control plane is reachable, and the request in spec.restore is over an hour old, or older than this object. " +
			"Such an old request may already have been processed. To replace the servers anyway, set spec.restore.requestedAt to the current time"
	}
	return ""
}

// startRestore chooses a name for the Machine that will restore the snapshot, and plans to save it in the initialization record
// annotation. Fixing the name in advance prevents two such Machines from being created.
func (p *plan) startRestore(s *scope, restore initialization.Restore) {
	restore.DecidedAt = metav1.NewTime(s.now.Truncate(time.Second))
	// Keep the cluster UID, because the restored cluster will have the same one. Keep the CA state, so that a CA rotation in
	// progress continues after the restore.
	p.record = &initialization.Record{
		Time: restore.DecidedAt, FirstTime: s.firstTime(), Machine: s.NewName(), ClusterUID: s.record.ClusterUID, Network: s.network(),
		Certificates: s.activeFingerprints(), FormerCAs: s.record.FormerCAs, Restore: &restore, Tolerated: s.toleratedProblems(),
	}
	p.endReinit = initialization.ReinitAllowed(s.ControlPlane)
}

// markInitialized updates the given initialization record to say that the cluster is initialized.
func markInitialized(record *initialization.Record) {
	if record.Abandoned {
		record.Machine = ""
		record.Abandoned = false
	}
	record.Served = true
}

// rejectRequest rejects a request that has not started.
func (p *plan) rejectRequest(s *scope, message string) {
	requested := s.requestedRestore()
	record := s.draftRecord()
	record.Restore = &initialization.Restore{RequestedAt: requested.RequestedAt, Snapshot: requested.Snapshot, Message: message}
	p.rejectRestore(s, record)
}

// rejectRestore marks the restore request as rejected in the initialization record. The existing servers are kept.
func (p *plan) rejectRestore(s *scope, record *initialization.Record) {
	markInitialized(record)
	record.Verified = nil
	record.Tolerated = nil
	record.Restore.Result = initialization.RestoreRefused
	record.Restore.DecidedAt = metav1.NewTime(s.now.Truncate(time.Second))
	p.record = record
}

// abandon plans to delete a server that failed to initialize or restore the cluster. The server must never have accepted
// requests.
func (p *plan) abandon(server *clusterv1.Machine, record *initialization.Record) {
	// Mark the attempt as failed in the initialization record annotation, so that the next attempt uses a new Machine name.
	if !record.Abandoned {
		record.Abandoned = true
		p.record = record
	}
	p.discard = append(p.discard, server)
}

// planRestoredServer creates the server that restores the snapshot, and waits until it accepts requests.
func planRestoredServer(s *scope, p *plan) {
	record := s.draftRecord()
	server := s.Machines[record.Machine]
	if cause := whyCancelRestore(s); cause != "" {
		record.Restore.Message = cause
		record.Restore.TrialPassed = false
	}
	canceled := record.Restore.Message != ""
	for _, machine := range s.Machines.SortedByCreationTimestamp() {
		// Let the user delete an old server's Machine during the restore. With a fixed pool of hosts, that is the only way to
		// free a host for the restored server.
		if machine.Name != record.Machine && !canceled && record.Time.Before(machine.DeletionTimestamp) &&
			!p.waitFor(restoreSnapshot, snapshotSurvivesCleanup(s)) {
			p.discard = append(p.discard, machine)
		}
	}
	checks := []check{tokenAvailable, certificatesAvailable, templateExists, noRecentCreateFailure, tokenOpensSnapshot}
	switch {
	case canceled && server == nil:
		p.rejectRestore(s, record)
	case canceled:
		p.waitFor(restoreSnapshot, refusal.New(controlplanev1.RestoreRefusedReason, "%s", record.Restore.Message), machines.HostBlocksDeletion(server))
		if s.trialPassed() {
			p.record = record
		}
		p.abandon(server, record)
	case s.workload.Ready && record.Restore.Trial:
		p.passTrial(s, record)
	case s.workload.Ready:
		record.Served = true
		record.Abandoned = false
		p.record = record
	case server == nil && !record.Abandoned:
		p.planCreate(s, restoreSnapshot, machines.Creation{Name: record.Machine, Snapshot: record.Restore.Snapshot, Discards: s.discardsPreviousServers()}, checks...)
	case server == nil:
		// Read the snapshot name from the spec again, because the user may have corrected it since the failed attempt.
		if name := s.catalog().Requested().Name; name != "" && s.ControlPlane.Spec.Restore.RequestedAt.Equal(&record.Restore.RequestedAt) {
			record.Restore.Snapshot = name
		}
		if !p.waitFor(restoreSnapshot, failed(s, checks...)...) {
			p.startRestore(s, *record.Restore)
		}
	case !server.DeletionTimestamp.IsZero():
		p.waitFor(restoreSnapshot, refusal.Wait(machines.DeletingReason, "Waiting for Machine %s to be deleted before it is replaced", server.Name), machines.HostBlocksDeletion(server))
		p.abandon(server, record)
	default:
		explainRestoredServer(s, p, server)
	}
}

// explainRestoredServer reports why the restored server may not be ready. The operator never deletes its Machine on a timeout,
// because the server may be serving clients although the operator cannot reach it.
func explainRestoredServer(s *scope, p *plan, server *clusterv1.Machine) {
	if p.waitFor(restoreSnapshot, hasBootstrapData(s, server.Name)) {
		return
	}
	p.waitFor(restoreSnapshot, refusal.New(machines.ServerNotReadyReason, "%s", notInitializedMessage(s)))
	if s.workload.RefusedByServer() {
		return
	}
	if s.restoredServerIsLate() {
		p.waitFor(restoreSnapshot, previousServersDown(s), endpointForwards(s, server))
	}
	if s.IsOverdue(server, s.record.Time.Time, s.now) {
		p.waitFor(restoreSnapshot,
			refusal.New(machines.ServerOverdueReason, "If Machine %s cannot start, correct the spec and delete that Machine to get a new one", server.Name),
			refusal.New(previousServersReason, "The restored server will not start while a different server responds at %s. %s. Then stop that server "+
				"yourself, or let the operator delete the previous servers and their data: %s", k3s.EndpointOf(s.Cluster), saveFirst, howToDiscard))
	}
}

// whyCancelRestore returns the reason to cancel a restore in progress, or "" to continue. It is called only until the restored
// server accepts requests.
func whyCancelRestore(s *scope) string {
	// A server that is still booting is not canceled, because a GitOps tool may have removed the request.
	guarded := previousServersDown(s) != nil && s.restoredServerIsLate()
	switch requested := s.requestedRestore(); {
	case s.workload.PreviousServers:
		return "The restore was canceled because the previous servers came back before the restored server was ready. " +
			saveFirst + ". To replace them, " + howToDiscard
	case requested != nil && ptr.Deref(requested.DiscardCurrentData, false):
		return "The restore was canceled by a newer request"
	case s.ControlPlane.Spec.Restore.Snapshot == "" && guarded:
		return "The restore was canceled because spec.restore was removed while previous servers may still be running"
	case s.ControlPlane.Spec.Restore.Snapshot == "" && initialization.ReinitAllowed(s.ControlPlane):
		return "The restore was canceled because spec.restore was removed and the k3s-allow-init annotation was set"
	}
	return whyCancelTrial(s)
}

// planRestoreCleanup finishes a restore once the restored server is ready. It deletes the old servers' Machines and the stale
// Nodes that the snapshot contained, and then marks the restore as complete. A Machine that never joined the old etcd cluster is
// kept, and will join the restored one. No server can join before this cleanup is done.
func planRestoreCleanup(s *scope, p *plan) {
	if p.waitFor(restoreSnapshot, failed(s, apiReachable, membersKnown, servedCAsKnown, noRecentUploadFailure)...) {
		return
	}
	view := s.etcd()
	// Verify that the etcd member list contains the restored server. If it does not, the list may have come from a server that
	// predates the restore and is running again.
	if server := s.Machines[s.record.Machine]; server != nil && view.MemberOf(server) == nil {
		p.waitFor(restoreSnapshot, refusal.New(previousServersReason, "Waiting for Machine %s to appear in the etcd member list. "+
			"The load balancer may still forward to a server from before the restore", server.Name))
		return
	}
	for _, machine := range s.Machines.SortedByCreationTimestamp() {
		if member := machine.Annotations[controlplanev1.EtcdMemberAnnotation]; machine.Name != s.record.Machine && member != "" && view.Member(member) == nil {
			p.discard = append(p.discard, machine)
		}
	}
	if p.deleteNodes = append(view.StaleNodes(), s.restore.staleWorkers...); len(p.discard)+len(p.deleteNodes) > 0 {
		p.waitFor(restoreSnapshot, refusal.New(previousServersReason, "Deleting stale Machines and Nodes after the restore"))
		return
	}
	p.record = s.draftRecord()
	p.record.Restore.Result = initialization.RestoreCompleted
	p.record.Tolerated = nil
	if s.workload.PreviousCAs {
		// The snapshot was taken before a CA rotation and has brought back the previous CAs, so upload the current ones again.
		p.planCAUpload(s, p.record)
	}
}
