package restore

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// verifyPeriod is how long after spec.restore.requestedAt the operator keeps trying to verify the spec and the snapshot. After that, it
// rejects the restore request.
const verifyPeriod = time.Minute

// stillConnectedMessage rejects a request if [Input.respondsOnConnection] is true.
const stillConnectedMessage = "The control plane endpoint is silent, but a server still responds on the operator's existing connection. " +
	"To keep its data, repair the endpoint. " + saveFirst + ". To restore anyway, " + howToDiscard

// nothingDeleted follows the cause of a rejection.
const nothingDeleted = ". No server was deleted. To request the restore again, set spec.restore.requestedAt to the current time"

// planRequest handles a request that has not started, if there is one. It returns true if the request blocks all other changes.
func (p *planner) planRequest() (exclusive bool) {
	switch {
	case p.Requested == nil:
		return false
	case p.EndpointResponds:
		return p.planDiscardOfRunningServers()
	}
	return p.planStartOfRestore()
}

// planStartOfRestore handles a restore request while no server responds at the endpoint.
func (p *planner) planStartOfRestore() (exclusive bool) {
	// A replacement may still recover all data, so scaling must continue.
	if p.waitFor(p.heldServersGivenUp()) {
		return false
	}

	// A server that responds on an existing connection probably has newer data than the snapshot.
	mayDiscard := p.discardsPreviousServers() || p.discardHasBegun()
	if p.respondsOnConnection() && !mayDiscard {
		p.rejectRequest(stillConnectedMessage)
		return false
	}

	// A first server that never accepted requests has no data, but could still start a second cluster.
	if first := p.Machines[p.Record.Machine]; first != nil && !p.Record.Served {
		p.waitFor(refusal.New(machines.DeletingReason, "Deleting Machine %s, which never accepted requests", first.Name), machines.HostBlocksDeletion(first))
		p.abandon(first, p.draftRecord())
		return true
	}

	if p.waitFor(append(slices.Concat(p.checkStart(), p.checkVolumes()), p.previousServersGone(), p.trialPossible())...) {
		// The request may be a leftover in the manifest of a new cluster.
		if len(p.Machines) == 0 && !p.Record.Served {
			p.waitFor(refusal.New(machines.ClusterLostReason, "To create a new cluster instead, remove spec.restore"))
		}
		return true
	}
	p.startRestore(initialization.Restore{RequestedAt: p.Requested.RequestedAt, Snapshot: p.Catalog.Requested().Name, Trial: p.needsTrial()})
	return true
}

// planDiscardOfRunningServers handles a restore request while the servers are still reachable. It deletes them if
// spec.restore.discardCurrentData is set and the restore checks pass. Otherwise it rejects the request permanently, so that a
// request that was left in a manifest cannot destroy data later.
func (p *planner) planDiscardOfRunningServers() (exclusive bool) {
	rejection := p.whyKeepData()
	verifies := rejection == "" && !p.discardHasBegun()
	if verifies && p.VerifyErr != nil && p.Now.Sub(p.Requested.RequestedAt.Time).Abs() < verifyPeriod {
		return p.waitFor(refusal.New(UnverifiedReason, "Waiting to verify the restore: %v", p.VerifyErr))
	}
	if failures := p.checkDiscard(); verifies && len(failures) > 0 {
		rejection = strings.Join(messagesOf(failures), ". ") + nothingDeleted
	}
	if holds := p.checkVolumes(); verifies && rejection == "" && len(holds) > 0 {
		// The cluster works, so a request must not block its repairs until the user decides.
		onlyUnknown := !slices.ContainsFunc(holds, func(hold *refusal.Error) bool { return !hold.Waiting })
		if onlyUnknown {
			return p.waitFor(holds...)
		}
		rejection = "The local volumes of the servers need consent" + nothingDeleted + "\n" + text.Bullets(messagesOf(holds))
	}
	if verifies && rejection == "" {
		switch blocked := p.checkHosts(p.Checks.HostsReachable, p.Checks.HostAvailable); {
		case blocked == nil:
		case blocked.Waiting:
			return p.waitFor(blocked)
		default:
			rejection = blocked.Message + nothingDeleted
		}
	}
	if rejection != "" {
		p.rejectRequest(rejection)
		return false
	}
	if verifies && p.Catalog.Verified() == "" {
		record := p.draftRecord()
		markInitialized(record)
		record.Tolerated = p.Tolerated
		record.Verified = &initialization.Restore{RequestedAt: p.Requested.RequestedAt, Snapshot: p.Catalog.Requested().Name}
		p.plan.Record = record
	}
	p.plan.Discard = p.Machines.SortedByCreationTimestamp()
	return p.waitFor(refusal.New(PreviousServersReason, "Waiting for the previous servers to be deleted"))
}

