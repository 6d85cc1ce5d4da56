package controllers

import (
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// A restore replaces all servers with one that starts from a snapshot. Two clusters with the same keys must never share an
// endpoint, and the previous servers' disks may hold the only data until the snapshot is proven to work. Therefore:
//
//   - Unreachable servers are kept until the restored server is ready, and are deleted before any server joins it. If they
//     return earlier, the restored server is deleted instead. It does not start while a different server responds at the endpoint.
//   - Reachable servers are deleted first, because a load balancer forwards to them until then. Only the user can allow that.
//
// Each step is written to the initialization record before it is taken.

const (
	// discardPeriod is how long after its creation a request may delete reachable servers. A request can stay in a manifest, and
	// the record of its completion is lost if both the annotations and the records Secret are removed.
	discardPeriod = time.Hour

	// verifyPeriod is how long after a request an incomplete verification is retried before the request is rejected.
	verifyPeriod = time.Minute
)

// requestedRestore returns spec.restore if the request has not been processed yet, or nil.
func (s *scope) requestedRestore() *controlplanev1.RestoreSpec {
	return s.parsed.RequestedRestore(s.ControlPlane)
}

// planRestore plans the next step of a restore. It reports whether the other planners must wait.
func planRestore(s *scope, p *plan) (exclusive bool) {
	requested, first := s.requestedRestore(), s.Machines[s.record.Machine]
	switch continues := s.record.Restores() && (requested == nil || s.restore.endpointResponds); {
	case continues && s.record.Served:
		planRestoreCleanup(s, p)
	case continues:
		planRestoredServer(s, p)
	case requested == nil:
		return false
	case s.restore.endpointResponds:
		return planDiscardOfRunningServers(s, p, requested)
	case !s.record.Served && first != nil:
		p.waitFor(restoreSnapshot, refusal.New(machineDeletingReason, "Deleting Machine %s, which never accepted requests", first.Name))
		p.abandon(first, s.draftRecord())
	case !p.waitFor(restoreSnapshot, append(failed(s, mayRestore...), previousServersGone(s))...):
		p.startRestore(s, initialization.Restore{RequestedAt: requested.RequestedAt, Snapshot: s.catalog().Requested().Name})
	case len(s.Machines) == 0 && !s.record.Served:
		p.waitFor(restoreSnapshot, refusal.New(clusterLostReason, "To create a new cluster instead, remove spec.restore"))
	}
	p.requeue(fastPoll)
	return true
}

// planDiscardOfRunningServers deletes reachable servers if the user allows it and the restore is verified. Otherwise it rejects
// the request permanently, so that a request that was forgotten in a manifest cannot destroy data later.
func planDiscardOfRunningServers(s *scope, p *plan, requested *controlplanev1.RestoreSpec) (exclusive bool) {
	rejection := whyKeepData(s, requested)
	verifies := rejection == "" && !s.discardHasBegun()
	if verifies && s.restore.err != nil && s.now.Sub(requested.RequestedAt.Time).Abs() < verifyPeriod {
		p.requeue(fastPoll)
		return p.waitFor(restoreSnapshot, refusal.New(restoreUnverifiedReason, "Waiting to verify the restore: %v", s.restore.err))
	}
	if failures := failed(s, mayDiscardServers...); verifies && len(failures) > 0 {
		rejection = strings.Join(messagesOf(failures), ". ") + ". No server was deleted. To request the restore again, set " +
			"spec.restore.requestedAt to the current time"
	}
	record := s.draftRecord()
	if rejection != "" {
		record.Restore = &initialization.Restore{RequestedAt: requested.RequestedAt, Snapshot: requested.Snapshot, Message: rejection}
		p.rejectRestore(s, record)
		return false
	}
	if verifies && s.catalog().Verified() == "" {
		markInitialized(record)
		record.Verified = &initialization.Restore{RequestedAt: requested.RequestedAt, Snapshot: s.catalog().Requested().Name}
		p.record = record
	}
	// The endpoint is polled because some servers keep running for a while after their Machines are deleted.
	p.requeue(fastPoll)
	p.discard = s.Machines.SortedByCreationTimestamp()
	return p.waitFor(restoreSnapshot, refusal.New(previousServersReason, "Waiting for the previous servers to be deleted"))
}

// whyKeepData returns the reason why a request may not replace a reachable control plane, or "". Once all Machines are being
// deleted, the request no longer expires.
func whyKeepData(s *scope, requested *controlplanev1.RestoreSpec) string {
	endpoint, discard := k3s.EndpointOf(s.Cluster), ptr.Deref(requested.DiscardCurrentData, false)
	expired := requested.RequestedAt.Before(&s.ControlPlane.CreationTimestamp) || s.now.Sub(requested.RequestedAt.Time) > discardPeriod
	switch {
	case len(s.Machines) == 0 && (!discard || expired):
		return fmt.Sprintf("A K3s server responds at the control plane endpoint %s, but this cluster has no Machines. Restore the Machines from a "+
			"backup, or stop that server. Then set spec.restore.requestedAt to the current time", endpoint)
	case !discard:
		return fmt.Sprintf("The control plane is still reachable at %s. To replace its servers and lose all data written since the snapshot, "+
			"set spec.restore.discardCurrentData to true and spec.restore.requestedAt to the current time", endpoint)
	case expired && len(s.Active()) > 0:
		return "The control plane is reachable, and the request may have been carried out already: it is more than an hour old, or older than this " +
			"object. To replace the servers, set spec.restore.requestedAt to the current time"
	}
	return ""
}

// startRestore records the name of the server that will restore the snapshot. Recording it first prevents a second such server.
func (p *plan) startRestore(s *scope, restore initialization.Restore) {
	restore.DecidedAt = metav1.NewTime(s.now.Truncate(time.Second))
	// The cluster UID is kept because the snapshot contains it. The CAs are kept so that a rotation continues afterwards.
	p.record = &initialization.Record{
		Time: restore.DecidedAt, Machine: s.NewName(), ClusterUID: s.record.ClusterUID, Network: s.network(),
		Certificates: s.activeFingerprints(), FormerCAs: s.record.FormerCAs, Restore: &restore,
	}
	p.endReinit = initialization.ReinitAllowed(s.ControlPlane)
}

// markInitialized updates a record for a cluster whose existing control plane is reachable.
func markInitialized(record *initialization.Record) {
	if record.Abandoned {
		record.Machine, record.Abandoned = "", false
	}
	record.Served = true
}

// rejectRestore records that a restore was rejected and that the existing control plane stays.
func (p *plan) rejectRestore(s *scope, record *initialization.Record) {
	markInitialized(record)
	record.Verified = nil
	record.Restore.Result, record.Restore.DecidedAt = initialization.RestoreRefused, metav1.NewTime(s.now.Truncate(time.Second))
	p.record = record
}

// abandon discards a server that never accepted requests. That is recorded first, so that its successor gets a different name.
func (p *plan) abandon(server *clusterv1.Machine, record *initialization.Record) {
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
	}
	canceled := record.Restore.Message != ""
	for _, machine := range s.Machines.SortedByCreationTimestamp() {
		// With a fixed pool of hosts, the user deletes a previous server during the restore to free a host for the new one.
		if machine.Name != record.Machine && !canceled && record.Time.Before(machine.DeletionTimestamp) {
			p.discard = append(p.discard, machine)
		}
	}
	checks := []check{tokenAvailable, certificatesAvailable, templateExists, noRecentCreateFailure, tokenOpensSnapshot}
	switch {
	case canceled && server == nil:
		p.rejectRestore(s, record)
	case canceled:
		p.waitFor(restoreSnapshot, refusal.New(controlplanev1.RestoreRefusedReason, "%s", record.Restore.Message))
		p.abandon(server, record)
	case s.workload.Ready:
		record.Served, record.Abandoned = true, false
		p.record = record
	case server == nil && !record.Abandoned:
		p.planCreate(s, restoreSnapshot, machines.Creation{Name: record.Machine, Snapshot: record.Restore.Snapshot}, checks...)
	case server == nil:
		// The user may have corrected the snapshot's name since the abandoned attempt.
		if name := s.catalog().Requested().Name; name != "" && s.ControlPlane.Spec.Restore.RequestedAt.Equal(&record.Restore.RequestedAt) {
			record.Restore.Snapshot = name
		}
		if !p.waitFor(restoreSnapshot, failed(s, checks...)...) {
			p.startRestore(s, *record.Restore)
		}
	case !server.DeletionTimestamp.IsZero():
		p.waitFor(restoreSnapshot, refusal.New(machineDeletingReason, "Waiting for Machine %s to be deleted before it is replaced", server.Name))
		p.abandon(server, record)
	case !p.waitFor(restoreSnapshot, hasBootstrapData(s, server.Name)):
		// Only the user can abandon the server, because it may be serving clients while the operator cannot reach it.
		p.waitFor(restoreSnapshot, refusal.New(serverNotReadyReason, "%s", notInitializedMessage(s)))
		if s.now.Sub(record.Time.Time) > etcd.JoinTimeout {
			p.waitFor(restoreSnapshot,
				refusal.New(serverOverdueReason, "If Machine %s cannot start, correct the spec and delete that Machine to get a new one", server.Name),
				refusal.New(previousServersReason, "The restored server does not start while a different server responds at %s. Stop that server, or "+
					"discard it by setting spec.restore.discardCurrentData and a new spec.restore.requestedAt", k3s.EndpointOf(s.Cluster)))
		}
	}
}

