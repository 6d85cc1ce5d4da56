//go:build e2e && docker

package e2e

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// testKeyRecovery damages the keys of a running cluster, and repairs them with the commands of the manual.
func (s *dockerSuite) testKeyRecovery(t *testing.T) {
	c, want := s.prepare(t, "keys"), clusterSpec{Servers: 1, Workers: 1, Version: s.current}
	c.applyTemplate("docker", want)
	c.awaitSpec(want)
	server, first := c.serverNames()[0], c.tokens()
	c.clusterctl("status", c.name)

	// A token rotation would install a unit that prevents this error.
	c.scenario(t, "the password file is newer than the datastore", func() {
		c.runOn(server, "echo other,other,other,k3s:agent >>/var/lib/rancher/k3s/server/cred/passwd; systemctl restart --no-block k3s")
		c.eventually("the documented error", func(ctx context.Context) error {
			_, err := c.engine.Docker(ctx, "exec", server, "sh", "-c", "journalctl --unit=k3s | grep -q 'cred/passwd newer than datastore'")
			return err
		})
		c.followPage("troubleshooting.md", "K3s reports a file that is newer than the datastore", server)
		c.awaitSpec(want)
		c.clusterctl("token", "verify", c.name)
	})
	c.scenario(t, "a CA rotation keeps a client CA that is newer than the request", func() {
		c.followPage(leaksPage, "Replace the client CA", server)
		c.reconnect()
		clientCA := c.secret(c.name + "-cca").Data[corev1.TLSCertKey]
		c.rotateCAs()
		c.reconnect()
		c.awaitSpec(want)
		assert.Equal(c.t, string(clientCA), string(c.secret(c.name + "-cca").Data[corev1.TLSCertKey]))
		server = c.serverNames()[0]
	})
	c.scenario(t, "both token Secrets are lost in a rotation", func() {
		// The server must not restart yet, or the operator could read the new tokens from it.
		const noRestart = "/etc/systemd/system/k3s.service.d/no-restart.conf"
		c.runOn(server, `printf '[Unit]\nRefuseManualStop=yes\n' >`+noRestart+"; systemctl daemon-reload")
		c.requestRotation()
		c.awaitRotationMessage("did not start with the new tokens")
		c.patch(get(c.cluster, &clusterv1.Cluster{}), `{"spec":{"paused":true}}`)
		c.awaitReason(clusterv1.PausedCondition, clusterv1.PausedReason)
		c.runAsUser("kubectl delete secrets my-cluster-token my-cluster-snapshot-tokens")
		c.patch(get(c.cluster, &clusterv1.Cluster{}), `{"spec":{"paused":false}}`)
		c.awaitRotationMessage("The new tokens are lost")
		c.runOn(server, "rm "+noRestart+"; systemctl daemon-reload")

		assert.Contains(c.t, c.followPage("token-rotation.md", "Recover lost tokens", server), "condition met")
		c.requireRotated(first)
	})
	c.scenario(t, "the Secret has the previous token", func() {
		previous := c.tokens()
		c.rotateTokens()
		c.patch(c.controlPlane(), `{"spec":{"rollout":{"rotateTokensAfter":null}}}`)
		c.runAsUser(readSection(c.t, "token-rotation.md", "Recover from the loss of all servers").sh[2])
		require.True(c.t, strings.HasSuffix(previous.Server, c.tokens().Server) && previous.Agent == c.tokens().Agent, "the Secret has the previous tokens")
		c.awaitReason(controlplanev1.TokenAvailableCondition, controlplanev1.TokenDriftedReason)
		assert.Contains(c.t, c.clusterctl("status", c.name), controlplanev1.TokenDriftedReason)

		c.followPage("disaster-recovery.md", "Recover the join token", server)
		c.awaitReason(controlplanev1.TokenAvailableCondition, clusterv1.AvailableReason)
	})
	c.scenario(t, "a Secret has the wrong CA", func() {
		kept, wrong := c.keepsakes().secrets, getNamed(c.cluster, c.name+"-proxy", &corev1.Secret{})
		wrong.Data = c.secret(c.name + "-etcd").Data
		require.NoError(c.t, c.at.Client.Update(c.t.Context(), wrong))
		c.awaitReason(controlplanev1.CertificatesAvailableCondition, controlplanev1.CertificatesMismatchReason)

		assert.Equal(c.t, 6, strings.Count(c.followPage("certificates.md", "Copy the CAs from a server", server), "serverside-applied"))
		c.requireConsistent(kept)
	})
	c.scenario(t, "the roots are removed from the bundles", func() {
		assert.Contains(c.t, c.followPage("certificates.md", "Supplied CAs, or a lost root key", server), "certificates saved to datastore")
		c.followPage("certificates.md", "Copy the CAs from a server", server)
		assert.Equal(c.t, 1, strings.Count(string(c.secret(c.name + "-etcd").Data[corev1.TLSCertKey]), "BEGIN CERTIFICATE"))
		c.awaitSpec(want)
	})
}

// awaitReason waits until a condition of the control plane has a reason.
func (c *dockerCluster) awaitReason(condition, reason string) {
	c.t.Helper()
	c.eventually("the reason "+reason+" of "+condition, func(context.Context) error {
		if controlPlane := c.controlPlane(); conditions.GetReason(controlPlane, condition) != reason {
			return errors.New(summary(controlPlane))
		}
		return nil
	})
}

func (c *dockerCluster) awaitRotationMessage(text string) {
	c.t.Helper()
	c.eventually("the message "+text, func(context.Context) error {
		if message := c.controlPlane().Status.Token.Rotation.Message; !strings.Contains(message, text) {
			return errors.New(message)
		}
		return nil
	})
}