func messagesOf(failures []*refusal.Error) []string {
	messages := make([]string, len(failures))
	for i, failure := range failures {
		messages[i] = failure.Message
	}
	return messages
}

// whyKeepData returns a message that explains why a restore must not delete the running servers, or "" if it may delete them.
func (in *Input) whyKeepData() string {
	endpoint := k3s.EndpointOf(in.Cluster)
	discard := ptr.Deref(in.Requested.DiscardCurrentData, false)
	expired := in.discardExpired(in.Requested)
	switch {
	case len(in.Machines) == 0 && !in.discardsPreviousServers():
		return fmt.Sprintf("A K3s server responds at the control plane endpoint %s, but this cluster has no Machines. Restore the Machines from a "+
			"backup, or stop that server. Then set spec.restore.requestedAt to the current time", endpoint)
	case !discard:
		return fmt.Sprintf("The control plane is still reachable at %s. %s. To replace its servers and lose all data written since the snapshot, %s",
			endpoint, saveFirst, howToDiscard)
	case expired && len(in.Active()) > 0:
		return "The control plane is reachable, and the request in spec.restore is over an hour old, or older than this object. " +
			"Such an old request may already have been processed. To replace the servers anyway, set spec.restore.requestedAt to the current time"
	}
	return ""
}

// startRestore plans to record a new attempt of a restore.
func (p *planner) startRestore(restore initialization.Restore) {
	p.plan.Record = p.NewRecord(restore)
	p.plan.EndReinit = initialization.ReinitAllowed(p.ControlPlane)
}

// NewRecord returns the initialization record that starts an attempt of a restore. It has a new name for the Machine that will restore
// the snapshot. Fixing the name in advance prevents two such Machines from being created.
func (in *Input) NewRecord(restore initialization.Restore) *initialization.Record {
	restore.DecidedAt = metav1.NewTime(in.Now.Truncate(time.Second))
	// Keep the cluster UID, because the restored cluster will have the same one. Keep the CA state, so that a CA rotation in
	// progress continues after the restore.
	return &initialization.Record{
		Time:         restore.DecidedAt,
		FirstTime:    in.FirstTime,
		Machine:      in.NewName(),
		ClusterUID:   in.Record.ClusterUID,
		Network:      in.Network,
		Certificates: credentials.ActiveFingerprints(in.Certificates, in.Record, in.Workload.CAHash),
		FormerCAs:    in.Record.FormerCAs,
		Restore:      &restore,
		Tolerated:    in.Tolerated,
	}
}

// rejectRequest rejects a request that has not started.
func (p *planner) rejectRequest(message string) {
	record := p.draftRecord()
	record.Restore = &initialization.Restore{RequestedAt: p.Requested.RequestedAt, Snapshot: p.Requested.Snapshot, Message: message}
	p.rejectRestore(record)
}

// rejectRestore marks the restore request as rejected in the initialization record. The existing servers are kept.
func (p *planner) rejectRestore(record *initialization.Record) {
	markInitialized(record)
	record.Verified = nil
	record.Tolerated = nil
	record.Restore.Result = initialization.RestoreRefused
	record.Restore.DecidedAt = metav1.NewTime(p.Now.Truncate(time.Second))
	p.plan.Record = record
}

// markInitialized updates the given initialization record to say that the cluster is initialized.
func markInitialized(record *initialization.Record) {
	if record.Abandoned {
		record.Machine = ""
		record.Abandoned = false
	}
	record.Served = true
}