// whyCancelRestore returns the reason to cancel a restore whose server does not accept requests yet, or "".
func whyCancelRestore(s *scope) string {
	switch requested := s.requestedRestore(); {
	case s.workload.PreviousServers:
		return "The restore was canceled because the previous servers came back first. To replace them, " +
			"set spec.restore.discardCurrentData to true and spec.restore.requestedAt to the current time"
	case requested != nil && ptr.Deref(requested.DiscardCurrentData, false):
		return "The restore was canceled by a newer request"
	case s.ControlPlane.Spec.Restore.Snapshot == "" && initialization.ReinitAllowed(s.ControlPlane):
		return "The restore was canceled because the request was removed and a new initialization was allowed"
	}
	return ""
}

// planRestoreCleanup deletes the Machines of the previous servers and the stale Nodes from the snapshot, and then completes the
// restore. A Machine that never had an etcd member is kept, and joins the restored cluster.
func planRestoreCleanup(s *scope, p *plan) {
	if p.waitFor(restoreSnapshot, failed(s, apiReachable, membersKnown, servedCAsKnown, noRecentUploadFailure)...) {
		return
	}
	view := s.etcd()
	// The endpoint may lead to a previous server that has come back.
	if server := s.Machines[s.record.Machine]; server != nil && view.MemberOf(server) == nil {
		p.waitFor(restoreSnapshot, refusal.New(previousServersReason, "Waiting for Machine %s to appear in the etcd member list. "+
			"The endpoint may still lead to a previous server", server.Name))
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
	if s.workload.PreviousCAs {
		// The snapshot predates a CA rotation.
		p.planCAUpload(s, p.record)
	}
}
