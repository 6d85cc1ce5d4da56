package datastore

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"syscall"
	"time"

	"github.com/capk3s/capk3s/test/k3s/internal/config"
)

// kine is a child process, although K3s links it: its drivers would more than double the emulator's build.
type kine struct {
	socket string
	exited chan struct{}
	// err is set before exited is closed.
	err error
}

// kineBinary finds kine beside this program, or in PATH.
func kineBinary() (string, error) {
	if self, err := os.Executable(); err == nil {
		if beside, err := exec.LookPath(filepath.Join(filepath.Dir(self), "kine")); err == nil {
			return beside, nil
		}
	}
	path, err := exec.LookPath("kine")
	if err != nil {
		return "", fmt.Errorf(`%w: run "make kine"`, err)
	}
	return path, nil
}

// startKine returns when kine accepts connections. It stops kine when the context ends.
func startKine(ctx context.Context, server *config.Server, serverDir string) (*kine, error) {
	binary, err := kineBinary()
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(serverDir, 0o700); err != nil {
		return nil, err
	}
	k := &kine{socket: filepath.Join(serverDir, "kine.sock"), exited: make(chan struct{})}
	cmd := exec.CommandContext(ctx, binary, "--listen-address=unix://"+k.socket, "--metrics-bind-address=0", "--log-format=json",
		"--compact-interval=5m", "--ca-file="+server.DatastoreCAFile, "--cert-file="+server.DatastoreCertFile,
		"--key-file="+server.DatastoreKeyFile)
	// The default SQLite file is relative to this directory. The endpoint is no argument, because it can have a password.
	cmd.Dir = serverDir
	cmd.Env = append(os.Environ(), "KINE_ENDPOINT="+server.DatastoreEndpoint)
	cmd.Stderr = os.Stderr
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	go func() {
		// The kernel sends Pdeathsig when the thread that started the child ends.
		runtime.LockOSThread()
		defer close(k.exited)
		k.err = cmd.Run()
	}()
	return k, k.awaitSocket(ctx)
}

func (k *kine) awaitSocket(ctx context.Context) error {
	for {
		if connection, err := (&net.Dialer{}).DialContext(ctx, "unix", k.socket); err == nil {
			return connection.Close()
		}
		select {
		case <-k.exited:
			return errors.Join(errors.New("kine exited; its log has the cause"), k.err)
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(20 * time.Millisecond):
		}
	}
}
