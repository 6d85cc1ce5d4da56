package sshclient

import (
	"bufio"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh"
	corev1 "k8s.io/api/core/v1"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/sshserver"
)

func echoCommand(command string, stdin io.Reader, stdout io.Writer) error {
	_, _ = io.Copy(io.Discard, stdin)
	_, err := io.WriteString(stdout, command)
	return err
}

// newTarget returns the host pi1, all of whose connections lead to a local address.
func newTarget(t *testing.T, user sshserver.Key, knownHosts, at string) *Target {
	t.Helper()
	target, refused := NewTarget(&infrav1.KThreesSSHHostSpec{Address: "pi1", User: "admin"}, &corev1.Secret{
		Type: infrav1.SecretType, Data: map[string][]byte{infrav1.PrivateKeyKey: []byte(user.PEM), infrav1.KnownHostsKey: []byte(knownHosts)},
	})
	require.Nil(t, refused)
	target.Dial = func(context.Context, string, string) (net.Conn, error) { return net.Dial("tcp", at) }
	return target
}

func TestRun_LogsInOnlyToAVerifiedHost(t *testing.T) {
	user, host, other, authority := sshserver.NewKey(t), sshserver.NewKey(t), sshserver.NewKey(t), sshserver.NewKey(t)
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	unpinned, err := ssh.NewSignerFromKey(private)
	require.NoError(t, err)
	certified := func(by ssh.Signer, name string, until uint64) ssh.Signer {
		certificate := &ssh.Certificate{Key: host.PublicKey(), CertType: ssh.HostCert, ValidPrincipals: []string{name}, ValidBefore: until}
		require.NoError(t, certificate.SignCert(rand.Reader, by))
		signer, err := ssh.NewCertSigner(certificate, host)
		require.NoError(t, err)
		return signer
	}
	valid := certified(authority, "pi1", ssh.CertTimeInfinity)
	byAuthority := "@cert-authority * " + authority.Line
	for name, tc := range map[string]struct {
		knownHosts string
		presents   ssh.Signer
		refusal    string
	}{
		"pinned":              {"pi1 " + host.Line, host, ""},
		"certified":           {byAuthority, valid, ""},
		"another host's key":  {"pi1 " + other.Line + "pi2 " + host.Line, host, "is not in known_hosts"},
		"only other types":    {"pi1 " + host.Line, unpinned, "no key of a type"},
		"revoked key":         {"pi1 " + other.Line + "pi1 " + host.Line + "@revoked * " + host.Line, host, "revoked"},
		"revoked certificate": {byAuthority + "@revoked * " + host.Line, valid, "revoked"},
		"revoked authority":   {byAuthority + "@cert-authority * " + other.Line + "@revoked * " + authority.Line, valid, "revoked"},
		"expired":             {byAuthority, certified(authority, "pi1", 1), "certificate"},
		"different name":      {byAuthority, certified(authority, "hunter2", ssh.CertTimeInfinity), "certificate"},
		"unknown authority":   {byAuthority, certified(other, "pi1", ssh.CertTimeInfinity), "certificate"},
	} {
		t.Run(name, func(t *testing.T) {
			server := sshserver.Start(t, user.PublicKey(), echoCommand, unpinned, tc.presents)
			output, refused := newTarget(t, user, tc.knownHosts, server.Address).Run(t.Context(), ":")
			if tc.refusal == "" {
				require.Nil(t, refused)
				assert.Equal(t, sudoCommand, output)
				return
			}
			require.NotNil(t, refused)
			assert.Equal(t, infrav1.HostKeyRejectedReason, refused.Reason)
			assert.Contains(t, refused.Message, tc.refusal)
			assert.NotContains(t, refused.Message, "hunter2")
			assert.Zero(t, server.Logins.Load())
		})
	}
}

func TestRun_NamesTheCauseOfAFailure(t *testing.T) {
	key := sshserver.NewKey(t)
	server := sshserver.Start(t, key.PublicKey(), func(_ string, _ io.Reader, stdout io.Writer) error {
		_, err := io.Copy(stdout, rand.Reader)
		return err
	}, key)
	_, port, _ := net.SplitHostPort(server.Address)
	for want, change := range map[string]func(*Target){
		"too much output":       func(*Target) {},
		"authorized_keys":       func(target *Target) { target.signers[0] = sshserver.NewKey(t) },
		": loopback":            func(target *Target) { target.Dial, target.hostPort = nil, "localhost:"+port },
		"unreachable: loopback": func(target *Target) { target.Dial, target.proxy = nil, &url.URL{Scheme: "http", Host: server.Address} },
		"did not open a tunnel": func(target *Target) { target.proxy = &url.URL{Scheme: "socks5", Host: "proxy"} },
	} {
		target := newTarget(t, key, "pi1 "+key.Line, server.Address)
		change(target)
		_, refused := target.Run(t.Context(), ":")
		require.NotNil(t, refused, want)
		assert.Contains(t, refused.Message, want)
	}
}

func TestRun_KeepsTheGreetingThatArrivesWithTheProxysResponse(t *testing.T) {
	key := sshserver.NewKey(t)
	server := sshserver.Start(t, key.PublicKey(), echoCommand, key)
	forwarder := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		assert.Equal(t, "pi1:22 Basic YTpi", r.Host+" "+r.Header.Get("Proxy-Authorization"))
		near, _, _ := http.NewResponseController(w).Hijack()
		far, _ := net.Dial("tcp", server.Address)
		greeting, _ := bufio.NewReader(far).ReadString('\n')
		_, _ = io.WriteString(near, "HTTP/1.1 200 OK\r\n\r\n"+greeting)
		go func() { _, _ = io.Copy(near, far) }()
		_, _ = io.Copy(far, near)
	}))
	defer forwarder.Close()
	target := newTarget(t, key, "pi1 "+key.Line, forwarder.Listener.Addr().String())
	target.proxy = &url.URL{Scheme: "http", Host: "proxy", User: url.UserPassword("a", "b")}
	_, refused := target.Run(t.Context(), ":")
	assert.Nil(t, refused)
}

func TestLastWords_QuotesTheHostButNeverTheScript(t *testing.T) {
	const script = "start_bootstrap 'dG9rZW46IGh1bnRlcjIgaXMgdGhlIHRva2Vu'"
	for output, want := range map[string]string{
		"": "",
		"motd\nWARNING: Your password has expired.\r\nNo TTY\x1b[0m available.\n": ", after it printed: WARNING: Your password has expired. No TTY [0m available",
		"sh: 1: dG9rZW46IGh1bnRlcjIgaXMg: not found":                              "",
		"IHRva2Vu'\n": "",
	} {
		assert.Equal(t, want, lastWords(output, script))
	}
}
