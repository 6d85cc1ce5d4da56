package token_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

func TestReconcile_VerifiesAChangedServerToken(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		accepted *token.Token
		reason   string
		asked    []string
	}{
		"accepted: the user rotated it": {&token.Token{Server: newToken}, "", []string{"server:" + newToken, "node:" + newToken}},
		"refused":                       {&token.Token{Server: oldToken}, controlplanev1.TokenDriftedReason, []string{"server:" + newToken}},
		"no server answers":             {nil, controlplanev1.TokenUnverifiedReason, []string{"server:" + newToken}},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.Initialized = true
			f.create(t, map[string]string{"value": newToken})
			f.accepted = tc.accepted

			got, err := f.reconcile()
			require.Equal(t, tc.asked, f.asked)
			require.Equal(t, newToken, string(f.read(t).Data["value"]))
			if tc.reason != "" {
				f.requireReason(t, err, tc.reason)
				require.Nil(t, got)
				return
			}
			require.NoError(t, err)
			require.True(t, got.Server == newToken)
		})
	}
}

func TestReconcile_VerifiesAChangedAgentToken(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		secret map[string]string
		agent  string // The agent token that the servers accept. If it is empty, no server is reachable.
		reason string
		says   string
		asked  string
	}{
		"the servers' own": {
			secret: map[string]string{"value": oldToken, "agent-token": agentToken}, agent: agentToken, asked: "node:" + agentToken,
		},
		"accepted: the user rotated it": {
			secret: map[string]string{"value": oldToken, "agent-token": newToken}, agent: newToken, asked: "node:" + newToken,
		},
		"mistyped": {
			secret: map[string]string{"value": oldToken, "agent-token": newToken}, agent: agentToken, asked: "node:" + newToken,
			reason: controlplanev1.TokenDriftedReason, says: "reject the agent token in Secret c-token",
		},
		"left out": {
			secret: map[string]string{"value": oldToken}, agent: agentToken, asked: "node:" + oldToken,
			reason: controlplanev1.TokenDriftedReason, says: "key agent-token to the content of /var/lib/rancher/k3s/server/agent-token",
		},
		"no server answers": {
			secret: map[string]string{"value": oldToken}, asked: "node:" + oldToken,
			reason: controlplanev1.TokenUnverifiedReason, says: "the agent token in Secret c-token",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.Initialized = true
			f.create(t, tc.secret)
			f.accepted = &token.Token{Server: oldToken, Agent: tc.agent}
			check := f.CheckToken
			f.CheckToken = func(ctx context.Context, user, value string) (bool, error) {
				accepted, err := check(ctx, user, value)
				if user == "node" && tc.agent == "" {
					err = errors.New("no server answers")
				}
				return accepted, err
			}
			_, err := f.reconcile()
			require.Equal(t, []string{"server:" + oldToken, tc.asked}, f.asked)
			if tc.reason == "" {
				require.NoError(t, err)
				return
			}
			f.requireReason(t, err, tc.reason)
			require.ErrorContains(t, err, tc.says)
		})
	}
}

func TestReconcile_ReportsAnUnrecognizedResponseToATokenCheck(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.Initialized = true
	f.create(t, map[string]string{"value": newToken})
	f.CheckToken = func(context.Context, string, string) (bool, error) { return false, &k3s.StatusError{Code: 404} }
	_, err := f.reconcile()
	f.requireReason(t, err, controlplanev1.TokenUnverifiedReason)
	require.ErrorContains(t, err, "404 Not Found")
}

func TestReconcile_WithholdsARejectedToken(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.Initialized = true
	f.create(t, map[string]string{"value": newToken})
	for _, step := range []struct {
		accepted *token.Token
		reason   string
		writes   int
	}{
		{nil, controlplanev1.TokenUnverifiedReason, 1}, // The write sets the owner reference.
		{nil, controlplanev1.TokenUnverifiedReason, 0},
		{&token.Token{Server: oldToken}, controlplanev1.TokenDriftedReason, 0},
	} {
		f.accepted = step.accepted
		f.cached.Reset()
		_, err := f.reconcile()
		f.requireReason(t, err, step.reason)
		require.Len(t, f.cached.Writes(), step.writes)
		_, err = f.lookup()
		f.requireReason(t, err, controlplanev1.TokenUnverifiedReason)
		stored, err := token.Stored(context.Background(), env.Client, client.ObjectKeyFromObject(f.Cluster))
		require.NoError(t, err)
		require.True(t, stored.Server == newToken)
	}

	f.accepted = &token.Token{Server: newToken}
	f.cached.Reset()
	_, err := f.reconcile()
	require.NoError(t, err)
	require.Len(t, f.cached.Writes(), 1)
	got, err := f.lookup()
	require.NoError(t, err)
	require.True(t, got.Server == newToken)
}

