//go:build e2e && docker

package e2e

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/environment"
)

// testServerFailures upgrades three servers in place, and then loses first one and then two of them.
func (s *dockerSuite) testServerFailures(t *testing.T) {
	c, want := s.prepare(t, "failures"), clusterSpec{Servers: 3, Version: s.previous}
	c.applyTemplate("docker", want, inPlace)
	c.awaitSpec(want)
	kept := c.keepsakes().secrets
	c.mark("kept")

	s.upgradeScenario(t, c, "in-place upgrade", func() {
		c.requireUndisturbed(func() {
			c.withoutAdvice(func() { c.clusterctl("upgrade", c.name, "--version", s.current, "--timeout", patience.String()) })
			c.awaitUpdated(s.current)
		})
		want.Version = s.current
	})
	c.scenario(t, "remediation", func() {
		c.setNodeTimeout(30)
		dead := c.serverNames()[0]
		c.docker("rm", "--force", "--volumes", dead)
		c.awaitMachineGone(dead)
		c.awaitSpec(want)
		assert.Equal(c.t, dead, c.controlPlane().Status.LastRemediation.Machine)
		c.requireConsistent(kept)
		c.setNodeTimeout(300)
	})
	c.scenario(t, "quorum loss", func() {
		survivor, lost := c.serverNames()[0], c.serverNames()[1:]
		c.docker(append([]string{"rm", "--force", "--volumes"}, lost...)...)
		output := c.followPage("disaster-recovery.md", "Recover from quorum loss", survivor, "LOST_SERVERS", strings.Join(lost, " "))
		assert.Contains(c.t, output, "Managed etcd cluster membership has been reset")
		for _, name := range lost {
			c.awaitMachineGone(name)
		}
		c.awaitSpec(want)
		assert.Contains(c.t, c.serverNames(), survivor)
		assert.Equal(c.t, []string{"kept"}, c.marks())
		c.requireConsistent(kept)
		c.restartServers()
	})
}

// setNodeTimeout sets how long the Node of a server may be silent before the server is remediated.
func (c *dockerCluster) setNodeTimeout(seconds int) {
	c.t.Helper()
	c.patch(getNamed(c.cluster, c.ownerName(), &clusterv1.MachineHealthCheck{}),
		fmt.Sprintf(`{"spec":{"checks":{"unhealthyNodeConditions":[{"type":"Ready","status":"Unknown","timeoutSeconds":%d}]}}}`, seconds))
}

// testRestoreBesideStoppedServer continues with the ClusterClass's cluster. A stopped container breaks the docker provider's load
// balancer, so the status must ask for the deletion of its Machine.
func testRestoreBesideStoppedServer(t *testing.T, c *dockerCluster) {
	c.scenario(t, "restore after the only server was stopped", func() {
		kept, lost := c.keepsakes().secrets, c.servers()[0]
		c.mark("stopped")
		snapshot := c.saveSnapshot()
		c.docker("kill", lost.Name)
		c.requestRestore(snapshot, false)
		c.eventually("advice that names the lost Machine", func(context.Context) error {
			message := conditions.GetMessage(c.controlPlane(), controlplanev1.RestoredCondition)
			if !strings.Contains(message, "load balancer") || !strings.Contains(message, lost.Name) {
				return errors.New(message)
			}
			c.t.Log(message)
			return nil
		})
		require.NoError(c.t, c.at.Client.Delete(c.t.Context(), &lost))
		c.awaitSpec(clusterSpec{Servers: 1, Workers: 1, Version: c.version})
		assert.Contains(c.t, c.marks(), "stopped")
		c.requireConsistent(kept)
	})
}

