//go:build !unix

package openssh

import (
	"os"
	"os/exec"
)

// hasControlSockets is false, because OpenSSH for Windows has no ControlMaster.
const hasControlSockets = false

func detach(*exec.Cmd) {}

// OpenTerminal returns nil, because [New] fails on this system.
func OpenTerminal() *os.File { return nil }
