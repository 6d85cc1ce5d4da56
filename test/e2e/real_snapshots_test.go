//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/snapshotbucket"
	"github.com/capk3s/capk3s/test/environment"
)

const snapshotDir = "/var/lib/rancher/k3s/server/db/snapshots"

// testSnapshots runs the default settings for snapshots, with a shared bucket and without one.
func (s *dockerSuite) testSnapshots(t *testing.T) {
	t.Run("two clusters in one bucket", s.testSharedBucket)
	t.Run("a rollout keeps a snapshot", s.testRolloutKeepsSnapshot)
}

func (s *dockerSuite) testSharedBucket(t *testing.T) {
	store, err := here.StartS3(t.Context(), 9003, true)
	require.NoError(t, err)
	t.Cleanup(store.Stop)
	want := clusterSpec{Servers: 1, Version: s.current}
	left, right := s.prepare(t, "left"), s.prepare(t, "right")
	left.applyWithBucket(store, want, 2)
	right.applyWithBucket(store, want, 0)
	left.awaitSpec(want)
	right.awaitSpec(want)
	assert.Contains(t, right.runOn(right.serverNames()[0], "cat /etc/rancher/k3s/config.yaml"), "etcd-s3-retention: 15")

	// In a shared folder, the left cluster would prune the older snapshot of the right one first.
	older := right.awaitUploads("an upload", func(names []string) bool { return len(names) > 0 })[0]
	before := left.awaitUploads("a list", func([]string) bool { return true })
	newer := left.awaitUploads("a newer upload", func(names []string) bool { return len(names) > 0 && !slices.Contains(before, names[0]) })[0]
	left.awaitUploads("the pruning of "+newer, func(names []string) bool { return !slices.Contains(names, newer) })
	assert.Contains(t, right.awaitUploads("a list", func([]string) bool { return true }), older)

	left.scenario(t, "latest is the cluster's own", func() {
		left.mark("left")
		left.clusterctl("snapshots", left.name, "--save")
		left.docker("rm", "--force", "--volumes", left.serverNames()[0])
		right.clusterctl("snapshots", right.name, "--save")
		left.requestRestore("latest", false)
		left.awaitRestored()
		left.awaitSpec(want)
		assert.Equal(left.t, []string{"left"}, left.marks())
	})
	right.scenario(t, "a snapshot at the top level is restored", func() {
		server := right.serverNames()[0]
		right.mark("old")
		right.runOn(server, "k3s etcd-snapshot save --name=top-level --etcd-s3-folder=")
		right.mark("new")
		right.requestRestore(right.runOn(server, "cd "+snapshotDir+"; ls top-level-*"), true)
		right.awaitRestored()
		right.awaitSpec(want)
		assert.Equal(right.t, []string{"old"}, right.marks())
	})
}

// applyWithBucket creates a cluster that uploads a snapshot every minute, and names no folder. A retention of zero selects the default.
func (c *dockerCluster) applyWithBucket(store *environment.S3, want clusterSpec, retention int32) {
	c.t.Helper()
	bucket := c.createBucketSecret(c.t.Context(), store)
	bucket.Retention = retention
	c.applyTemplate("docker", want, edit{
		"KThreesControlPlane", `{kthreesConfigSpec: {serverConfig: {etcdSnapshots: {schedule: "* * * * *", s3: ` + toJSON(c.t.(*testing.T), bucket) + `}}}}`,
	})
}

// awaitUploads returns the names in the cluster's folder, newest first, once done accepts them. K3s must have labeled each with the
// cluster's UID.
func (c *cluster) awaitUploads(what string, done func(names []string) bool) (names []string) {
	c.t.Helper()
	c.eventually(what, func(ctx context.Context) error {
		controlPlane := c.controlPlane()
		folders, err := snapshot.Folders(ctx, c.at.Client, controlPlane)
		require.NoError(c.t, err)
		names = nil
		for object, err := range snapshotbucket.Objects(ctx, folders[:1], false) {
			if err != nil {
				return err
			}
			require.EqualValues(c.t, initialization.Parse(controlPlane).Record.ClusterUID, object.ClusterUID, object.Name)
			names = append(names, object.Name)
		}
		if !done(names) {
			return fmt.Errorf("the folder has %v", names)
		}
		return nil
	})
	return names
}

func (s *dockerSuite) testRolloutKeepsSnapshot(t *testing.T) {
	c, want := s.prepare(t, "snapshot"), clusterSpec{Servers: 1, Version: s.current}
	c.applyTemplate("docker", want)
	c.awaitSpec(want)
	previous := c.serverNames()[0]
	c.clusterctl("snapshots", c.name, "--save")

	c.patch(c.controlPlane(), fmt.Sprintf(`{"spec":{"rollout":{"after":%q}}}`, time.Now().UTC().Format(time.RFC3339)))
	c.eventually("the deletion of "+previous, func(context.Context) error {
		if servers := c.serverNames(); slices.Contains(servers, previous) {
			return fmt.Errorf("the servers are %v", servers)
		}
		return nil
	})
	c.awaitSpec(want)
	server := c.serverNames()[0]
	assert.Contains(t, c.runOn(server, "ls "+snapshotDir), "before-deletion-"+server)
}
