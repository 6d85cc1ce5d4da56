package rotation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// reencryptTimeout limits all requests of one re-encryption together, so that a slow cluster cannot occupy a reconcile worker.
const reencryptTimeout = time.Minute

// Step is an idempotent change to the workload cluster. It runs a task, re-encrypts the datastore, or deletes the tasks' Pods.
type Step struct {
	// ID is the key of the step's [Result].
	ID string

	// Task runs on Host if it is not nil. If Last is true, the task's files and Pod are removed once it has ended.
	Task *nodetask.Task
	Host nodetask.Host
	Last bool

	// Reencrypt is the re-encryption to perform, or nil.
	Reencrypt *Reencryption

	// DeletePods is true to delete the Pods of all node tasks.
	DeletePods bool
}

// Reencryption makes K3s encrypt the cluster's keys with a new server token, and store its current agent token.
type Reencryption struct {
	Servers []Server
	Next    *token.Token

	// Previous is used to repair a server whose earlier attempt failed halfway. Nil disables the repair.
	Previous *token.Token
}

// Result is the outcome of a [Step]'s last run. Its State is empty if the step has not run, or if Err is set.
type Result struct {
	nodetask.Status

	// Err says why the step could not be run. Errors counts such runs in a row, and At is the time of the last run.
	Err    error
	Errors int
	At     time.Time
}

// Results holds the results of a rotation's steps by ID. Losing it is safe, because the steps are then repeated.
type Results map[string]Result

// Succeeded reports whether a step's last run succeeded.
func (r Results) Succeeded(step Step) bool { return r[step.ID].State == nodetask.Succeeded }

// Run runs the steps concurrently, and stores their results.
func (r Results) Run(ctx context.Context, cluster workload.Cluster, steps []Step, now time.Time) {
	results := make([]Result, len(steps))
	var group sync.WaitGroup
	for i, step := range steps {
		group.Go(func() {
			var status nodetask.Status
			err := isolation.Recover(ctx, func() (err error) {
				status, err = step.run(ctx, cluster)
				return err
			})
			if results[i] = (Result{Status: status, At: now}); err != nil {
				results[i] = Result{Err: err, At: now}
			}
			results[i].Errors = nodetask.CountErrors(r[step.ID].Errors, status, err)
		})
	}
	group.Wait()
	for i, step := range steps {
		r[step.ID] = results[i]
	}
}

func (s Step) run(ctx context.Context, cluster workload.Cluster) (nodetask.Status, error) {
	succeeded := nodetask.Status{State: nodetask.Succeeded}
	if s.Reencrypt != nil {
		return succeeded, s.Reencrypt.run(ctx, cluster)
	}
	runner, err := cluster.Tasks(ctx)
	if err != nil {
		return nodetask.Status{}, err
	}
	if s.DeletePods {
		return succeeded, runner.DeletePods(ctx)
	}
	status, err := runner.Run(ctx, s.Host, *s.Task)
	running := status.State != nodetask.Succeeded && status.State != nodetask.Failed
	if err != nil || !s.Last || running {
		return status, err
	}
	if cleaned, err := runner.Clean(ctx, s.Host); !cleaned {
		return nodetask.Status{State: nodetask.Running}, err
	}
	return status, nil
}

// run sends the new token to every server. One server would suffice for the datastore, but the others would then label new
// snapshots with the previous token.
func (e *Reencryption) run(ctx context.Context, cluster workload.Cluster) error {
	ctx, cancel := context.WithTimeout(ctx, reencryptTimeout)
	defer cancel()
	errs := send(ctx, cluster, e.Servers, e.Next)
	if slices.ContainsFunc(errs, isServerError) {
		// A server that failed earlier succeeds once a different server has re-encrypted the datastore.
		errs = send(ctx, cluster, e.Servers, e.Next)
	}
	if e.Previous != nil && !slices.ContainsFunc(errs, func(err error) bool { return !isServerError(err) }) {
		// K3s writes the new token to its password file before it changes the datastore, and reads the old token from that file.
		// After a failure between the two writes, every retry fails. Sending the previous token resets the file, even if the
		// request fails.
		send(ctx, cluster, e.Servers[:1], e.Previous)
		errs = send(ctx, cluster, e.Servers, e.Next)
	}
	return cmp.Or(errs...)
}

// send requests a token rotation from each server in turn, and returns one error or nil for each.
func send(ctx context.Context, cluster workload.Cluster, servers []Server, to *token.Token) []error {
	errs := make([]error, len(servers))
	for i, server := range servers {
		client, err := cluster.Server(server.Address)
		if err == nil {
			err = client.RotateToken(ctx, to.Server)
			client.Close()
		}
		if err != nil {
			errs[i] = fmt.Errorf("on Machine %s: %w", server.Name, err)
		}
	}
	return errs
}

func isServerError(err error) bool {
	status, ok := errors.AsType[*k3s.StatusError](err)
	return ok && status.Code == http.StatusInternalServerError
}
