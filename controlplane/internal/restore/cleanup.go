package restore

import (
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// planCleanup finishes a restore once the restored server is ready. It deletes the old servers' Machines and the stale
// Nodes that the snapshot contained, and then marks the restore as complete. A Machine that never joined the old etcd cluster is
// kept, and will join the restored one. No server can join before this cleanup is done.
func (p *planner) planCleanup() {
	if p.waitFor(p.checkCleanup()...) {
		return
	}
	// Verify that the etcd member list contains the restored server. If it does not, the list may have come from a server that
	// predates the restore and is running again.
	if server := p.Machines[p.Record.Machine]; server != nil && p.Etcd.MemberOf(server) == nil {
		p.waitFor(refusal.New(PreviousServersReason, "Waiting for Machine %s to appear in the etcd member list. "+
			"The load balancer may still forward to a server from before the restore", server.Name))
		return
	}
	for _, machine := range p.Machines.SortedByCreationTimestamp() {
		member := machine.Annotations[controlplanev1.EtcdMemberAnnotation]
		joinedPreviousCluster := member != "" && p.Etcd.Member(member) == nil
		if machine.Name != p.Record.Machine && joinedPreviousCluster {
			p.plan.Discard = append(p.plan.Discard, machine)
		}
	}
	p.plan.DeleteNodes = append(p.Etcd.StaleNodes(), p.StaleWorkers...)
	if len(p.plan.Discard)+len(p.plan.DeleteNodes) > 0 {
		p.waitFor(refusal.New(PreviousServersReason, "Deleting stale Machines and Nodes after the restore"))
		return
	}
	p.plan.Record = p.draftRecord()
	p.plan.Record.Restore.Result = initialization.RestoreCompleted
	p.plan.Record.Tolerated = nil

	// A snapshot that was taken before a CA rotation brings back the previous CAs, so the current ones must be uploaded again.
	p.plan.UploadCAs = p.Workload.PreviousCAs
}
