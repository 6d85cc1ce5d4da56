//go:build e2e && docker

package e2e

import (
	"fmt"
	"time"

	"github.com/stretchr/testify/assert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
)

// workerScenario returns a scenario on host-2 that must leave no trace. scale waits for a number of workers.
func (c *siteCluster) workerScenario(scale func(workers int), run func(scale func(workers int))) func() {
	return func() {
		run(scale)
		c.awaitHost(2, clusterv1.ReadyReason)
		c.requirePristine("host-2")
	}
}

func (c *siteCluster) testRebootedWorker(scale func(int)) {
	const log = "/var/log/containers/shop.log"
	c.runOn("host-2", "mkdir -p /var/log/containers; echo paid >"+log)
	scale(1)
	c.reboot("host-2")
	c.runOn("host-2", `until systemctl is-active k3s-agent; do sleep 1; done
ip link add cilium_host type veth peer name cilium_net; ip address add 10.42.0.77/32 dev cilium_host
iptables -N CILIUM_INPUT; iptables -I INPUT -j CILIUM_INPUT`)
	scale(0)
	assert.Equal(c.t, "paid", c.runOn("host-2", "cat "+log+"; rm "+log+"; iptables-save | grep CILIUM || true"))
}

func (c *siteCluster) testInputLog(scale func(int)) {
	c.runOn("host-2", "echo 'Defaults log_input, log_output, !compress_io' >/etc/sudoers.d/audit")
	scale(1)
	scale(0)
	assert.Empty(c.t, c.runOn("host-2", "grep -rq k3s-report /var/log/sudo-io; find /var/log/sudo-io -name '*in' -size +0; "+
		"rm -r /etc/sudoers.d/audit /var/log/sudo-io"))
}

func (c *siteCluster) testPortInUse(scale func(int)) {
	c.runOn("host-2", "systemd-run --unit=listener --collect systemd-socket-activate --accept --listen=10250 true")
	c.scale(1, 1)
	c.runAsUser("until kubectl get kthreessshmachines --output=yaml | grep -q 'port 10250/tcp is in use'; do sleep 1; done")
	c.runOn("host-2", "systemctl stop listener")
	scale(0)
}

func (c *siteCluster) testReplacedK3s(scale func(int)) {
	scale(1)
	c.runOn("host-2", `k3s-agent-uninstall.sh; mkdir -p /etc/rancher/k3s; echo 'disable-agent: true' >/etc/rancher/k3s/config.yaml
curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=`+c.version+` INSTALL_K3S_SKIP_START=true sh -`)
	c.patch(c.onlyWorker(), `{"metadata":{"annotations":{"machine.cluster.x-k8s.io/exclude-node-draining":""}}}`)
	c.scale(1, 0)
	assert.Contains(c.t, c.awaitHost(2, infrav1.CleanupFailedReason), "nothing was removed")
	c.runOn("host-2", "test -e /etc/rancher/k3s/config.yaml; k3s-uninstall.sh")
	scale(0)
}

// testLoginFailures changes the configuration of OpenSSH and sudo on host-2. An empty cause means that the login must work.
func (c *siteCluster) testLoginFailures() {
	const dropIn = "/etc/ssh/sshd_config.d/test.conf"
	sshd := func(line string) [2]string {
		return [2]string{"echo '" + line + "' >" + dropIn + "; systemctl restart ssh", "rm " + dropIn + "; systemctl reset-failed ssh; systemctl restart ssh"}
	}
	for cause, steps := range map[string][2]string{
		"":                           sshd("KexAlgorithms sntrup761x25519-sha512@openssh.com,diffie-hellman-group-exchange-sha256"),
		"no key exchange algorithm":  sshd("KexAlgorithms sntrup761x25519-sha512@openssh.com"),
		"second factor":              sshd("AuthenticationMethods publickey,password"),
		`login as the user "ubuntu"`: sshd(`ForceCommand echo Please login as the user \"ubuntu\".; exit 142`),
		"you must have a tty":        {"echo 'Defaults requiretty' >/etc/sudoers.d/tty", "rm /etc/sudoers.d/tty"},
		"Your password has expired":  {"chage --lastday 0 admin", "chage --lastday -1 admin"},
	} {
		c.runOn("host-2", steps[0])
		request := fmt.Sprint(time.Now().UnixNano())
		ready := c.runAsUser(`kubectl annotate kthreessshhost pi2 --overwrite ` + infrav1.CheckAnnotation + `=` + request + `
until kubectl get kthreessshhost pi2 --output=yaml | grep -q 'k3s-checked: "` + request + `"'; do sleep 1; done
kubectl get kthreessshhost pi2 --output=jsonpath='{.status.state}: {..message}'`)
		if cause == "" {
			cause = "Available:"
		}
		assert.Contains(c.t, ready, cause)
		c.runOn("host-2", steps[1])
	}
	c.runOn("host-2", "systemctl is-active ssh")
}
