package plugin_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
)

// managementUID returns the UID that the record of a cluster has if that cluster manages itself.
func managementUID(t *testing.T) types.UID {
	t.Helper()
	env.Require(t)
	system := &corev1.Namespace{Name: metav1.NamespaceSystem}
	env.Refresh(t, system)
	return system.UID
}

// recordClusterUID changes the UID in the initialization record of a control plane.
func recordClusterUID(t *testing.T, controlPlane *controlplanev1.KThreesControlPlane, uid types.UID) {
	t.Helper()
	env.Refresh(t, controlPlane)
	before := controlPlane.DeepCopy()
	record, err := initialization.RecordOf(controlPlane)
	require.NoError(t, err)
	if record == nil {
		record = &initialization.Record{Served: true}
	}
	record.ClusterUID = uid
	value, err := record.Annotation()
	require.NoError(t, err)
	metav1.SetMetaDataAnnotation(&controlPlane.ObjectMeta, controlplanev1.InitializedAnnotation, value)
	require.NoError(t, env.Client.Patch(t.Context(), controlPlane, client.MergeFrom(before)))
}

// backupCase is a kind of cluster, and the command that creates its backup.
type backupCase struct {
	managesItself, hasSSHKey bool
	command                  string
}

// forEachBackupCase runs a test for each kind of Cluster c.
func forEachBackupCase(t *testing.T, test func(*testing.T, backupCase)) {
	t.Helper()
	for name, c := range map[string]backupCase{
		"from up":               {true, true, "clusterctl k3s up c (in the directory with the cluster's files)"},
		"moved into itself":     {true, false, "clusterctl k3s backup c -n "},
		"from up and moved out": {false, true, "clusterctl k3s backup c -n "},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, c)
		})
	}
}

func (c backupCase) apply(t *testing.T, cluster *clusterv1.Cluster, controlPlane *controlplanev1.KThreesControlPlane) {
	t.Helper()
	uid := types.UID("different")
	if c.managesItself {
		uid = managementUID(t)
	}
	recordClusterUID(t, controlPlane, uid)
	if c.hasSSHKey {
		env.Create(t, &corev1.Secret{Namespace: cluster.Namespace, Name: cluster.Name + "-ssh-key"})
	}
}

// assertAdvice checks the output of a command that advises a backup only for a cluster that manages itself.
func (c backupCase) assertAdvice(t *testing.T, printed string) {
	t.Helper()
	if c.managesItself {
		assert.Contains(t, printed, c.command)
	} else {
		assert.NotContains(t, printed, "new backup")
	}
}

func TestTokenRotate_NamesTheCommandForANewBackup(t *testing.T) {
	t.Parallel()
	forEachBackupCase(t, func(t *testing.T, c backupCase) {
		f := newRotatableFixture(t)
		c.apply(t, f.cluster, f.controlPlane)
		unfinished := decodeRotated(t, f.rotate(t, append([]string{"--wait=false"}, asJSON...), f.reports(t, controlplanev1.TokenRotationRestarting, "")))
		assert.Contains(t, unfinished.Advice, c.command)

		f.reportRotation(t, controlplanev1.TokenRotationRestarting, "Waiting for Machine a to restart K3s")
		completed := decodeRotated(t, f.rotate(t, asJSON, f.reports(t, controlplanev1.TokenRotationCompleted, "")))
		assert.Equal(t, "Completed", completed.Result)
		assert.Contains(t, completed.Advice, c.command)
	})
}

func TestCertificatesRotate_NamesTheCommandForANewBackup(t *testing.T) {
	t.Parallel()
	forEachBackupCase(t, func(t *testing.T, c backupCase) {
		f := newFixture(t)
		f.createSecrets(t)
		c.apply(t, f.cluster, f.controlPlane)
		result, r := runJSON[struct{ Note string }](t, f, "certificates", "rotate", "c")
		require.Zero(t, r.code, r.err)
		c.assertAdvice(t, result.Note)
	})
}

func TestUpgrade_NamesTheCommandForANewBackup(t *testing.T) {
	t.Parallel()
	forEachBackupCase(t, func(t *testing.T, c backupCase) {
		f := newFleet(t, "c1")
		c.apply(t, f.members["c1"].cluster, f.members["c1"].controlPlane)
		c.command = strings.Replace(c.command, " c ", " c1 ", 1)
		f.startControllers(t)
		assert.NotContains(t, f.run(t, "upgrade", "c1", "--version", newer, "--dry-run").out, "new backup")

		r := f.run(t, "upgrade", "c1", "--version", "v1.35.10+k3s1")
		require.Zero(t, r.code, r.err)
		c.assertAdvice(t, r.out)

		result, r := runJSON[struct{ Clusters []struct{ Advice string } }](t, f.fixture, "upgrade", "c1", "--version", newer)
		require.Zero(t, r.code, r.err)
		c.assertAdvice(t, result.Clusters[0].Advice)

		assert.NotContains(t, f.run(t, "upgrade", "c1", "--version", newer).out, "new backup", "nothing was upgraded")
	})
}
