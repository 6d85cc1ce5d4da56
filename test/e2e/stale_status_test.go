//go:build e2e

package e2e

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/plugin"
)

// No other test may run beside this one, because it kills the control plane provider.
func TestPlugin_ReportsNoSuccessUntilAKilledProviderIsReplaced(t *testing.T) {
	skipIfShort(t)
	c := newCluster(t, "stale", 1, 0)
	c.awaitSpec(clusterSpec{Servers: 1, Version: version})
	c.clusterctl("rollout", "status", c.name, "--timeout=5m")
	start := time.Now()
	assert.NotContains(t, c.clusterctl("rollout", "status", c.name, "--timeout=1m"), "Warning")
	t.Logf("a healthy wait took %s", time.Since(start))
	assert.NotContains(t, c.clusterctl("status", c.name), "Warning")

	const stopped = "Warning: The status may be outdated, because provider control-plane-k3s has not renewed its Lease"
	c.at.ControlPlane.Kill()
	replace := sync.OnceFunc(func() { assert.NoError(t, c.at.ControlPlane.Start()) })
	defer replace()
	var out strings.Builder
	code := plugin.Run(t.Context(), []string{"rollout", "status", c.name, "--timeout=1s", "-n", c.namespace, "--kubeconfig", c.at.Kubeconfig}, &out, &out)
	require.Equal(t, 1, code, out.String())
	assert.Contains(t, out.String(), stopped)
	c.eventually("the warning of status", func(context.Context) error {
		if !strings.HasPrefix(c.clusterctl("status", c.name), stopped) {
			return errors.New("it does not begin with the warning")
		}
		return nil
	})

	replace()
	assert.Regexp(t, "(?s)has just started.*successfully rolled out", c.clusterctl("rollout", "status", c.name, "--timeout=5m"))
}
