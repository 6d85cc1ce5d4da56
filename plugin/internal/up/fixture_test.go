package up

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	_ "embed"
	"flag"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/capk3s/capk3s/config"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/snapshotfile"
	"github.com/capk3s/capk3s/test/sshserver"
	"github.com/capk3s/capk3s/test/taskhost"
)

var env *envtest.Env

func TestMain(m *testing.M) {
	log.SetLogger(logr.Discard())
	cli.PollInterval = 20 * time.Millisecond
	os.Unsetenv("SSH_AUTH_SOCK")
	// The tests mostly wait for scripts, so two at a time leave two cores idle. The command line overrides this default.
	if err := flag.Set("test.parallel", strconv.Itoa(max(4, runtime.GOMAXPROCS(0)))); err != nil {
		panic(err)
	}
	envtest.Main(m, &env, envtest.WithOnlyStorageVersions())
}

const (
	claimFile      = "/var/lib/cluster-api-k3s/machine"
	authorizedKeys = "/var/home/.ssh/authorized_keys"
	serverCAFile   = taskhost.DataDir + "/server/tls/server-ca.crt"
	databaseFile   = taskhost.DataDir + "/server/db/etcd/member/snap/db"
	uninstall      = `rm -rf /etc/systemd/system/k3s.service /etc/rancher/k3s /test/bin/k3s "$K3S_DATA_DIR" "$0"`

	// installScript also writes the files of a first start.
	installScript = `echo installed >>/test/starts; touch /etc/systemd/system/k3s.service; echo '` + uninstall + `' >/test/bin/k3s-uninstall.sh
sed "s/VERSION/$INSTALL_K3S_VERSION/" /test/k3s.sh >/test/bin/k3s; chmod +x /test/bin/k3s
mkdir -p "$(dirname ` + databaseFile + `)"; head -n 1 ` + claimFile + ` >` + databaseFile + `
` + writeToken
	writeToken = `sed -n 's/^token: "\(.*\)"$/\1/p' /etc/rancher/k3s/config.yaml >` + taskhost.DataDir + `/server/token || true`
)

//go:embed testdata/k3s.sh
var k3sStandIn string

// site has a user's computer, and the hosts pi1 and so on, which run the real scripts in a sandbox. A namespace of the test's API server
// stands for the cluster. The groups up-one and up-three of "make test-real" use a real K3s and the real providers instead.
type site struct {
	*network
	t                           *testing.T
	directory, cache, namespace string
}

// network is what the directories of a site share.
type network struct {
	userKey sshserver.Key
	hosts   []*taskhost.Host
	routes  sync.Map

	// running is whether a server responds at the endpoint, once a host is bootstrapped.
	running atomic.Bool
}

func newSite(t *testing.T, hosts int) *site {
	t.Helper()
	s := &site{network: &network{userKey: sshserver.NewKey(t)}, t: t, directory: t.TempDir(), cache: t.TempDir(), namespace: env.Namespace(t)}
	s.running.Store(true)
	identity, err := age.GenerateHybridIdentity()
	require.NoError(t, err)
	hostKey, sshConfig := fixedHostKey(t), ""
	for n := 1; n <= hosts; n++ {
		s.addHost(n, hostKey)
		sshConfig += fmt.Sprintf("Host pi%d\nHostName 192.0.2.1%[1]d\n", n)
	}
	install := "  kthreesConfigSpec:\n    install: {scriptPath: /test/install.sh, environment: {INSTALL_K3S_BIN_DIR: /test/bin}}\n"
	set, err := clusterspec.Render(bytes.Replace(config.ExistingHosts, []byte("  kthreesConfigSpec:\n"), []byte(install), 1), map[string]string{
		"CLUSTER_NAME": "lab", "CONTROL_PLANE_ENDPOINT_IP": "192.0.2.10", "KUBERNETES_VERSION": clusterspec.DefaultVersion,
	})
	require.NoError(t, err)
	flavor, err := clusterspec.DecodeSet(set)
	require.NoError(t, err)
	var manifest strings.Builder
	require.NoError(t, flavor.Print(&manifest))
	for name, content := range map[string]string{
		".ssh/id_ed25519": s.userKey.PEM, ".ssh/known_hosts": "* " + hostKey.Line, ".ssh/config": sshConfig, "key.txt": identity.String(),
		"lab.yaml": manifest.String(), "admin.conf": string(env.KubeConfig),
		"build/" + existinghosts.BuildTag: "v0.9.0-dev-1\n", "build/" + existinghosts.BuildArchive("arm64"): "the image",
	} {
		s.write(name, content)
	}
	return s
}

