package node

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"

	"github.com/sirupsen/logrus"

	"github.com/capk3s/capk3s/test/k3s/internal/version"
)

const (
	// podsDir holds the real kubelet. It exists only on machines that run pods.
	podsDir = "/var/lib/sandbox/pods"
	// runtimeDir holds containerd, runc, the CNI plugins and BusyBox.
	runtimeDir = podsDir + "/runtime"
)

// runsPods reports whether this machine has a real kubelet and container runtime.
func runsPods() bool {
	_, err := os.Stat(podsDir)
	return err == nil
}

// command returns a command that writes to K3s' log. It inherits no variables, because they include the token, and
// because containerd would report K3s as ready on NOTIFY_SOCKET.
func command(ctx context.Context, path string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, path, args...)
	cmd.Env = []string{"PATH=" + runtimeDir + ":/usr/sbin:/usr/bin:/sbin:/bin", "K3S_VERSION=" + version.Current()}
	cmd.Stdout, cmd.Stderr = os.Stderr, os.Stderr
	return cmd
}

// startComponent starts a process that is part of K3s: it is killed when K3s ends, and K3s ends if it exits.
func startComponent(ctx context.Context, path string, args ...string) error {
	name := filepath.Base(path)
	logrus.Infof("Running %s %s", name, strings.Join(args, " "))
	cmd := command(ctx, path, args...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	started := make(chan error)
	go func() {
		// The kernel sends Pdeathsig when the starting thread ends, so that thread must stay.
		runtime.LockOSThread()
		err := cmd.Start()
		started <- err
		if err != nil {
			return
		}
		if err := cmd.Wait(); ctx.Err() == nil {
			requestShutdown(fmt.Errorf("%s exited: %w", name, err))
		}
	}()
	if err := <-started; err != nil {
		return fmt.Errorf("starting %s: %w", name, err)
	}
	return nil
}

// requestShutdown ends K3s as a signal does, so the exit code is 0. It follows K3s' pkg/signals/signals.go.
func requestShutdown(reason error) {
	logrus.Errorf("Shutdown request received: %q", reason)
	_ = syscall.Kill(os.Getpid(), syscall.SIGTERM)
}

// writeFile writes a file and creates its directory.
func writeFile(path, content string, mode os.FileMode) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(content), mode)
}
