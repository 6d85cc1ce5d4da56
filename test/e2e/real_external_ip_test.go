//go:build e2e && docker

package e2e

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// testExternalIPs runs the operations that probe each server. Its Nodes have only an ExternalIP, as hcloud-cloud-controller-manager
// reports them without a private network. With an external cloud provider, the kubelet leaves those addresses alone.
func (s *dockerSuite) testExternalIPs(t *testing.T) {
	c, want := s.prepare(t, "external-ip"), clusterSpec{Servers: 3, Version: s.previous}
	c.applyTemplate("docker", want, inPlace, edit{"KThreesControlPlane", "{kthreesConfigSpec: {agentConfig: {cloudProvider: external}}}"})
	c.awaitSpec(want)
	for _, server := range c.serverHosts() {
		c.inWorkload(fmt.Sprintf(`patch node %s --subresource=status --type=merge `+
			`--patch='{"status":{"addresses":[{"type":"Hostname","address":%[1]q},{"type":"ExternalIP","address":"%s"}]}}'`, server.Name(), server.Address()))
	}
	machines := c.machineUIDs()
	requireUnchanged := func() {
		assert.Equal(c.t, machines, c.machineUIDs())
		assert.NotContains(c.t, c.inWorkload("get nodes --output=jsonpath={..addresses}"), "InternalIP")
	}

	c.scenario(t, "token rotation", func() {
		c.requireTokenRotation()
		requireUnchanged()
	})
	s.upgradeScenario(t, c, "upgrade in place", func() {
		c.setVersion(s.current)
		c.awaitUpdated(s.current)
		requireUnchanged()
	})
	c.scenario(t, "CA rotation", func() {
		previous := c.secret(c.name + "-ca").Data["tls.crt"]
		c.clusterctl("certificates", "rotate", c.name)
		c.awaitReason(controlplanev1.CertificatesAvailableCondition, controlplanev1.CertificatesRotatingReason)
		c.awaitReason(controlplanev1.CertificatesAvailableCondition, clusterv1.AvailableReason)
		c.reconnect()
		assert.NotEqual(c.t, string(previous), string(c.secret(c.name + "-ca").Data["tls.crt"]))
		requireUnchanged()
	})
}
