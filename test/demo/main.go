//go:build linux

// Command demo demonstrates the operator. In an isolated environment it sets up a management cluster and creates a K3s cluster with three
// servers and two workers. It then scales the control plane down, restarts it, scales it up again, and deletes the cluster.
//
//	demo         run the demo; with KEEP=1 the cluster keeps running
//	demo hosted  create, upgrade and delete a cluster with a hosted control plane instead
//	demo shell   open a shell in the environment of a running demo
//	demo down    stop a running demo
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"

	"github.com/go-logr/logr"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/programs"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "demo:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	cache, err := programs.CacheDir()
	if err != nil {
		return err
	}
	pidFile, logs := filepath.Join(cache, "demo", "pid"), filepath.Join(cache, "demo", "logs")
	switch {
	case len(args) == 0:
		return demonstrate(pidFile, logs, (*demo).tourMachines)
	case len(args) == 1 && args[0] == "hosted":
		if err := os.Setenv(environment.HostedVariable, "true"); err != nil {
			return fmt.Errorf("enabling the feature gate: %w", err)
		}
		return demonstrate(pidFile, logs, (*demo).tourHosted)
	case len(args) == 1 && args[0] == "shell":
		return shell(pidFile)
	case len(args) == 1 && args[0] == "down":
		err := environment.End(pidFile)
		if errors.Is(err, environment.ErrNotRunning) {
			return errors.New("no demo is running")
		}
		return err
	}
	return errors.New("usage: demo [hosted | shell | down]")
}

// demonstrate runs a tour in an isolated environment. The logs are kept until the next run.
func demonstrate(pidFile, logs string, steps tour) error {
	ctrl.SetLogger(logr.Discard())
	if os.Getenv("CAPK3S_LOGS") == "" {
		if err := os.Setenv("CAPK3S_LOGS", logs); err != nil {
			return fmt.Errorf("setting the log directory: %w", err)
		}
	}
	w := environment.Enter(environment.PIDFile(pidFile))
	if w.LogDir == logs {
		if err := os.RemoveAll(logs); err != nil {
			return fmt.Errorf("removing the logs of the last demo: %w", err)
		}
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	d := &demo{report: newReport(os.Stdout), env: w, keep: os.Getenv("KEEP") != "" && os.Getenv("KEEP") != "0"}
	if err := d.run(ctx, steps); err != nil {
		if ctx.Err() != nil {
			return errors.New("interrupted; all processes were stopped")
		}
		return fmt.Errorf("%w\nThe logs of all processes and machines are in %s", err, w.LogDir)
	}
	return nil
}
