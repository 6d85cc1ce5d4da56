package hostops

import (
	_ "embed" // For the script.

	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
)

//go:embed previous.sh
var previous string

// BeginAttempt records that a claim belongs to the first server of a recovery. Only such a claim can use a host after [SetAside].
func BeginAttempt(id string) string { return recoveryScript(id, "begin_attempt") }

// AdoptData gives a claim to a host that has none, but has a data directory of the cluster NAMESPACE/NAME.
func AdoptData(id, cluster, dataDir string) string {
	return recoveryScript(id, "adopt_data", cluster, encode(cleanup(id)), dataDir, "data="+hostscript.Words(dataDir))
}

// SetAside keeps the data and the files of a claim from its [Cleanup], and from that of each attempt. It keeps the volumes in place for
// the cluster NAMESPACE/NAME, as [KeepVolumes] does. K3s must be stopped.
func SetAside(id, cluster string) string {
	return recoveryScript(id, "set_aside", cluster, encode(cleanup(id)))
}

// RevealVolumes moves the volumes back that v0.10.0 has set aside, and keeps them for the cluster NAMESPACE/NAME.
func RevealVolumes(cluster string) string { return recoveryScript("none", "reveal_volumes", cluster) }

// RestorePrevious reverses [SetAside] and the cleanup, and ends the attempts. The host must have no other claim. K3s stays stopped.
func RestorePrevious() string { return recoveryScript("none", "restore_previous") }

// EndAttempts records that the recovery has worked, after which [RestorePrevious] restores nothing.
func EndAttempts() string { return recoveryScript("none", "end_attempts") }

// AbsorbPrevious adds the data of [SetAside] to that of the host's current claim, after [EndAttempts]. It is then set aside or erased
// with that claim.
func AbsorbPrevious() string { return recoveryScript("none", "absorb_previous") }

// ErasePrevious erases the data of [SetAside]. Repeat it while the report says that it is running.
func ErasePrevious() string { return recoveryScript("none", "erase_previous") }

func recoveryScript(id string, command ...string) string {
	return scriptWith(id, volumes+previous, command...)
}
