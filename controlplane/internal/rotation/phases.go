package rotation

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/capk3s/capk3s/internal/backoff"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/tokentask"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

const (
	// cancelTimeout limits how long a cancellation tries to reach the servers. A server that keeps the unused token still works.
	cancelTimeout = 2 * time.Minute

	// maxErrorDelay is the longest delay after a step could not be run.
	maxErrorDelay = 2 * time.Minute
)

var (
	errorBackoff = backoff.Policy{First: 4 * time.Second, Limit: maxErrorDelay, Factor: 2}

	// failureBackoff applies after a task has failed. Its limit is long because each attempt may restart a server.
	failureBackoff = backoff.Policy{First: 4 * time.Second, Limit: time.Hour, Factor: 2}
)

// planStaging ends at the point of no return. In the reconcile that passes it, each server has accepted the recorded tokens and
// rejected wrong ones, so the later phases can recognize both results.
func (p *planner) planStaging() {
	if p.waitForServers() || !p.stage() || p.waitFor(p.Unknown, p.Joining) || p.waitForPreviousToken() {
		return
	}
	p.enter(reencrypting, "")
}

// planReencrypting confirms the staging again before it changes the datastore. The record alone is no proof, because it may come
// from a backup of the management cluster.
func (p *planner) planReencrypting() {
	if p.waitForServers() || p.waitFor(p.Unknown) || !p.stage() {
		return
	}
	step := Step{ID: p.Record.stepID("reencrypt"), Reencrypt: &Reencryption{Servers: p.participants(), Next: p.next, Previous: p.previous}}
	if p.await(step, "K3s to re-encrypt the cluster's keys") {
		p.enter(restarting, "")
	}
}

// stage plans to enable every server to start with either token, and reports whether all have confirmed that.
func (p *planner) stage() bool {
	task := tokentask.Stage(p.Record.stepID("stage"), p.pair(cmp.Or(p.previous, p.next)), p.pair(p.next))
	done := true
	for _, server := range p.participants() {
		step := taskStep(server, task)
		result := p.Results[step.ID]
		unsupported := result.Reason == nodetask.UnsupportedHostReason || result.Reason == tokentask.UnsupportedConfigReason
		switch {
		case result.State != nodetask.Failed:
			done = p.await(step, "Machine "+server.Name+" to store the new tokens") && done
		case p.Record.Phase == staging && unsupported:
			p.Record.Unsupported = true
			p.plan = Plan{}
			p.enter(canceling, fmt.Sprintf("The tokens cannot be rotated on Machine %s: %s", server.Name, result.Message))
			return false
		default:
			p.fail(server, result)
			return false
		}
	}
	return done
}

// planRestarting restarts one server at a time, and then stores the agent token.
func (p *planner) planRestarting() {
	r := &p.Record
	servers := p.participants()
	i := slices.IndexFunc(servers, func(s Server) bool { return s.Name == r.Restarting && p.needsRestart(s) })
	if i < 0 {
		r.Restarting = ""
		if p.waitForServers() {
			return
		}
		if i = slices.IndexFunc(servers, p.needsRestart); i < 0 {
			p.planCommitting()
			return
		}
	}
	p.planRestart(servers[i])
}

// needsRestart reports whether the restart task must run on a server. At first it depends only on the tokens that the server
// accepts, so a server that has rebooted by itself is skipped.
//
// After a failure, the task runs on every server. One that has been cleaned up or has joined since then takes the new tokens from
// its configuration, and cannot be cleaned up again until its selector has chosen them. The task does not restart a server
// whose selector has already chosen the new tokens.
func (p *planner) needsRestart(server Server) bool {
	if !server.UsesNext {
		return true
	}
	return p.Record.Failures > 0 && !p.Results.Succeeded(p.restartStep(server))
}

func (p *planner) restartStep(server Server) Step {
	return taskStep(server, tokentask.Restart(p.Record.stepID("restart"), p.pair(p.next)))
}

func (p *planner) planRestart(server Server) {
	step := p.restartStep(server)
	awaited := "Machine " + server.Name + " to restart K3s"
	if server.Err != nil && !server.Unrecognized && p.Now.Sub(p.Record.Since.Time) < maxErrorDelay {
		p.wait("Waiting for %s", awaited)
		return
	}
	if p.waitForServers() {
		return
	}
	switch result := p.Results[step.ID]; {
	case result.State == nodetask.Failed:
		p.fail(server, result)
	case result.State == nodetask.Succeeded && p.Now.Sub(result.At) > maxErrorDelay:
		p.fail(server, Result{Message: "K3s restarted, but does not use the new tokens. Check its configuration"})
	case result.State == nodetask.Succeeded:
		p.wait("Waiting for Machine %s to accept the new tokens", server.Name)
	default:
		if p.waitFor(p.MayRestart(server.Name)) {
			// The recorded name blocks the removal of etcd members, which may be what the restart is waiting for. A task that had
			// started would have stopped K3s by now.
			if p.Now.Sub(p.Record.Since.Time) > maxErrorDelay && p.Now.Sub(result.At) > maxErrorDelay {
				p.Record.Restarting = ""
			}
			return
		}
		if p.Record.Restarting == "" {
			p.enter(restarting, "")
			p.Record.Restarting = server.Name
		}
		p.await(step, awaited)
	}
}

