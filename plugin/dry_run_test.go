package plugin_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

const dryRunNote = "This was a dry run. Nothing was changed.\n"

func TestDryRun_PrintsTheChangeWithoutMakingIt(t *testing.T) {
	t.Parallel()
	f := newFixture(t, topologyOf(envtest.Version), func(c *clusterv1.Cluster) {
		c.Spec.Topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Class: "w", Name: "managed"}}
		c.Spec.Topology.Workers.MachineDeployments[0].Rollout.After = ago(time.Hour)
	})
	f.createSecrets(t)
	f.recordSnapshot(t)
	managed := map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "managed"}
	objects := []client.Object{
		f.cluster, f.controlPlane,
		f.machineDeployment(t, "managed", managed), f.machineDeployment(t, "w", nil), f.machineDeployment(t, "paused", nil),
	}
	require.Zero(t, f.run(t, "rollout", "pause", "md/paused").code)
	versions := func() (all []string) {
		for _, object := range objects {
			env.Refresh(t, object)
			all = append(all, object.GetResourceVersion())
		}
		return all
	}
	before := versions()

	for line, want := range map[string]string{
		"rollout restart c":               "spec.topology.controlPlane.rollout.after would be set to ",
		"rollout restart md/managed":      "machineDeployments[managed].rollout.after would be set to ",
		"rollout restart md/w --wait":     "spec.rollout.after would be set to ",
		"rollout pause c":                 "cluster.x-k8s.io/paused would be set to true",
		"rollout resume md/paused --wait": "spec.paused would be set to false",
		"certificates rotate c --wait":    "spec.rollout.rotateCAsAfter would be set to ",
		"restore c --from latest":         "discard the data written since snapshot snapshot of 2026-01-02T03:04:05Z",
	} {
		r := f.run(t, strings.Fields(line+" --dry-run")...)
		assert.Zero(t, r.code, "%s: %s", line, r.err)
		assert.Contains(t, r.out, want, line)
		assert.Contains(t, r.out, dryRunNote, line)
		assert.NotContains(t, r.out, "To wait", line)
		result, _ := runJSON[struct{ DryRun bool }](t, f, strings.Fields(line+" --dry-run")...)
		assert.True(t, result.DryRun, line)
		assert.Equal(t, before, versions(), line)
	}
}

func TestDryRun_FailsIfTheManagementClusterWouldRejectTheChange(t *testing.T) {
	t.Parallel()
	readOnly := rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"clusters", "kthreescontrolplanes", "machines"}, Verbs: []string{"get", "list"}}
	reader := newFixture(t).limited(t, readOnly)
	for _, line := range []string{"rollout restart c", "certificates rotate c", "restore c --from s"} {
		r := reader.run(t, strings.Fields(line+" --dry-run")...)
		assert.Equal(t, 2, r.code, line)
		assert.Contains(t, r.err, "cannot patch", line)
		assert.Empty(t, r.out, line)
	}
}

func TestRestore_DryRunDoesNotFollowARunningRestore(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "s", RequestedAt: metav1.Now()}
	})
	f.report(t, controlplanev1.RestoringReason, "is restoring")
	result, r := runJSON[struct{ InProgress bool }](t, f, "restore", "c", "--from", "s", "--dry-run")
	assert.Zero(t, r.code, r.err)
	assert.True(t, result.InProgress)
}

func TestBackup_DryRunOfARestoreCreatesNothing(t *testing.T) {
	t.Parallel()
	b := newBackupFixture(t)
	b.lose(t)
	r := b.run(t, "backup", "--restore", b.file, "--identity", b.identity, "--dry-run")
	require.Zero(t, r.code, r.err)
	assert.Contains(t, r.err, "no other management cluster")
	assert.Regexp(t, `Would restore Cluster \S+/c from \S+: [1-9]\d* objects would be created.\n`+dryRunNote+"$", r.out)
	for _, object := range b.own {
		err := env.Client.Get(t.Context(), client.ObjectKeyFromObject(object), object)
		assert.True(t, apierrors.IsNotFound(err), "%T %s: %v", object, object.GetName(), err)
	}
}

func TestSnapshots_DryRunSavesNothing(t *testing.T) {
	t.Parallel()
	f, servers := newServersFixture(t)
	servers.start(t)
	r := f.run(t, "snapshots", "c", "--save", "--dry-run")
	require.Zero(t, r.code, r.err)
	assert.Regexp(t, `^Would save a snapshot of Cluster \S+/c on a server's disk.*\n`+dryRunNote+"$", r.out)
	assert.Empty(t, servers.k3s.Snapshots())
}
