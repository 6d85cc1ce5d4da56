//go:build e2e

package e2e

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/sandbox/release"
)

func TestInPlace_UpgradesAndReconfiguresOneServer(t *testing.T) {
	parallel(t, 5)
	c := newCluster(t, "in-place-one", 1, 0, withPods)
	c.updateInPlace()
	c.awaitSettled(1, 0)
	c.undisturbed(func() {
		c.publish(minorRelease, release.Good)
		c.clusterctl("upgrade", c.name, "--version", minorRelease, "--timeout", patience.String())
		c.awaitUpdated(minorRelease)
		c.awaitSpec(clusterSpec{Servers: 1, Version: minorRelease})
		c.requireOneSnapshot()
	})
	server := &c.servers()[0]

	c.requireSettingsChange(server)
	c.requireCertificateRenewal(server)

	process := c.k3sProcess(server)
	c.patch(c.controlPlane(), `{"spec":{"kthreesConfigSpec":{"agentConfig":{"nodeLabels":["a=b"]},"serverConfig":{"tlsSan":["other.test"]}}}}`)
	c.awaitUpdate(controlplanev1.ReplacementRequiredReason, "spec.kthreesConfigSpec.agentConfig.nodeLabels")
	assert.Equal(t, []string{server.Name}, c.serverNames())
	assert.Equal(t, process, c.k3sProcess(server))

	c.patch(c.controlPlane(), `{"spec":{"rollout":{"strategy":{"inPlace":{"fallback":"Replace"}}}}}`)
	c.awaitMachineGone(server.Name)
	c.awaitSpec(clusterSpec{Servers: 1, Version: minorRelease})
}

// requireSettingsChange adds settings and removes them again. kubeletArgs has an expression that only cloud-init can expand.
func (c *cluster) requireSettingsChange(server *clusterv1.Machine) {
	c.t.Helper()
	const registries = "/etc/rancher/k3s/registries.yaml"
	host := c.sandboxOf(server)
	requireNode := func(pods int64) {
		c.eventually(fmt.Sprintf("a Node for %d Pods", pods), func(ctx context.Context) error {
			node := &corev1.Node{}
			err := c.workload.Client.Get(ctx, client.ObjectKey{Name: server.Status.NodeRef.Name}, node)
			if err == nil && node.Status.Capacity.Pods().Value() != pods {
				return fmt.Errorf("the capacity is %s", node.Status.Capacity.Pods())
			}
			return err
		})
		assert.Contains(c.t, c.onHost(server, "cat", "/etc/rancher/k3s/config.yaml"), "provider-id="+server.Spec.ProviderID)
	}
	c.patch(c.controlPlane(), `{"spec":{"kthreesConfigSpec":{"serverConfig":{"tlsSan":["edge.test"]},"agentConfig":{
		"kubeletArgs":["provider-id={{ ds.meta_data.provider_id }}","max-pods=42"],"registries":{"content":"mirrors: {mirror.test: {}}\n"}}}}}`)
	c.awaitUpdated(minorRelease)
	requireNode(42)
	assert.FileExists(c.t, host.Path(registries))
	updated := c.controlPlane().Spec.KThreesConfigSpec
	updated.ServerConfig.SecretsEncryption = new(true) // The update keeps the cluster's default.
	assert.Equal(c.t, updated, getNamed(c, server.Name, &bootstrapv1.KThreesConfig{}).Spec)
	//nolint:gosec // The test only reads the certificate's names.
	connection, err := tls.Dial("tcp", net.JoinHostPort(host.Address().String(), "6443"), &tls.Config{InsecureSkipVerify: true})
	require.NoError(c.t, err)
	assert.Contains(c.t, connection.ConnectionState().PeerCertificates[0].DNSNames, "edge.test")
	require.NoError(c.t, connection.Close())

	c.patch(c.controlPlane(), `{"spec":{"kthreesConfigSpec":{"agentConfig":{
		"kubeletArgs":["provider-id={{ ds.meta_data.provider_id }}"],"registries":null,"kubeletConfiguration":{"maxPods":43}}}}}`)
	c.awaitUpdated(minorRelease)
	requireNode(43)
	assert.NoFileExists(c.t, host.Path(registries))
}

func (c *cluster) requireCertificateRenewal(server *clusterv1.Machine) {
	c.t.Helper()
	awaitExpiry := func(expiry time.Time) {
		c.eventually("the expiry date in the Machine's status", func(context.Context) error {
			if got := c.servers()[0].Status.CertificatesExpiryDate; !got.Time.Equal(expiry) {
				return fmt.Errorf("it is %s, not %s", got, expiry)
			}
			return nil
		})
	}
	near := c.ageCertificates(server, 20*24*time.Hour)
	c.patch(getNamed(c, server.Name, &bootstrapv1.KThreesConfig{}),
		fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, clusterv1.MachineCertificatesExpiryDateAnnotation, near.Format(time.RFC3339)))
	awaitExpiry(near)

	c.patch(c.controlPlane(), `{"spec":{"rollout":{"before":{"certificatesExpiryDays":30}}}}`)
	c.awaitUpdated(minorRelease)
	renewed := c.certificatesExpiry(server)
	assert.WithinDuration(c.t, time.Now().AddDate(0, 0, 365), renewed, time.Hour)
	awaitExpiry(renewed)
}

// The release runs for a few seconds before it fails, so the Node reports a version that is then rolled back.
func TestInPlace_HoldsAClusterClassUpgradeUntilTheServerIsUpdated(t *testing.T) {
	parallel(t, 5)
	const broken = "v1.36.5+k3s1"
	c := newTopology(t, "in-place-class", version, withPods)
	templates := &controlplanev1.KThreesControlPlaneTemplateList{}
	require.NoError(t, c.at.Client.List(t.Context(), templates, client.InNamespace(c.namespace)))
	c.patch(&templates.Items[0], `{"spec":{"template":{"spec":{"rollout":{"strategy":{"type":"InPlace","inPlace":{"timeoutSeconds":120}}}}}}}`)
	c.awaitSpec(clusterSpec{Servers: 1, Workers: 1, Version: version})
	c.awaitUpdate(controlplanev1.NotUpdatingReason)
	servers := c.serverNames()

	c.publish(patchRelease, release.Good)
	c.clusterctl("upgrade", c.name, "--version", patchRelease, "--timeout", patience.String())
	c.awaitUpdated(patchRelease)
	c.awaitSpec(clusterSpec{Servers: 1, Workers: 1, Version: patchRelease})
	assert.Equal(t, servers, c.serverNames())

	workers := c.workers()
	c.publish(broken, release.KubeletExits)
	c.patchTopology(fmt.Sprintf(`{"version":%q}`, broken))
	c.awaitUpdate(controlplanev1.RolledBackReason, "runs K3s "+patchRelease)
	c.requireServersRun(patchRelease)
	assert.Equal(t, patchRelease, get(c, &clusterv1.MachineDeployment{}).Spec.Template.Spec.Version)
	assert.Equal(t, workers, c.workers())
}
