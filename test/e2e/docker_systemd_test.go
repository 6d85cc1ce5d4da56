//go:build e2e && docker

package e2e

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/sandbox/systemdcases"
)

// testSystemd checks the recorded results of the cases that the sandbox's service manager must also pass.
func testSystemd(t *testing.T, engine *environment.Engine) {
	h := startSystemdHost(t, engine)
	systemdcases.Run(t, func(script string) (string, error) {
		return engine.Docker(t.Context(), "exec", h.container, "sh", "-c", script)
	})
}

// systemdHost is a container of the node image that belongs to no cluster.
type systemdHost struct {
	t         *testing.T
	engine    *environment.Engine
	container string
}

// startSystemdHost returns a host that has booted.
func startSystemdHost(t *testing.T, engine *environment.Engine) *systemdHost {
	t.Helper()
	h := &systemdHost{t: t, engine: engine}
	h.container = h.docker("run", "--detach", "--tty", "--privileged", "--cgroupns=private",
		"--tmpfs=/run", "--tmpfs=/tmp", "--volume=/var", "--network="+environment.DockerNetwork, environment.NodeImage)
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(engine.Docker(context.Background(), "exec", h.container, "journalctl", "--lines=60"))
		}
		_, err := engine.Docker(context.Background(), "rm", "--force", "--volumes", h.container)
		assert.NoError(t, err)
	})
	h.until("systemctl is-active --quiet multi-user.target")
	return h
}

func (h *systemdHost) docker(args ...string) string {
	h.t.Helper()
	out, err := h.engine.Docker(h.t.Context(), args...)
	require.NoError(h.t, err)
	return out
}

// sh runs a script that must succeed within five minutes, and returns its output.
func (h *systemdHost) sh(script string) string {
	h.t.Helper()
	return h.docker("exec", h.container, "timeout", "300", "sh", "-c", script)
}

// until waits for a shell command to succeed.
func (h *systemdHost) until(condition string) {
	h.t.Helper()
	h.sh("until " + condition + "; do sleep 0.2; done")
}

// cutPower kills the container and starts it again. It keeps its address, because no other container is running.
func (h *systemdHost) cutPower() {
	h.t.Helper()
	h.docker("kill", h.container)
	h.docker("start", h.container)
}
