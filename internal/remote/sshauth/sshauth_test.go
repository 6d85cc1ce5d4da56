package sshauth

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/knownhosts"

	"github.com/capk3s/capk3s/test/sshserver"
)

func TestTrustFor_MatchesAsOpenSSHDoes(t *testing.T) {
	key := sshserver.NewKey(t)
	for _, tc := range []struct {
		patterns, address string
		known             bool
	}{
		{"pi1,192.0.2.11", "192.0.2.11", true},
		{"PI1.example", "pi1.EXAMPLE:22", true},
		{"192.0.2.1", "192.0.2.11", false},
		{"192.0.2.11", "192.0.2.11:2222", false},
		{"[192.0.2.11]:2222", "192.0.2.11:2222", true},
		{"2001:db8::1", "2001:db8::1", true},
		{"2001:db8::1", "[2001:db8::1]", true},
		{"[2001:db8::1]:23", "[2001:db8::1]:23", true},
		{knownhosts.HashHostname("[pi1]:23"), "pi1:23", true},
		{knownhosts.HashHostname("pi2"), "pi1", false},
		{"*.example,!pi2.*", "pi1.example", true},
		{"*.example,!pi2.*", "pi2.example", false},
		{"#,pi1", "pi1", false},
		{"@unknown pi1", "pi1", false},
		{"@revoked * ssh-ed25519\npi1", "pi1", false},
	} {
		address, err := HostPort(tc.address)
		require.NoError(t, err)
		file := "\ufeffold 1024 35 1234\r\n\r\n  " + tc.patterns + "\t" + strings.TrimSpace(key.Line) + " a long comment of words\r\n"
		trust, err := TrustFor([]byte(file), address)
		if assert.Equal(t, tc.known, err == nil, tc) && tc.known {
			assert.NoError(t, trust.Verify(key.PublicKey()))
		}
	}
}

func TestParsePrivateKey_ReadsCommonFormatsAndNamesAPassphrase(t *testing.T) {
	key := sshserver.NewKey(t)
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	encoded, err := x509.MarshalECPrivateKey(private)
	require.NoError(t, err)
	protected, err := ssh.MarshalPrivateKeyWithPassphrase(private, "", []byte("a"))
	require.NoError(t, err)
	block := func(kind string) string { return string(pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: encoded})) }
	contents := []string{
		strings.TrimSpace(key.PEM),
		"\ufeff" + strings.ReplaceAll(key.PEM, "\n", "\r\n  "),
		block("EC PARAMETERS") + block("EC PRIVATE KEY"),
	}
	for _, content := range contents {
		_, err := ParsePrivateKey([]byte(content))
		assert.NoError(t, err)
	}
	wantByContent := map[string]string{
		string(pem.EncodeToMemory(protected)): "passphrase",
		block("ENCRYPTED PRIVATE KEY"):        "passphrase",
		key.Line:                              ".pub",
	}
	for content, want := range wantByContent {
		_, err := ParsePrivateKey([]byte(content))
		assert.ErrorContains(t, err, want)
	}
}
