package inplace

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"time"

	"github.com/capk3s/capk3s/bootstrap/rendered"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/updatetask"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Action is an idempotent request to the host.
type Action string

const (
	// Stage prepares the update.
	Stage Action = "Stage"

	// Switch starts the switch to the staged files, unless it has started already.
	Switch Action = "Switch"

	// Poll returns the state of the switch, and never starts it.
	Poll Action = "Poll"

	// Inspect replaces the task Pod, and reads a server's certificates through the new one.
	Inspect Action = "Inspect"

	// Finish removes the files of the update, and the task Pod.
	Finish Action = "Finish"
)

// certificateFiles lists server certificates that K3s renews only when it starts, relative to its data directory.
var certificateFiles = []string{"server/tls/client-admin.crt", "server/tls/serving-kube-apiserver.crt"}

// Result is the outcome of an action. Losing it is safe, because the action is then repeated.
type Result struct {
	// Status is zero if Err is set.
	nodetask.Status

	// Err says why the action could not be run. Errors counts such runs in a row, and At is the time of the last run.
	Err    error
	Errors int
	At     time.Time

	// CertificatesExpiry is set by Inspect. It is zero for a worker, or if the certificates cannot be parsed.
	CertificatesExpiry time.Time

	// id, phase and since identify the visit to a phase in which the action ran.
	id    string
	phase Phase
	since time.Time

	// podDeleted is true once Inspect has deleted the Pod that predates the restart.
	podDeleted bool
}

func (r Result) belongsTo(record Record) bool {
	return r.id == record.ID && r.phase == record.Phase && r.since.Equal(record.Since.Time)
}

func (r Result) ended() bool { return r.State == nodetask.Succeeded || r.State == nodetask.Failed }

// Executor runs actions on one host.
type Executor struct {
	// Runner returns the task runner of the host's cluster.
	Runner func(context.Context) (nodetask.Runner, error)

	// Host must name the image of the record's Version.
	Host nodetask.Host

	// Files returns the files to change, given the host's config.yaml and those of Paths that exist. It is called only if the record
	// has settings, and never for a worker, because settings can contain the servers' secrets.
	Files func(ctx context.Context, host map[string][]byte) ([]rendered.File, error)
	Paths []string
}

// Run runs an action for a saved record. last is the result of the previous call, or zero.
func (e Executor) Run(ctx context.Context, record Record, action Action, last Result, now time.Time) Result {
	if !last.belongsTo(record) {
		last = Result{}
	}
	result := Result{At: now, id: record.ID, phase: record.Phase, since: record.Since.Time, podDeleted: last.podDeleted}
	runner, err := e.Runner(ctx)
	if err == nil {
		result.Status, err = e.run(ctx, runner, record, action, &result)
	}
	result.Errors = nodetask.CountErrors(last.Errors, result.Status, err)
	if err != nil {
		result.Status, result.Err = nodetask.Status{}, err
	}
	return result
}

var pending = nodetask.Status{State: nodetask.Pending}

func (e Executor) run(ctx context.Context, runner nodetask.Runner, r Record, action Action, result *Result) (nodetask.Status, error) {
	update := updatetask.Update{ID: r.ID, Agent: e.Host.Worker, Node: e.Host.Node, Version: r.Version, Timeout: r.timeout(), Rewind: r.Rewind}
	switch action {
	case Stage:
		if r.Settings != nil && !e.Host.Worker {
			var err error
			if update.Files, err = e.files(ctx, runner); update.Files == nil {
				return pending, err
			}
		}
		return runner.Run(ctx, e.Host, updatetask.Stage(update))
	case Switch:
		return runner.Run(ctx, e.Host, updatetask.Switch(update))
	case Poll:
		return runner.Status(ctx, e.Host, updatetask.SwitchID(r.ID))
	case Inspect:
		return e.inspect(ctx, runner, result)
	case Finish:
		return e.finish(ctx, runner, r)
	}
	return nodetask.Status{}, fmt.Errorf("unknown action %q", action)
}

func (e Executor) finish(ctx context.Context, runner nodetask.Runner, r Record) (nodetask.Status, error) {
	status, err := runner.Run(ctx, e.Host, updatetask.Finish(r.ID))
	if err != nil || !(Result{Status: status}).ended() {
		return status, err
	}
	if cleaned, err := runner.Clean(ctx, e.Host); !cleaned {
		return pending, err
	}
	stopsRollout := r.Failure != Status{} && r.RetryAt().IsZero()
	if stopsRollout && !e.Host.Worker {
		// The next server may have a Pod that pulls its task image, and no update follows that would delete it.
		return status, runner.DeletePods(ctx)
	}
	return status, nil
}

// files returns the files to stage, or nil if the host's config.yaml has not been read yet.
func (e Executor) files(ctx context.Context, runner nodetask.Runner) ([]updatetask.File, error) {
	read, done, err := runner.Read(ctx, e.Host, append([]string{k3s.ConfigPath}, e.Paths...)...)
	if !done {
		return nil, err
	}
	if read[k3s.ConfigPath] == nil {
		return nil, errors.New("the host has no " + k3s.ConfigPath + ", so its settings cannot be changed. Replace the Machine")
	}
	changed, err := e.Files(ctx, read)
	if err != nil {
		return nil, err
	}
	files := make([]updatetask.File, 0, len(changed))
	for _, file := range changed {
		files = append(files, updatetask.File{
			Path: file.Path, Content: file.Content, Mode: file.Mode, Remove: file.Content == nil, Previous: read[file.Path], Pod: file.Pod,
		})
	}
	return files, nil
}

func (e Executor) inspect(ctx context.Context, runner nodetask.Runner, result *Result) (_ nodetask.Status, err error) {
	if !result.podDeleted {
		if result.podDeleted, err = runner.Clean(ctx, e.Host); !result.podDeleted {
			return pending, err
		}
	}
	var paths []string
	for _, file := range certificateFiles {
		paths = append(paths, path.Join(k3s.Config{"data-dir": e.Host.DataDir}.DataDir(), file))
	}
	read, done, err := runner.Read(ctx, e.Host, paths...)
	if !done {
		return pending, err
	}
	result.CertificatesExpiry = certs.BundleExpiry(slices.Concat(slices.Collect(maps.Values(read))...))
	return nodetask.Status{State: nodetask.Succeeded}, nil
}
