//go:build e2e && docker

package e2e

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/quickstart"
)

func (s *dockerSuite) testHostRecovery(t *testing.T) {
	t.Run("volumes", s.testRestoreKeepsVolumes)
	t.Run("claims", s.testClaimRecovery)
}

// testClaimRecovery takes a server and a worker through everything that can separate a host's object from its claim.
func (s *dockerSuite) testClaimRecovery(t *testing.T) {
	other := s.release.NewUser(t)
	s.install(t, other, 4, "ssh-recovery")
	installInfrastructure(t, other)
	c, want := s.prepareSite(t, "ssh-recovery", 3), clusterSpec{Servers: 1, Workers: 1, Version: s.current}
	require.NoError(t, c.site.AddRoute(t.Context()))
	c.addHosts("servers", 1, 2)
	c.addHosts("workers", 3)
	c.createFrom("ssh.md", "", "192.0.2.10", "192.0.2.10 CONTROL_PLANE_MAX_SURGE=1", "count 3", "count 1 --worker-machine-count 1")
	settle := func() {
		c.awaitSpec(want)
		c.awaitMovable()
	}
	settle()
	c.mark("old")
	c.runAsUser("echo a long passphrase of the test >passphrase; clusterctl k3s backup my-cluster --file=backup --passphrase-file=passphrase")

	c.scenario(t, "restore without status, hosts from Git, and a move", func() {
		runs := c.k3sRuns()
		c.loseObjectsAndRestore()
		settle()
		c.runAsUser("clusterctl k3s hosts generate --pool my-cluster-workers --secret my-cluster-workers-ssh-pi3 pi3=admin@192.0.2.13 | kubectl replace -f -")
		c.move(other.At)
		settle()
		assert.Equal(c.t, runs, c.k3sRuns())

		delete(runs, c.onlyWorker().Name)
		c.scale(1, 0)
		want.Workers = 0
		settle()
		c.requirePristine("host-3")
		assert.Equal(c.t, runs, c.k3sRuns())
		c.move(s.user.At)
		settle()
	})
	c.scenario(t, "snapshot restore onto the same host", func() {
		c.runOn("host-1", "k3s etcd-snapshot save --name=manual; cp /var/lib/rancher/k3s/server/db/snapshots/manual-* /srv/snapshot")
		c.mark("new")
		c.runAsUser("kubectl delete kthreessshhost pi2")
		previous := c.servers()[0]
		c.runOn("host-1", "k3s-killall.sh")
		c.requestRestore("/srv/snapshot", true)
		c.runAsUser("until kubectl get kthreessshmachines | grep WaitingForHost; do sleep 1; done; kubectl delete machine --wait=false " + previous.Name)
		c.awaitRestored()
		c.reconnect()
		settle()
		assert.Equal(c.t, []string{"old"}, c.marks())
	})
	c.scenario(t, "older backup", func() {
		const server = "systemctl show --property=InvocationID k3s; k3s kubectl get nodes --selector=node-role.kubernetes.io/etcd --output=name"
		before := c.runOn("host-1", server)
		c.loseObjectsAndRestore()
		c.awaitHost(1, infrav1.UnknownClaimReason)
		stale := c.machines()
		c.runAsUser(`kubectl wait kthreessshmachines --all --timeout=5m --for=jsonpath='{.status.conditions[?(@.type=="Ready")].reason}'=ClaimLost`)
		for _, machine := range stale {
			require.NoError(c.t, c.at.Client.Delete(c.t.Context(), &machine))
		}
		for _, machine := range stale {
			c.awaitMachineGone(machine.Name)
		}
		assert.Equal(c.t, before, c.runOn("host-1", server))

		doc := readSection(c.t, "ssh.md", "Recover from an older backup")
		c.runAsUser(saveAs("recovered.yaml", doc.yaml[0])+doc.sh[0], quickstart.SecondK3s, s.current)
		want.Workers = 1
		settle()
		assert.Equal(c.t, []string{"old"}, c.marks())
	})
}

// loseObjectsAndRestore removes the cluster's objects without any cleanup, and restores the file "backup".
func (c *siteCluster) loseObjectsAndRestore() {
	c.t.Helper()
	c.runAsUser(`kubectl patch cluster my-cluster --type=merge --patch='{"spec":{"paused":true}}'
kubectl wait kthreessshmachines,machines,kthreescontrolplanes --all --for=condition=Paused --timeout=5m
for kind in machinedeployments machinesets kthreescontrolplanes machines kthreessshmachines cluster-api secrets; do
  kubectl delete $kind --all --wait=false
  for object in $(kubectl get $kind --output=name); do
    kubectl patch $object --type=merge --patch='{"metadata":{"finalizers":null}}' || ! kubectl get $object
  done
done
clusterctl k3s backup --restore=backup --passphrase-file=passphrase --yes`)
}
