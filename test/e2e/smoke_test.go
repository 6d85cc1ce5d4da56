//go:build e2e

package e2e

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/discovery"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/totals"
)

// The end-to-end test of "make test". TestMain has installed the operator with clusterctl init.
func TestSmoke_KeepsTheTokenThroughItsDeletionAndARollingRestart(t *testing.T) {
	parallel(t, 2)
	server, err := discovery.NewDiscoveryClientForConfigOrDie(management.Config).ServerVersion()
	require.NoError(t, err)
	totals.Print("smoke", "the management cluster runs Kubernetes %s", server.GitVersion)
	want := clusterSpec{Servers: 1, Workers: 1, Version: version}
	c := newCluster(t, "smoke", 1, 1)
	c.awaitSpec(want)
	c.deleteTokenAndRestart(want)

	require.NoError(t, c.at.Client.Delete(t.Context(), get(c, &clusterv1.Cluster{})))
	c.awaitGone()
	c.requireNothingLeft()
}

// deleteTokenAndRestart deletes the token Secret, and then replaces all Machines with "rollout restart".
func (c *cluster) deleteTokenAndRestart(want clusterSpec) {
	c.t.Helper()
	secret := c.tokenSecret()
	token, workers := secret.Data["value"], slices.Collect(maps.Keys(c.workers()))
	var old []string
	for _, machine := range c.machines() {
		old = append(old, machine.Name)
	}
	require.NotEmpty(c.t, token)

	require.NoError(c.t, c.at.Client.Delete(c.t.Context(), secret))
	c.eventually("the restored token", func(ctx context.Context) error {
		return c.at.Client.Get(ctx, client.ObjectKeyFromObject(secret), &corev1.Secret{})
	})
	c.requireSecretsKept(token)

	c.throughout(token, func() {
		objects := []string{"kthreescontrolplane/" + c.controlPlane().Name, "machinedeployment/" + cmp.Or(c.workersName, c.name)}
		c.rollout("restart", objects...)
		c.rollout("status --timeout 30m", objects...)

		// When "rollout status" returns, the old Machines must be gone already.
		for _, machine := range c.machines() {
			require.NotContains(c.t, old, machine.Name)
		}
		c.awaitReplaced(workers)
		c.awaitSpec(want)
	})
}

// rollout runs a command of the rollout plugin through clusterctl.
func (c *cluster) rollout(command string, objects ...string) {
	c.t.Helper()
	line := fmt.Sprintf("clusterctl rollout %s %s -n %s", command, strings.Join(objects, " "), c.namespace)
	out, err := c.at.Shell(c.t.Context(), fmt.Sprintf(`PATH='%s':"$PATH" %s`, filepath.Dir(programs.Require(c.t, "clusterctl-rollout")), line))
	c.t.Logf("%s:\n%s", line, out)
	require.NoError(c.t, err)
}
