//go:build e2e && docker

package e2e

import (
	"bytes"
	"context"
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/secretscan"
)

// secondAgent starts an agent with the worker's config.yaml, but without its certificates and under a different name, as on a second
// machine. It fails unless the servers reject the agent.
const secondAgent = `k3s agent --data-dir=/var/second --node-name=second --lb-server-port=6555 >/var/second.log 2>&1 &
until grep -qs 'not authorized' /var/second.log; do kill -0 $!; test ! -e /var/second/agent/client-kubelet.crt; sleep 1; done
kill -KILL $!`

// testDefaults shows what a cluster with a bucket and otherwise default settings keeps secret, and that this locks no worker out.
func (s *dockerSuite) testDefaults(t *testing.T) {
	store, err := here.StartS3(t.Context(), 9004, true)
	require.NoError(t, err)
	t.Cleanup(store.Stop)
	c, want := s.prepare(t, "defaults"), clusterSpec{Servers: 1, Version: s.current}
	c.applyTemplate("docker", want,
		edit{"KThreesControlPlane", `{kthreesConfigSpec: {serverConfig: {etcdSnapshots: {s3: ` + toJSON(t, c.createBucketSecret(t.Context(), store)) + `}}}}`},
		// The template's limit would protect a single worker, so the restore would not have to.
		edit{"MachineHealthCheck", `{remediation: {triggerIf: {unhealthyLessThanOrEqualTo: "100%"}}}`})
	c.awaitSpec(want)
	const secretValue, publicValue = "stored-in-a-secret", "stored-in-a-config-map"
	c.inWorkload("create secret generic searched --from-literal=key=" + secretValue)
	c.inWorkload("create configmap searched --from-literal=key=" + publicValue)
	snapshot := c.saveSnapshot()
	raw, err := base64.StdEncoding.DecodeString(c.runOn(c.serverNames()[0], "base64 "+snapshotDir+"/"+snapshot))
	require.NoError(t, err)

	want.Workers = 1
	c.scale(1, 1)
	c.awaitSpec(want)
	worker := c.onlyWorker()

	c.scenario(t, "a joined worker's user data joins no second machine", func() {
		c.requireWorkerKept(worker, want)
		data, tokens := c.secret(*worker.Spec.Bootstrap.DataSecretName).Data["value"], c.tokens()
		assert.False(c.t, reveals(data, tokens.Server) || reveals(data, tokens.Agent), "the user data has a token of the cluster")
		withToken(c.t, data, func(token string) string {
			configured := strings.Contains(c.onHost(worker, "cat", "/etc/rancher/k3s/config.yaml"), token)
			require.True(c.t, configured, "config.yaml has the user data's token")
			return token
		})
		c.runOn(worker.Name, secondAgent)
		assert.Empty(c.t, c.inWorkload("get node second --ignore-not-found"))
	})
	c.scenario(t, "a restore from before the join keeps the worker", func() {
		c.clusterctl("restore", c.name, "--from", snapshot, "--discard-current-data", "--yes")
		c.requireWorkerKept(worker, want)
		assert.Contains(c.t, c.onHost(worker, "journalctl", "--unit=capk3s-unlock"), "K3s joins with its token again")
		assert.Equal(c.t, secretValue, c.inWorkload(`get secret searched --template='{{.data.key | base64decode}}'`))
	})
	c.scenario(t, "a token rotation keeps the worker", func() {
		c.requireTokenRotation()
		c.onHost(worker, "systemctl", "restart", "k3s-agent")
		c.requireWorkerKept(worker, want)
	})
	c.scenario(t, "a raw snapshot has no Secret", func() {
		require.True(c.t, reveals(raw, publicValue), "the search must find a ConfigMap")
		require.True(c.t, reveals(raw, "/registry/secrets/default/searched"), "the snapshot must have the Secret")
		assert.False(c.t, reveals(raw, secretValue), "the Secret's value")
		assert.False(c.t, reveals(raw, "PRIVATE KEY-----"), "a private key")
	})
}

// requireWorkerKept waits until the only worker runs with a revoked token, and checks that it is the given Machine.
func (c *dockerCluster) requireWorkerKept(worker *clusterv1.Machine, want clusterSpec) {
	c.t.Helper()
	c.awaitSpec(want)
	c.eventually("a ready Machine that can be remediated", func(context.Context) error {
		current := c.onlyWorker()
		require.Equal(c.t, worker.UID, current.UID, "the worker was replaced")
		_, held := current.Annotations[clusterv1.MachineSkipRemediationAnnotation]
		if held || !conditions.IsTrue(current, clusterv1.MachineNodeReadyCondition) {
			return fmt.Errorf("remediation is held: %t; %v", held, conditions.Get(current, clusterv1.MachineNodeReadyCondition))
		}
		return nil
	})
	c.awaitJoinToken(worker, bootstrapv1.JoinTokenRevokedReason)
	c.awaitBootstrapTokenRejected(worker)
	c.awaitHeartbeatAfter(c.hostOf(worker), time.Now())
}

// reveals reports whether data has a text, raw or in base64.
func reveals(data []byte, text string) bool {
	return slices.ContainsFunc(append(secretscan.InBase64(text), text), func(form string) bool { return bytes.Contains(data, []byte(form)) })
}
