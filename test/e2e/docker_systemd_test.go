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
	container, err := engine.Docker(t.Context(), "run", "--detach", "--tty", "--privileged", "--cgroupns=private",
		"--tmpfs=/run", "--tmpfs=/tmp", "--volume=/var", "--network="+environment.DockerNetwork, environment.NodeImage)
	require.NoError(t, err)
	t.Cleanup(func() {
		_, err := engine.Docker(context.Background(), "rm", "--force", "--volumes", container)
		assert.NoError(t, err)
	})
	_, err = engine.Docker(t.Context(), "exec", container, "timeout", "120", "sh", "-c",
		"until systemctl is-active --quiet multi-user.target; do sleep 0.2; done")
	require.NoError(t, err)
	systemdcases.Run(t, func(script string) (string, error) {
		return engine.Docker(t.Context(), "exec", container, "sh", "-c", script)
	})
}
