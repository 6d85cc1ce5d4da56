//go:build e2e && docker

package e2e

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// testDeletion renames the control plane of a cluster with a bucket, deletes the Cluster, and restores it with its recovery Secret.
func (s *dockerSuite) testDeletion(t *testing.T) {
	store, err := here.StartS3(t.Context(), 9002, true)
	require.NoError(t, err)
	t.Cleanup(store.Stop)
	c, want := s.prepare(t, "deletion"), clusterSpec{Servers: 1, Version: s.current}
	s3 := c.createBucketSecret(t.Context(), store)
	s3.Folder = "" // Only the records have the default folder.
	bucket, err := json.Marshal(s3)
	require.NoError(t, err)
	withBucket := edit{"KThreesControlPlane", fmt.Sprintf(`{kthreesConfigSpec: {serverConfig: {etcdSnapshots: {s3: %s}}}}`, bucket)}
	c.applyTemplate("docker", want, withBucket)
	c.awaitSpec(want)
	before, firstName := c.keepsakes(), c.controlPlaneName
	c.mark("kept")

	c.scenario(t, "a renamed control plane", func() {
		c.renameControlPlane("renamed")
		c.awaitSpec(want)
		assert.Equal(c.t, before.machines, c.keepsakes().machines)
		c.requireConsistent(before.secrets)
	})
	c.scenario(t, "a restore with the recovery Secret", func() {
		c.saveSnapshot()
		c.remove()
		c.workload = nil
		require.Empty(c.t, c.containers())
		selector := controlplanev1.ManagedLabel + ",!" + controlplanev1.RecoveryLabel
		c.runAsUser("while kubectl get secrets --output=name --selector=" + selector + " | grep -q .; do sleep 1; done")

		steps := readSection(c.t, "deletion.md", "Restore a deleted cluster").sh
		found := strings.Fields(c.runAsUser("{ " + strings.TrimSpace(steps[0]) + " --output=name; } | sed s,secret/,,"))
		name := found[len(found)-1]
		require.True(c.t, strings.HasPrefix(name, c.name+"-recovery-"), name)
		assert.Contains(c.t, c.runAsUser(steps[1], "RECOVERY", name), "bucket: "+s3.Bucket)
		c.controlPlaneName = firstName
		c.applyTemplate("docker", want, withBucket)
		c.awaitMessage(controlplanev1.ScalingUpCondition, "was initialized before")
		c.runAsUser(strings.TrimSpace(steps[2]) + " --yes")

		c.awaitSpec(want)
		assert.Equal(c.t, []string{"kept"}, c.marks())
		c.requireConsistent(before.secrets)
	})
}