// copy returns a second directory on the same computer, with the files that exist now.
func (s *site) copy() *site {
	other := *s
	other.directory = s.t.TempDir()
	require.NoError(s.t, os.CopyFS(other.directory, os.DirFS(s.directory)))
	return &other
}

// fixedHostKey returns the key that the backups in the releases' fixtures have too.
func fixedHostKey(t *testing.T) sshserver.Key {
	signer, err := ssh.NewSignerFromKey(ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)))
	require.NoError(t, err)
	return sshserver.Key{Signer: signer, Line: string(ssh.MarshalAuthorizedKey(signer.PublicKey()))}
}

func (s *site) path(name string) string { return filepath.Join(s.directory, name) }

func (s *site) write(name, content string) {
	require.NoError(s.t, os.MkdirAll(filepath.Dir(s.path(name)), 0o700))
	require.NoError(s.t, os.WriteFile(s.path(name), []byte(content), 0o600))
}

func (s *site) addHost(n int, hostKey sshserver.Key) {
	h := taskhost.NewUnused(s.t)
	h.Mounts = []string{"--cap-add", "CAP_SYS_ADMIN", "--setenv", "HOME", "/var/home"}
	h.Mounts = append(h.Mounts, "--setenv", "SSH_CONNECTION", fmt.Sprintf("192.0.2.1 50000 192.0.2.1%d 22", n))
	// The sandbox cannot run systemd-run, and its jobs end with their session, which must therefore wait for them.
	h.Remove("/run/systemd")
	for name, script := range map[string]string{
		"rc-service": "", "curl": "exit 7", "timeout": `shift; exec "$@"`,
		"bash":      "", // Every probe of a port succeeds.
		"systemctl": `echo "$*" >>/test/systemctl; [ "$*" != "is-active k3s" ] || cat /test/state`,
		"uname":     fmt.Sprintf("if [ $1 = -m ]; then echo aarch64; else echo pi%d; fi", n),
	} {
		h.Write("/test/bin/"+name, "#!/bin/sh\n"+script+"\n")
		require.NoError(s.t, os.Chmod(h.Path("/test/bin/"+name), 0o755))
	}
	h.Write("/test/install.sh", installScript)
	h.Write("/test/k3s.sh", k3sStandIn)
	h.Write("/test/snapshot", withChecksum("the data"))
	h.Write("/test/state", "inactive\n")
	h.Write("/test/systemctl", "")
	h.Write(authorizedKeys, s.userKey.Line)
	var sessions sync.RWMutex
	s.t.Cleanup(sessions.Lock)
	authorized := func(_ string, key ssh.PublicKey) bool {
		content, _ := os.ReadFile(h.Path(authorizedKeys))
		return bytes.Contains(content, bytes.TrimSpace(ssh.MarshalAuthorizedKey(key)))
	}
	handle := func(command string, stdin io.Reader, stdout io.Writer) error {
		sessions.RLock()
		defer sessions.RUnlock()
		return h.Exec(context.Background(), []string{"sh", "-c", withNetwork + command}, stdin, stdout, io.Discard)
	}
	server := sshserver.Config{Authorized: authorized, Handle: handle, HostKeys: []ssh.Signer{hostKey}, Forward: s.dial}.Start(s.t)
	s.routes.Store(fmt.Sprintf("192.0.2.1%d:22", n), server.Address)
	s.hosts = append(s.hosts, h)
}

