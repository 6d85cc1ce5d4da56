package up

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/openssh"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/sshserver"
	"github.com/capk3s/capk3s/test/tier"
)

const routedEndpoint = "192.0.2.10:6443"

// routedSite is a site whose commands use the real route. The test's API server is at the endpoint, and the CA at the next port.
type routedSite struct {
	*site

	// dialFromLaptop makes this computer's direct connections.
	dialFromLaptop func(address string) (net.Conn, error)

	// clusterctlsKubeconfig is the file with which clusterctl has reached the API.
	clusterctlsKubeconfig string
}

func newRoutedSite(t *testing.T, hosts int) *routedSite {
	s := &routedSite{site: newSite(t, hosts)}
	supervisor := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		bundle := s.serverCA(r.Context(), k3s.Endpoint{})
		if bundle == nil {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		_, _ = w.Write(bundle)
	}))
	t.Cleanup(supervisor.Close)
	config, err := clientcmd.RESTConfigFromKubeConfig(env.KubeConfig)
	require.NoError(t, err)
	s.routes.Store(routedEndpoint, strings.TrimSuffix(strings.TrimPrefix(config.Host, "https://"), "/"))
	s.routes.Store("192.0.2.10:6444", supervisor.Listener.Addr().String())
	return s
}

func (s *routedSite) useRoute(own *session, terminal func() *os.File) {
	own.systems = s.systems()
	own.terminal = terminal
	own.dial = func(_ context.Context, _, address string) (net.Conn, error) { return s.dialFromLaptop(address) }
	own.connect = func(access target.Access) (*target.Management, error) {
		access.Kubeconfig, access.Server, access.ServerName = s.path("admin.conf"), "https://"+routedEndpoint, "127.0.0.1"
		return own.access.ConnectOnRoute(access)
	}
	own.serverCA = func(ctx context.Context, endpoint k3s.Endpoint) []byte {
		endpoint.Port++
		return own.access.FetchServerCA(ctx, endpoint)
	}
	own.clusterctl = func(_ context.Context, args ...string) error {
		if onlyDownloads := args[0] != "init" || slices.Contains(args, "list-images"); onlyDownloads {
			return nil
		}
		_, rest, _ := strings.Cut(strings.Join(args, " "), "--kubeconfig=")
		s.clusterctlsKubeconfig, _, _ = strings.Cut(rest, " ")
		config, err := clientcmd.BuildConfigFromFlags("", s.clusterctlsKubeconfig)
		require.NoError(s.t, err)
		require.Equal(s.t, "192.0.2.10", config.ServerName)
		require.Regexp(s.t, `^https://127\.0\.0\.1:`, config.Host)
		conn, err := tls.Dial("tcp", strings.TrimPrefix(config.Host, "https://"), &tls.Config{InsecureSkipVerify: true}) // The CA is the test's.
		if err != nil {
			return err
		}
		return conn.Close()
	}
}

func (s *routedSite) up(arguments string, terminal func() *os.File) string {
	s.t.Helper()
	r := &run{}
	s.useRoute(&r.session, terminal)
	printed, err := s.execute(r.command, arguments, "", "")
	require.NoError(s.t, err, printed)
	return printed
}

func TestUp_CreatesBacksUpAndRemovesAClusterBehindAJumpHost(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	programs.Skip(t, programs.Installed("ssh"))
	s := newRoutedSite(t, 2)
	s.dialFromLaptop = func(string) (net.Conn, error) { return nil, syscall.EHOSTUNREACH }
	jump := sshserver.Config{
		Authorized: func(_ string, key ssh.PublicKey) bool { return files.SameKeyAs(key)(s.userKey) }, HostKeys: []ssh.Signer{fixedHostKey(t)},
		Forward: func(address string) (net.Conn, error) {
			return s.dial(strings.Replace(address, "inner", "192.0.2.1", 1))
		},
	}.Start(t)
	s.write(".ssh/config", fmt.Sprintf("Host inner*\nProxyJump %s\nHost *\nUser root\nIdentityFile %q\nUserKnownHostsFile %q\n",
		jump.Address, s.path(".ssh/id_ed25519"), s.path(".ssh/known_hosts")))

	printed := s.up("-f ./lab.yaml --servers pi1=inner1 --workers pi2=inner2", noTerminal)
	assert.Contains(t, printed, "keep this command running: ssh -S none -N -D 127.0.0.1:1080 root@inner1\nNext, run: HTTPS_PROXY=socks5://127.0.0.1:1080 ")
	assert.EqualValues(t, 2, jump.Logins.Load(), "each host needs one login")
	assert.Equal(t, "192.0.2.11:22", files.Named(s.newestBackup().Hosts, "pi1").Spec.Address)
	require.NotEmpty(t, s.clusterctlsKubeconfig)
	assert.NoFileExists(t, s.clusterctlsKubeconfig)
	kubeconfig, err := os.ReadFile(s.path("lab.kubeconfig"))
	require.NoError(t, err)
	assert.Contains(t, string(kubeconfig), "server: https://"+routedEndpoint)

	assert.Contains(t, s.up("", noTerminal), "enough to recover it")
	// Without the key for the backups, the route comes from lab.authorizations.
	fromCron := &run{}
	s.useRoute(&fromCron.session, noTerminal)
	printed, err = s.runCommand(fromCron.command, target.Access{}, "--recipient", s.recipient())
	require.NoError(t, err, printed)
	// Messages suggest this form, which has no alias.
	assert.Contains(t, s.up("--dry-run --servers pi1=root@192.0.2.11", noTerminal), "Checked")

	down := &teardown{}
	s.useRoute(&down.session, noTerminal)
	printed, err = s.execute(down.command, "--yes", "", "")
	require.NoError(t, err, printed)
	assert.NotContains(t, printed, "not reachable")
	assert.Empty(t, s.clusterKeysOn(1))
	assert.Empty(t, s.clusterKeysOn(2))
}

func TestUp_UsesTheProxyOnlyIfTheEndpointNeedsIt(t *testing.T) {
	tier.Extended(t)
	s := newRoutedSite(t, 1)
	t.Setenv("HTTPS_PROXY", "http://proxy:3128")
	t.Setenv("NO_PROXY", "example.com")
	s.dialFromLaptop = s.dial
	assert.Contains(t, s.up("-f ./lab.yaml --servers pi1", nil), "Next, run: NO_PROXY=example.com,192.0.2.10 kubectl ")
	assert.NotEmpty(t, s.clusterctlsKubeconfig)

	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		far, err := s.dial(r.Host)
		if assert.NoError(t, err) {
			near, _, _ := http.NewResponseController(w).Hijack()
			_, _ = io.WriteString(near, "HTTP/1.1 200 OK\r\n\r\n")
			openssh.Relay(near, far)
		}
	}))
	defer proxy.Close()
	s.routes.Store("proxy:3128", proxy.Listener.Addr().String())
	s.dialFromLaptop = func(address string) (net.Conn, error) {
		if strings.HasPrefix(address, "192.0.2.10:") {
			return nil, syscall.EHOSTUNREACH
		}
		return s.dial(address)
	}
	assert.Contains(t, s.up("--servers pi1", nil), "Next, run: kubectl ")
}

func noTerminal() *os.File { return nil }
