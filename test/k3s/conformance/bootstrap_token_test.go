//go:build conformance

package conformance

import (
	"crypto/tls"
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/test/k3scases/basis"
)

// TestBootstrapTokens checks what a bootstrap token allows, and how a node authenticates once its token is no longer valid. All
// cases but those of a running agent send the agent's requests themselves, so they also run against a real K3s.
func TestBootstrapTokens(t *testing.T) {
	besideOthers(t)
	s1, other := newMachine(t, "b", 91), newMachine(t, "b", 92)
	s1.configure(t, settings{"cluster-init": true, "token": password, "agent-token": agentToken})
	p1 := s1.startWithEnv(t, []string{"CATTLE_NEW_SIGNED_CERT_EXPIRATION_DAYS=200"}, "server")
	p1.waitUp(t)

	basis.Run(t, "agents only", basis.Observed(basis.SuiteRun, "the token gets the agent's configuration, but no bootstrap data or Secret"), func(t *testing.T) {
		holder := caller{Bearer: s1.createBootstrapToken(t, "agents", time.Hour)}
		s1.waitConfigStatus(t, holder, http.StatusOK)
		assert.Equal(t, http.StatusForbidden, holder.Get(t, s1.url("/v1-k3s/server-bootstrap")).Code)
		assert.Equal(t, http.StatusForbidden, holder.Get(t, s1.url("/api/v1/namespaces/kube-system/secrets")).Code)
	})
	basis.Run(t, "any node name", basis.Observed(basis.SuiteRun, "one token gets certificates for any node name"), func(t *testing.T) {
		holder := caller{Bearer: s1.createBootstrapToken(t, "reused", time.Hour)}
		s1.waitConfigStatus(t, holder, http.StatusOK)
		for _, node := range []string{"first", "second"} {
			assert.Equal(t, "system:node:"+node, s1.kubeletCertificate(t, holder, node).Leaf.Subject.CommonName)
		}
	})
	basis.Run(t, "expiry", basis.Observed(basis.SuiteRun, "an expired token is rejected and deleted, and works again when it is recreated"),
		func(t *testing.T) { expiredBootstrapToken(t, s1) })
	basis.Run(t, "revoked token", basis.Observed(basis.SuiteRun, "a node renews its certificate without a token while its Node exists"),
		func(t *testing.T) { revokedBootstrapToken(t, s1) })
	basis.Run(t, "agent", basis.Derived("Per-machine worker tokens", "pkg/agent/config/config.go", "pkg/clientaccess/token.go"), func(t *testing.T) {
		onlyEmulator(t)
		agentWithBootstrapToken(t, s1, p1, other)
	})
}

const bootstrapSecret = "0123456789abcdef"

// createBootstrapToken creates a token as "k3s token create" does, and returns its short form.
func (m *machine) createBootstrapToken(t *testing.T, id string, lifetime time.Duration) string {
	t.Helper()
	_, err := m.kube(t).CoreV1().Secrets("kube-system").Create(t.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: "bootstrap-token-" + id},
		Type:       corev1.SecretTypeBootstrapToken,
		StringData: map[string]string{
			"token-id": id, "token-secret": bootstrapSecret, "expiration": time.Now().Add(lifetime).UTC().Format(time.RFC3339),
			"usage-bootstrap-authentication": "true", "auth-extra-groups": "system:bootstrappers:k3s:default-node-token",
		},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	return id + "." + bootstrapSecret
}

// revokeBootstrapToken deletes a token and waits until it is refused. kube-apiserver caches an accepted token for ten seconds.
func (m *machine) revokeBootstrapToken(t *testing.T, id string) {
	t.Helper()
	require.NoError(t, m.kube(t).CoreV1().Secrets("kube-system").Delete(t.Context(), "bootstrap-token-"+id, metav1.DeleteOptions{}))
	m.waitConfigStatus(t, caller{Bearer: id + "." + bootstrapSecret}, http.StatusUnauthorized)
}

// waitConfigStatus waits until an agent's first authenticated request gets the given status.
func (m *machine) waitConfigStatus(t *testing.T, c caller, code int) {
	t.Helper()
	eventually(t, func() error {
		if got := c.Get(t, m.url("/v1-k3s/config")).Code; got != code {
			return fmt.Errorf("status %d instead of %d", got, code)
		}
		return nil
	})
}

// requestKubeletCertificate sends no signing request, so the response includes the key.
func (m *machine) requestKubeletCertificate(t *testing.T, c caller, node string) answer {
	t.Helper()
	c.Header = http.Header{"K3s-Node-Name": {node}, "K3s-Node-Password": {"password-of-" + node}}
	return c.Get(t, m.url("/v1-k3s/client-kubelet.crt"))
}

func (m *machine) kubeletCertificate(t *testing.T, c caller, node string) *tls.Certificate {
	t.Helper()
	got := m.requestKubeletCertificate(t, c, node)
	require.Equal(t, http.StatusOK, got.Code)
	certificate, err := tls.X509KeyPair([]byte(got.Body), []byte(got.Body))
	require.NoError(t, err)
	return &certificate
}

