package custody

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/controlplane/api/v1beta3" //nolint:staticcheck // The package under test takes these types.
	"github.com/capk3s/capk3s/test/envtest"
)

var env *envtest.Env

func TestMain(m *testing.M) { envtest.Main(m, &env, envtest.Shared()) }

func newKeeper(t *testing.T) *Keeper {
	t.Helper()
	cluster := envtest.Cluster(env.Namespace(t), "c")
	env.Create(t, cluster)
	controlPlane := envtest.ControlPlane(cluster)
	env.Create(t, controlPlane)
	return &Keeper{
		Client: env.Client, APIReader: env.Client, Recorder: events.NewFakeRecorder(10), Now: time.Now,
		Cluster: cluster, ControlPlane: (*v1beta3.KThreesControlPlane)(controlPlane),
	}
}

func TestKeeper_ReturnsNilForAMissingSecretAndCreatesItOnce(t *testing.T) {
	k := newKeeper(t)
	require.NoError(t, k.Entitled())
	require.NoError(t, k.MayGenerate(t.Context()))
	missing, err := k.Get(t.Context(), "s")
	require.NoError(t, err)
	assert.Nil(t, missing)
	missing, err = k.GetLive(t.Context(), "s")
	require.NoError(t, err)
	assert.Nil(t, missing)

	for i, value := range []string{"first", "second"} {
		secret, created, err := k.Create(t.Context(), "s", map[string][]byte{"value": []byte(value)})
		require.NoError(t, err)
		assert.Equal(t, i == 0, created)
		assert.Equal(t, "first", string(secret.Data["value"]))
	}
	k.Client = envtest.FailOn(env.Client, envtest.Get, 1, assert.AnError)
	secret, err := k.GetLive(t.Context(), "s")
	require.NoError(t, err, "GetLive does not use the cache")
	assert.True(t, IsMarked(secret) && Owned(secret) && HasController(secret, k.ControlPlane))
	assert.Equal(t, Reference(k.ControlPlane), *metav1.GetControllerOf(secret))
	assert.True(t, RefersTo(secret.OwnerReferences[0], k.ControlPlane.Name))
	_, err = k.Get(t.Context(), "s")
	assert.ErrorIs(t, err, assert.AnError, "only NotFound means absent")
}

func TestKeeper_ReportsRefusalsAsError(t *testing.T) {
	k := newKeeper(t)
	var refused *Error
	_, err := k.Keep(t.Context(), envtest.Secret(envtest.Cluster(k.Cluster.Namespace, "other"), "s", nil))
	require.ErrorAs(t, err, &refused)
	assert.Equal(t, v1beta3.ForeignSecretReason, refused.Reason)
	assert.Nil(t, IsContested(err))

	k.Cluster.Spec.Paused = new(true)
	require.NoError(t, env.Client.Update(t.Context(), k.Cluster))
	require.ErrorContains(t, k.MayGenerate(t.Context()), "paused")

	k.Cluster.Spec.ControlPlaneRef.Name = "other"
	require.ErrorAs(t, k.Entitled(), &refused)
	assert.Equal(t, v1beta3.ForeignClusterReason, refused.Reason)
}

func TestKeep_AdoptsASecretWithAStaleOwnerUID(t *testing.T) {
	k := newKeeper(t)
	secret, _, err := k.Create(t.Context(), "s", nil)
	require.NoError(t, err)
	k.ControlPlane.UID = "restored"

	require.NoError(t, k.Check(secret))
	kept, err := k.Keep(t.Context(), secret)
	require.NoError(t, err)
	assert.True(t, metav1.IsControlledBy(kept, k.ControlPlane))
}

func TestInherit_ReportsAContestedSecretForTenMinutes(t *testing.T) {
	k := newKeeper(t)
	now := time.Now()
	k.Now = func() time.Time { return now }
	secret := envtest.Secret(k.Cluster, "s", nil, func(s *corev1.Secret) { s.Type = corev1.SecretTypeOpaque })
	env.Create(t, secret)
	takeAndInherit := func() error {
		require.NoError(t, env.Client.Get(t.Context(), client.ObjectKeyFromObject(secret), secret))
		secret.OwnerReferences = []metav1.OwnerReference{{APIVersion: "example.com/v1", Kind: "Sync", Name: "x", UID: "x", Controller: new(true)}}
		require.NoError(t, env.Client.Update(t.Context(), secret))
		kept, err := k.Inherit(t.Context(), secret)
		require.NotNil(t, kept)
		assert.True(t, IsMarked(kept))
		return err
	}
	require.NoError(t, takeAndInherit())
	assert.Contains(t, <-k.Recorder.(*events.FakeRecorder).Events, " "+OwnerReplacedEvent+" ")

	now = now.Add(time.Minute)
	contested := IsContested(takeAndInherit())
	require.Equal(t, &ContestedError{Secret: "s", By: "Sync x", RetryAfter: 9 * time.Minute}, contested)
	assert.Equal(t, Errorf("Reason", "%s", contested).RetryIn(9*time.Minute), contested.WithReason("Reason"))

	now = now.Add(9 * time.Minute)
	assert.NoError(t, takeAndInherit())
}
