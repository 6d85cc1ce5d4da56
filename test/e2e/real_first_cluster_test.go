//go:build e2e && docker

package e2e

import (
	"context"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/test/quickstart"
)

// testFirstCluster runs the commands of docs/first-cluster.md in a clean clone, and compares their output with the page. It then
// loses all servers, and follows the advice of "up".
func (s *dockerSuite) testFirstCluster(t *testing.T) {
	c := s.prepareUp(t, 3)
	steps, sshConfig := quickstart.FirstClusterSteps(t)
	c.run(saveAs(".ssh/config", sshConfig))
	for _, step := range steps {
		step = step.WithK3s(s.previous, s.current)
		createsCluster := strings.Contains(step.Commands, "--servers")
		if createsCluster {
			// The test's hosts can have cgroup v1, and cannot pull the images of the add-ons.
			up := strings.TrimSpace(step.Commands)
			c.writeManifest(up, "", "")
			step.Commands = regexp.MustCompile(` --(endpoint|version) \S+`).ReplaceAllString(up, "") + " --filename lab.yaml"
		}
		step.Commands = withPassphrase(step.Commands)
		c.user.Do(t, step)
		if createsCluster {
			c.attach()
		}
	}
	c.version = s.current
	want := clusterSpec{Servers: 3, Version: s.current}
	c.awaitSpec(want)
	assert.Equal(t, "5\n", c.run("ls lab-*.age | wc -l"), "the first keys, and a backup with its snapshot after the creation and after the upgrade")
	hosts := []string{"host-1", "host-2", "host-3"}
	c.scenario(t, "the cluster's own namespace", c.requireOwnNamespace)
	c.scenario(t, "no snapshot contains a key", func() { assert.Empty(c.t, c.keysIn(c.snapshotOf("host-1"))) })
	c.testRestart(t, want)
	c.testTokenRotation(t)
	c.scenario(t, "the loss of all servers", func() {
		c.mark("kept")
		c.run("clusterctl k3s up lab")
		c.mark("lost")
		assert.Empty(c.t, c.keysIn(c.snapshotOf("host-2")))
		token := c.tokenSecret().Data["value"]
		for _, host := range hosts[1:] {
			c.runOn(host, "systemctl kill --signal=KILL k3s; systemctl stop k3s")
		}
		c.awaitAdvice("K3s is stopped on pi2, pi3")
		for _, host := range hosts[1:] {
			c.runOn(host, "sh /var/lib/cluster-api-k3s/cleanup.sh --force; rm -r /var/lib/cluster-api-k3s-up")
		}
		c.awaitAdvice("etcd has no quorum")
		c.runOn("host-1", "sh /var/lib/cluster-api-k3s/cleanup.sh --force; rm -r /var/lib/cluster-api-k3s-up")

		// Only the newest two files remain.
		c.run(`newest=$(ls lab-*.snapshot.age | tail -n 1); mkdir other; mv lab-*.age lab.kubeconfig lab.yaml other; mv other/"${newest%.snapshot.age}".* .`)
		_, command, found := strings.Cut(c.awaitAdvice("The servers are lost"), "To recover the cluster, run: ")
		require.True(c.t, found)
		c.run(command)
		c.requireRecovered(want, token)
		assert.Empty(c.t, c.keysIn(c.snapshotOf("host-3")))
	})
	// "up" reads a log only during a stall. The next scenario checks that this leaves no file on the host.
	c.scenario(t, "reading a log through a server", func() {
		server := hostops.Shell(func(_ context.Context, script string) (string, error) {
			return c.docker("exec", "host-1", "sh", "-c", script), nil
		})
		pod := c.run("kubectl get pods --namespace=capi-system --field-selector=status.phase=Running --output=jsonpath={.items[0].metadata.name}")
		lines, err := server.ReadLog(c.t.Context(), "capi-system", pod, "manager", false)
		require.NoError(c.t, err)
		assert.NotEmpty(c.t, lines)
	})
	c.scenario(t, "down", func() { c.requireRemoved(hosts...) })
	requireNoRequestForbidden(t, s.engine)
}