func (s *site) systems() systems {
	return systems{
		directory: s.directory, home: s.directory, build: s.path("build"), cache: s.cache,
		dial: func(_ context.Context, _, address string) (net.Conn, error) { return s.dial(address) },
		connect: func(access target.Access) (*target.Management, error) {
			access.Kubeconfig = s.path("admin.conf")
			access.Server, access.ServerName = "", ""
			return access.Connect()
		},
		serverCA:   s.serverCA,
		clusterctl: func(context.Context, ...string) error { return nil },
	}
}

// serverCA returns the CA of the first bootstrapped host. A restored server would take it from the snapshot.
func (s *site) serverCA(ctx context.Context, _ k3s.Endpoint) []byte {
	for _, h := range s.hosts {
		if !s.running.Load() || !files.Exists(h.Path("/etc/cluster-api/k3s/done")) {
			continue
		}
		if bundle, err := os.ReadFile(h.Path(serverCAFile)); err == nil {
			return bundle
		}
		restored := &corev1.Secret{}
		_ = env.Client.Get(ctx, s.key("lab-ca"), restored) // A recovery deletes and restores it.
		return append([]byte{}, restored.Data[corev1.TLSCertKey]...)
	}
	return nil
}

// watcher collects a command's output, and calls a function for each write.
type watcher struct {
	strings.Builder
	see func(text string)
}

func (w *watcher) Write(text []byte) (int, error) {
	w.see(string(text))
	return w.Builder.Write(text)
}

// execute runs a command, and interrupts it when it prints stopAt, unless that is empty.
func (s *site) execute(command func(*cli.Env) *cobra.Command, arguments, stdin, stopAt string) (string, error) {
	return s.executeWith(command, arguments, stdin, func(text string) bool {
		switch {
		case stopAt != "" && strings.Contains(text, stopAt):
			return true
		case strings.Contains(text, "Waiting for all hosts"):
			s.actAsProviders()
		}
		return false
	})
}

// executeWith runs a command, which waits while interrupts looks at each text that it prints.
func (s *site) executeWith(command func(*cli.Env) *cobra.Command, arguments, stdin string, interrupts func(text string) bool) (string, error) {
	ctx, cancel := context.WithTimeout(s.t.Context(), 3*time.Minute)
	defer cancel()
	output := &watcher{see: func(text string) {
		if interrupts(text) {
			cancel()
		} else if strings.Contains(text, "Started the first server") {
			s.running.Store(true)
		}
	}}
	cmd := command(&cli.Env{Access: target.Access{Namespace: s.namespace}, Out: output})
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	cmd.SetArgs(strings.Fields("lab --identity=" + s.path("key.txt") + " " + strings.ReplaceAll(arguments, "./", s.directory+"/")))
	cmd.SetIn(strings.NewReader(stdin))
	cmd.SetErr(output)
	err := cmd.ExecuteContext(ctx)
	return output.String(), err
}

func (s *site) upUntil(arguments, stopAt string) (string, error) {
	return s.execute(s.upCommand(), arguments, "", stopAt)
}

func (s *site) upCommand() func(*cli.Env) *cobra.Command {
	return (&run{systems: s.systems()}).command
}

// upWhile calls a function when the command first prints a text.
func (s *site) upWhile(arguments, step string, meanwhile func()) (string, error) {
	s.t.Helper()
	var called bool
	output, err := s.executeWith(s.upCommand(), arguments, "", func(text string) bool {
		if !called && strings.Contains(text, step) {
			called = true
			meanwhile()
		}
		if strings.Contains(text, "Waiting for all hosts") {
			s.actAsProviders()
		}
		return false
	})
	require.True(s.t, called, output)
	return output, err
}

func (s *site) up(arguments string) string {
	s.t.Helper()
	output, err := s.upUntil(arguments, "")
	require.NoError(s.t, err, output)
	return output
}

// refuse returns the error of an "up" that must change neither a host nor a file.
func (s *site) refuse(arguments string) string {
	s.t.Helper()
	hosts, backups := s.hostFiles(), s.backups()
	output, err := s.upUntil(arguments, "")
	require.Error(s.t, err, output)
	require.Equal(s.t, hosts, s.hostFiles())
	require.Equal(s.t, backups, s.backups())
	return output + err.Error()
}

