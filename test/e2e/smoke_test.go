//go:build e2e

package e2e

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/discovery"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/chaos"
	"github.com/capk3s/capk3s/test/totals"
)

// The end-to-end test of "make test". TestMain has installed the operator with clusterctl init.
func TestSmoke_KeepsTheTokenThroughItsDeletionAndARollingRestart(t *testing.T) {
	parallel(t, 2)
	server, err := discovery.NewDiscoveryClientForConfigOrDie(management.Config).ServerVersion()
	require.NoError(t, err)
	totals.Print("smoke", "the management cluster runs Kubernetes %s", server.GitVersion)
	want := chaos.Cluster{Servers: 1, Workers: 1, Version: version}
	c := newCluster(t, "smoke", 1, 1)
	c.awaitSpec(want)
	c.deleteTokenAndRestart(want)

	require.NoError(t, c.at.Client.Delete(t.Context(), get(c, &clusterv1.Cluster{})))
	c.awaitGone()
	c.requireNothingLeft()
}

// deleteTokenAndRestart deletes the token Secret, and then replaces all Machines with "rollout restart".
func (c *cluster) deleteTokenAndRestart(want chaos.Cluster) {
	c.t.Helper()
	secret := c.tokenSecret()
	token, servers, workers := secret.Data["value"], c.serverNames(), slices.Collect(maps.Keys(c.workers()))
	require.NotEmpty(c.t, token)

	require.NoError(c.t, c.at.Client.Delete(c.t.Context(), secret))
	c.eventually("the restored token", func(ctx context.Context) error {
		return c.at.Client.Get(ctx, client.ObjectKeyFromObject(secret), &corev1.Secret{})
	})
	c.requireSecretsKept(token)

	c.throughout(token, func() {
		c.clusterctl("rollout", "restart", c.name)
		_, err := c.at.Clusterctl(c.t.Context(), "alpha", "rollout", "restart", "machinedeployment/"+cmp.Or(c.workersName, c.name), "--namespace", c.namespace)
		require.NoError(c.t, err)

		for _, server := range servers {
			c.awaitMachineGone(server)
		}
		c.awaitReplaced(workers)
		c.awaitSpec(want)
	})
}
