package machines

import (
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/k0smotron"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// These reasons identify a wait for a Machine in logs and tests. They are not used as condition reasons.
const (
	ClusterLostReason    = "ClusterLost"
	DeletingReason       = "MachineDeleting"
	ServerHeldReason     = "ServerHeld"
	ServerNotReadyReason = "ServerNotReady"
	ServerOverdueReason  = "ServerOverdue"
)

// HostBlocksDeletion returns the cause and the remedy if the Machine of an existing host cannot be deleted, or nil.
func HostBlocksDeletion(machine *clusterv1.Machine) *refusal.Error {
	if !conditions.IsTrue(machine, k0smotron.BlockedCondition) {
		return nil
	}
	return refusal.Wait(DeletingReason, "Waiting for Machine %s to be deleted. %s", machine.Name, conditions.GetMessage(machine, k0smotron.BlockedCondition))
}

// IsOverdue reports whether a server that was requested at the given time has had enough time to start. Provisioning can take most of
// that time, so the boot has its own limit.
func (g *Group) IsOverdue(machine *clusterv1.Machine, requested, now time.Time) bool {
	return now.Sub(requested) > etcd.JoinTimeout && now.Sub(g.BootStart(machine)) > etcd.BootTimeout
}
