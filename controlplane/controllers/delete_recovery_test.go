package controllers

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/test/envtest"
)

func (f *fixture) recoverySecret(t *testing.T) *corev1.Secret {
	t.Helper()
	found := f.listSecrets(t, client.HasLabels{controlplanev1.RecoveryLabel})
	require.Len(t, found, 1)
	return &found[0]
}

func TestReconcile_RecoverySecretKeepsTheEncryptionOfADeletedDropInFile(t *testing.T) {
	t.Parallel()
	f := newFixture(t, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = "b"
		file := bootstrapv1.File{Path: "/etc/rancher/k3s/config.yaml.d/50-own.yaml"}
		file.ContentFrom.Secret = bootstrapv1.SecretFileSource{Name: "settings", Key: "file"}
		cp.Spec.KThreesConfigSpec.Files = []bootstrapv1.File{file}
	})
	settings := envtest.Secret(f.cluster, "settings", map[string]string{"file": "secrets-encryption: true"})
	settings.Type = corev1.SecretTypeOpaque
	env.Create(t, settings)
	f.markServed(t)
	require.Equal(t, "true", string(f.recoverySecret(t).Data["secrets-encryption"]))

	require.NoError(t, env.Client.Delete(t.Context(), settings))
	f.run(t, 1)
	f.deleteCluster(t)
	f.run(t, 3)
	require.True(t, f.controlPlaneIsGone(t))
	assert.Equal(t, "true", string(f.recoverySecret(t).Data["secrets-encryption"]))
}

func TestReconcile_RecoverySecretStartsAServerOnTheDatastoreAndKeepsItsSettingsUntilThen(t *testing.T) {
	t.Parallel()
	withDatastore := func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.ServerConfig.Datastore.Endpoint = "postgres://db/k3s"
	}
	deleted := newFixture(t, withDatastore)
	deleted.markServed(t)
	kept := deleted.recoverySecret(t)

	f := newFixture(t, withDatastore, func(cp *controlplanev1.KThreesControlPlane) { cp.Spec.Version = "v1.35.4+k3s1" })
	var copies corev1.SecretList
	require.NoError(t, json.Unmarshal(kept.Data["secrets.json"], &copies))
	for _, secret := range append(copies.Items, *kept) {
		secret.ObjectMeta = metav1.ObjectMeta{Namespace: f.cluster.Namespace, Name: secret.Name, Labels: secret.Labels}
		env.Create(t, &secret)
	}
	f.run(t, 2)
	require.Equal(t, new(true), f.controlPlane.Status.Initialization.ControlPlaneInitialized)
	conditions.Set(f.cluster, metav1.Condition{Type: clusterv1.ClusterControlPlaneInitializedCondition, Status: metav1.ConditionTrue, Reason: "Initialized"})
	require.NoError(t, env.Client.Status().Update(t.Context(), f.cluster))
	f.run(t, 2)

	assert.Len(t, f.listMachines(t), 1, conditions.GetMessage(f.controlPlane, controlplanev1.ScalingUpCondition))
	assert.True(t, deleted.tokenValue(t) == f.tokenValue(t), "the token is unchanged")
	assert.Equal(t, envtest.Version, string(f.recoverySecret(t).Data["version"]))
}

// The last snapshot can be recorded after the last reconcile of the running cluster.
func TestReconcile_DeletedClusterLeavesItsLastRecords(t *testing.T) {
	t.Parallel()
	f := newFixture(t, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = "b"
	})
	f.markServed(t)
	records := envtest.Secret(f.cluster, clustersecret.RecordsSecretName(f.cluster.Name), nil)
	env.Refresh(t, records)
	records.Data["last-record"] = []byte("x")
	require.NoError(t, env.Client.Update(t.Context(), records))

	f.deleteCluster(t)
	f.run(t, 3)
	require.True(t, f.controlPlaneIsGone(t))
	assert.True(t, strings.Contains(string(f.recoverySecret(t).Data["secrets.json"]), "last-record"), "the recovery Secret lacks the record")
}
