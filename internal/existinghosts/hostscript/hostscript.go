// Package hostscript has the shell code for existing hosts that the bootstrap and the infrastructure provider share.
package hostscript

import (
	_ "embed" // For the scripts.
	"strings"
)

// Marker is the first line of the bootstrap data of a KThreesSSHMachine. The infrastructure provider sends no other data to a host.
const Marker = "# The bootstrap of a KThreesSSHMachine, version 1.\n"

var (
	// Common defines the paths and the functions that the other scripts use, and lists the files on a host.
	//go:embed common.sh
	Common string

	// Preflight defines the checks of a host.
	//go:embed preflight.sh
	Preflight string

	// Cleanup erases a host, if it has the claim in $machine.
	Cleanup = leftovers + cleanup

	//go:embed leftovers.sh
	leftovers string

	//go:embed cleanup.sh
	cleanup string
)

// Words quotes each text as one word of a shell command.
func Words(texts ...string) string {
	quoted := make([]string, len(texts))
	for i, text := range texts {
		quoted[i] = "'" + strings.ReplaceAll(text, "'", `'\''`) + "'"
	}
	return strings.Join(quoted, " ")
}
