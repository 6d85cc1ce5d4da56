package access

import (
	"cmp"
	"fmt"
	"net"
	"slices"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// StaysWorkerIn reports whether a host stays a worker with its Machine from the backup, and so keeps its volumes.
func (h *Host) StaysWorkerIn(b *files.Blueprint) bool {
	return !h.Server && slices.Contains(b.WorkerClaims(), h.Report.Claim)
}

// IsReleasedBy reports whether an unfinished recovery may erase the host's current claim.
func (h *Host) IsReleasedBy(b *files.Blueprint) bool {
	object := files.Named(b.Hosts, h.Name)
	if object == nil || b.Snapshot() == "" {
		return false
	}
	recorded := claim.Of(object)
	return recorded.Phase == claim.Released && recorded.ID == h.Report.Claim
}

// HasLoginOf reports whether an object has the host's address and user.
func (h *Host) HasLoginOf(object *infrav1.KThreesSSHHost) bool {
	return h.Spec.Address == object.Spec.Address && files.UserOf(h.Spec) == files.UserOf(object.Spec)
}

// ObjectIn returns the object of a host. It keeps the settings of an existing one, which may be nil.
func (h *Host) ObjectIn(b *files.Blueprint, existing *infrav1.KThreesSSHHost) (*infrav1.KThreesSSHHost, error) {
	object := &infrav1.KThreesSSHHost{Namespace: b.Cluster.Namespace, Name: h.Name}
	if existing != nil {
		object.Labels = existing.Labels
		object.Spec = existing.Spec
	}
	switch hasWorkerPool := existing != nil && existing.Spec.Pool != b.ServerPool(); {
	case h.Server:
		object.Spec.Pool = b.ServerPool()
	case hasWorkerPool:
	case b.Workers == nil:
		return nil, fmt.Errorf("a worker needs exactly one MachineDeployment on existing hosts, or one named %s-md-0", b.Cluster.Name)
	default:
		object.Spec.Pool = b.WorkerPool
	}
	if existing != nil && existing.Spec.Address != h.Spec.Address && hasNodeIPOfAddress(existing) {
		object.Spec.NodeIPs = nil
		object.Spec.FlannelIface = ""
	}
	if len(h.Spec.NodeIPs) > 0 {
		object.Spec.NodeIPs = h.Spec.NodeIPs
	}
	object.Spec.FlannelIface = cmp.Or(h.Spec.FlannelIface, object.Spec.FlannelIface)
	object.Spec.Address = h.Spec.Address
	object.Spec.User = h.Spec.User
	object.Spec.SecretName = files.HostSecretName(object)
	return object, nil
}

// hasNodeIPOfAddress reports whether K3s uses the address of a host's login, so that the setting is outdated once that address changes.
func hasNodeIPOfAddress(object *infrav1.KThreesSSHHost) bool {
	address, _, _ := net.SplitHostPort(object.Spec.Address) // Without a port, it is not from this command.
	return slices.Contains(object.Spec.NodeIPs, address)
}

// HasAttempt reports whether the host's claim is that of a restored server whose recovery can be canceled.
func (h *Host) HasAttempt() bool { return slices.Contains(h.Attempts, h.Report.Claim) }

// BelongsTo reports whether the host has a claim of the cluster. The backup may be older than that claim, so the CA also counts.
func (h *Host) BelongsTo(b *files.Blueprint) bool {
	return h.Report.Claim != "" && (b.MachineWith(h.Report.Claim) != nil || h.hasCAOf(b))
}

// HasUnclaimedDataOf reports whether the cluster's data directory has survived a reinstallation of the host's system.
func (h *Host) HasUnclaimedDataOf(b *files.Blueprint) bool {
	return h.Report.Claim == "" && !h.HasPrevious && h.hasCAOf(b)
}

// hasCAOf also compares the host's assignment, because users can give several clusters the same CAs, or CAs with the same root.
func (h *Host) hasCAOf(b *files.Blueprint) bool {
	if h.Membership.ClusterID != "" && b.ID() != "" {
		return h.Membership.ClusterID == b.ID() && b.SharesRoot(h.ServerCA)
	}
	return b.HasServerCA(h.ServerCA)
}

// HasAttemptOf reports whether a recovery of the cluster has begun on a host that has no other claim.
func (h *Host) HasAttemptOf(b *files.Blueprint) bool {
	hasOtherClaim := h.Report.Claim != "" && !h.HasAttempt() && h.Report.Claim != h.PreviousClaim
	isKnown := slices.ContainsFunc(h.Attempts, func(id string) bool { return b.MachineWith(id) != nil })
	hasOwnData := h.HasPrevious && h.hasCAOf(b)
	return !hasOtherClaim && (isKnown || hasOwnData)
}

// Owner names the machine that has claimed the host, or else the claim.
func (h *Host) Owner() string { return cmp.Or(h.Report.Owner, h.Report.Claim) }
