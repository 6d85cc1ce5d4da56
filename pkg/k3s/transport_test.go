package k3s

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

// connectProxy starts a proxy that tunnels every CONNECT request to target, and counts the tunnels.
func connectProxy(t *testing.T, target Endpoint) (url string, tunnels *atomic.Int32) {
	t.Helper()
	tunnels = &atomic.Int32{}
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		assert.Equal(t, http.MethodConnect, r.Method)
		server, err := net.Dial("tcp", target.String())
		if !assert.NoError(t, err) {
			return
		}
		defer func() { _ = server.Close() }()
		caller, _, err := http.NewResponseController(w).Hijack()
		if !assert.NoError(t, err) {
			return
		}
		defer func() { _ = caller.Close() }()
		tunnels.Add(1)
		_, _ = io.WriteString(caller, "HTTP/1.1 200 OK\r\n\r\n")
		go func() { _, _ = io.Copy(caller, server) }()
		_, _ = io.Copy(server, caller)
	}))
	t.Cleanup(proxy.Close)
	return proxy.URL, tunnels
}

func TestSupervisor_UsesProxyURLOfKubeconfig(t *testing.T) {
	s := serve(t, answer(t, http.StatusOK, `{"members":[]}`))
	proxy, tunnels := connectProxy(t, s.endpoint)
	reader := fake.NewClientBuilder().WithObjects(&corev1.Secret{
		Namespace: "ns", Name: "c-kubeconfig",
		Data: map[string][]byte{"value": []byte(`{"current-context": "c", "contexts": [{"name": "c", "context": {"cluster": "c"}}],
			"clusters": [{"name": "c", "cluster": {"proxy-url": "` + proxy + `"}}]}`)},
	}).Build()

	for _, cluster := range []string{"without-kubeconfig", "c"} {
		require.Zero(t, tunnels.Load())
		ctx := WithKubeconfigProxy(t.Context(), reader, client.ObjectKey{Namespace: "ns", Name: cluster})
		_, err := s.Members(ctx)
		require.NoError(t, err)
		_, err = s.AcceptsToken(ctx, NodeUser, "token")
		require.NoError(t, err)
		_, err = FetchCACerts(ctx, s.endpoint)
		require.NoError(t, err)
	}
	require.EqualValues(t, 3, tunnels.Load(), "one for each kind of client")
}

// Go reads the proxy variables once, so each case runs in a child process.
func TestSupervisor_UsesProxyOfEnvironment(t *testing.T) {
	const portVariable = "TEST_SUPERVISOR_PORT"
	if port, err := strconv.ParseInt(os.Getenv(portVariable), 10, 32); err == nil {
		// Loopback addresses are never proxied. 0.0.0.0 reaches the same listener.
		_, err := FetchCACerts(t.Context(), Endpoint{Host: "0.0.0.0", Port: int32(port)})
		require.NoError(t, err)
		return
	}
	s := serve(t, answer(t, http.StatusOK, ""))
	for noProxy, want := range map[string]int32{"": 1, "0.0.0.0/8": 0} {
		proxy, tunnels := connectProxy(t, s.endpoint)
		child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$") //nolint:gosec // this test binary
		child.Env = []string{portVariable + "=" + strconv.Itoa(int(s.endpoint.Port)), "HTTPS_PROXY=" + proxy, "NO_PROXY=" + noProxy}
		out, err := child.CombinedOutput()
		require.NoError(t, err, "%s", out)
		assert.Equal(t, want, tunnels.Load(), "NO_PROXY=%s", noProxy)
	}
}

func TestSupervisor_ClosesConnectionWhenHandshakeHangs(t *testing.T) {
	t.Parallel()
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	s := &Supervisor{endpoint: Endpoint{Host: "127.0.0.1", Port: int32(listener.Addr().(*net.TCPAddr).Port)}} //nolint:gosec // a port
	s.withCert = newHTTPClient(s.verifyingConfig(nil))
	require.ErrorIs(t, s.Ready(t.Context()), errTimeout)

	conn, err := listener.Accept()
	require.NoError(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	require.NoError(t, conn.SetReadDeadline(time.Now().Add(2*connectTimeout)))
	_, err = io.Copy(io.Discard, conn)
	require.NoError(t, err, "the client closes the connection")
}
