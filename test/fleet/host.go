package main

import (
	"context"
	"fmt"
	"os"
	"runtime"
	"strings"
	"syscall"
	"time"
)

const (
	// filesPerCluster covers a cluster's listener and the connections to it, for both providers.
	filesPerCluster = 10

	// memoryReserve is the available memory below which a fleet is stopped, before the kernel kills an arbitrary process.
	memoryReserve = 600e6
)

// readMemory returns a field of /proc/meminfo or of a process' status, in bytes.
func readMemory(path, field string) (int64, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return 0, fmt.Errorf("reading %s: %w", field, err)
	}
	_, rest, _ := strings.Cut(string(content), field+":")
	var kibibytes int64
	if _, err := fmt.Sscanf(rest, "%d kB", &kibibytes); err != nil {
		return 0, fmt.Errorf("reading %s in %s: %w", field, path, err)
	}
	return kibibytes * 1024, nil
}

// hardware describes this machine. It omits details that it cannot read.
func hardware() string {
	description := fmt.Sprintf("%d cores", runtime.NumCPU())
	cpus, _ := os.ReadFile("/proc/cpuinfo")
	for line := range strings.Lines(string(cpus)) {
		if name, model, _ := strings.Cut(line, ":"); strings.TrimSpace(name) == "model name" {
			description += " (" + strings.TrimSpace(model) + ")"
			break
		}
	}
	if memory, err := readMemory("/proc/meminfo", "MemTotal"); err == nil {
		description += fmt.Sprintf(", %.0f GB of memory", float64(memory)/1e9)
	}
	return fmt.Sprintf("%s, %s/%s, %s", description, runtime.GOOS, runtime.GOARCH, runtime.Version())
}

// checkFileLimit returns an error if the limit for open files is too low. Go has already raised it to the hard limit.
func checkFileLimit(clusters int) error {
	var limit syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit); err != nil {
		return fmt.Errorf("reading the limit for open files: %w", err)
	}
	if needed := uint64(1000 + clusters*filesPerCluster); limit.Cur < needed {
		return fmt.Errorf("%d clusters need about %d open files, but the limit is %d; raise it with \"ulimit -Hn %d\" as root", clusters, needed, limit.Cur, needed)
	}
	return nil
}

// watchMemory calls relieve whenever the available memory is below memoryReserve, until ctx ends.
func watchMemory(ctx context.Context, relieve func(cause error)) {
	// recoveryTime lets the kernel reclaim the memory of the stopped processes.
	const recoveryTime = 30 * time.Second
	for sleep(ctx, time.Second) == nil {
		if available, err := readMemory("/proc/meminfo", "MemAvailable"); err == nil && available < memoryReserve {
			relieve(fmt.Errorf("stopped because only %d MB of memory were available; use fewer clusters", available/1e6))
			_ = sleep(ctx, recoveryTime)
		}
	}
}
