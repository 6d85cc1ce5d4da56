package k3s

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"encoding/pem"
	"net"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/envtest/authority"
)

// serve starts a fake supervisor and returns a client for it.
func serve(t *testing.T, handler http.HandlerFunc) *Supervisor {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	ca := authority.New(t, nil, key, time.Now().Add(time.Hour))
	server := httptest.NewUnstartedServer(handler)
	server.TLS = &tls.Config{MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{authority.Serving(t, ca.Cert, ca.Key)}}
	server.StartTLS()
	t.Cleanup(server.Close)
	s, err := NewSupervisor(endpointOf(server), ca.Cert, tls.Certificate{})
	require.NoError(t, err)
	t.Cleanup(s.Close)
	return s
}

func answer(t *testing.T, code int, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(code)
		_, err := w.Write([]byte(body))
		assert.NoError(t, err)
	}
}

func TestMembers_DecodesTheResponse(t *testing.T) {
	s := serve(t, answer(t, http.StatusOK, `{"members":[{"ID":10658339220674857950,"name":"s1-64d24546",`+
		`"peerURLs":["https://10.99.0.1:2380"],"clientURLs":["https://10.99.0.1:2379"]},`+
		`{"ID":2,"peerURLs":["https://10.99.0.2:2380"],"isLearner":true}]}`+"\n"))
	members, err := s.Members(context.Background())
	require.NoError(t, err)
	require.Len(t, members, 2)
	assert.Equal(t, uint64(10658339220674857950), members[0].ID, "ids exceed 2^53")
	assert.True(t, members[0].Started())
	assert.False(t, members[1].Started())
	assert.True(t, members[1].IsLearner)
}

func TestHasNode_FailsUntilANodeExists(t *testing.T) {
	require.ErrorContains(t, serve(t, answer(t, http.StatusOK, `{"items":[]}`)).HasNode(t.Context()), "no Node has registered")
	require.ErrorContains(t, serve(t, answer(t, http.StatusForbidden, `{}`)).HasNode(t.Context()), "403")
	require.NoError(t, serve(t, answer(t, http.StatusOK, `{"items":[{"metadata":{"name":"s1"}}]}`)).HasNode(t.Context()))
}

func TestMembers_RetriesAfterAServerError(t *testing.T) {
	var requests atomic.Int32
	s := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if requests.Add(1) < 3 {
			w.WriteHeader(http.StatusInternalServerError)
			return
		}
		answer(t, http.StatusOK, `{"members":[]}`)(w, r)
	})
	_, err := s.Members(context.Background())
	require.NoError(t, err)
	assert.EqualValues(t, 3, requests.Load())
}

func TestAcceptsToken_DistinguishesRejectedFromUnreachable(t *testing.T) {
	// For each check: the path that only this user may request, and the status for a valid token. Other paths fail.
	checks := []struct {
		user, path string
		accepted   int
	}{
		{"server", "/v1-k3s/encrypt/status", http.StatusOK},
		{"server", "/v1-k3s/token", http.StatusMethodNotAllowed},
		{"node", "/v1-k3s/config", http.StatusOK},
	}
	for _, check := range checks {
		for _, tc := range []struct {
			name     string
			code     int
			accepted bool
			err      bool
		}{
			{name: "accepted", code: check.accepted, accepted: true},
			{name: "rejected", code: http.StatusUnauthorized},
			{name: "rejected with anonymous authentication", code: http.StatusForbidden},
			{name: "no K3s behind the endpoint", code: http.StatusNotFound, err: true},
			{name: "throttled", code: http.StatusTooManyRequests, err: true},
			{name: "broken", code: http.StatusInternalServerError, err: true},
			{name: "starting", code: http.StatusServiceUnavailable, err: true},
			{name: "without embedded etcd says nothing of the token", code: http.StatusBadRequest, err: true},
		} {
			t.Run(check.path+" "+tc.name, func(t *testing.T) {
				s := serve(t, func(w http.ResponseWriter, r *http.Request) {
					user, password, ok := r.BasicAuth()
					assert.True(t, ok)
					assert.Equal(t, check.user, user)
					assert.Equal(t, "secret", password)
					if r.URL.Path != check.path {
						w.WriteHeader(http.StatusInternalServerError)
						return
					}
					answer(t, tc.code, "{}")(w, r)
				})
				accepted, err := s.AcceptsToken(context.Background(), check.user, "secret")
				assert.Equal(t, tc.accepted, accepted)
				assert.Equal(t, tc.err, err != nil)
			})
		}
	}
}

