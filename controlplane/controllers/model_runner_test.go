package controllers

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/capk3s/capk3s/internal/nodetask"
)

// modelRunner implements [nodetask.Runner], following internal/nodetask. A token rotation calls it concurrently for different hosts,
// so a call changes only its own server. An in-place update makes one call at a time.
type modelRunner struct{ m *model }

func (w modelWorkload) Tasks(context.Context) (nodetask.Runner, error) {
	return modelRunner(w), w.reach()
}

// exec reaches a host through its Pod, which it creates if needed. It returns no server while the Pod is starting.
func (r modelRunner) exec(host nodetask.Host) (*modelServer, error) {
	m, s := r.m, r.m.server(host.Node)
	switch {
	case s == nil || s.node == nil:
		return nil, fmt.Errorf("the Node %s does not exist", host.Node)
	case s.link.failsRequest():
		return nil, errNoConnection
	case s.host.podImage != host.Image:
		s.host.podImage = host.Image
		return nil, s.link.wrote("creates the task Pod on " + s.name)
	case !m.runsAPIServer(s) || m.now.Before(s.kubeletBackAt):
		return nil, nil
	case m.now.Before(s.host.podsFailUntil):
		s.host.podImage = ""
		return nil, errors.New("the task Pod cannot start")
	}
	return s, nil
}

// status returns the state of the task on a host.
func (modelRunner) status(s *modelServer) (nodetask.Status, error) {
	task := s.host.task
	if task.update == nil {
		return task.status, nil
	}
	return task.status, s.link.read(fmt.Sprintf("sees task %s on %s as %s", task.kind, s.name, task.status.State))
}

func (r modelRunner) Run(_ context.Context, host nodetask.Host, task nodetask.Task) (nodetask.Status, error) {
	if strings.HasPrefix(task.ID, stopTask.ID) {
		return r.m.requestStop(r.m.server(host.Node)), nil
	}
	s, err := r.exec(host)
	if s == nil {
		return nodetask.Status{State: nodetask.Pending}, err
	}
	switch h := &s.host; {
	case h.unsupported == nodetask.UnsupportedHostReason:
		h.podImage = ""
		return nodetask.Status{State: nodetask.Failed, Reason: h.unsupported, Message: "The host has no systemd"}, nil
	case h.task != nil && h.task.id == task.ID:
		return r.status(s)
	case h.task != nil && h.task.status.State == nodetask.Running:
		return nodetask.Status{State: nodetask.Pending}, nil
	}
	started := &modelTask{
		id: task.ID, kind: taskKinds[string(task.Script)], previous: candidateOf(task, "previous"), next: candidateOf(task, "next"),
		status: nodetask.Status{State: nodetask.Running},
	}
	switch started.kind {
	case restartTask:
		started.unsafe = r.m.whyNotRestart(s)
	case stageUpdateTask, finishUpdateTask:
		started.update = r.m.newUpdateTask(s, task)
	case switchTask:
		started.update = r.m.newUpdateTask(s, task)
		r.m.checkSwitch(s, started.update)
	default:
	}
	s.host.task = started
	return started.status, s.link.wrote(fmt.Sprintf("starts task %s on %s", started.kind, s.name))
}

func (r modelRunner) Status(_ context.Context, host nodetask.Host, id string) (nodetask.Status, error) {
	s, err := r.exec(host)
	switch {
	case s == nil:
		return nodetask.Status{State: nodetask.Pending}, err
	case s.host.task == nil || s.host.task.id != id:
		return nodetask.Status{State: nodetask.Absent}, s.link.read("misses its task on " + s.name)
	}
	return r.status(s)
}

func (r modelRunner) Read(_ context.Context, host nodetask.Host, paths ...string) (map[string][]byte, bool, error) {
	s, err := r.exec(host)
	if s == nil {
		return nil, false, err
	}
	if err := s.link.read(fmt.Sprintf("reads %v on %s", paths, s.name)); err != nil {
		return nil, false, err
	}
	files := map[string][]byte{}
	for _, path := range paths {
		if content := s.readFile(path); content != nil {
			files[path] = content
		}
	}
	return files, true, nil
}

func (r modelRunner) Clean(_ context.Context, host nodetask.Host) (bool, error) {
	s, err := r.exec(host)
	if s == nil || s.host.task != nil && s.host.task.status.State == nodetask.Running {
		return false, err
	}
	s.host.task, s.host.podImage = nil, ""
	err = s.link.wrote("removes the task and its Pod from " + s.name)
	return err == nil, err
}

func (r modelRunner) DeletePods(context.Context) error {
	link := &r.m.link
	if link.failsRequest() {
		return errNoConnection
	}
	for _, s := range r.m.servers {
		s.host.podImage = ""
	}
	return link.wrote("deletes all task Pods")
}
