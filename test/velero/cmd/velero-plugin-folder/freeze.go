package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const (
	freezeTimeout  = 30 * time.Second
	freezeInterval = 10 * time.Millisecond
)

// freeze stops the selected processes, and returns when none of their threads runs. The caller must call thaw, also after an
// error. It uses signals, because containers have no cgroups here.
func freeze(selected func(pid int) bool) (thaw func(), err error) {
	frozen := map[int]bool{}
	thaw = func() {
		for pid := range frozen {
			_ = syscall.Kill(pid, syscall.SIGCONT) // This fails only if the process has ended.
		}
	}
	// A process can fork before it stops, so the search is repeated until it finds nothing new.
	for deadline := time.Now().Add(freezeTimeout); time.Now().Before(deadline); time.Sleep(freezeInterval) {
		entries, err := os.ReadDir("/proc")
		if err != nil {
			return thaw, err
		}
		settled := true
		for _, entry := range entries {
			pid, err := strconv.Atoi(entry.Name())
			if err != nil || !selected(pid) || frozen[pid] && isStopped(pid) {
				continue
			}
			settled, frozen[pid] = false, true
			_ = syscall.Kill(pid, syscall.SIGSTOP)
		}
		if settled {
			return thaw, nil
		}
	}
	return thaw, errors.New("a process did not stop")
}

// isStopped reports whether no thread of a process can write. A thread that waits in vfork for a stopped child cannot.
func isStopped(pid int) bool {
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*", pid))
	for _, thread := range threads {
		stat, err := os.ReadFile(thread + "/stat")
		if err != nil {
			continue // The thread has ended.
		}
		// The state follows the command, which is in parentheses.
		state := stat[bytes.LastIndexByte(stat, ')')+2]
		waitingIn, _ := os.ReadFile(thread + "/wchan")
		if state != 'T' && state != 'Z' && string(waitingIn) != "kernel_clone" {
			return false
		}
	}
	return true
}

// mountsVolume reports whether a process is in a container that mounts a volume. The node's own mounts do not count.
func mountsVolume(pid int, volumeID string) bool {
	mounts, _ := os.ReadFile(fmt.Sprintf("/proc/%d/mountinfo", pid)) // A process that has ended has no mounts.
	for line := range strings.Lines(string(mounts)) {
		// The fourth field is the mounted directory, and the fifth is the mount point.
		fields := strings.Fields(line)
		if len(fields) > 4 && filepath.Base(fields[3]) == volumeID && !strings.HasPrefix(fields[4], "/var/lib/kubelet/") {
			return true
		}
	}
	return false
}
