package plugin_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

const missingData = "does not contain the cluster's data, which is in the volume of PersistentVolumeClaim c-control-plane-data"

// unsafeAnnotations holds annotations with which the operator could seed an empty cluster.
var unsafeAnnotations = map[string]map[string]string{
	"during the first initialization": {controlplanev1.InitializedAnnotation: `{"time":"2026-01-01T00:00:00Z"}`},
	"during a second initialization":  {controlplanev1.InitializedAnnotation: `{"reinit":true}`},
	"with an invalid record":          {controlplanev1.InitializedAnnotation: `{`},
	"with permission to initialize":   {controlplanev1.InitializedAnnotation: initializedRecord, controlplanev1.AllowInitAnnotation: "true"},
}

func newHostedBackup(t *testing.T) (*hostedFixture, *backupFixture) {
	t.Helper()
	h := newHostedFixture(t)
	b := h.withBackupKey(t)
	b.own = []client.Object{h.cluster, h.hosted, &corev1.Secret{}}
	return h, b
}

func TestHostedBackup_RestoresTheRecordAndTheSecretsButNotTheData(t *testing.T) {
	t.Parallel()
	h, b := newHostedBackup(t)
	result, r := runJSON[struct {
		Objects []string
		Note    string
	}](t, h.fixture, "backup", "c", "--file", b.file, "--recipient", b.recipient)
	require.Zero(t, r.code, r.err)
	assert.Contains(t, result.Note, missingData)
	assert.Subset(t, result.Objects, []string{"KThreesHostedControlPlane/c-control-plane", "Secret/c-hosted-config", "Secret/c-hosted-seed", "Secret/c-token"})
	assert.Equal(t, "Secret/c-k3s-records", result.Objects[0], "an interrupted restore must not leave CAs without the record")

	b.lose(t)
	r = b.restore(t)
	require.Zero(t, r.code, r.err)
	assert.Contains(t, r.err, missingData, "before the prompt")
	assert.Contains(t, r.out, missingData)
	restored := &controlplanev1.KThreesHostedControlPlane{}
	require.NoError(t, env.Client.Get(t.Context(), client.ObjectKeyFromObject(h.hosted), restored))
	assert.Equal(t, initializedRecord, restored.Annotations[controlplanev1.InitializedAnnotation])
	assert.Equal(t, h.hosted.Spec, restored.Spec)
}

func TestHostedBackup_IsRefusedIfItsRestoreCouldSeedAnEmptyCluster(t *testing.T) {
	t.Parallel()
	h, b := newHostedBackup(t)
	refused := func(why, name string) {
		t.Helper()
		r := h.run(t, "backup", "c", "--file", b.file, "--recipient", b.recipient)
		assert.Equal(t, 2, r.code, name)
		assert.Contains(t, r.err, why, name)
		assert.NoFileExists(t, b.file, name)
	}
	h.remove(t, "c-hosted-seed")
	refused("Secret c-hosted-seed is missing", "without the seed")
	for name, annotations := range unsafeAnnotations {
		h.changeHosted(t, func(cp *controlplanev1.KThreesHostedControlPlane) { cp.Annotations = annotations })
		refused("could start an empty cluster", name)
	}
	h.recreate(t)
	refused("could start an empty cluster", "without a record")
}

func TestHostedBackup_RestoreAddsTheRecordToAControlPlaneFromGitUnlessItCouldSeed(t *testing.T) {
	t.Parallel()
	h, b := newHostedBackup(t)
	b.backUp(t)
	b.lose(t)
	refused := func(name string, annotations map[string]string) {
		t.Helper()
		h.recreate(t)
		h.changeHosted(t, func(cp *controlplanev1.KThreesHostedControlPlane) { cp.Annotations = annotations })
		r := b.restore(t)
		assert.Equal(t, 2, r.code, name)
		assert.Contains(t, r.err, "could start an empty cluster", name)
		secret := &corev1.Secret{Namespace: h.cluster.Namespace, Name: "c-ca"}
		assert.True(t, apierrors.IsNotFound(env.Client.Get(t.Context(), client.ObjectKeyFromObject(secret), secret)), name)
	}
	for name, annotations := range unsafeAnnotations {
		refused(name, annotations)
	}
	refused("with a different cluster", map[string]string{controlplanev1.InitializedAnnotation: `{"served":true,"clusterUID":"different"}`})

	h.recreate(t)
	r := b.restore(t)
	require.Zero(t, r.code, r.err)
	env.Refresh(t, h.hosted)
	assert.Equal(t, initializedRecord, h.hosted.Annotations[controlplanev1.InitializedAnnotation])
	assert.Equal(t, h.cluster.Spec.ControlPlaneEndpoint, h.hosted.Spec.ControlPlaneEndpoint)
}

func TestBackup_NeedsNoPermissionOnTheHostedKinds(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.createSecrets(t)
	f.withoutHostedKinds(t).withBackupKey(t).backUp(t)
}