// K3s logs every response with an error status.
func TestAcceptsToken_CausesNoErrorResponseForAValidToken(t *testing.T) {
	s := serve(t, func(_ http.ResponseWriter, r *http.Request) { assert.Equal(t, "/v1-k3s/encrypt/status", r.URL.Path) })
	accepted, err := s.AcceptsToken(t.Context(), ServerUser, "secret")
	require.NoError(t, err)
	assert.True(t, accepted)
}

func TestSupervisor_FollowsNoRedirect(t *testing.T) {
	elsewhere := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		assert.Fail(t, "another server was asked", r.URL.Path)
	}))
	defer elsewhere.Close()
	redirect := http.RedirectHandler(elsewhere.URL, http.StatusFound).ServeHTTP
	s := serve(t, redirect)

	_, err := s.Members(context.Background())
	require.ErrorContains(t, err, "302")
	_, err = s.ServerBootstrapByToken(context.Background(), "secret")
	require.ErrorContains(t, err, "302")
	_, err = FetchCACerts(context.Background(), s.endpoint)
	require.ErrorContains(t, err, "302")
}

func TestServerBootstrap_NeverQuotesTheResponse(t *testing.T) {
	s := serve(t, answer(t, http.StatusOK, `{"ServerCAKey":"private"`))
	_, err := s.ServerBootstrap(context.Background())
	require.Error(t, err)
	assert.NotContains(t, err.Error(), "private")
}

func TestSupervisor_ErrorTextIsStableAcrossAttempts(t *testing.T) {
	server := httptest.NewTLSServer(http.NotFoundHandler())
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	s, err := NewSupervisor(endpointOf(server), ca, tls.Certificate{})
	require.NoError(t, err)
	server.Close()
	_, first := s.Members(context.Background())
	_, second := s.Members(context.Background())
	require.Error(t, first)
	assert.Equal(t, first.Error(), second.Error(), "a condition made of it must not change")
}

// The endpoint may route to a server that was just deleted.
func TestMembers_TriesAgainWhenTheConnectionBreaks(t *testing.T) {
	var requests atomic.Int32
	s := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if requests.Add(1) == 1 {
			panic(http.ErrAbortHandler)
		}
		answer(t, http.StatusOK, `{"members":[]}`)(w, r)
	})
	_, err := s.Members(context.Background())
	require.NoError(t, err)
}

// The endpoint may have changed to a name that the servers' certificates lack.
func TestSupervisor_TrustsTheCommonServerName(t *testing.T) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	ca := authority.New(t, nil, key, time.Now().Add(time.Hour))
	for name, tc := range map[string]struct {
		organization     string
		names            []string
		trusted, hasName bool
	}{
		"the endpoint's alone": {"k3s", nil, true, true},
		"Kubernetes' alone":    {"k3s", []string{"kubernetes"}, true, false},
		"another":              {"k3s", []string{"node-1"}, false, false},
		// Any holder of the agent token can get a kubelet certificate for any name.
		"Kubernetes', as that of a kubelet": {"", []string{"kubernetes"}, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewUnstartedServer(answer(t, http.StatusOK, `{"members":[]}`))
			serving := authority.ServingAs(t, ca.Cert, ca.Key, tc.organization, tc.names...)
			server.TLS = &tls.Config{MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{serving}}
			server.StartTLS()
			t.Cleanup(server.Close)
			s, err := NewSupervisor(endpointOf(server), ca.Cert, tls.Certificate{})
			require.NoError(t, err)
			t.Cleanup(s.Close)
			_, err = s.Members(context.Background())
			assert.Equal(t, tc.trusted, err == nil, "%v", err)
			hasName, err := s.HasEndpointName(context.Background())
			assert.Equal(t, tc.trusted, err == nil, "%v", err)
			assert.Equal(t, tc.hasName, hasName)
		})
	}
}

func endpointOf(server *httptest.Server) Endpoint {
	return Endpoint{Host: "127.0.0.1", Port: int32(server.Listener.Addr().(*net.TCPAddr).Port)}
}
