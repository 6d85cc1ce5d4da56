package token_test

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestKeepForSnapshots_KeepsEveryToken(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	ctx := context.Background()
	for _, current := range []string{oldToken, newToken} {
		require.NoError(t, token.KeepForSnapshots(ctx, f.Keeper, &token.Token{Server: current}))
	}
	kept, err := token.ForSnapshots(ctx, env.Client, client.ObjectKeyFromObject(f.Cluster))
	require.NoError(t, err)
	require.Len(t, kept, 2)
	for _, value := range []string{oldToken, newToken} {
		require.True(t, kept[k3s.TokenHash(value)].Server == value)
	}

	secret := &corev1.Secret{Namespace: f.Cluster.Namespace, Name: token.SnapshotSecretName("c")}
	env.Refresh(t, secret)
	assert.True(t, metav1.IsControlledBy(secret, f.ControlPlane))
	require.NoError(t, token.KeepForSnapshots(ctx, f.Keeper, &token.Token{Server: newToken}))
	version := secret.ResourceVersion
	env.Refresh(t, secret)
	assert.Equal(t, version, secret.ResourceVersion, "nothing to change, nothing written")
	f.requireNoSecretsLeaked(t, nil)
}

func TestKeepForSnapshots_LeavesASecretOfTheUserAlone(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	secret := envtest.Secret(f.Cluster, token.SnapshotSecretName("c"), map[string]string{"mine": "x"})
	env.Create(t, secret)
	err := token.KeepForSnapshots(context.Background(), f.Keeper, &token.Token{Server: newToken})
	f.requireReason(t, err, controlplanev1.ForeignSecretReason)
	assert.NotRegexp(t, "delete|rename", err.Error(), "the Secret may hold the only copy of a token")
	env.Refresh(t, secret)
	require.Equal(t, map[string][]byte{"mine": []byte("x")}, secret.Data)
}

func TestForSnapshots_FindsNoneForANewCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	kept, err := token.ForSnapshots(context.Background(), env.Client, client.ObjectKeyFromObject(f.Cluster))
	require.NoError(t, err)
	require.Empty(t, kept)
}

func TestKeepForSnapshots_AddsAgentTokenToSecretOfOlderOperator(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	key := client.ObjectKeyFromObject(f.Cluster)
	secret, _, err := f.Create(t.Context(), token.SnapshotSecretName("c"), map[string][]byte{k3s.TokenHash(oldToken): []byte(oldToken)})
	require.NoError(t, err)
	inBootstrapData := token.Token{Server: "5ec2e7-copy"}
	kept, err := token.ReadKept(t.Context(), key, env.Client)
	require.NoError(t, err)
	require.True(t, slices.Equal([]token.Token{inBootstrapData, {Server: oldToken}}, kept.Candidates([]token.Token{inBootstrapData})))

	current := token.Token{Server: newToken, Agent: agentToken}
	require.NoError(t, token.KeepForSnapshots(t.Context(), f.Keeper, &current))
	kept, err = token.ReadKept(t.Context(), key, env.Client)
	require.NoError(t, err)
	require.Len(t, kept.ByHash, 2)
	want := []token.Token{current, inBootstrapData, {Server: oldToken, Agent: agentToken}}
	require.True(t, slices.Equal(want, kept.Candidates([]token.Token{inBootstrapData})))
	env.Refresh(t, secret)
	require.True(t, string(secret.Data[k3s.TokenHash(newToken)]) == newToken, "older releases read the server token under its hash")
}
