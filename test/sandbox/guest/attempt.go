//go:build linux

package guest

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"time"
)

// attempt starts the service once, finishes the job when it is up, and returns
// when its main process has ended: nil for a clean exit.
func (s *service) attempt(ctx context.Context, attempt *job) error {
	unit := s.loaded()
	env, err := unit.environ()
	if err != nil {
		return s.failed(err)
	}
	s.update(func(st *State) {
		st.Active, st.Sub, st.Result = "activating", "start-pre", "success"
		st.ExitCode, st.ExitStatus = 0, 0
	})
	if err := s.runCommands(ctx, "start-pre", unit.StartPre, env); err != nil {
		return s.failed(err)
	}
	if unit.Type != "oneshot" {
		return s.runMain(ctx, attempt, env)
	}
	if err := s.runCommands(ctx, "start", unit.Start, env); err != nil {
		return s.failed(err)
	}
	if err := s.runCommands(ctx, "start-post", unit.StartPost, env); err != nil {
		return s.failed(err)
	}
	return nil
}

// runCommands runs commands in order, in the given sub-state, until one fails.
func (s *service) runCommands(ctx context.Context, sub string, commands []Command, env map[string]string) error {
	for _, command := range commands {
		s.update(func(st *State) { st.Sub = sub })
		if err := s.wait(ctx, s.command(command, env)); err != nil && !command.MayFail {
			return err
		}
	}
	return nil
}

// runMain runs the main process. The service is active once that process has started or notified, and ExecStartPost has succeeded.
func (s *service) runMain(ctx context.Context, attempt *job, env map[string]string) error {
	unit := s.loaded()
	s.update(func(st *State) { st.Sub = "start" })
	if len(unit.Start) != 1 {
		return s.failed(fmt.Errorf("%s has %d commands, want one", unit.Name, len(unit.Start)))
	}
	var socket *net.UnixConn
	if unit.Type == "notify" {
		path := filepath.Join(s.notifyDir, unit.Name)
		var err error
		if socket, err = listenNotify(path); err != nil {
			return s.failed(err)
		}
		env["NOTIFY_SOCKET"] = path
	}

	mainCtx, stopMain := context.WithCancel(ctx)
	defer stopMain()
	var postErr error
	up := sync.OnceFunc(func() {
		if postErr = s.runCommands(ctx, "start-post", s.loaded().StartPost, env); postErr != nil {
			stopMain()
		} else if ctx.Err() == nil && s.current().MainPID != 0 {
			s.update(func(st *State) { st.Active, st.Sub = "active", "running" })
			attempt.finish(nil)
		}
	})
	var listener sync.WaitGroup
	cmd := s.command(unit.Start[0], env)
	err := s.waitStarted(mainCtx, cmd, func() {
		s.update(func(st *State) { st.MainPID, st.MainStarted = cmd.Process.Pid, time.Now() })
		if socket == nil {
			up()
			return
		}
		listener.Go(func() { awaitReady(socket, cmd.Process.Pid, up) })
	})
	if cmd.Process != nil && s.loaded().KillMode != "process" {
		s.signal(cmd, syscall.SIGTERM) // Its children end with it.
	}
	s.update(func(st *State) {
		st.MainPID = 0
		st.ExitCode, st.ExitStatus = mainExit(cmd.ProcessState)
	})
	if socket != nil {
		socket.Close()
		listener.Wait()
	}

	switch {
	case postErr != nil:
		return s.failed(postErr)
	case err != nil:
		return s.failed(err)
	case s.current().Active != "active":
		s.update(func(st *State) { st.Result = "protocol" })
		return errProtocol
	}
	return nil
}

// mainExit returns the ExitCode and the ExitStatus of a main process. process is nil if the program could not be executed.
func mainExit(process *os.ProcessState) (code, status int) {
	const cannotExecute = 203 // EXIT_EXEC of systemd.exec(5)
	if process == nil {
		return exited, cannotExecute
	}
	if wait, _ := process.Sys().(syscall.WaitStatus); wait.Signaled() {
		return killed, int(wait.Signal())
	}
	return exited, process.ExitCode()
}
