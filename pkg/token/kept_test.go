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
	f.Initialized, f.accepted = true, generated
	return f, generated
}

func (f *fixture) overwrite(t *testing.T, value string) {
	secret := f.read(t)
	secret.Data = map[string][]byte{"value": []byte(value)}
	require.NoError(t, env.Client.Update(t.Context(), secret))
}

func TestReconcile_UsesTheHistoryWhileTheSecretIsOverwritten(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		late, reason          string
		unreachable, starting bool
	}{
		"the servers reject it":                     {late: newToken, reason: controlplanev1.TokenDriftedReason},
		"the first server is starting":              {late: newToken, reason: controlplanev1.TokenDriftedReason, unreachable: true, starting: true},
		"it is invalid":                             {reason: controlplanev1.TokenInvalidReason},
		"it is invalid, and no server is reachable": {reason: controlplanev1.TokenInvalidReason, unreachable: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f, generated := runningFixture(t)
			f.overwrite(t, tc.late)
			if f.Starting = tc.starting; tc.unreachable {
				f.accepted = nil
			}
			_, err := f.lookup()
			require.NotNil(t, refusal.In(err), "the changed token can be that of a manual rotation")

			used, err := f.reconcile()
			f.requireReason(t, err, tc.reason)
			assert.Contains(t, err.Error(), "c-snapshot-tokens")
			assert.Equal(t, generated, used)
			used, err = f.lookup()
			require.NoError(t, err)
			assert.Equal(t, generated, used)
			assert.Equal(t, tc.late, string(f.read(t).Data["value"]), "the user's data stays")

			_, err = token.LookupForRestore(t.Context(), env.Client, client.ObjectKeyFromObject(f.Cluster), serverCA)
			require.NotNil(t, refusal.In(err), "a restore may need the token that the user has just written")
			_, err = token.LookupInSecret(t.Context(), env.Client, client.ObjectKeyFromObject(f.Cluster), serverCA)
			require.NotNil(t, refusal.In(err), "a backup would have the wrong token")

			f.accepted, f.Starting, f.Unverifiable = nil, false, true
			used, err = f.reconcile()
			f.requireReason(t, err, tc.reason)
			assert.Equal(t, generated, used, "the successor of the last server")
			f.Unverifiable = false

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
	for name, tc := range map[string]struct {
		change func(*fixture)
		reason string
	}{
		"the servers reject it too": {func(f *fixture) { f.accepted = &token.Token{Server: oldToken} }, controlplanev1.TokenDriftedReason},
		"no server is reachable":    {func(f *fixture) { f.accepted = nil }, controlplanev1.TokenUnverifiedReason},
		"a restore is requested":    {func(f *fixture) { f.Restoring = true }, controlplanev1.TokenDriftedReason},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f, _ := runningFixture(t)
			f.overwrite(t, newToken)
			tc.change(f)
			used, err := f.reconcile()
			f.requireReason(t, err, tc.reason)
			assert.Nil(t, used)
			_, err = f.lookup()
			f.requireReason(t, err, controlplanev1.TokenUnverifiedReason)
		})
	}
}

// The reason TokenUnverified would let the restore delete the servers.
func TestReconcile_BlocksARestoreWithATokenThatTheServersRejected(t *testing.T) {
	t.Parallel()
	f, _ := runningFixture(t)
	f.overwrite(t, newToken)
	_, err := f.reconcile()
	f.requireReason(t, err, controlplanev1.TokenDriftedReason)

	f.accepted, f.Restoring = nil, true
	for range 2 {
		used, err := f.reconcile()
		f.requireReason(t, err, controlplanev1.TokenDriftedReason)
		assert.Nil(t, used)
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

	f.copies, f.accepted = []token.Token{*used}, nil
	_, err = f.reconcile()
	f.requireReason(t, err, controlplanev1.TokenUnverifiedReason)

	f.accepted = used
	_, err = f.reconcile()
	require.NoError(t, err)
	restored := f.read(t)
	assert.Equal(t, oldToken, string(restored.Data["value"]))
	assert.Equal(t, corev1.SecretTypeOpaque, restored.Type)
	assert.Empty(t, restored.OwnerReferences, "the supplier can adopt the Secret again")
	assert.False(t, clustersecret.IsMarked(restored))
}