// No Machine gets a changed token before the control plane has verified it.
func TestReconcile_WithholdsAnUnverifiedToken(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.Initialized = true
	f.accepted = &token.Token{Server: oldToken, Agent: agentToken}
	secret := f.create(t, map[string]string{"value": oldToken, "agent-token": agentToken})
	_, err := f.lookup()
	f.requireReason(t, err, controlplanev1.TokenUnverifiedReason)
	_, err = f.reconcile()
	require.NoError(t, err)

	for _, key := range []string{"value", "agent-token"} {
		env.Refresh(t, secret)
		right := secret.Data[key]
		secret.Data[key] = []byte(newToken)
		require.NoError(t, env.Client.Update(context.Background(), secret))
		_, err = f.lookup()
		f.requireReason(t, err, controlplanev1.TokenUnverifiedReason)

		secret.Data[key] = right
		require.NoError(t, env.Client.Update(context.Background(), secret))
		_, err = f.lookup()
		require.NoError(t, err, "the value that the servers accepted is back")
	}
}

// A rotation on the servers changes neither the Secret nor any bootstrap data.
func TestReconcile_DetectsARotationOnTheServersWithinTenMinutes(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.Initialized = true
	f.create(t, map[string]string{"value": oldToken})
	f.accepted = &token.Token{Server: oldToken}
	_, err := f.reconcile()
	require.NoError(t, err)
	require.Len(t, f.asked, 2)

	f.accepted = &token.Token{Server: newToken}
	rotated := f.Now
	f.Now = f.Now.Add(token.CheckInterval - time.Second)
	_, err = f.reconcile()
	require.NoError(t, err)
	require.Len(t, f.asked, 2, "the answer still counts")

	f.Now = f.Now.Add(token.CheckInterval)
	require.WithinRange(t, f.Now, rotated, rotated.Add(10*time.Minute))
	_, err = f.reconcile()
	f.requireReason(t, err, controlplanev1.TokenDriftedReason)
	_, err = f.lookup()
	f.requireReason(t, err, controlplanev1.TokenUnverifiedReason)
	require.Empty(t, f.read(t).Annotations)
}

func TestReconcile_KeepsAVerifiedTokenWhileServersAreUnreachable(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.create(t, map[string]string{"value": oldToken})
	_, err := f.reconcile()
	require.NoError(t, err)
	f.Initialized = true
	f.cached.Reset()
	for range 3 {
		f.Now = f.Now.Add(time.Hour)
		for range 3 {
			got, err := f.reconcile()
			require.NoError(t, err)
			require.True(t, got.Server == oldToken)
		}
	}
	require.Len(t, f.asked, 3, "one question each time, since it may take long to get no answer")
	require.Empty(t, f.cached.Writes())
	_, err = f.lookup()
	require.NoError(t, err)
}

func TestReconcile_VerifiesATokenForOneServerCA(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.Initialized = true
	f.create(t, map[string]string{"value": oldToken})
	f.accepted = &token.Token{Server: oldToken}
	f.ServerCA = certs.KeyPair{Key: []byte("another key")}
	_, err := f.reconcile()
	require.NoError(t, err)
	_, err = f.lookup()
	f.requireReason(t, err, controlplanev1.TokenUnverifiedReason)

	f.ServerCA = certs.KeyPair{}
	f.Now = f.Now.Add(time.Hour)
	_, err = f.reconcile()
	f.requireReason(t, err, controlplanev1.TokenUnverifiedReason)
	_, err = token.Lookup(context.Background(), env.Client, client.ObjectKeyFromObject(f.Cluster), certs.KeyPair{})
	f.requireReason(t, err, controlplanev1.TokenUnverifiedReason)

	f.ServerCA = serverCA
	_, err = f.reconcile()
	require.NoError(t, err)
	_, err = f.lookup()
	require.NoError(t, err)
}

func TestReconcile_WithholdsARejectedTokenInAUserSecret(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.Initialized = true
	f.create(t, map[string]string{"value": newToken}, func(s *corev1.Secret) { s.Type = corev1.SecretTypeOpaque })
	f.accepted = &token.Token{Server: oldToken}
	_, err := f.reconcile()
	f.requireReason(t, err, controlplanev1.TokenDriftedReason)
	_, err = f.lookup()
	f.requireReason(t, err, controlplanev1.TokenUnverifiedReason)

	f.accepted = &token.Token{Server: newToken}
	_, err = f.reconcile()
	require.NoError(t, err)
	_, err = f.lookup()
	require.NoError(t, err)
	require.Empty(t, f.read(t).OwnerReferences)
}

// Restoring an older backup brings back the token from before a rotation.
func TestReconcile_VerifiesATokenFromBeforeARotation(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.Initialized = true
	f.create(t, map[string]string{"value": oldToken})
	f.accepted = &token.Token{Server: newToken}
	_, err := f.reconcile()
	f.requireReason(t, err, controlplanev1.TokenDriftedReason)
	require.ErrorContains(t, err, "update token in /etc/rancher/k3s/config.yaml")
	require.Equal(t, []string{"server:" + oldToken}, f.asked)
}
