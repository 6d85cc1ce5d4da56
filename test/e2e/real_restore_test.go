//go:build e2e && docker

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// failJoins is a command that fails the bootstrap of each server but the first and a restored one.
const failJoins = "test -e /etc/cluster-api/k3s/90-join.yaml || test -e /etc/cluster-api/k3s/restore.sh"

// testRestoreOverHeldServer restores a cluster whose only server is deleted but running. The load balancer keeps its connections.
func (s *dockerSuite) testRestoreOverHeldServer(t *testing.T) {
	store, err := here.StartS3(t.Context(), 9001, true)
	require.NoError(t, err)
	t.Cleanup(store.Stop)
	c, want := s.prepare(t, "held"), clusterSpec{Servers: 1, Version: s.current}
	bucket, err := json.Marshal(c.createBucketSecret(t.Context(), store))
	require.NoError(t, err)
	c.applyTemplate("docker", want, edit{
		"KThreesControlPlane", fmt.Sprintf(`{kthreesConfigSpec: {preK3sCommands: [%q], serverConfig: {etcdSnapshots: {s3: %s}}}}`, failJoins, bucket),
	})
	c.awaitSpec(want)
	c.awaitMovable()
	kept, held := c.keepsakes().secrets, c.servers()[0]
	c.mark("old")
	snapshot := c.saveSnapshot()
	c.mark("new")

	require.NoError(t, c.at.Client.Delete(t.Context(), &held))
	c.awaitMessage(controlplanev1.ScalingDownCondition, "Keeping Machine "+held.Name+" running")
	c.requestRestore(snapshot, true)
	c.awaitMessage(controlplanev1.RestoredCondition, "A trial has shown")
	c.awaitRestored()
	c.awaitSpec(want)
	assert.Equal(t, []string{"old"}, c.marks())
	c.requireConsistent(kept)
}

// requireRestoreKeepsSurvivor stops two of the servers on the hosts 1 to 3, so that the virtual IP disappears. It restores onto host 5.
func (c *siteCluster) requireRestoreKeepsSurvivor() {
	c.t.Helper()
	c.mark("old")
	c.runOn("host-1", "k3s etcd-snapshot save --name=manual")
	c.mark("new")
	c.followPage("restore.md", "Save a server's data", "host-1")
	c.runOn("host-2", "systemctl stop k3s")
	copied := c.t.TempDir() + "/snapshot"
	c.docker("cp", "host-1:"+c.runOn("host-1", "ls /var/k3s-saved/server/db/snapshots/manual-*"), copied)
	c.docker("cp", copied, "host-5:/srv/snapshot")
	c.addHosts("servers", 1, 2, 3, 5)
	for _, host := range []string{"host-1", "host-2", "host-3"} {
		c.runOn(host, "while ip address | grep -q 192.0.2.10/; do sleep 1; done")
	}
	previous := c.serverNames()

	c.requestRestore("/srv/snapshot", false)
	c.runOn("host-5", "until journalctl -u k3s | grep -q 'a server answers at https://192.0.2.13:6443'; do test ! -e /run/k3s-restore.log; sleep 2; done")
	c.awaitMessage(controlplanev1.RestoredCondition, "does not start while K3s is running on the previous")
	assert.Subset(c.t, c.serverNames(), previous)
	c.runOn("host-5", "test ! -e /run/k3s-restore.log")

	// The unit may not be active: K3s restarts if it loses a Lease, and then waits for its quorum.
	const mainPID = "systemctl show --value --property=MainPID k3s"
	survivor := c.runOn("host-3", mainPID)
	require.NotEqual(c.t, "0", survivor, "K3s is not running")
	cancel := readSection(c.t, "restore.md", "Cancel a restore")
	c.runAsUser(cancel.sh[0] + "while [ -n \"$(" + strings.TrimSpace(cancel.sh[1]) + ")\" ]; do sleep 2; done")
	assert.ElementsMatch(c.t, previous, c.serverNames())
	assert.Equal(c.t, survivor, c.runOn("host-3", mainPID), "the cancellation must not stop or restart K3s")

	c.requestRestore("/srv/snapshot", true)
	c.awaitRestored()
	assert.Equal(c.t, "configmap/old", c.runOn("host-5", "k3s kubectl get configmap --output=name --selector="+markLabel))
	c.awaitServers(clusterSpec{Servers: 3, Version: c.version})
}

func (c *dockerCluster) requestRestore(snapshot string, discard bool) {
	c.t.Helper()
	c.patch(c.controlPlane(), fmt.Sprintf(`{"spec":{"restore":{"snapshot":%q,"discardCurrentData":%t,"requestedAt":%q}}}`,
		snapshot, discard, time.Now().UTC().Format(time.RFC3339)))
}

func (c *dockerCluster) awaitRestored() {
	c.t.Helper()
	c.eventually("the end of the restore", func(context.Context) error {
		if controlPlane := c.controlPlane(); !conditions.IsTrue(controlPlane, controlplanev1.RestoredCondition) {
			return errors.New(conditions.GetMessage(controlPlane, controlplanev1.RestoredCondition))
		}
		return nil
	})
}
