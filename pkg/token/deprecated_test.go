package token_test

import (
	"context"
	"crypto/tls"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/fakek3s"
)

func TestToken_DeprecatedMethodsAreRedacted(t *testing.T) {
	secret := token.Token{Server: oldToken, Agent: agentToken}
	assert.Equal(t, secret.String(), secret.GoString())
	assert.Equal(t, secret.String(), secret.MarshalLog())
	assert.Equal(t, secret.String(), secret.LogValue().String())
}

func TestAsk_DistinguishesAcceptedRefusedAndUnreachable(t *testing.T) {
	t.Parallel()
	cluster := fakek3s.New(fakek3s.Options{})
	require.NoError(t, cluster.Init(fakek3s.Config{Name: "s1", Token: oldToken}))
	cluster.SetPhase(fakek3s.Ready)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(cluster.Serve(listener))
	endpoint := k3s.Endpoint{Host: "127.0.0.1", Port: int32(listener.Addr().(*net.TCPAddr).Port)}
	serverCAs, err := k3s.FetchCACerts(t.Context(), endpoint)
	require.NoError(t, err)
	servers, err := k3s.NewSupervisor(endpoint, serverCAs, tls.Certificate{})
	require.NoError(t, err)
	t.Cleanup(servers.Close)

	for value, want := range map[string]token.Verdict{oldToken: token.Accepted, newToken: token.Refused} {
		verdict, err := token.Ask(t.Context(), servers, k3s.ServerUser, value)
		require.NoError(t, err)
		assert.Equal(t, want, verdict)
	}

	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	verdict, err := token.Ask(canceled, servers, k3s.ServerUser, oldToken)
	require.Error(t, err)
	assert.Equal(t, token.Unreachable, verdict)
}

func TestVerdicts_CachesOnlyAcceptedTokensForTenMinutes(t *testing.T) {
	var verdicts token.Verdicts
	now := time.Now()
	callsServers := func(cluster types.UID, user, value string, want token.Verdict) (called bool) {
		judge := verdicts.Judge(cluster, func() time.Time { return now }, func(context.Context, string, string) (token.Verdict, error) {
			called = true
			return want, nil
		})
		got, err := judge(t.Context(), user, value)
		require.NoError(t, err)
		require.Equal(t, want, got)
		return called
	}
	assert.True(t, callsServers("a", k3s.ServerUser, oldToken, token.Accepted))
	now = now.Add(10*time.Minute - time.Second)
	assert.False(t, callsServers("a", k3s.ServerUser, oldToken, token.Accepted))
	assert.True(t, callsServers("b", k3s.ServerUser, oldToken, token.Refused), "a different cluster")
	assert.True(t, callsServers("a", k3s.NodeUser, oldToken, token.Refused), "a different user")
	assert.True(t, callsServers("a", k3s.ServerUser, newToken, token.Refused), "a different token")
	assert.True(t, callsServers("a", k3s.ServerUser, newToken, token.Refused), "a refusal is not cached")
	now = now.Add(time.Second)
	assert.True(t, callsServers("a", k3s.ServerUser, oldToken, token.Accepted), "expired")
}

func TestDigest_MatchesTheFirstRelease(t *testing.T) {
	t.Parallel()
	const released = "scrypt-15-8-1:MDEyMzQ1Njc4OWFiY2RlZg:CkAfm2XNVtQCyuFm21/1slKGbD36MOYFqsLKJElQQsY" // Computed by v0.1.0.
	assert.Equal(t, released, token.Digest(oldToken, []byte("0123456789abcdef")))
	assert.True(t, token.Verify(released, oldToken))
	assert.False(t, token.Verify(released, newToken))
}

func TestFromBootstrapData_ReturnsTheTokenOrAnErrorWithoutIt(t *testing.T) {
	data := func(path string) []byte {
		return []byte("#cloud-config\nwrite_files:\n- path: " + path + "\n  content: '{token: " + oldToken + ", agent-token: " + agentToken + "}'\n")
	}
	found, err := token.FromBootstrapData(data(k3s.ConfigPath))
	require.NoError(t, err)
	assert.Equal(t, []string{oldToken, agentToken}, []string{found.Server, found.Agent})

	found, err = token.FromBootstrapData(data("/etc/other"))
	require.Error(t, err)
	assert.NotContains(t, err.Error(), secretPart)
	assert.Nil(t, found)
}
