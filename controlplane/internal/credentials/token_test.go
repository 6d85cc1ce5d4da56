package credentials

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

func TestTokenCandidates_MatchTheSnapshotDuringARestore(t *testing.T) {
	f := newFixture(t)
	f.Phase = initialization.Restoring
	f.TokenCopies = func(context.Context) ([]token.Token, error) {
		return []token.Token{{Server: "old"}, {Server: "new"}}, nil
	}
	f.createSecret(t, token.SnapshotSecretName(f.Cluster.Name), k3s.TokenHash("older"), "older")
	for hash, want := range map[string][]string{
		"":                       {"new", "old", "older"},
		k3s.TokenHash("old"):     {"old"},
		k3s.TokenHash("older"):   {"older"},
		k3s.TokenHash("unknown"): nil,
	} {
		f.SnapshotTokenHash = hash
		candidates, err := f.tokenCandidates(t.Context())
		require.NoError(t, err)
		var servers []string
		for _, candidate := range candidates {
			servers = append(servers, candidate.Server)
		}
		assert.Equal(t, want, servers)
	}
}

func TestReconcile_ProvidesAnUncheckedTokenOnlyIfANewServerIsNeeded(t *testing.T) {
	f := newFixture(t)
	want := f.initialize(t, initialization.Lost).Token
	f.Reachable = func(context.Context) error { return errors.New("no server is left") }
	require.NoError(t, f.reconcile(t).TokenErr)
	f.deleteSecret(t, token.SecretName(f.Cluster.Name))
	f.TokenServers = rejectingServers{}
	require.Nil(t, f.reconcile(t).Token)

	f.NeedsNewServer = true
	assert.Equal(t, want, f.reconcile(t).Token)

	f.Reachable, f.Now = func(context.Context) error { return nil }, f.Now.Add(token.CheckInterval)
	assert.Nil(t, f.reconcile(t).Token, "a reachable server rejects the token")
}

type rejectingServers struct{}

func (rejectingServers) AcceptsToken(context.Context, string, string) (bool, error) {
	return false, nil
}

func (rejectingServers) ServerBootstrap(context.Context) (k3s.Bootstrap, error) {
	return nil, errors.New("not found")
}

// A server with an external datastore does not return its token, and after a rotation all bootstrap data has the previous token.
func TestTokenCandidates_IncludeTheRotatedTokenWhenNoServerProvidesIt(t *testing.T) {
	f := newFixture(t)
	previous := f.initialize(t, initialization.Lost).Token
	require.NotEmpty(t, previous.Agent)
	f.Reachable = func(context.Context) error { return errors.New("no server is left") }
	require.NoError(t, f.reconcile(t).TokenErr)
	f.deleteSecret(t, token.SecretName(f.Cluster.Name))
	rotated := token.Token{Server: "rotated", Agent: previous.Agent}
	require.NoError(t, token.KeepForSnapshots(t.Context(), f.Keeper, &rotated))

	candidates, err := f.tokenCandidates(t.Context())
	require.NoError(t, err)
	require.Len(t, candidates, 2)
	assert.True(t, candidates[0] == rotated, "the current token is first")
	assert.True(t, candidates[1] == *previous)
}
