//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/pkg/plugin"
	"github.com/capk3s/capk3s/test/chaos"
)

const (
	// nextVersion is what the clusters are upgraded to.
	nextVersion = "v1.36.3+k3s2"

	// brokenTimeout is the time limit in runs that reach the broken cluster. It only has to allow for changing the version.
	brokenTimeout = 15 * time.Second
)

// TestUpgrade_StopsAtAClusterThatTheVersionBreaks upgrades four clusters with a command that a user would repeat. The first has
// the version already. The machines of the third are air-gapped, and their image doesn't have it.
func TestUpgrade_StopsAtAClusterThatTheVersionBreaks(t *testing.T) {
	parallel(t, 4)
	clusters := make([]*cluster, 4)
	for i, from := range []string{nextVersion, version, version, version} {
		clusters[i] = newClusterAt(t, management, fmt.Sprintf("waves-%d", i), from, 1, 0, func(c *cluster) {
			if i == 2 {
				c.image = version
			}
		})
		clusters[i].patch(get(clusters[i], &clusterv1.Cluster{}), fmt.Sprintf(`{"metadata":{"labels":{"upgrade":"waves","wave":"%d"}}}`, i))
	}
	for _, c := range clusters {
		c.awaitSettled(1, 0)
	}
	broken, last := clusters[2], clusters[3]
	old, untouched := broken.serverNames(), last.controlPlane().Generation
	stop := broken.startWriter()

	states, code := upgradeWaves(t, "upgrade=waves,wave in (0,1)", patience)
	require.Equal(t, []string{"UpToDate", "UpToDate"}, states)
	assert.Zero(t, code)
	// The first run starts the upgrade of the broken cluster. The second one finds its new server failed for good.
	for range 2 {
		states, code = upgradeWaves(t, "upgrade=waves", brokenTimeout)
		require.Equal(t, []string{"UpToDate", "UpToDate", "Failed", "Pending"}, states)
		assert.Equal(t, 1, code)
		broken.awaitBootstrapFailure("the k3s on this machine isn't " + nextVersion)
	}
	assert.Equal(t, untouched, last.controlPlane().Generation)
	assert.Subset(t, broken.serverNames(), old, "the old server stays")
	require.NoError(t, broken.checkWorkload(t.Context(), 1, 0))

	image := broken.machineTemplate("next", nextVersion)
	broken.create(t.Context(), image)
	broken.patch(broken.controlPlane(), fmt.Sprintf(`{"spec":{"machineTemplate":{"spec":{"infrastructureRef":{"name":%q}}}}}`, image.Name))
	broken.releaseBootingServer()
	states, code = upgradeWaves(t, "upgrade=waves", patience)
	require.Equal(t, []string{"UpToDate", "UpToDate", "UpToDate", "UpToDate"}, states)
	assert.Zero(t, code)
	for _, c := range clusters {
		c.awaitSpec(chaos.Cluster{Servers: 1, Version: nextVersion})
	}
	broken.requireWritten(stop())
	broken.requireQuorumAllAlong()
}

// awaitBootstrapFailure waits until the bootstrap of a server has failed with the message.
func (c *cluster) awaitBootstrapFailure(message string) {
	c.t.Helper()
	c.eventually("a failed bootstrap", func(context.Context) error {
		for _, server := range c.servers() {
			machine, err := c.at.Host.Open(c.namespace, server.Spec.InfrastructureRef.Name)
			if err != nil {
				return err
			}
			if log, err := machine.ReadFile("/var/log/cloud-init-output.log"); err == nil && bytes.Contains(log, []byte("FAILED: "+message)) {
				return nil
			}
		}
		return fmt.Errorf("no server has logged %q", message)
	})
}

// upgradeWaves returns the state of each cluster in the order of their names, and the command's exit code.
func upgradeWaves(t *testing.T, selector string, timeout time.Duration) (states []string, code int) {
	t.Helper()
	var out, progress bytes.Buffer
	code = plugin.Run(t.Context(), []string{
		"upgrade", "--selector", selector, "--all-namespaces", "--version", nextVersion, "--timeout", timeout.String(),
		"--output", "json", "--kubeconfig", management.Kubeconfig,
	}, &out, &progress)
	t.Logf("clusterctl k3s upgrade: exit code %d\n%s", code, &progress)
	result := struct{ Clusters []struct{ State string } }{}
	require.NoError(t, json.Unmarshal(out.Bytes(), &result))
	for _, c := range result.Clusters {
		states = append(states, c.State)
	}
	return states, code
}
