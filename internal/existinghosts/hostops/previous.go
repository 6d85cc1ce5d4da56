package hostops

import _ "embed" // For the script.

//go:embed previous.sh
var previous string

// BeginAttempt records that a claim belongs to the first server of a recovery. Only such a claim can use a host after [SetAside].
func BeginAttempt(id string) string { return recoveryScript(id, "begin_attempt") }

// SetAside keeps the data and the files of a claim from its [Cleanup], and from that of each attempt. K3s must be stopped.
func SetAside(id string) string { return recoveryScript(id, "set_aside") }

// RestorePrevious reverses [SetAside] and the cleanup, and ends the attempts. The host must have no other claim. K3s stays stopped.
func RestorePrevious() string { return recoveryScript("none", "restore_previous") }

// EndAttempts records that the recovery has worked, after which [RestorePrevious] restores nothing.
func EndAttempts() string { return recoveryScript("none", "end_attempts") }

// AbsorbPrevious adds the data of [SetAside] to that of the host's current claim, after [EndAttempts]. It is then set aside or erased
// with that claim.
func AbsorbPrevious() string { return recoveryScript("none", "absorb_previous") }

// ErasePrevious erases the data of [SetAside]. Repeat it while the report says that it is running.
func ErasePrevious() string { return recoveryScript("none", "erase_previous") }

func recoveryScript(id, function string) string { return scriptWith(id, previous, function) }
