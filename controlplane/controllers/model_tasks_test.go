package controllers

import (
	"slices"
	"time"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/tokentask"
	"github.com/capk3s/capk3s/internal/nodetask/updatetask"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// This file models a server's host during a token rotation. It follows the scripts in internal/nodetask/tokentask.

// configCandidate is the name of the tokens in config.yaml. Every other candidate is named by its hash.
const configCandidate = ""

// modelHost holds the node task and the token selector of one server.
type modelHost struct {
	// podImage is the image of the task Pod, or empty if there is no Pod.
	podImage string
	task     *modelTask

	// bootsAt is when the host runs again after a power cut.
	bootsAt time.Time

	// podsFailUntil is the time until which the task Pod cannot start, for example because its image cannot be pulled.
	podsFailUntil time.Time
	// unsupported is the reason with which the host refuses to take part in a rotation, or empty.
	unsupported string

	// candidates are the staged tokens, most recent first. The selector is installed if there are any.
	candidates []tokenCandidate
	// current is the candidate in the override file, which takes precedence over config.yaml.
	current tokenCandidate
	// requested is the candidate for the next start, and attempts are those that were tried since K3s was last ready.
	requested string
	attempts  []string
	// addedBackdating reports whether a task installed the backdating.
	addedBackdating bool
}

type tokenCandidate struct {
	name   string
	tokens token.Token
}

func (h *modelHost) staged(name string) (tokenCandidate, bool) {
	i := slices.IndexFunc(h.candidates, func(c tokenCandidate) bool { return c.name == name })
	if i < 0 {
		return tokenCandidate{}, false
	}
	return h.candidates[i], true
}

// firstExcept returns the most recent candidate that is not among names.
func (h *modelHost) firstExcept(names ...string) (tokenCandidate, bool) {
	for _, c := range h.candidates {
		if !slices.Contains(names, c.name) {
			return c, true
		}
	}
	return tokenCandidate{}, !slices.Contains(names, configCandidate)
}

// selectCandidate is selector.sh. It keeps the current candidate unless the previous start failed or a task requests a different one.
func (h *modelHost) selectCandidate() {
	choice := h.current
	if requested, found := h.staged(h.requested); found {
		choice, h.attempts = requested, nil
	} else if len(h.attempts) > 0 {
		if choice, found = h.firstExcept(append(h.attempts, h.current.name)...); !found {
			choice, _ = h.firstExcept(h.current.name)
			h.attempts = nil
		}
	}
	h.current, h.requested, h.attempts = choice, "", append(h.attempts, choice.name)
}

func (h *modelHost) removeSelector() {
	h.candidates, h.current, h.requested, h.attempts, h.addedBackdating = nil, tokenCandidate{}, "", nil, false
}

// prepareStart runs the ExecStartPre commands of the K3s unit, and returns the tokens with which K3s starts.
func (m *model) prepareStart(s *modelServer) token.Token {
	if s.tokens.backdates {
		s.tokens.passwd.modified = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)
	}
	if len(s.host.candidates) > 0 {
		s.host.selectCandidate()
	}
	if s.host.current.name == configCandidate {
		return s.tokens.configured
	}
	return s.host.current.tokens
}

// taskKind identifies one of the scripts of the packages tokentask and updatetask.
type taskKind string

const (
	stageTask   taskKind = "stage"
	restartTask taskKind = "restart"
	finishTask  taskKind = "finish"
	unstageTask taskKind = "unstage"

	stageUpdateTask  taskKind = "stage-update"
	switchTask       taskKind = "switch"
	finishUpdateTask taskKind = "finish-update"
)

var taskKinds = map[string]taskKind{
	string(tokentask.Stage("", tokentask.Pair{}, tokentask.Pair{}).Script):   stageTask,
	string(tokentask.Restart("", tokentask.Pair{}).Script):                   restartTask,
	string(tokentask.Finish("", tokentask.Pair{}).Script):                    finishTask,
	string(tokentask.Unstage("", tokentask.Pair{}, tokentask.Pair{}).Script): unstageTask,

	string(updatetask.Stage(updatetask.Update{}).Script):  stageUpdateTask,
	string(updatetask.Switch(updatetask.Update{}).Script): switchTask,
	string(updatetask.Finish("").Script):                  finishUpdateTask,
}

