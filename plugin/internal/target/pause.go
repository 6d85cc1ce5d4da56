package target

import (
	"context"
	"fmt"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/encryption"
)

// TopologyManager is the field manager of Cluster API's topology controller.
const TopologyManager = "capi-topology"

// CheckServersCanRollOut returns an error if the control plane is paused or being deleted, if its Pods cannot be restarted, if its
// in-place updates have stopped, or if its pool has no host for a new server.
func (s *Scope) CheckServersCanRollOut(ctx context.Context) error {
	switch cp := s.Fields(); {
	case !cp.Meta.DeletionTimestamp.IsZero():
		return fmt.Errorf("%s is being deleted, so its servers cannot be replaced", cp)
	case s.WhyPaused() != "":
		return fmt.Errorf("nothing would be replaced, because %s", s.WhyPaused())
	case s.WhyNotRestartable() != "":
		return fmt.Errorf("nothing was changed in %s: %s", cp, s.WhyNotRestartable())
	case !s.RestartsServers():
		return s.CheckSpareHost(ctx)
	case s.StoppedRollout() != nil:
		return fmt.Errorf("nothing was changed, because the rollout of %s has stopped. %s", cp, DescribeCondition(s.StoppedRollout()))
	}
	return nil
}

// WhyPaused returns a message that names the paused object and how to resume it, or "" if nothing is paused.
func (s *Scope) WhyPaused() string {
	switch cp := s.Fields(); {
	case s.ClusterPaused():
		return ClusterPausedMessage(s.Cluster)
	case s.IsBeingEncrypted():
		return fmt.Sprintf("%s is paused until its Secrets are encrypted: run clusterctl k3s up %s with all servers", cp, s.Cluster.Name)
	case annotations.HasPaused(cp.Object):
		return fmt.Sprintf("%s is paused: run %s", cp, s.RolloutCommand("resume"))
	}
	return ""
}

// IsBeingEncrypted reports whether "up" has paused the control plane to encrypt the Secrets, and the spec lacks that setting. The servers
// may then have different keys, so a token rotation or a join could lose the only key.
func (s *Scope) IsBeingEncrypted() bool {
	cp := s.KThrees()
	if cp == nil || !annotations.HasPaused(cp) {
		return false
	}
	return cp.Annotations[controlplanev1.EncryptionStepAnnotation] != "" && !encryption.Enabled(&cp.Spec.KThreesConfigSpec)
}

// ClusterPaused reports whether the Cluster has spec.paused.
func (s *Scope) ClusterPaused() bool { return ptr.Deref(s.Cluster.Spec.Paused, false) }

// ClusterPausedMessage says how to resume a Cluster.
func ClusterPausedMessage(cluster *clusterv1.Cluster) string {
	return fmt.Sprintf("Cluster %s is paused: set its spec.paused to false", cluster.Name)
}
