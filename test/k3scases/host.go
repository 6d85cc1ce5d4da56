package k3scases

import (
	"crypto/sha256"
	"crypto/tls"
	"fmt"
	"io/fs"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// storedBootstrapData checks the key, which ends with the first 12 hex digits of the token's SHA-256.
func storedBootstrapData(t *testing.T, s *Server) {
	assert.Equal(t, s.read(t, "tls/server-ca.crt"), string(s.StoredFile(t, "/bootstrap/ba7816bf8f01", "ServerCA")))
}

func serverFiles(t *testing.T, s *Server) {
	bundle := s.read(t, "tls/server-ca.crt")
	assert.Equal(t, 1, strings.Count(bundle, "BEGIN CERTIFICATE"), "a CA that K3s generates has no chain")
	assert.Equal(t, fmt.Sprintf("K10%x::server:%s\n", sha256.Sum256([]byte(bundle)), Password), s.read(t, "token"))
	for _, link := range []string{"node-token", "agent-token"} {
		target, err := fs.ReadLink(s.Files, link)
		require.NoError(t, err)
		assert.Equal(t, "/var/lib/rancher/k3s/server/token", target, link)
	}

	passwords := s.read(t, "cred/passwd")
	assert.Contains(t, passwords, Password+",server,server,k3s:server\n")
	assert.Contains(t, passwords, Password+",node,node,k3s:agent\n")
}

// etcdListeners checks that only the health port works without a client certificate.
func etcdListeners(t *testing.T, s *Server) {
	here := Caller{Dial: s.DialLocal}
	health := here.Get(t, "http://127.0.0.1:2381/health")
	assert.Equal(t, 200, health.Code)
	assert.JSONEq(t, `{"health":"true","reason":""}`, health.Body)
	_, err := s.anonymous().Request("GET", "https://"+s.IP+":2379/health", nil)
	assert.Error(t, err)
	assert.ErrorContains(t, withoutCertificate(t, s, "127.0.0.1:2382"), "certificate required")
}

// withoutCertificate returns the error with which a listener ends a connection that has no client certificate. It writes
// nothing after the handshake, because the reset for data on a closed connection could overtake the alert.
func withoutCertificate(t *testing.T, s *Server, address string) error {
	t.Helper()
	plain, err := s.DialLocal(t.Context(), "tcp", address)
	require.NoError(t, err)
	defer func() { _ = plain.Close() }()
	require.NoError(t, plain.SetDeadline(time.Now().Add(15*time.Second)))
	conn := tls.Client(plain, &tls.Config{InsecureSkipVerify: true})
	if err := conn.Handshake(); err != nil {
		return err
	}
	_, err = conn.Read(make([]byte, 1))
	return err
}
