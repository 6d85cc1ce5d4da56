package restore

import (
	"time"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/text"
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

// DiscardPeriod is how long after spec.restore.requestedAt a restore may delete reachable servers. The limit prevents a request that
// was left in a manifest from running a second time if the record of its completion is lost.
const DiscardPeriod = time.Hour

// saveFirst precedes all advice that can delete the only copy of the data or of a snapshot.
const saveFirst = "Save the data of the previous servers before you discard them: " +
	"https://github.com/capk3s/capk3s/blob/main/docs/restore.md#save-a-servers-data"

// howToDiscard is the request that replaces running servers.
const howToDiscard = "set spec.restore.discardCurrentData to true and spec.restore.requestedAt to the current time"

// PreviousMachines returns the Machines that a restore keeps until the restored server is ready.
func (s *State) PreviousMachines() collections.Machines {
	return s.Machines.Filter(func(m *clusterv1.Machine) bool {
		keepsDisk := m.DeletionTimestamp.IsZero() || etcd.HasHook(m)
		return m.Name != s.Record.Machine && keepsDisk
	})
}

// discardHasBegun reports whether a restore has started to delete the old servers, so that it is too late to reject the request.
// A deleted Machine that still has its pre-terminate hook does not count, because its server and data are intact.
func (s *State) discardHasBegun() bool {
	released := len(s.Deleting().Filter(collections.Not(etcd.HasHook)))
	allReleased := released == len(s.Machines)
	releasedByRestore := released > 0 && s.Catalog.Verified() != ""
	return allReleased || releasedByRestore
}

// discardExpired reports whether a request is too old to discard servers that may be running.
func (in *Input) discardExpired(requested *controlplanev1.RestoreSpec) bool {
	return requested.RequestedAt.Before(&in.ControlPlane.CreationTimestamp) || in.Now.Sub(requested.RequestedAt.Time) > DiscardPeriod
}

// discardsPreviousServers reports whether spec.restore allows a restore although previous servers may be running.
func (in *Input) discardsPreviousServers() bool {
	request := &in.ControlPlane.Spec.Restore
	return ptr.Deref(request.DiscardCurrentData, false) && !in.discardExpired(request)
}

// connectionsSettled reports whether a connection to a stopped server has had time to fail. The user may have stopped that server
// just before the request, long after the endpoint became silent.
func (in *Input) connectionsSettled() bool {
	requested := in.ControlPlane.Spec.Restore.RequestedAt.Time
	return !in.UnreachableSince.IsZero() && min(in.Now.Sub(in.UnreachableSince), in.Now.Sub(requested)) >= in.GracePeriod
}

// respondsOnConnection reports whether a previous server passes the health probes of a connection that outlived its route.
func (in *Input) respondsOnConnection() bool {
	return in.connectionsSettled() && in.Connected && in.Workload.NodesErr == nil && in.Record.Served
}

// previousServersGone returns an error until the servers that a restore replaces have been unreachable for the restore grace
// period.
func (in *Input) previousServersGone() *refusal.Error {
	settled := !in.Connected || in.needsTrial()
	if settled && in.Now.Sub(in.UnreachableSince) >= in.GracePeriod {
		return nil
	}
	return refusal.New(PreviousServersReason, "Waiting for the restore grace period to end. The servers that the restore "+
		"replaces must be unreachable for %s, so that all connections to them have closed", in.GracePeriod)
}

// heldServersGivenUp returns an error while a replacement may still recover a cluster of held servers with all its data.
func (in *Input) heldServersGivenUp() *refusal.Error {
	replacement := in.Active().Oldest()
	replacementOverdue := replacement != nil && in.IsOverdue(replacement, replacement.CreationTimestamp.Time, in.Now)
	dataGivenUp := in.discardsPreviousServers() || initialization.ReinitAllowed(in.ControlPlane)
	if len(in.Held) == 0 || dataGivenUp || replacementOverdue {
		return nil
	}
	return refusal.New(machines.ServerHeldReason, "Waiting for a replacement to join the deleted %s, which may still be running with the current data. "+
		"%s. To restore now and lose all data written since the snapshot, %s", text.Machines(in.Held), saveFirst, howToDiscard)
}

// previousServersDown returns an error if the restored server exists, and may be waiting for previous servers to stop.
func (in *Input) previousServersDown() *refusal.Error {
	previous := in.PreviousMachines().Filter(in.Joined.Has)
	config := in.Configs[in.Record.Machine]
	discards := config != nil && config.Annotations[bootstrapv1.RestoreDiscardsAnnotation] == "true"
	if len(previous) == 0 || in.Machines[in.Record.Machine] == nil || discards {
		return nil
	}
	return refusal.New(machines.ServerHeldReason, "The restored server does not start while K3s is running on the previous %s, which may have newer data "+
		"than the snapshot. The journal of k3s on Machine %s shows such a wait. To keep that data, remove spec.restore",
		text.Machines(previous), in.Record.Machine)
}
