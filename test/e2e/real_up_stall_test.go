//go:build e2e && docker

package e2e

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/environment"
)

// stallLimit ends a command that would otherwise wait for an hour. It includes the installation of K3s on a busy computer.
const stallLimit = " --timeout=12m"

// requireStop runs a command that must stop by itself, and returns its error.
func (c *upCluster) requireStop(command string) string {
	c.t.Helper()
	output := c.run(command)
	printed, failure, _ := strings.Cut(output, "Error: ")
	require.Contains(c.t, failure, "waiting cannot help")
	assert.Contains(c.t, printed, "No progress for 2 minutes")
	assert.NotContains(c.t, output, "move it away")
	assert.Contains(c.t, c.run("cat lab.log"), strings.TrimSpace(failure))
	c.requireLogWithoutSecrets()
	return failure
}

func (c *upCluster) requireLogWithoutSecrets() {
	c.t.Helper()
	token := strings.TrimSpace(c.runOn("host-1", `sed -n 's/^token: "\(.*\)"$/\1/p' /etc/rancher/k3s/config.yaml`))
	require.NotEmpty(c.t, token)
	log := c.run("cat lab.log")
	for _, secret := range []string{token[strings.LastIndex(token, ":")+1:], "PRIVATE KEY", "a long passphrase"} {
		assert.False(c.t, strings.Contains(log, secret), "the log has a secret")
	}
	assert.Equal(c.t, "600\n", c.run("stat -c %a lab.log"))
}

// startOver follows the advice for a fault in the manifest.
func (c *upCluster) startOver() {
	c.t.Helper()
	c.requireRemoved("host-1")
	c.run("rm -f lab-????????-??????.* lab.kubeconfig")
}

// testUpStalls lets a creation on one host stall in three ways, and follows each remedy.
func (s *dockerSuite) testUpStalls(t *testing.T) {
	c := s.prepareUp(t, 1)
	const up = "clusterctl k3s up lab --servers pi1"
	const create = up + " -f lab.yaml" + stallLimit
	c.scenario(t, "K3s keeps exiting", func() {
		c.writeManifest(up, ", kubeAPIServerArg: [no-such-flag=1]", "")
		failure := c.requireStop("! " + create)
		assert.Contains(c.t, failure, "unknown flag: --no-such-flag")
		assert.Contains(c.t, failure, "clusterctl k3s down lab")
		c.startOver()
	})
	c.scenario(t, "the image of kube-vip does not exist", func() {
		c.writeManifest(up+" --endpoint 192.0.2.10", "", "")
		c.run("sed -i 's|" + environment.VirtualIPImage + "|test/no-such-image|' lab.yaml; grep -q no-such-image lab.yaml")
		assert.Regexp(c.t, "Pod kube-system/kube-vip.* cannot pull its image.*no-such-image.*not found", c.requireStop("! "+create))
		assert.Contains(c.t, c.run("cat lab.log"), "nothing serves the endpoint 192.0.2.10:6443")
		c.startOver()
	})
	c.scenario(t, "a firewall appears after the checks", func() {
		const rule = "INPUT ! -i lo -d 192.0.2.11 -p tcp --syn --dport 6443 -j REJECT --reject-with icmp-host-prohibited"
		c.writeManifest(up, "", "")
		failure := c.requireStop(`: >up.out; ` + create + ` >up.out 2>&1 &
until grep -q "Installing K3s" up.out; do kill -0 $! || { cat up.out; exit 1; }; sleep 0.2; done
docker exec host-1 iptables -I ` + rule + `
wait $! || true; cat up.out`)
		assert.Contains(c.t, failure, "a firewall or a route blocks this computer")

		c.runOn("host-1", "iptables -D "+rule)
		assert.Contains(c.t, c.run(up), "is ready, and manages itself")
		assert.Contains(c.t, c.run("cat lab.log"), "Fetching providers")
		c.requireLogWithoutSecrets()
	})
}
