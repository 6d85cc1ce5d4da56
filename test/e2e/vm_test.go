//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh/knownhosts"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/sshserver"
)

const dataDir = "/var/lib/rancher/k3s"

// TestVM runs one host with its own kernel. Each subtest is a group that can run alone.
func TestVM(t *testing.T) {
	if runtime.GOARCH != "amd64" {
		t.Skip("the virtual machine needs an amd64 computer")
	}
	s := newRealSuite(t)
	t.Run("wireguard", s.testWireGuardOnVM)
	t.Run("life", s.testWholeLifeOnVM)
}

// testWireGuardOnVM stops "up" after its first server, which already runs Flannel.
func (s *dockerSuite) testWireGuardOnVM(t *testing.T) {
	c, _ := s.prepareVM(t)
	c.scenario(t, "a host with a public address", func() {
		c.givePublicAddress(1)
		c.writeVMManifest()
		c.interrupt("clusterctl k3s up lab --servers pi1 -f lab.yaml", "Started the first server")
		c.runOn("host-1", "until [ -e /run/flannel/subnet.env ]; do sleep 1; done")
		assert.Contains(c.t, c.runOn("host-1", "ip -details link show flannel-wg"), "wireguard")
		sockets := c.runOn("host-1", "ss --listening --udp --numeric")
		assert.Contains(c.t, sockets, ":51820 ")
		assert.NotContains(c.t, sockets, ":8472 ")
	})
	c.scenario(t, "down", func() {
		c.run("echo y | clusterctl k3s down lab")
		assert.Empty(c.t, c.runOn("host-1", "ip link show type wireguard"))
	})
}

// testWholeLifeOnVM runs the whole life of a cluster.
//
// An emulated host is too slow for the providers' probes and leases. "up" then stops after its first server, and the providers of a
// management cluster run the life of a second cluster on that host.
func (s *dockerSuite) testWholeLifeOnVM(t *testing.T) {
	c, files := s.prepareVM(t)
	const up = "clusterctl k3s up lab --servers pi1 -f lab.yaml"
	c.scenario(t, "power cuts during the first start of K3s", func() {
		c.writeVMManifest()
		for _, file := range []string{
			"/etc/systemd/system/k3s.service", dataDir + "/data/current/bin/k3s", dataDir + "/server/db/etcd/member/snap/db", dataDir + "/agent/kubelet.kubeconfig",
		} {
			c.run("setsid " + up + " >up.log 2>&1 & echo $! >up.pid")
			c.cutPowerWhen("[ -s "+file+" ]", func() { c.run("kill -s KILL -- -$(cat up.pid) || true; cat up.log") })
		}
		c.interrupt(up, "Started the first server")
		c.runOn("host-1", "until k3s kubectl wait nodes --all --for=condition=Ready; do sleep 1; done")
	})
	isEmulated := c.runOn("host-1", "systemd-detect-virt") == "qemu"
	if !isEmulated {
		c.scenario(t, "up", func() {
			assert.Contains(c.t, c.run(up), "is ready, and manages itself")
			c.attach()
		})
		c.testLifeOfVM(t, s)
	}
	c.scenario(t, "down", func() {
		require.NoError(c.t, c.vm.SaveLogs(c.t.Context()))
		c.run("echo y | clusterctl k3s down lab")
		c.requireCleanAfterPowerCut()
		assert.Equal(c.t, c.authorizedKeys, c.runOn("host-1", "cat /home/admin/.ssh/authorized_keys"))
	})
	if isEmulated {
		managed := s.createOnVM(t, c, files)
		managed.testLifeOfVM(t, s)
		managed.scenario(t, "deletion", func() {
			managed.remove()
			managed.awaitHost(1, clusterv1.ReadyReason)
			managed.requireCleanAfterPowerCut()
		})
	}
}

// testLifeOfVM operates a new cluster of the previous release, whose only server is the virtual machine.
func (c *siteCluster) testLifeOfVM(t *testing.T, s *dockerSuite) {
	want := clusterSpec{Servers: 1, Version: s.previous}
	c.awaitSpec(want)
	c.scenario(t, "a Pod with a volume", func() {
		c.inWorkload("wait serviceaccount/default --for=create --timeout=" + patience.String())
		c.runWriters("pi1")
		assert.Equal(c.t, "cgroup2fs", c.runOn("host-1", "stat -fc %T /sys/fs/cgroup"))
		assert.Contains(c.t, c.runOn("host-1", "nft list ruleset"), "KUBE-SERVICES")
		assert.Contains(c.t, c.runOn("host-1", "cat /proc/$(pgrep -f '^sleep inf')/attr/current"), "(enforce)")
	})
	c.scenario(t, "a reboot", func() {
		data, machines := c.volumeData("pi1"), c.machineUIDs()
		require.NoError(c.t, c.vm.Reboot(c.t.Context()))
		c.awaitReturn(want)
		// The Pod's status is still that of the previous boot.
		c.eventually("a second start of the Pod, with its data", func(context.Context) error {
			if current := c.volumeData("pi1"); !strings.HasPrefix(current, data+"\n") {
				return fmt.Errorf("the volume has %q, and had %q", current, data)
			}
			return nil
		})
		assert.Equal(c.t, machines, c.machineUIDs())
	})
	c.testRestart(t, want)
	s.upgradeScenario(t, c.dockerCluster, "an upgrade in place with a power cut", func() {
		machines := c.machineUIDs()
		c.mark("acknowledged")
		c.version, want.Version = s.current, s.current
		c.setVersion(s.current)
		c.cutPowerWhen("[ -e "+dataDir+"/capk3s-update/phase.trying-next ]", func() {})
		c.awaitReturn(want)
		assert.Equal(c.t, []string{"acknowledged"}, c.marks())
		assert.Equal(c.t, machines, c.machineUIDs())
	})
	c.scenario(t, "a token rotation with a power cut", func() {
		previous := c.tokens()
		written := c.runOn("host-1", "sha256sum "+dataDir+"/server/token")
		c.requestRotation()
		c.cutPowerWhen("! echo '"+written+"' | sha256sum --check --status", func() {})
		c.awaitReturn(want)
		c.eventually("the end of the rotation", func(context.Context) error { return c.checkRotationPhase("Completed") })
		assert.NotEqual(c.t, previous, c.tokens())
		c.clusterctl("token", "verify", c.name)
	})
}