// modelTask is a task on a host.
type modelTask struct {
	id             string
	kind           taskKind
	previous, next tokenCandidate
	status         nodetask.Status

	// restarted reports whether the script has restarted K3s since the host booted.
	restarted bool
	// unsafe is the invariant that a restart would violate, given the state of the cluster when the task was started.
	unsafe string

	// update is nil unless the task belongs to an in-place update.
	update *updateTask
}

func candidateOf(task nodetask.Task, role string) tokenCandidate {
	if task.Inputs[role+"-hash"] == nil {
		return tokenCandidate{}
	}
	_, _, password, err := k3s.ParseToken(string(task.Inputs[role+"-server"]))
	utilruntime.Must(err)
	return tokenCandidate{name: string(task.Inputs[role+"-hash"]), tokens: token.Token{Server: password, Agent: string(task.Inputs[role+"-agent"])}}
}

// stepTask advances the task on a host. A task needs neither its Pod nor the operator.
func (m *model) stepTask(s *modelServer) {
	task := s.host.task
	if task == nil || task.update != nil || task.status.State != nodetask.Running || !m.runs(s) || task.kind != stageTask && !s.isReady() {
		return
	}
	var failure string
	switch task.kind {
	case stageTask:
		failure = s.stage(task)
	case finishTask:
		failure = s.finish(task)
	case unstageTask:
		failure = s.unstage(task)
	case restartTask:
		switch _, staged := s.host.staged(task.next.name); {
		case !staged:
			failure = tokentask.NotStagedReason
		case s.host.current.name == task.next.name:
		case task.restarted:
			failure = tokentask.FellBackReason
		default:
			m.logf("the task restarts K3s on %s", s.name)
			if task.unsafe != "" {
				m.fail(task.unsafe)
			}
			task.restarted, s.host.requested = true, task.next.name
			s.restart(m.now.Add(10*time.Second + m.within(time.Minute)))
			return
		}
	}
	m.endTask(s, failure)
}

// endTask writes the result of the task on a host. failure is the reason, or empty if the task has succeeded.
func (m *model) endTask(s *modelServer, failure string) {
	task := s.host.task
	task.status = nodetask.Status{State: nodetask.Succeeded}
	if failure != "" {
		task.status = nodetask.Status{State: nodetask.Failed, Reason: failure, Message: failure}
	}
	m.logf("task %s on %s: %s %s", task.kind, s.name, task.status.State, failure)
}

// stage is stage.sh. Like finish and unstage, it returns the reason for its failure, or "".
func (s *modelServer) stage(task *modelTask) string {
	h := &s.host
	if h.unsupported != "" {
		return h.unsupported
	}
	earlier := slices.DeleteFunc(h.candidates, func(c tokenCandidate) bool { return c.name == task.next.name || c.name == task.previous.name })
	h.candidates = append([]tokenCandidate{task.next, task.previous}, earlier...)
	h.addedBackdating, s.tokens.backdates = h.addedBackdating || !s.tokens.backdates, true
	return ""
}

func (s *modelServer) finish(task *modelTask) string {
	h := &s.host
	switch _, staged := h.staged(task.next.name); {
	case len(h.candidates) == 0:
	case h.current.name == task.next.name:
		s.tokens.configured = task.next.tokens
		h.removeSelector()
	case !staged:
		return tokentask.NotStagedReason
	default:
		return tokentask.FellBackReason
	}
	return ""
}

func (s *modelServer) unstage(task *modelTask) string {
	h := &s.host
	switch {
	case len(h.candidates) == 0:
		return ""
	case h.current.name == task.next.name || s.tokens.passwd.server == task.next.tokens.Server:
		return tokentask.InUseReason
	}
	h.candidates = slices.DeleteFunc(h.candidates, func(c tokenCandidate) bool { return c.name == task.next.name })
	if h.current.name == configCandidate && !slices.ContainsFunc(h.candidates, func(c tokenCandidate) bool { return c.name != task.previous.name }) {
		s.tokens.backdates = s.tokens.backdates && !h.addedBackdating
		h.removeSelector()
	}
	return ""
}
