package token_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
)

func managed(secret *corev1.Secret) { secret.Labels[controlplanev1.ManagedLabel] = "" }

func (f *fixture) readSecret(t *testing.T) *token.Secret {
	t.Helper()
	secret, err := token.ReadSecret(t.Context(), env.Client, client.ObjectKeyFromObject(f.Cluster))
	require.NoError(t, err)
	return secret
}

func (f *fixture) history(t *testing.T) map[string]token.Token {
	t.Helper()
	kept, err := token.ForSnapshots(t.Context(), env.Client, client.ObjectKeyFromObject(f.Cluster))
	require.NoError(t, err)
	return kept
}

func TestSecretPrepare_GeneratesTheNextTokenOnceAndStoresItTwice(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.create(t, map[string]string{"value": oldToken + "\n", "other": "kept"}, managed)
	require.NoError(t, f.readSecret(t).Prepare(t.Context(), f.Keeper))

	prepared := f.readSecret(t)
	require.NotNil(t, prepared.Next)
	assert.Len(t, prepared.Next.Server, 32)
	assert.Len(t, prepared.Next.Agent, 32, "a cluster without an agent token gets one")
	assert.Equal(t, map[string]token.Token{prepared.Current.Hash(): {Server: oldToken}, prepared.Next.Hash(): *prepared.Next}, f.history(t))
	stored := f.read(t)
	assert.Equal(t, oldToken+"\n", string(stored.Data["value"]))
	assert.Equal(t, "kept", string(stored.Data["other"]))

	require.NoError(t, prepared.Prepare(t.Context(), f.Keeper))
	assert.Equal(t, stored.ResourceVersion, f.read(t).ResourceVersion)
}

func TestSecretPrepare_FailsOnAStaleSecret(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.create(t, map[string]string{"value": oldToken}, managed)
	first, stale := f.readSecret(t), f.readSecret(t)
	require.NoError(t, first.Prepare(t.Context(), f.Keeper))

	err := stale.Prepare(t.Context(), f.Keeper)
	assert.True(t, apierrors.IsConflict(err), "%v", err)
	assert.Equal(t, first.Next, f.readSecret(t).Next)
}

func TestSecretSet_CommitsAndVerifiesInOneWrite(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.create(t, map[string]string{"value": oldToken, "next-value": newToken, "next-agent-token": agentToken}, managed)
	secret := f.readSecret(t)
	previous, next := *secret.Current, *secret.Next
	f.Annotations = map[string]string{controlplanev1.TokenVerifiedAnnotation: next.Signature(serverCA)}
	require.NoError(t, secret.Set(t.Context(), f.Keeper, &next, nil))

	assert.Equal(t, map[string][]byte{"value": []byte(newToken), "agent-token": []byte(agentToken)}, f.read(t).Data)
	joinsWith, err := f.lookup()
	require.NoError(t, err)
	assert.Equal(t, next, *joinsWith)
	assert.Equal(t, map[string]token.Token{previous.Hash(): previous, next.Hash(): next}, f.history(t))
}

func TestSecretSet_ChangesNothingIfThePreviousTokenCannotBeKept(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	before := f.create(t, map[string]string{"value": oldToken}, managed)
	env.Create(t, envtest.Secret(f.Cluster, token.SnapshotSecretName("c"), map[string]string{"users": "data"}))

	err := f.readSecret(t).Set(t.Context(), f.Keeper, &token.Token{Server: newToken}, nil)
	f.requireReason(t, err, controlplanev1.ForeignSecretReason)
	assert.Equal(t, before.Data, f.read(t).Data)
}

func TestSecretSet_ChangesOnlyDataFromAProvider(t *testing.T) {
	t.Parallel()
	for manager, changes := range map[string]bool{"kubectl-create": false, "manager": true} {
		t.Run(manager, func(t *testing.T) {
			f := newFixture(t)
			require.NoError(t, env.Client.Create(t.Context(), envtest.Secret(f.Cluster, "c-token", map[string]string{"value": oldToken}), client.FieldOwner(manager)))
			secret := f.readSecret(t)
			assert.Equal(t, !changes, secret.UserSupplied())

			err := secret.Prepare(t.Context(), f.Keeper)
			assert.Equal(t, changes, err == nil, "%v", err)
			assert.Equal(t, changes, f.readSecret(t).Next != nil)
			assert.Equal(t, !changes, f.readSecret(t).UserSupplied(), "after the write")
		})
	}
}

func TestLookup_GivesTheTokenOfASuspendedRotationOnlyToTheRestoredServer(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.create(t, map[string]string{"value": oldToken, "next-value": newToken, "next-agent-token": agentToken}, managed)
	f.Initialized, f.Unverifiable = true, true
	_, err := f.reconcile()
	require.NoError(t, err)

	_, err = f.lookup()
	f.requireReason(t, err, controlplanev1.TokenUnverifiedReason)
	restoresWith, err := token.LookupForRestore(t.Context(), env.Client, client.ObjectKeyFromObject(f.Cluster), serverCA)
	require.NoError(t, err)
	assert.Equal(t, token.Token{Server: oldToken}, *restoresWith)
}

func TestReconcile_WithholdsTheTokenDuringARotation(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.create(t, map[string]string{"value": oldToken}, managed)
	f.Initialized, f.accepted = true, &token.Token{Server: oldToken}
	_, err := f.reconcile()
	require.NoError(t, err)

	f.Rotating, f.asked = true, nil
	withheld, err := f.reconcile()
	assert.Nil(t, withheld)
	f.requireReason(t, err, controlplanev1.TokenRotatingReason)
	assert.Empty(t, f.asked, "the result would depend on which server responds")
	_, err = f.lookup()
	f.requireReason(t, err, controlplanev1.TokenUnverifiedReason)
}
