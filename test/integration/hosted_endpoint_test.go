package integration

import (
	"errors"
	"fmt"
	"net"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	bootstrapapi "k8s.io/cluster-bootstrap/token/api"
	bootstraputil "k8s.io/cluster-bootstrap/token/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/fakek3s"
)

// serviceEndpoint is the endpoint of a hosted cluster. It stands for a DNS name that follows the Service's address. It forwards
// connections to the Service's backends in turn, and resets them if there are none.
type serviceEndpoint struct {
	port int32

	mu       sync.Mutex
	backends []*agentlessServer
	accepted int
}

func newServiceEndpoint(t testing.TB) *serviceEndpoint {
	t.Helper()
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	e := &serviceEndpoint{port: int32(listener.Addr().(*net.TCPAddr).Port)} //nolint:gosec // A port.
	go func() {
		for {
			connection, err := listener.AcceptTCP()
			if err != nil {
				return
			}
			if backend := e.next(); backend == nil || !backend.listener.hand(connection) {
				_ = connection.SetLinger(0)
				_ = connection.Close()
			}
		}
	}()
	return e
}

func (e *serviceEndpoint) setBackends(backends []*agentlessServer) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.backends = backends
}

// next returns the backend for a new connection, or nil.
func (e *serviceEndpoint) next() *agentlessServer {
	e.mu.Lock()
	defer e.mu.Unlock()
	if len(e.backends) == 0 {
		return nil
	}
	e.accepted++
	return e.backends[e.accepted%len(e.backends)]
}

// joinAgent returns nil if an agent can join with a token, which is a password of K3s or a bootstrap token.
func (e *serviceEndpoint) joinAgent(token string) error {
	backend := e.next()
	if backend == nil {
		return fakek3s.ErrNoServer
	}
	hash, credentials, _ := strings.Cut(token, "::")
	if !bootstraputil.IsValidBootstrapToken(credentials) {
		return backend.k3s.JoinAgent(token)
	}
	id, password, _ := strings.Cut(credentials, ".")
	secret := &corev1.Secret{}
	key := client.ObjectKey{Namespace: metav1.NamespaceSystem, Name: bootstraputil.BootstrapTokenSecretName(id)}
	if err := env.Client.Get(background, key, secret); err != nil {
		return fmt.Errorf("reading the bootstrap token: %w", err)
	}
	if string(secret.Data[bootstrapapi.BootstrapTokenSecretKey]) != password {
		return errors.New("the bootstrap token is wrong")
	}
	// The fake knows no bootstrap tokens, so let it check the CA hash together with a password that it accepts.
	return backend.k3s.JoinAgent(hash + "::node:" + backend.settings.AgentToken)
}
