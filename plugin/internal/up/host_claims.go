package up

import (
	"cmp"
	"fmt"
	"net"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
)

// staysWorkerIn reports whether a host stays a worker with its Machine from the backup, and so keeps its volumes.
func (h *host) staysWorkerIn(b *blueprint) bool {
	machine := b.machineWith(h.report.Claim)
	if machine == nil || h.server || machine.Spec.Host != h.name {
		return false
	}
	_, wasServer := machine.Labels[clusterv1.MachineControlPlaneLabel]
	return !wasServer
}

// isReleasedBy reports whether an unfinished recovery may erase the host's current claim.
func (h *host) isReleasedBy(b *blueprint) bool {
	object := named(b.hosts, h.name)
	if object == nil || b.snapshot() == "" {
		return false
	}
	recorded := claim.Of(object)
	return recorded.Phase == claim.Released && recorded.ID == h.report.Claim
}

// objectIn returns the object of a host. It keeps the settings of an existing one, which may be nil.
func (h *host) objectIn(b *blueprint, existing *infrav1.KThreesSSHHost) (*infrav1.KThreesSSHHost, error) {
	object := &infrav1.KThreesSSHHost{ObjectMeta: metav1.ObjectMeta{Namespace: b.cluster.Namespace, Name: h.name}}
	if existing != nil {
		object.Labels = existing.Labels
		object.Spec = existing.Spec
	}
	switch hasWorkerPool := existing != nil && existing.Spec.Pool != b.serverPool(); {
	case h.server:
		object.Spec.Pool = b.serverPool()
	case hasWorkerPool:
	case b.workers == nil:
		return nil, fmt.Errorf("a worker needs exactly one MachineDeployment on existing hosts, or one named %s-md-0", b.cluster.Name)
	default:
		object.Spec.Pool = b.workerPool
	}
	if existing != nil && existing.Spec.Address != h.spec.Address && hasNodeIPOfAddress(existing) {
		object.Spec.NodeIPs = nil
		object.Spec.FlannelIface = ""
	}
	if len(h.spec.NodeIPs) > 0 {
		object.Spec.NodeIPs = h.spec.NodeIPs
	}
	object.Spec.FlannelIface = cmp.Or(h.spec.FlannelIface, object.Spec.FlannelIface)
	object.Spec.Address = h.spec.Address
	object.Spec.User = h.spec.User
	object.Spec.SecretName = hostSecretName(object)
	return object, nil
}

// hasNodeIPOfAddress reports whether K3s uses the address of a host's login, so that the setting is outdated once that address changes.
func hasNodeIPOfAddress(object *infrav1.KThreesSSHHost) bool {
	address, _, _ := net.SplitHostPort(object.Spec.Address) // Without a port, it is not from this command.
	return slices.Contains(object.Spec.NodeIPs, address)
}

// hasAttempt reports whether the host's claim is that of a restored server whose recovery can be canceled.
func (h *host) hasAttempt() bool { return slices.Contains(h.Attempts, h.report.Claim) }

// belongsTo reports whether the host has a claim of the cluster. The backup may be older than that claim, so the CA also counts.
func (h *host) belongsTo(b *blueprint) bool {
	return h.report.Claim != "" && (b.machineWith(h.report.Claim) != nil || h.hasCAOf(b))
}

// hasCAOf also compares the host's assignment, because users can give several clusters the same CAs, or CAs with the same root.
func (h *host) hasCAOf(b *blueprint) bool {
	if h.membership.ClusterID != "" && b.id() != "" {
		return h.membership.ClusterID == b.id() && b.sharesRoot(h.ServerCA)
	}
	return b.hasServerCA(h.ServerCA)
}

// hasAttemptOf reports whether a recovery of the cluster has begun on a host that has no other claim.
func (h *host) hasAttemptOf(b *blueprint) bool {
	hasOtherClaim := h.report.Claim != "" && !h.hasAttempt() && h.report.Claim != h.PreviousClaim
	isKnown := slices.ContainsFunc(h.Attempts, func(id string) bool { return b.machineWith(id) != nil })
	hasOwnData := h.HasPrevious && h.hasCAOf(b)
	return !hasOtherClaim && (isKnown || hasOwnData)
}

func (h *host) owner() string { return cmp.Or(h.report.Owner, h.report.Claim) }