// planCommitting re-encrypts once more, because K3s stores its agent token in the datastore only then.
func (p *planner) planCommitting() {
	p.enter(committing, "")
	if p.await(Step{ID: p.Record.stepID("commit"), Reencrypt: &Reencryption{Servers: p.participants(), Next: p.next}}, "K3s to store the new agent token") {
		p.enter(cleaningUp, "")
	}
}

func (p *planner) planCleaningUp() {
	task := tokentask.Finish(p.Record.stepID("finish"), p.pair(p.next))
	done := true
	for _, server := range p.participants() {
		step := taskStep(server, task)
		step.Last = true
		switch result := p.Results[step.ID]; {
		case result.State == nodetask.Failed:
			p.fail(server, result)
			return
		case result.State != nodetask.Succeeded && server.Err != nil:
			done = !p.waitForServer(server)
		default:
			done = p.await(step, "Machine "+server.Name+" to remove the previous tokens") && done
		}
	}
	if !p.Verified {
		p.wait("Waiting for the servers to accept the token in Secret %s", token.SecretName(p.Cluster))
		return
	}
	if !done {
		return
	}
	if !p.await(p.deletePods(), "the Pods of the node tasks to be deleted") {
		return
	}
	// A failed snapshot does not block the end of the rotation, because older snapshots can still be restored.
	if !p.SnapshotFailed && p.waitFor(p.Snapshot(SnapshotAfter)) {
		return
	}
	p.enter(completed, "")
}

// planCanceling removes the new tokens from each server that can be reached. It goes through the servers in the order of the
// re-encryption, so the first one shows whether that has begun after all. The record may come from a backup.
func (p *planner) planCanceling() {
	if p.next != nil && p.Now.Sub(p.Record.Since.Time) < cancelTimeout {
		if p.Unreachable != nil {
			return
		}
		task := tokentask.Unstage(p.Record.stepID("unstage"), p.pair(cmp.Or(p.previous, p.next)), p.pair(p.next))
		for _, server := range p.Servers {
			step := taskStep(server, task)
			step.Last = true
			result := p.Results[step.ID]
			reachable := server.Err == nil || server.Unrecognized
			ended := result.State == nodetask.Succeeded || result.State == nodetask.Failed
			switch {
			case result.Reason == tokentask.InUseReason:
				p.Record.Unsupported = false
				p.Record.Failures++
				p.enter(reencrypting, "")
				return
			case reachable && result.Err == nil && !ended:
				p.plan.Steps = []Step{step}
				return
			}
		}
	}
	if step := p.deletePods(); p.Unreachable == nil && p.Results[step.ID].At.IsZero() {
		p.plan.Steps = []Step{step}
	} else if p.Record.Unsupported {
		p.enter(refused, p.Record.Message)
	} else {
		p.enter(canceled, p.Record.Message)
	}
}

// fail records a failed task, so that the rotation tries again after a delay. If a server does not run with the new tokens, the
// rotation goes back to the re-encryption, because the datastore may have been rolled back.
func (p *planner) fail(server Server, result Result) {
	phase := p.Record.Phase
	if p.Record.in(restarting, committing) || result.Reason == tokentask.FellBackReason || result.Reason == tokentask.NotStagedReason {
		phase = reencrypting
	}
	p.plan = Plan{}
	p.Record.Failures++
	p.enter(phase, fmt.Sprintf("A node task failed on Machine %s: %s", server.Name, result.Message))
}

// waitAfterFailure reports whether the next attempt after a failed task is not due yet, and then sets the message.
func (p *planner) waitAfterFailure() bool {
	retry := p.Record.Since.Add(failureBackoff.Delay(p.Record.Failures))
	return p.Record.Message != "" && retry.After(p.Now) && p.wait("%s. Retrying at %s", p.Record.Message, text.Time(retry))
}

// await plans a step that has not succeeded yet, unless it is in backoff. It reports whether the step has succeeded.
func (p *planner) await(step Step, awaited string) bool {
	result := p.Results[step.ID]
	switch {
	case result.State == nodetask.Succeeded:
		return true
	case result.Err != nil:
		p.wait("Waiting for %s. The last attempt failed: %v", awaited, result.Err)
		if result.At.Add(errorBackoff.Delay(result.Errors)).After(p.Now) {
			return false
		}
	case result.Message != "":
		p.wait("Waiting for %s: %s", awaited, result.Message)
	default:
		p.wait("Waiting for %s", awaited)
	}
	p.plan.Steps = append(p.plan.Steps, step)
	return false
}

// stepID returns an ID that is unique to a kind of step in this attempt of this rotation.
func (r Record) stepID(kind string) string {
	return fmt.Sprintf("token-%s-%s-%d", kind, r.Next, r.Failures)
}

func (p *planner) deletePods() Step {
	return Step{ID: p.Record.stepID("delete-pods"), DeletePods: true}
}

func taskStep(server Server, task nodetask.Task) Step {
	return Step{ID: task.ID + "/" + server.Name, Task: &task, Host: server.Host}
}

// pair returns a token as it is written into a server's configuration.
func (p *planner) pair(t *token.Token) tokentask.Pair {
	// FullToken fails only without a CA, which the caller reports as Unreachable. The short form would work as well.
	full, _ := k3s.FullToken(p.ServerCA, k3s.ServerUser, t.Server)
	return tokentask.Pair{Hash: t.Hash(), Server: cmp.Or(full, t.Server), Agent: t.Agent}
}
