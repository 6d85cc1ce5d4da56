package speccheck

import (
	"fmt"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// Downgrades reports whether a node that runs one K3s version would be downgraded by the wanted one, which K3s does not support.
func Downgrades(running, wanted string) bool { return k3s.Compare(wanted, running) < 0 }

// ServerVersion says why a control plane's spec.version would downgrade a server or skip a minor version, or returns "". server
// names the Machine or Pod, and running is empty if its version is unknown.
//
// The CRDs have the same rule, but it compares with the status, which a restore or a move drops. It also does not apply to the API
// versions of cluster-api-k3s.
func ServerVersion(server, running, wanted string) string {
	switch {
	case running == "":
	case Downgrades(running, wanted):
		return fmt.Sprintf("%s runs K3s %s, and cannot be downgraded to %s: set spec.version to %s or newer", server, running, wanted, running)
	case k3s.SkipsMinor(running, wanted):
		return fmt.Sprintf("%s runs K3s %s, and an upgrade cannot skip a minor version: set spec.version to the next minor version first", server, running)
	}
	return ""
}