// removeNode deletes a Node and waits until K3s has removed its finalizers.
func (m *machine) removeNode(t *testing.T, name string) {
	t.Helper()
	nodes := m.kube(t).CoreV1().Nodes()
	require.NoError(t, nodes.Delete(t.Context(), name, metav1.DeleteOptions{}))
	eventually(t, func() error {
		if _, err := nodes.Get(t.Context(), name, metav1.GetOptions{}); !apierrors.IsNotFound(err) {
			return fmt.Errorf("node %s still exists: %v", name, err)
		}
		return nil
	})
}

// expiredBootstrapToken checks that an expired token is refused and deleted, and is accepted again once it is recreated.
func expiredBootstrapToken(t *testing.T, s1 *machine) {
	secrets := s1.kube(t).CoreV1().Secrets("kube-system")
	s1.createBootstrapToken(t, "lasts0", time.Hour)
	holder := caller{Bearer: s1.createBootstrapToken(t, "expiry", -time.Second)}
	assert.Equal(t, http.StatusUnauthorized, holder.Get(t, s1.url("/v1-k3s/config")).Code)
	eventually(t, func() error {
		if _, err := secrets.Get(t.Context(), "bootstrap-token-expiry", metav1.GetOptions{}); !apierrors.IsNotFound(err) {
			return fmt.Errorf("the expired token still exists: %v", err)
		}
		return nil
	})
	_, err := secrets.Get(t.Context(), "bootstrap-token-lasts0", metav1.GetOptions{})
	require.NoError(t, err)
	s1.createBootstrapToken(t, "expiry", time.Hour)
	s1.waitConfigStatus(t, holder, http.StatusOK)
}

// revokedBootstrapToken checks that a node renews its certificate without a valid token, but only while its Node exists. Like an
// agent, the node sends the token along with the certificate.
func revokedBootstrapToken(t *testing.T, s1 *machine) {
	holder := caller{Bearer: s1.createBootstrapToken(t, "revoke", time.Hour)}
	s1.waitConfigStatus(t, holder, http.StatusOK)
	node := caller{Bearer: holder.Bearer, Cert: s1.kubeletCertificate(t, holder, "joined")}
	createNode(t, s1.kube(t), "joined", nil, nil)
	s1.revokeBootstrapToken(t, "revoke")

	renewed := s1.kubeletCertificate(t, node, "joined")
	assert.NotEqual(t, node.Cert.Leaf.SerialNumber, renewed.Leaf.SerialNumber)
	assertJustIssued(t, renewed.Leaf, 200)
	assert.Equal(t, http.StatusBadRequest, s1.requestKubeletCertificate(t, node, "other").Code, "a different node name")
	assert.Equal(t, http.StatusUnauthorized, s1.requestKubeletCertificate(t, holder, "joined").Code, "a lost certificate")

	s1.removeNode(t, "joined")
	eventually(t, func() error {
		if got := s1.requestKubeletCertificate(t, node, "joined").Code; got != http.StatusUnauthorized {
			return fmt.Errorf("status %d for a deleted Node", got)
		}
		return nil
	})
}

// agentWithBootstrapToken checks that an agent restarts without a valid token, and that it retries until the token is valid
// whenever it has no usable certificate. A certificate without a Node keeps it from using even a valid token.
func agentWithBootstrapToken(t *testing.T, s1 *machine, server *process, w *machine) {
	prefix, _, _ := strings.Cut(s1.read(t, s1.server("token")), "::")
	w.writeConfig(t, settings{"server": s1.url(""), "token": prefix + "::worker." + bootstrapSecret})
	certificate := w.path("var", "lib", "rancher", "k3s", "agent", "client-kubelet")
	load := func() (tls.Certificate, error) { return tls.LoadX509KeyPair(certificate+".crt", certificate+".key") }
	// startAgent returns once the agent has a new certificate. If the agent is locked out, the token is valid only meanwhile.
	startAgent := func(lockedOut bool) {
		// The controller's certificate is the last that an agent requests.
		last := w.path("var", "lib", "rancher", "k3s", "agent", "client-k3s-controller.crt")
		require.NoError(t, os.RemoveAll(last))
		agent := w.start(t, "agent")
		defer agent.kill()
		if lockedOut {
			agent.waitLog(t, "not authorized")
			s1.createBootstrapToken(t, "worker", time.Hour)
			defer s1.revokeBootstrapToken(t, "worker")
		}
		eventually(t, func() error { _, err := os.Stat(last); return err })
	}
	createNode(t, s1.kube(t), w.name, nil, nil)

	startAgent(true)
	first, err := load()
	require.NoError(t, err)

	server.stop(t)
	server = s1.startWithEnv(t, []string{"K3S_EMULATOR_AGENT_CERT_LIFETIME=15s"}, "server")
	server.waitUp(t)
	startAgent(false)
	short, err := load()
	require.NoError(t, err)
	require.NotEqual(t, first.Leaf.SerialNumber, short.Leaf.SerialNumber)

	s1.waitConfigStatus(t, caller{Cert: &short}, http.StatusUnauthorized)
	// The next certificate must outlive the rest of the case.
	server.stop(t)
	s1.start(t, "server").waitUp(t)
	startAgent(true)

	s1.removeNode(t, w.name)
	s1.waitConfigStatus(t, caller{Bearer: s1.createBootstrapToken(t, "worker", time.Hour)}, http.StatusOK)
	agent := w.start(t, "agent")
	agent.waitLog(t, "with Body length 0")
	require.NoError(t, os.Remove(certificate+".crt"))
	agent.waitLog(t, "Successfully registered node "+w.name)
}
