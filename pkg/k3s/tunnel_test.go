package k3s

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/capk3s/capk3s/test/envtest/authority"
	"github.com/capk3s/capk3s/test/fakek3s"
)

// tunnelCluster is a control plane endpoint that handles CONNECT like K3s, and a client for it.
type tunnelCluster struct {
	client    *Supervisor
	cert, key []byte
}

func newTunnelCluster(t *testing.T, clientGroup string) *tunnelCluster {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	ca := authority.New(t, nil, key, time.Now().Add(time.Hour))
	c := &tunnelCluster{cert: ca.Cert, key: ca.Key}
	address := c.start(t, "k3s", func(w http.ResponseWriter, r *http.Request) {
		assert.Equal(t, http.MethodConnect, r.Method, "all other requests must go to the server")
		assert.Empty(t, r.Header.Get("Authorization"))
		if len(r.TLS.PeerCertificates) == 0 || r.TLS.PeerCertificates[0].Subject.Organization[0] != "system:masters" {
			w.Header().Set("Content-Type", "application/json")
			answer(t, http.StatusForbidden, `{"message":"forbidden"}`)(w, r)
			return
		}
		serveTunnel(t, w, r.Host)
	})
	c.client, err = NewSupervisor(Endpoint{Host: "127.0.0.1", Port: int32(address.Port())}, ca.Cert,
		authority.Leaf(t, ca.Cert, ca.Key, "operator", clientGroup))
	require.NoError(t, err)
	return c
}

// start starts a server that offers HTTP/2, as K3s does, and whose certificate has the given organization.
func (c *tunnelCluster) start(t *testing.T, organization string, handler http.HandlerFunc) netip.AddrPort {
	t.Helper()
	server := httptest.NewUnstartedServer(handler)
	server.EnableHTTP2 = true
	server.TLS = &tls.Config{
		MinVersion: tls.VersionTLS12, ClientAuth: tls.RequestClientCert, NextProtos: []string{"h2", "http/1.1"},
		Certificates: []tls.Certificate{authority.ServingAs(t, c.cert, c.key, organization, ServerName)},
	}
	server.StartTLS()
	t.Cleanup(server.Close)
	return netip.MustParseAddrPort(server.Listener.Addr().String())
}

func (c *tunnelCluster) server(t *testing.T, address netip.AddrPort) *Supervisor {
	s := c.client.Server(address)
	t.Cleanup(s.Close)
	return s
}

// serveTunnel connects the caller to target, and responds as K3s does.
func serveTunnel(t *testing.T, w http.ResponseWriter, target string) {
	backend, err := net.Dial("tcp", target)
	if err != nil {
		w.WriteHeader(http.StatusBadGateway)
		return
	}
	caller, err := fakek3s.AcceptTunnel(w)
	assert.NoError(t, err)
	relay(caller, backend)
}

func relay(a, b net.Conn) {
	go func() { _, _ = io.Copy(a, b); _ = a.Close() }()
	_, _ = io.Copy(b, a)
	_ = b.Close()
}

func TestServer_SendsRequestsToTheAddressedServer(t *testing.T) {
	c := newTunnelCluster(t, "system:masters")
	for _, token := range []string{"first", "second"} {
		s := c.server(t, c.start(t, "k3s", func(w http.ResponseWriter, r *http.Request) {
			_, password, isBasic := r.BasicAuth()
			assert.Equal(t, isBasic, len(r.TLS.PeerCertificates) == 0, "a certificate would hide a wrong token")
			if isBasic && password != token {
				w.WriteHeader(http.StatusUnauthorized)
			}
		}))
		require.NoError(t, s.Ready(t.Context()))
		accepted, err := s.AcceptsToken(t.Context(), NodeUser, "first")
		require.NoError(t, err)
		require.Equal(t, token == "first", accepted)
	}
}

func TestServer_RejectsCertificateThatIsNotFromAServer(t *testing.T) {
	c := newTunnelCluster(t, "system:masters")
	s := c.server(t, c.start(t, "system:nodes", func(http.ResponseWriter, *http.Request) { t.Error("the token was sent") }))
	require.ErrorContains(t, s.RotateToken(t.Context(), "secret"), "does not belong to a K3s server")
}

func TestServer_RefusedTunnelIsNotAStatusError(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	down := netip.MustParseAddrPort(listener.Addr().String())
	require.NoError(t, listener.Close())

	for group, want := range map[string]string{"system:masters": "502 Bad Gateway", ServerOrganization: "403 Forbidden: forbidden"} {
		_, err := newTunnelCluster(t, group).server(t, down).AcceptsToken(t.Context(), ServerUser, "secret")
		require.ErrorContains(t, err, "the control plane endpoint refused a tunnel with status "+want)
		require.ErrorContains(t, err, down.String())
		require.NotErrorAs(t, err, new(*StatusError))
	}
}

