// Package k3sunit has the shell code that reads K3s' systemd unit. The node tasks and the scripts in the bootstrap data share it.
package k3sunit

import _ "embed" // For the script.

// Functions defines the shell functions unit_property, unit_program, unit_arguments and runs_k3s_directly.
//
//go:embed unit.sh
var Functions string