func (s *site) down(answer string) (string, error) {
	return s.execute((&teardown{systems: s.systems()}).command, "", answer, "")
}

func (s *site) hostFiles() (files []map[string]string) {
	for _, h := range s.hosts {
		files = append(files, h.Files("/etc", "/var"))
	}
	return files
}

func (s *site) backups() []string {
	files, err := filepath.Glob(s.path("lab-????????-??????.age"))
	require.NoError(s.t, err)
	return files
}

// files returns the names in the cluster's directory.
func (s *site) files() []string {
	files, err := filepath.Glob(s.path("*"))
	require.NoError(s.t, err)
	return files
}

func (s *site) key(name string) client.ObjectKey {
	return client.ObjectKey{Namespace: s.namespace, Name: name}
}

func (s *site) controlPlane() *controlplanev1.KThreesControlPlane {
	controlPlane := &controlplanev1.KThreesControlPlane{}
	require.NoError(s.t, env.Client.Get(s.t.Context(), s.key("lab-control-plane"), controlPlane))
	return controlPlane
}

func (s *site) secret(name string) map[string][]byte {
	secret := &corev1.Secret{}
	require.NoError(s.t, env.Client.Get(s.t.Context(), s.key(name), secret))
	return secret.Data
}

// join gives a host a claim that no backup has, and a server CA.
func (s *site) join(n int, serverCA []byte) {
	h := s.hosts[n-1]
	h.Write(claimFile, fmt.Sprintf("k3s-ssh://%032d\n", n))
	h.Write("/var/lib/cluster-api-k3s/owner", "default/other\n")
	h.Write("/var/lib/cluster-api-k3s/settings", "bin=/test/bin\n")
	h.Write("/var/lib/cluster-api-k3s/files/.keep", "")
	h.Write("/etc/rancher/k3s/config.yaml.d/zz-host.yaml", "")
	h.Write(serverCAFile, string(serverCA))
	h.Run("sh", "/test/install.sh")
}

func withChecksum(content string) string {
	sum := sha256.Sum256([]byte(content))
	return content + string(sum[:])
}

// bootstrapData returns the entry that the cluster's servers would store, with its CAs.
func (s *site) bootstrapData(token string, encrypted bool) snapshotfile.Entry {
	files := map[string][]byte{"ServerCA": s.secret("lab-ca")[corev1.TLSCertKey], "ClientCA": s.secret("lab-cca")[corev1.TLSCertKey]}
	if encrypted {
		files["EncryptionConfig"] = []byte("{}")
	}
	return snapshotfile.Bootstrap(s.t, token, files)
}

func (s *site) token() string { return string(s.secret("lab-token")["value"]) }

// snapshot returns a snapshot of the cluster as it is, followed by more entries.
func (s *site) snapshot(more ...snapshotfile.Entry) string {
	controlPlane := s.controlPlane()
	return snapshotfile.Save(s.t, true, append([]snapshotfile.Entry{
		s.bootstrapData(s.token(), encryption.Enabled(&controlPlane.Spec.KThreesConfigSpec)), snapshotfile.Node(s.t, "pi1", controlPlane.Spec.Version, true),
	}, more...)...)
}

// editManifest writes a copy of lab.yaml with replacements, and returns its flag.
func (s *site) editManifest(oldAndNew ...string) string {
	manifest, err := os.ReadFile(s.path("lab.yaml"))
	require.NoError(s.t, err)
	s.write("edited.yaml", strings.NewReplacer(oldAndNew...).Replace(string(manifest)))
	return "-f ./edited.yaml "
}

// interrupt returns the output of an "up" until it prints a text.
func (s *site) interrupt(arguments, stopAt string) string {
	s.t.Helper()
	output, err := s.upUntil(arguments, stopAt)
	require.ErrorContains(s.t, err, "interrupted", "%s\n%s", stopAt, output)
	require.Contains(s.t, output, stopAt, "the command has timed out")
	return output
}