func (c *siteCluster) requireCleanAfterPowerCut() {
	c.t.Helper()
	c.cutPowerWhen("true", func() {})
	const findLeftovers = `find /etc /usr/local /var/lib ! -type d | grep -E 'k3s|rancher|kubelet|cluster-api' | grep -v '^/var/lib/systemd/' || true`
	assert.Empty(c.t, c.runOn("host-1", findLeftovers))
}

// prepareVM is [dockerSuite.prepareUp] for a virtual machine, which is host 1. files writes known_hosts and id_ed25519.
func (s *dockerSuite) prepareVM(t *testing.T) (c *upCluster, files string) {
	t.Helper()
	requireInputs(t, environment.CertManagerVariable, environment.CoreDNSVariable, environment.LocalPathVariable)
	key := sshserver.NewKey(t)
	site, err := s.engine.StartSite(t.Context(), 0, key.Line)
	t.Cleanup(func() { assert.NoError(t, site.Stop()) })
	require.NoError(t, err)
	require.NoError(t, site.AddRoute(t.Context()))
	vm, err := site.StartVM(t.Context(), key.Signer)
	t.Cleanup(func() { assert.NoError(t, vm.Stop()) })
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, vm.SaveLogs(context.Background())) })

	c = s.newUpCluster(t, site)
	c.vm = vm
	files = saveAs("known_hosts", knownhosts.Line([]string{environment.VMAddress}, vm.HostKey)+"\n") + saveAs("id_ed25519", key.PEM)
	c.logIn(1, files)
	return c, files
}

// createOnVM creates a cluster on the host of a previous one, with the providers of the management cluster.
func (s *dockerSuite) createOnVM(t *testing.T, previous *upCluster, files string) *siteCluster {
	t.Helper()
	installInfrastructure(t, s.user)
	c := &siteCluster{dockerCluster: s.prepare(t, "vm"), site: previous.site}
	c.existingHosts, c.vm, c.version = true, previous.vm, s.previous
	c.runAsUser(files)
	c.addHosts("servers", 1)
	c.variables = "CONTROL_PLANE_ENDPOINT_IP=" + environment.VMAddress
	c.applyTemplate("existing-hosts", clusterSpec{Servers: 1, Version: c.version},
		edit{"KThreesControlPlane", withoutMissingAddOns}, edit{"KThreesControlPlane", withoutLeaderElection})
	return c
}

// withoutMissingAddOns disables the add-ons whose images the environment lacks.
const withoutMissingAddOns = "{kthreesConfigSpec: {serverConfig: {disableComponents: [traefik, metrics-server]}}}"

// withoutLeaderElection keeps the only server running on an emulated host. K3s exits if its scheduler or a controller manager
// cannot renew its lease within ten seconds, and an emulated host can take longer.
const withoutLeaderElection = `{kthreesConfigSpec: {serverConfig: {kubeControllerManagerArgs: [leader-elect=false],
  kubeSchedulerArgs: [leader-elect=false], extraConfig: {kube-cloud-controller-manager-arg: [leader-elect=false]}}}}`

func (c *upCluster) writeVMManifest() {
	c.t.Helper()
	patch := kustomizePatch("KThreesControlPlane", "spec: "+withoutMissingAddOns)
	c.run("clusterctl k3s up lab --servers pi1 --dry-run --version " + c.version + " >printed.yaml\n" +
		saveAs("kustomization.yaml", "resources: [printed.yaml]\npatches:\n"+patch) + "kubectl kustomize >lab.yaml")
}

// cutPowerWhen kills the virtual machine as soon as a shell condition holds, calls meanwhile, and boots it again. The journal is committed
// just before, so that the files that were not synced are empty.
func (c *siteCluster) cutPowerWhen(condition string, meanwhile func()) {
	c.t.Helper()
	c.runOn("host-1", "until "+condition+"; do sleep 0.1; done; touch /var/commit; sync /var/commit")
	c.vm.Kill()
	meanwhile()
	require.NoError(c.t, c.vm.Boot(c.t.Context()))
	c.t.Logf("The power was cut when %s. The empty files are:\n%s", condition,
		c.runOn("host-1", "find /etc/rancher "+dataDir+" -name containerd -prune -o -type f -empty -print 2>/dev/null || true"))
}

// awaitReturn waits until the cluster and its providers work again after a boot.
func (c *siteCluster) awaitReturn(want clusterSpec) {
	c.t.Helper()
	c.runOn("host-1", "until systemctl is-active k3s; do sleep 1; done")
	c.runAsUser("clusterctl rollout status my-cluster --timeout " + patience.String())
	c.reconnect()
	c.awaitSpec(want)
}
