package plugin_test

import (
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/test/fakek3s"
)

// servers is a fake K3s cluster at the endpoint of a fixture. Tests change its settings before start.
type servers struct {
	listener net.Listener
	k3s      *fakek3s.Cluster

	token, agentToken string
	files             fakek3s.Files

	// anonymousAuth is true unless a test clears it, as in the quick start.
	anonymousAuth bool

	// impostor serves TLS with a certificate from a different CA than the one that /cacerts returns.
	impostor bool
	// starting sends requests with a token to a second server that is still starting.
	starting bool
	// wrongTokenStatus replaces K3s' response to a wrong token, unless it is zero.
	wrongTokenStatus int

	sentToken atomic.Bool
}

// newServersFixture is a Cluster with its Secrets, whose servers don't run yet.
func newServersFixture(t *testing.T) (*fixture, *servers) {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	f := newFixture(t, func(c *clusterv1.Cluster) {
		c.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: "127.0.0.1", Port: int32(listener.Addr().(*net.TCPAddr).Port)} //nolint:gosec // a port
	})
	f.createSecrets(t)
	s := &servers{listener: listener, token: f.token.Server, agentToken: f.token.Agent, files: fakek3s.Files{}, anonymousAuth: true}
	for _, file := range f.certificates.SeedFiles() {
		s.files[strings.TrimPrefix(file.Path, "server/tls/")] = file.Content
	}
	return f, s
}

func (s *servers) start(t *testing.T) {
	t.Helper()
	newCluster := func(files fakek3s.Files) *fakek3s.Cluster {
		cluster := fakek3s.New(fakek3s.Options{})
		require.NoError(t, cluster.Init(fakek3s.Config{Name: "s1", Token: s.token, AgentToken: s.agentToken, Files: files, AnonymousAuth: s.anonymousAuth}))
		return cluster
	}
	s.k3s = newCluster(s.files)
	forTLS, forTokens := s.k3s, s.k3s
	if s.impostor {
		forTLS = newCluster(nil)
	}
	if s.starting {
		forTokens = newCluster(s.files)
		forTokens.SetPhase(fakek3s.Listening)
	}
	t.Cleanup(forTLS.ServeThrough(s.listener, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, password, hasToken := r.BasicAuth(); hasToken {
			s.sentToken.Store(true)
			if s.wrongTokenStatus != 0 && password != s.token && password != s.agentToken {
				w.WriteHeader(s.wrongTokenStatus)
				return
			}
			forTokens.ServeHTTP(w, r)
			return
		}
		if r.URL.Path == "/api/v1/namespaces/kube-system" {
			_, _ = io.WriteString(w, `{"metadata":{"uid":"served"}}`)
			return
		}
		s.k3s.ServeHTTP(w, r)
	})))
}

// requireSent checks that the token was sent, or was not.
func (s *servers) requireSent(t *testing.T, wanted bool) {
	t.Helper()
	assert.Equal(t, wanted, s.sentToken.Load(), "whether the token was sent")
}