// ownHost makes every server the same host: it has one Node name, and its server directory is a volume. K3s' cloud controller would
// set its own provider ID, so the kubelet sets that of the docker provider.
const ownHost = `{kthreesConfigSpec: {serverConfig: {disableCloudController: false}, preK3sCommands: [
	'mkdir -p /etc/rancher/k3s/config.yaml.d',
	'printf "node-name: edge\nkubelet-arg+: [provider-id=docker:////%s]\n" "$(hostname)" >/etc/rancher/k3s/config.yaml.d/50-host.yaml']}}`

// testOwnHost follows a single server on a host without a cloud.
func (s *dockerSuite) testOwnHost(t *testing.T) {
	const serverDir = "/var/lib/rancher/k3s/server"
	disk := t.TempDir()
	c, want := s.prepare(t, "own-host"), clusterSpec{Servers: 1, Version: s.previous}
	c.applyTemplate("docker", want, inPlace, edit{"KThreesControlPlane", ownHost}, edit{
		"DevMachineTemplate",
		fmt.Sprintf(`{template: {spec: {backend: {docker: {extraMounts: [{hostPath: %q, containerPath: %q}]}}}}}`, disk, serverDir),
	})
	c.awaitSpec(want)
	kept := c.keepsakes().secrets

	c.scenario(t, "K3s' cloud controller", func() {
		node := &corev1.Node{}
		require.NoError(c.t, c.workload.Client.Get(c.t.Context(), client.ObjectKey{Name: "edge"}, node))
		assert.Equal(c.t, "k3s", node.Labels[corev1.LabelInstanceTypeStable], "the controller has initialized the Node")
		assert.Equal(c.t, c.servers()[0].Spec.ProviderID, node.Spec.ProviderID)
		assert.Empty(c.t, node.Spec.Taints)
	})
	c.scenario(t, "ServiceLB", c.requireServiceLBRecognized)
	s.upgradeScenario(t, c, "power cuts during an in-place upgrade", func() {
		c.requirePowerCutsDuringUpgrade(s.current)
		want.Version = s.current
	})
	c.scenario(t, "restore from a file onto the same host", func() {
		lost := c.servers()[0]
		c.mark("old")
		c.onHost(&lost, "k3s", "etcd-snapshot", "save", "--name=manual")
		files, err := filepath.Glob(filepath.Join(disk, "db/snapshots/manual-*"))
		require.NoError(c.t, err)
		require.Len(c.t, files, 1)
		c.mark("new")
		c.docker("rm", "--force", "--volumes", lost.Name)

		c.clusterctl("restore", c.name, "--from", strings.Replace(files[0], disk, serverDir, 1), "--yes")
		c.awaitSpec(want)
		assert.Equal(c.t, []string{"old"}, c.marks())
		restored := c.servers()[0]
		assert.NotEqual(c.t, lost.Spec.ProviderID, restored.Spec.ProviderID)
		assert.Equal(c.t, "edge", restored.Status.NodeRef.Name)
		c.requireConsistent(kept)
		c.requireServersRestart(1, 0)
	})
}

// testTakeover takes over a server and a worker that have the bootstrap data of cluster-api-k3s, with a wrong token and etcd CA in
// the Secrets. It then replaces both.
func (s *dockerSuite) testTakeover(t *testing.T) {
	at := startManagement(t, 7, "takeover", func(o *environment.ManagementOptions) { o.ClusterAPIK3s, o.Docker = true, s.engine })
	older := newOlderCluster(t, at, "older", func(c *cluster) { c.version = s.current })
	c := &dockerCluster{engine: s.engine, cluster: older.cluster}
	c.removeAfter(t)
	before := c.keepsakesWith("token", "ca", "cca", "etcd")
	older.loseSecrets()
	c.takeOver(documentedCommands(t, "coming-from-cluster-api-k3s.md")[0], before)

	c.scenario(t, "token rotation", c.requireTokenRotation)
	c.scenario(t, "rolling restart", func() {
		c.history = at.FollowEtcd(c.t.Context(), c.namespace, c.name)
		c.deleteTokenAndRestart(clusterSpec{Servers: 1, Workers: 1, Version: s.current})
	})
}
