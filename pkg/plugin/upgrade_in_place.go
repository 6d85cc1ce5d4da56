package plugin

import (
	"strings"

	"k8s.io/utils/ptr"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// upgradesInPlace reports whether a new version would restart the servers. An air-gapped server takes K3s from its machine image, so
// it must be replaced.
func (s *clusterScope) upgradesInPlace() bool {
	return s.updatesInPlace() && !s.common().airGapped
}

// upgradeNote describes the effect of an upgrade that restarts the servers. It returns "" if their Machines would be replaced.
func (s *clusterScope) upgradeNote() string {
	switch {
	case s.common().runsPods:
		return strings.TrimSuffix("The Pods are replaced one at a time."+s.common().outageNote, ".")
	case !s.upgradesInPlace():
		return ""
	case ptr.Deref(s.common().replicas.Desired, 1) == 1:
		return "The server is updated in place. The Kubernetes API is unavailable while K3s restarts"
	}
	return "The servers are updated in place, one at a time"
}

// checkInPlaceUpgrade returns a [*refusal.Error] if the operator would not act on a new version. A failed update is no obstacle,
// because a new version clears it.
func (s *clusterScope) checkInPlaceUpgrade() error {
	if cp := s.common(); !s.upgradesInPlace() && !cp.strategy.ReplacesMachines() {
		return refusal.New(upgradeRefused, "servers with install.airGapped cannot be upgraded in place: %s", s.fallbackAdvice())
	}
	if c := s.stoppedUpdates(); c != nil && !isUpdateFailure(c.Reason) {
		return refusal.New(upgradeRefused, "%s", describeCondition(c))
	}
	return nil
}

// updateProgress returns the state of the running or refused in-place update, or "" if there is none.
func (s *clusterScope) updateProgress() string {
	switch c := s.updateCondition(); {
	case c == nil:
	case c.Reason == controlplanev1.UpdatingReason:
		return oneLine(c.Message)
	case c.Reason == controlplanev1.UpdateRefusedReason:
		return describeCondition(c)
	}
	return ""
}
