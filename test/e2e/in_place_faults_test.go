//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/sandbox/release"
)

func TestInPlace_RefusesOrRollsBackAFaultyUpdate(t *testing.T) {
	parallel(t, 8)
	c := newCluster(t, "in-place-faults", 1, 0, withPods)
	c.updateInPlace()
	c.awaitSettled(1, 0)
	server := &c.servers()[0]
	c.undisturbed(func() {
		process := c.k3sProcess(server)
		refused := func(cause string) {
			c.awaitUpdate(controlplanev1.UpdateRefusedReason, "still runs K3s "+version, cause)
			assert.Contains(t, conditions.GetMessage(&c.servers()[0], controlplanev1.MachineUpToDateCondition), "still runs K3s "+version)
			c.requireServersRun(version)
			require.Equal(t, process, c.k3sProcess(server), "K3s was restarted")
		}
		c.setVersion("v1.36.10+k3s1")
		refused("cannot be pulled")
		c.requestRelease("v1.36.11+k3s1", release.NotExecutable)
		refused("does not run on this host")
		undo := c.makeBinaryReadOnly(server)
		c.requestRelease("v1.36.12+k3s1", release.Good)
		refused("read-only file system")
		c.setVersion(version)
		c.awaitUpdated(version)
		undo()

		c.requestRelease("v1.36.13+k3s1", release.ExitsAtStart)
		c.awaitUpdate(controlplanev1.RolledBackReason, "runs K3s "+version)
		c.requireServersRun(version)

		c.patch(c.controlPlane(), fmt.Sprintf(`{"spec":{"version":%q,"kthreesConfigSpec":{"serverConfig":{"kubeAPIServerArg":["no-such-flag=1"]}}}}`, version))
		c.awaitUpdate(controlplanev1.RolledBackReason, "runs K3s "+version+" with the previous settings")
		assert.NotContains(t, c.onHost(server, "cat", "/etc/rancher/k3s/config.yaml"), "no-such-flag")
		c.patch(c.controlPlane(), `{"spec":{"kthreesConfigSpec":{"serverConfig":{"kubeAPIServerArg":null}}}}`)
		c.awaitUpdated(version)

		// The operator retries a refused update by itself.
		process, undo = c.k3sProcess(server), c.fillDisk(server, 48<<20)
		c.requestRelease(patchRelease, release.Good)
		refused("Free some space")
		undo()
		c.awaitUpdated(patchRelease)
	})
}

// hostPhase returns the state of the update on a host, or "".
func hostPhase(host host) string {
	// The pattern is valid, so Glob returns no error.
	markers, _ := filepath.Glob(host.Path("/var/lib/rancher/k3s/capk3s-update") + "/phase.*")
	if len(markers) == 0 {
		return ""
	}
	return strings.TrimPrefix(filepath.Ext(markers[0]), ".")
}

// cutPowerInEachPhase cuts a host's power once in each of the given phases, which it must reach in this order.
func (c *cluster) cutPowerInEachPhase(host host, phases ...string) {
	c.t.Helper()
	for i, phase := range phases {
		c.await("phase "+phase+" on the host", time.Millisecond, func(context.Context) error {
			current := hostPhase(host)
			require.NotContains(c.t, phases[i+1:], current, "the test missed phase %s", phase)
			if current != phase {
				return fmt.Errorf("the host is in phase %q", current)
			}
			return nil
		})
		require.NoError(c.t, host.Kill(c.t.Context()))
		require.NoError(c.t, host.Start(c.t.Context()))
	}
}