// socksProxy starts a SOCKS5 proxy for IPv4 targets, without authentication.
func socksProxy(t *testing.T, targets chan<- string) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		caller, err := listener.Accept()
		if err != nil {
			return
		}
		request := make([]byte, 10)
		_, _ = io.ReadFull(caller, request[:3])
		_, _ = caller.Write([]byte{5, 0})
		_, _ = io.ReadFull(caller, request)
		target := netip.AddrPortFrom(netip.AddrFrom4([4]byte(request[4:8])), uint16(request[8])<<8|uint16(request[9])).String()
		targets <- target
		if backend, err := net.Dial("tcp", target); assert.NoError(t, err) {
			_, _ = caller.Write([]byte{5, 0, 0, 1, 0, 0, 0, 0, 0, 0})
			relay(caller, backend)
		}
	}()
	return "socks5://" + listener.Addr().String()
}

func TestServer_ReachesTheEndpointThroughTheKubeconfigProxy(t *testing.T) {
	c, targets := newTunnelCluster(t, "system:masters"), make(chan string, 2)
	address := c.start(t, "k3s", answer(t, http.StatusOK, ""))
	httpProxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		assert.Equal(t, "Basic dXNlcjpwYXNz", r.Header.Get("Proxy-Authorization"))
		targets <- r.Host
		serveTunnel(t, w, r.Host)
	}))
	t.Cleanup(httpProxy.Close)
	withUser := url.URL{Scheme: "http", User: url.UserPassword("user", "pass"), Host: httpProxy.Listener.Addr().String()}

	for _, proxyURL := range []string{withUser.String(), socksProxy(t, targets)} {
		reader := fake.NewClientBuilder().WithObjects(&corev1.Secret{
			Namespace: "ns", Name: "c-kubeconfig",
			Data: map[string][]byte{"value": []byte(`{"current-context": "c", "contexts": [{"name": "c", "context": {"cluster": "c"}}],
				"clusters": [{"name": "c", "cluster": {"proxy-url": "` + proxyURL + `"}}]}`)},
		}).Build()
		require.NoError(t, c.server(t, address).Ready(WithKubeconfigProxy(t.Context(), reader, client.ObjectKey{Namespace: "ns", Name: "c"})))
		require.Len(t, targets, 1, proxyURL)
		require.Equal(t, c.client.endpoint.String(), <-targets)
	}
}

func TestRotateToken_SendsOneRequestAndReturnsItsStatus(t *testing.T) {
	for _, code := range []int{http.StatusOK, http.StatusNoContent, http.StatusInternalServerError} {
		var requests atomic.Int32
		err := serve(t, func(w http.ResponseWriter, r *http.Request) {
			requests.Add(1)
			body, _ := io.ReadAll(r.Body)
			assert.Equal(t, `PUT /v1-k3s/token {"newToken":"secret"}`, r.Method+" "+r.URL.Path+" "+string(body))
			w.WriteHeader(code)
			_, _ = io.WriteString(w, `{"message":"cannot use secret"}`)
		}).RotateToken(t.Context(), "secret")
		require.EqualValues(t, 1, requests.Load())
		if code == http.StatusOK {
			require.NoError(t, err)
			continue
		}
		var status *StatusError
		require.ErrorAs(t, err, &status)
		require.Equal(t, code, status.Code)
		require.NotContains(t, err.Error()+status.Message, "secret")
	}
}

func TestRotateToken_DoesNotRepeatAfterTheConnectionBreaks(t *testing.T) {
	var rotations atomic.Int32
	s := serve(t, func(_ http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPut {
			rotations.Add(1)
			panic(http.ErrAbortHandler)
		}
	})
	require.NoError(t, s.Ready(t.Context()), "net/http repeats only requests on a reused connection")
	require.Error(t, s.RotateToken(t.Context(), "secret"))
	require.EqualValues(t, 1, rotations.Load())
}

func TestRotateToken_RejectsEmptyAndFullTokens(t *testing.T) {
	s := serve(t, func(http.ResponseWriter, *http.Request) { t.Error("a request was sent") })
	require.ErrorContains(t, s.RotateToken(t.Context(), ""), "empty")
	require.ErrorContains(t, s.RotateToken(t.Context(), "K10::server:secret"), "full form")
}
