//go:build e2e && docker

package e2e

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/environment"
)

// inPlace selects the strategy InPlace with its default time limit.
var inPlace = edit{"KThreesControlPlane", `{rollout: {strategy: {type: InPlace}}}`}

// testOneServerInPlace updates a single server and its worker, which has its own token.
func (s *dockerSuite) testOneServerInPlace(t *testing.T) {
	c, want := s.prepare(t, "in-place"), clusterSpec{Servers: 1, Workers: 1, Version: s.previous}
	withWorkerUpdates(c.cluster)
	c.applyTemplate("docker", want, inPlace)
	c.awaitSpec(want)
	c.withoutSpareWorker()
	c.awaitMovable()
	server := &c.servers()[0]

	s.upgradeScenario(t, c, "upgrade of the server and the worker", func() {
		c.requireUndisturbed(func() {
			c.setVersion(s.current)
			c.awaitUpdated(s.current)
			c.requireOneSnapshot()
			c.setWorkerVersion(s.current)
			c.awaitWorkerUpdated(c.onlyWorker().Name, s.current)
			want.Version = s.current
			c.awaitSpec(want)
		})
	})
	var digest string
	c.scenario(t, "a host without the server CA's key gets no task", func() { digest = c.requireOnlyServerAuthenticates(s.current) })
	c.scenario(t, "a restore waits for a running server", c.requireRestoreScriptWaits)
	c.scenario(t, "settings, with a pinned image", func() {
		c.pinTaskImage(s.current, environment.MissingDigest)
		c.requireUndisturbed(func() {
			c.patch(c.controlPlane(), `{"spec":{"kthreesConfigSpec":{"serverConfig":{"tlsSan":["edge.test"]},
				"agentConfig":{"kubeletConfiguration":{"maxPods":43}}}}}`)
			c.awaitUpdate(controlplanev1.UpdateRefusedReason, "cannot be pulled")
			c.pinTaskImage(s.current, digest)
			c.awaitUpdated(s.current)
		})
		assert.Equal(c.t, "43", c.inWorkload("get node "+server.Name+" --output=jsonpath={.status.capacity.pods}"))
		c.inWorkload("--tls-server-name=edge.test get --raw=/version")
	})
	c.scenario(t, "an unknown flag is rolled back before the time limit", func() {
		c.requireUndisturbed(func() {
			const limit = 300 * time.Second
			c.patch(c.controlPlane(), `{"spec":{"kthreesConfigSpec":{"serverConfig":{"kubeAPIServerArg":["anonymous-auth=true","no-such-flag=1"]}}}}`)
			c.awaitUpdate(controlplanev1.RolledBackReason, "with the previous settings", "unknown flag: --no-such-flag")
			message := conditions.GetMessage(c.controlPlane(), controlplanev1.UpdatingInPlaceCondition)
			c.t.Log(message)
			assert.NotContains(c.t, message, fmt.Sprint(limit.Seconds()), "the crash loop must end the attempt")
			c.patch(c.controlPlane(), `{"spec":{"kthreesConfigSpec":{"serverConfig":{"kubeAPIServerArg":["anonymous-auth=true"]}}}}`)
			c.awaitUpdated(s.current)
		})
	})
	c.scenario(t, "snapshots do not accumulate", c.requireSnapshotsPruned)
	testPerMachineTokens(t, c)
}

// requireUndisturbed is undisturbed for a cluster that has further scenarios: it also deletes the web servers.
func (c *dockerCluster) requireUndisturbed(do func()) {
	c.t.Helper()
	c.undisturbed(do)
	c.inWorkload("delete pods --all")
}

// requirePowerCutsDuringUpgrade upgrades a single server in place, and cuts its power before and after the binary is exchanged.
func (c *dockerCluster) requirePowerCutsDuringUpgrade(version string) {
	c.t.Helper()
	before := c.machineUIDs()
	c.setVersion(version)
	c.cutPowerInEachPhase(c.serverHosts()[0], "staged", "trying-next")
	c.awaitUpdated(version)
	require.Equal(c.t, before, c.machineUIDs())
}
