package recovery

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/preflight"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

// Options are the command's flags. Each may be empty.
type Options struct {
	Snapshot, BackupFile, Version   string
	EraseHosts, Cancels, NamesHosts bool
}

// Shared has the steps that a recovery shares with a creation. They work with the hosts that UseHosts has last received.
type Shared struct {
	UseHosts   func(access.Hosts)
	ReadBackup func(ctx context.Context, file string) (*files.Blueprint, error)

	Responds func(context.Context) bool
	Diagnose func(context.Context) preflight.Diagnosis

	// Connect writes a missing kubeconfig. Neither it nor ConnectTo sends a request.
	Connect   func(context.Context) (*target.Management, error)
	ConnectTo func(target.Access) (*target.Management, error)

	// Watch runs a step, and interrupts it if waiting cannot help.
	Watch func(ctx context.Context, stage stall.Stage, step func(context.Context) error) error

	// Bootstrap starts the first server. It calls meanwhile at each poll, and ends the error of a failed bootstrap with wayOut.
	Bootstrap func(ctx context.Context, meanwhile func(), wayOut string) error

	Prepare, OpenCluster, Install, HandOver, AddHosts, AwaitCluster func(context.Context) error
}

// Recovery is one command's part in the recovery of a cluster. Call [Recovery.FindSnapshot] first, and [Recovery.Close] at the end.
type Recovery struct {
	Name string
	Options
	Shared
	Files        *files.Directory
	Access       *access.Client
	Reservations *access.Reservations
	Progress     *progress.Printer

	source snapshotSource

	// blueprint is the backup of the attempt. Until [Recovery.Plan] has changed it, it is that of the snapshot.
	blueprint *files.Blueprint
	history   history

	// hosts has the hosts of the command, followed by those that leave. state.Hosts has the same order.
	hosts []*observedHost
	state State

	// client is nil until a step has needed the API.
	client *target.Management

	// started has the hosts on which a cancellation has started K3s, and retired the new names of its backups.
	started, retired []string
}

// maxRepeats limits how often a step is taken in a row, although it reports success.
const maxRepeats = 3

// Check returns the refusal with which [Recovery.Run] would begin, or nil. It changes nothing.
func (r *Recovery) Check() error {
	s := r.state
	if !s.Cancels && s.IsCommitted() {
		s.Attempts = slices.Clone(s.Attempts)
		s.Attempts[0].Phase = Committed
	}
	return r.explain(Next(s).Refusal)
}

// IsCommitted reports whether the observed attempt is past its point of no return.
func (r *Recovery) IsCommitted() bool { return r.state.IsCommitted() }

// Run takes steps until the recovery or its cancellation is complete, except for the backup that ends a recovery.
func (r *Recovery) Run(ctx context.Context) error {
	var last Step
	var repeats int
	for ctx.Err() == nil {
		step := Next(r.state)
		if step.Action == End || step.Action == Refuse {
			return r.explain(step.Refusal)
		}
		if repeats++; step.Action != last.Action || !slices.Equal(step.Hosts, last.Hosts) {
			repeats = 1
		}
		if repeats > maxRepeats {
			return fmt.Errorf("the step %q has no lasting effect on %v. Check what else changes those hosts, and run the same command again",
				actions[step.Action].title, step.Hosts)
		}
		last = step
		if err := r.take(ctx, step); err != nil {
			return err
		}
	}
	return ctx.Err()
}

// take runs a step, and observes its result. It ignores the failure of a step during which a host has gone, because the next plan
// decides what that means.
func (r *Recovery) take(ctx context.Context, step Step) error {
	action := actions[step.Action]
	hosts := r.hostsNamed(step.Hosts)
	r.UseHosts(r.Present())
	var silent string
	var err error
	if action.isLong {
		silent, err = whilePresent(ctx, r.Present(), func(ctx context.Context) error { return action.run(r, ctx, hosts) })
	} else {
		err = action.run(r, ctx, hosts)
	}
	if ctx.Err() != nil {
		return errors.Join(err, ctx.Err())
	}
	hasLostHost := r.refresh(ctx, step.Hosts, silent)
	if err == nil {
		r.state.Done = r.state.Done.With(step.Action)
	}
	if !hasLostHost {
		return err
	}
	r.state = r.state.afterLoss(r.responds(ctx))
	return nil
}

// afterLoss returns the state after a host has gone, which may have taken the cluster with it.
func (s State) afterLoss(responds bool) State {
	s.Cluster.Responds = responds
	s.Done = s.Done.Without(Open)
	return s
}

// explain returns nil for a nil refusal.
func (r *Recovery) explain(refusal *Refusal) error {
	if refusal == nil {
		return nil
	}
	return errors.New(refusal.text(r.commands()))
}

// Close ends the logins to the hosts that the recovery has added or set aside.
func (r *Recovery) Close() {
	for _, h := range r.hosts {
		h.Disconnect()
	}
}

func (r *Recovery) await(ctx context.Context, state string, attempt func() error) error {
	return r.Progress.Await(ctx, r.Name, state, attempt)
}
