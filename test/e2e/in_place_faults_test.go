//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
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

// The broken release upgrades etcd before it fails, so only the copy of the database lets the previous release start.
func TestInPlace_SurvivesAPowerCutInEveryHostState(t *testing.T) {
	parallel(t, 12)
	c := newCluster(t, "in-place-power", 1, 0, withPods)
	c.updateInPlace()
	c.awaitSettled(1, 0)
	server := &c.servers()[0]
	host, before := c.sandboxOf(server), c.machineUIDs()
	c.mark("before")

	c.requestRelease(patchRelease, release.Good)
	c.cutPowerInEachPhase(host, "staging", "staged", "exchanging-next", "trying-next", "done")
	c.awaitUpdated(patchRelease)

	c.patch(c.controlPlane(), `{"spec":{"rollout":{"strategy":{"inPlace":{"databaseRewind":"IfRequired"}}}}}`)
	c.requestRelease("v1.36.5+k3s1", release.UpgradesEtcdAndExits)
	c.cutPowerInEachPhase(host, "exchanging-next", "exchanging-previous", "trying-previous", "exchanging-copy", "trying-copy", "rewound")
	c.awaitUpdate(controlplanev1.RolledBackReason, "runs K3s "+patchRelease, "database was rewound")
	c.requireServersRun(patchRelease)
	c.setVersion(patchRelease)
	c.awaitUpdated(patchRelease)

	newer, err := filepath.Glob(host.Path("/var/lib/rancher/k3s/server/db") + "/etcd.capk3s-newer-*/member")
	require.NoError(t, err)
	assert.Len(t, newer, 1, "the newer database is kept")
	assert.Equal(t, []string{"before"}, c.marks())
	assert.Equal(t, before, c.machineUIDs())
}

// updatePhase returns the phase in the operator's record, or "".
func (c *cluster) updatePhase() string {
	var record struct{ Phase string }
	if annotation := c.controlPlane().Annotations[controlplanev1.InPlaceUpdateAnnotation]; annotation != "" {
		require.NoError(c.t, json.Unmarshal([]byte(annotation), &record))
	}
	return record.Phase
}

// The simulation crashes the operator at every single write. This test does so once in each phase, with a real host.
func TestInPlace_SurvivesAnOperatorCrashInEveryPhase(t *testing.T) {
	parallel(t, 8)
	c := newClusterAt(t, startManagement(t, 13, "in-place-crash"), "in-place-crash", version, 1, 0, withPods)
	c.updateInPlace()
	c.awaitSettled(1, 0)
	server, operator := &c.servers()[0], c.at.ControlPlane.Process
	host := c.sandboxOf(server)

	c.requestRelease(patchRelease, release.Good)
	phases := []string{"Staging", "Switching", "Verifying", "Committing", "CleaningUp"}
	for i, phase := range phases {
		c.await("phase "+phase, 20*time.Millisecond, func(context.Context) error {
			if current := c.updatePhase(); !slices.Contains(phases[i:], current) {
				return fmt.Errorf("the update is in phase %q", current)
			}
			return nil
		})
		require.NoError(t, operator.Crash(t.Context()))
	}
	c.awaitUpdated(patchRelease)

	// The host rolls back while the operator is down.
	c.requestRelease(minorRelease, release.ExitsAtStart)
	awaitHostPhase := func(phase string) {
		c.await("phase "+phase+" on the host", 20*time.Millisecond, func(context.Context) error {
			if current := hostPhase(host); current != phase {
				return fmt.Errorf("the host is in phase %q", current)
			}
			return nil
		})
	}
	awaitHostPhase("trying-next")
	operator.Kill()
	awaitHostPhase("rolled-back")
	assert.Equal(t, patchRelease, c.binaryVersion(server))
	require.NoError(t, operator.Start())
	c.awaitUpdate(controlplanev1.RolledBackReason, "runs K3s "+patchRelease)

	c.patch(c.controlPlane(), fmt.Sprintf(`{"metadata":{"annotations":{%q:"true"}}}`, controlplanev1.RetryInPlaceUpdateAnnotation))
	awaitHostPhase("trying-next")
	assert.NotContains(t, c.controlPlane().Annotations, controlplanev1.RetryInPlaceUpdateAnnotation)
}
