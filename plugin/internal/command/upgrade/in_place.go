package upgrade

import (
	"strings"

	"k8s.io/utils/ptr"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// upgradesInPlace reports whether a new version would restart the servers. An air-gapped server takes K3s from its machine image, so
// it must be replaced.
func upgradesInPlace(s *target.Scope) bool {
	return s.UpdatesInPlace() && !s.Fields().AirGapped
}

// upgradeNote describes the effect of an upgrade that restarts the servers. It returns "" if their Machines would be replaced.
func upgradeNote(s *target.Scope) string {
	switch {
	case s.Fields().RunsPods:
		return strings.TrimSuffix("The Pods are replaced one at a time."+s.Fields().OutageNote, ".")
	case !upgradesInPlace(s):
		return ""
	case ptr.Deref(s.Fields().Replicas.Desired, 1) == 1:
		return "The server is updated in place. The Kubernetes API is unavailable while K3s restarts"
	}
	return "The servers are updated in place, one at a time"
}

// checkInPlaceUpgrade returns a [*refusal.Error] if the operator would not act on a new version. A failed update is no obstacle,
// because a new version clears it.
func checkInPlaceUpgrade(s *target.Scope) error {
	if cp := s.Fields(); !upgradesInPlace(s) && !cp.Strategy.ReplacesMachines() {
		return refusal.New(upgradeRefused, "servers with install.airGapped cannot be upgraded in place. %s. To allow that, %s",
			inplace.ReplacementErases, inplace.AllowReplacement(s.Cluster))
	}
	if c := s.StoppedRollout(); c != nil && !target.IsUpdateFailure(c.Reason) {
		return refusal.New(upgradeRefused, "%s", target.DescribeCondition(c))
	}
	return nil
}

// updateProgress returns the state of the running or refused in-place update, or "" if there is none.
func updateProgress(s *target.Scope) string {
	switch c := s.UpdateCondition(); {
	case c == nil:
	case c.Reason == controlplanev1.UpdatingReason:
		return output.OneLine(c.Message)
	case c.Reason == controlplanev1.UpdateRefusedReason:
		return target.DescribeCondition(c)
	}
	return ""
}
