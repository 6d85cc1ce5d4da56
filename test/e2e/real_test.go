//go:build e2e && docker

package e2e

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/totals"
)

// TestReal runs every feature on the docker provider with a complete K3s. Each subtest is a group that can run alone.
func TestReal(t *testing.T) {
	s := newRealSuite(t)
	t.Run("readme", s.testReadme)
	t.Run("quick-start", func(t *testing.T) { s.testQuickStart(t, testPodAndScaleDown) })
	t.Run("class", func(t *testing.T) { s.testClusterClass(t, testOneServerRotations, testRestoreBesideStoppedServer) })
	t.Run("rotations", s.testRotations)
	t.Run("failures", s.testServerFailures)
	t.Run("volumes", s.testLocalVolumes)
	t.Run("volumes-datastore", s.testLocalVolumesOnDatastore)
	t.Run("held", s.testRestoreOverHeldServer)
	t.Run("deletion", s.testDeletion)
	t.Run("snapshots", s.testSnapshots)
	t.Run("backup", s.testBackup)
	t.Run("defaults", s.testDefaults)
	t.Run("in-place", s.testOneServerInPlace)
	t.Run("own-host", s.testOwnHost)
	t.Run("settings", s.testSettings)
	t.Run("keys", s.testKeyRecovery)
	t.Run("supplied", s.testSuppliedKeys)
	t.Run("datastore", s.testDatastores)
	t.Run("takeover", s.testTakeover)
	t.Run("cluster-api-k3s", s.testRealClusterAPIK3s)
	t.Run("restore-encryption", s.testRestoreAcrossEncryption)
	t.Run("restore-worker", s.testWorkerAfterRestore)
	t.Run("hosted", s.testHosted)
	t.Run("hosted-three", s.testThreeHostedServers)
	t.Run("cloud-init", s.testCloudInit)
	t.Run("vsphere", s.testVSphere)
	t.Run("external-ip", s.testExternalIPs)
	t.Run("ssh-one", s.testOneExistingHost)
	t.Run("air-gap", s.testAirGap)
	t.Run("ssh", s.testExistingHosts)
	t.Run("ssh-recovery", s.testHostRecovery)
	t.Run("site-one", s.testOneHostSite)
	t.Run("site-three", s.testThreeHostSite)
	t.Run("site-repair", s.testSiteRepair)
	t.Run("first-cluster", s.testFirstCluster)
	t.Run("up-one", s.testUpOnOneHost)
	t.Run("up-backup", s.testUpBackup)
	t.Run("up-namespace", s.testUpNamespace)
	t.Run("up-three", s.testUpOnThreeHosts)
	t.Run("up-volumes", s.testUpKeepsVolumes)
	t.Run("up-runbooks", s.testUpRunbooks)
	t.Run("up-dead-host", s.testUpWithDeadHost)
	t.Run("up-networks", s.testUpBehindJumpHostAndFirewalls)
	t.Run("up-vxlan", s.testUpLimitsVXLAN)
	t.Run("up-cni", s.testUpWithOwnCNIAndTaint)
	t.Run("up-offline", s.testUpOffline)
	t.Run("up-previous", s.testUpAfterPreviousRelease)
	t.Run("up-stall", s.testUpStalls)
	t.Run("up-clock", s.testUpAfterWrongClock)
	t.Run("encryption", s.testEncryption)
	t.Run("k0smotron", s.testK0smotron)
	t.Run("virtual-ip", s.testVirtualIP)
	t.Run("nat", s.testSiteBehindNAT)
	t.Run("management", s.testManagement)
}

func newRealSuite(t *testing.T) *dockerSuite {
	t.Helper()
	dir := os.Getenv("K3S_DIR")
	if dir == "" {
		lacksInput(t, `K3S_DIR is not set: run "make test-real"`)
	}
	releases, err := environment.OpenK3sReleases(dir)
	require.NoError(t, err)
	// With a single release, the upgrades have nothing to do.
	newest := releases.Versions[max(0, len(releases.Versions)-2):]
	totals.Print("real K3s", "the clusters run %v", newest)
	kernel := hostKernelState(t)
	t.Cleanup(func() { assert.Equal(t, kernel, hostKernelState(t), "the host's kernel settings") })
	return newDockerSuite(t, startDocker(t, releases), newest[0], newest[len(newest)-1])
}

// lacksInput skips a test. With ALL_INPUTS=1, it fails the test, because a job with skipped groups would look like a passing one.
func lacksInput(t testing.TB, cause string) {
	t.Helper()
	if os.Getenv("ALL_INPUTS") == "1" {
		t.Fatal(cause)
	}
	t.Skip(cause)
}

// requireInputs calls [lacksInput] unless the variables are set.
func requireInputs(t testing.TB, variables ...string) {
	t.Helper()
	for _, variable := range variables {
		if os.Getenv(variable) == "" {
			lacksInput(t, variable+" is not set")
		}
	}
}

// runManager runs a third-party controller in a container, with a kubeconfig file for a management cluster. command begins with the
// name of a binary in dir, and log is the name for [environment.Engine.MachineLog].
func (s *dockerSuite) runManager(t *testing.T, kubeconfig, dir, command, log, dockerOption string) {
	t.Helper()
	container, err := s.engine.Docker(t.Context(), "run", "--detach", "--network="+environment.DockerNetwork, "--env=KUBECONFIG=/kubeconfig",
		"--volume="+kubeconfig+":/kubeconfig:ro", "--volume="+dir+":/binaries:ro", "--volume="+filepath.Join(here.LogDir, "docker")+":/logs",
		dockerOption, "rootfs", "sh", "-c", "exec /binaries/"+command+" >>/logs/"+log+".log 2>&1")
	require.NoError(t, err)
	t.Cleanup(func() {
		_, err := s.engine.Docker(context.Background(), "rm", "--force", container)
		assert.NoError(t, err)
	})
}

// upgradeScenario is a scenario that needs two releases.
func (s *dockerSuite) upgradeScenario(t *testing.T, c *dockerCluster, name string, run func()) {
	t.Helper()
	c.scenario(t, name, func() {
		if s.previous == s.current {
			lacksInput(c.t, "K3S_DIR has only one release")
		}
		run()
	})
}
