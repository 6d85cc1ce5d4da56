//go:build unix

package openssh

import (
	"os"
	"os/exec"
	"syscall"

	"golang.org/x/sys/unix"
)

const hasControlSockets = true

// detach starts a command without a controlling terminal.
func detach(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} }

// OpenTerminal returns the process' terminal, or nil if it has none. It also returns nil in the background, where a prompt would stop
// the process.
func OpenTerminal() *os.File {
	terminal, err := os.OpenFile("/dev/tty", os.O_WRONLY, 0)
	if err != nil {
		return nil
	}
	foreground, err := unix.IoctlGetInt(int(terminal.Fd()), unix.TIOCGPGRP)
	if own, _ := unix.Getpgid(0); err != nil || foreground != own {
		_ = terminal.Close()
		return nil
	}
	return terminal
}
