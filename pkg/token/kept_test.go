package token_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// runningFixture returns a fixture for an initialized cluster whose generated token is in the history.
func runningFixture(t *testing.T) (*fixture, *token.Token) {
	f := newFixture(t)
	generated, err := f.reconcile()
	require.NoError(t, err)
	require.NoError(t, token.KeepForSnapshots(t.Context(), f.Keeper, generated))
	f.Initialized, f.FallsBack, f.accepted = true, true, generated
	return f, generated
}

func (f *fixture) overwrite(t *testing.T, value string) {
	secret := f.read(t)
	secret.Data = map[string][]byte{"value": []byte(value)}
	require.NoError(t, env.Client.Update(t.Context(), secret))
}

func TestReconcile_UsesTheHistoryWhileTheSecretIsOverwritten(t *testing.T) {
	t.Parallel()
	for reason, tc := range map[string]struct {
		late        string
		unreachable bool
	}{
		controlplanev1.TokenDriftedReason:    {late: newToken},
		controlplanev1.TokenUnverifiedReason: {late: newToken, unreachable: true},
		controlplanev1.TokenInvalidReason:    {late: ""},
	} {
		t.Run(reason, func(t *testing.T) {
			t.Parallel()
			f, generated := runningFixture(t)
			f.overwrite(t, tc.late)
			if tc.unreachable {
				f.accepted = nil
			}

			used, err := f.reconcile()
			f.requireReason(t, err, reason)
			assert.Contains(t, err.Error(), "c-snapshot-tokens")
			assert.Equal(t, generated, used)
			used, err = f.lookup()
			require.NoError(t, err)
			assert.Equal(t, generated, used)
			assert.Equal(t, tc.late, string(f.read(t).Data["value"]), "the user's data stays")

			_, err = token.LookupForRestore(t.Context(), env.Client, client.ObjectKeyFromObject(f.Cluster), serverCA)
			require.NotNil(t, refusal.In(err), "a restore may need the token that the user has just written")

			f.accepted = &token.Token{Server: newToken}
			f.overwrite(t, newToken)
			used, err = f.reconcile()
			require.NoError(t, err)
			assert.Equal(t, f.accepted, used)
		})
	}
}

func TestReconcile_WithholdsTheTokenOfTheHistory(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*fixture){
		"the servers reject it too": func(f *fixture) { f.accepted = &token.Token{Server: oldToken} },
		"a restore is requested":    func(f *fixture) { f.FallsBack = false },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f, _ := runningFixture(t)
			f.overwrite(t, newToken)
			change(f)
			used, err := f.reconcile()
			f.requireReason(t, err, controlplanev1.TokenDriftedReason)
			assert.Nil(t, used)
			_, err = f.lookup()
			f.requireReason(t, err, controlplanev1.TokenUnverifiedReason)
		})
	}
}

func TestReconcile_WaitsForASuppliedToken(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.ControlPlane.Spec.SuppliedSecrets = []controlplanev1.SuppliedSecret{controlplanev1.SuppliedToken}
	_, err := f.reconcile()
	f.requireReason(t, err, controlplanev1.WaitingForSuppliedSecretReason)
	assert.True(t, refusal.In(err).Waiting)
	f.requireAbsent(t)

	supplied := f.create(t, map[string]string{"value": oldToken}, func(secret *corev1.Secret) { secret.Type, secret.Labels = corev1.SecretTypeOpaque, nil })
	used, err := f.reconcile()
	require.NoError(t, err)
	assert.Equal(t, oldToken, used.Server)

	require.NoError(t, env.Client.Delete(t.Context(), supplied))
	f.Initialized, f.accepted = true, used
	_, err = f.reconcile()
	f.requireReason(t, err, controlplanev1.WaitingForSuppliedSecretReason)

	f.copies = []token.Token{*used}
	_, err = f.reconcile()
	require.NoError(t, err)
	restored := f.read(t)
	assert.Equal(t, oldToken, string(restored.Data["value"]))
	assert.Equal(t, corev1.SecretTypeOpaque, restored.Type)
	assert.Empty(t, restored.OwnerReferences, "the supplier can adopt the Secret again")
	assert.False(t, clustersecret.IsMarked(restored))
}
