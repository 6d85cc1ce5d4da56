package up

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/gofrs/flock"
	"github.com/spf13/cobra"
	"golang.org/x/crypto/ssh"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/internal/remote/sshclient"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/command/backup"
	"github.com/capk3s/capk3s/plugin/internal/openssh"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// session is what "up" and "down" share: the cluster's files, and the access to its hosts and its API.
type session struct {
	systems

	// namespace is empty unless the user has named one.
	name, namespace string

	// These are flags.
	backupFile, keyFile string
	vault               backup.Vault

	stdin    io.Reader
	progress *progress
	keys     userKeys
	hosts    []*host

	// ssh is nil if this computer has no usable ssh.
	ssh   *openssh.Client
	route apiRoute

	// firstBackup has been read before the mode was selected, and is nil once [session.readBackup] has returned it.
	firstBackup *blueprint

	// locks and reserved are released when the command ends.
	locks    []*flock.Flock
	reserved []*host

	// temporary is a directory that is deleted when the command ends, or empty.
	temporary string
}

// systems are the parts that tests replace.
type systems struct {
	// directory has the cluster's files. It is empty for the working directory. build is the directory that "make up" has written, or empty.
	directory, home, build string

	// cache is the user's directory for caches, or empty.
	cache string

	// serverCA returns nil if no K3s server responds at the endpoint.
	serverCA func(context.Context, k3s.Endpoint) []byte

	// terminal returns the terminal for the prompts of ssh, or nil. Without this function, ssh makes no logins.
	terminal func() *os.File

	dial       sshclient.DialFunc
	connect    func(target.Access) (*target.Management, error)
	clusterctl func(ctx context.Context, args ...string) error
}

func (s *session) realSystems() systems {
	home, _ := os.UserHomeDir() // Without one, no host key is found.
	cache, _ := os.UserCacheDir()
	return systems{
		home: home, cache: cache, build: findBuild(),
		terminal: openssh.OpenTerminal, connect: s.connectOnRoute, serverCA: s.fetchServerCA, clusterctl: s.runClusterctl,
	}
}

func (s systems) responds(ctx context.Context, endpoint k3s.Endpoint) bool {
	return s.serverCA(ctx, endpoint) != nil
}

func (s *session) addFlags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&s.backupFile, "backup", "", "The backup of an existing cluster. Defaults to the newest one in the current directory that fits.")
	cmd.Flags().StringVar(&s.keyFile, "ssh-key", "", "The private key with which to log in. Defaults to the keys that ssh uses, including those of ssh-agent.")
	s.vault.AddFlags(cmd)
}

func (s *session) begin(c *cli.Env, cmd *cobra.Command, args []string) error {
	if err := checkName(args); err != nil {
		return err
	}
	if c.Access.Kubeconfig != "" || c.Access.Context != "" {
		return fmt.Errorf("this command uses no management cluster, and only the file %s.kubeconfig: remove --kubeconfig and --kubeconfig-context", args[0])
	}
	if s.connect == nil {
		s.systems = s.realSystems()
	}
	s.name = args[0]
	s.namespace = c.Access.Namespace
	s.stdin = cmd.InOrStdin()
	s.progress = newProgress(cmd.ErrOrStderr())
	if err := errors.Join(s.vault.Load(s.stdin), s.keys.load(s.keyFile, s.stdin)); err != nil {
		return err
	}
	s.startSSH(cmd.Context())
	return nil
}

func (s *session) end() {
	s.unlock()
	for _, h := range s.hosts {
		h.disconnect()
	}
	if s.ssh != nil {
		s.ssh.Close()
	}
	s.keys.close()
	_ = os.RemoveAll(s.temporary) // An empty path is ignored.
}

// connectToCluster sends no request.
func (s *session) connectToCluster(namespace string) (*target.Management, error) {
	return s.connect(target.Access{Kubeconfig: s.kubeconfigFile(), Namespace: namespace, Timeout: cli.RequestTimeout})
}

// host returns nil if the command has no such host.
func (s *session) host(name string) *host {
	if i := slices.IndexFunc(s.hosts, func(h *host) bool { return h.name == name }); i >= 0 {
		return s.hosts[i]
	}
	return nil
}

func (s *session) namedServers() []*host {
	return slices.DeleteFunc(slices.Clone(s.hosts), func(h *host) bool { return !h.server })
}

// hostsOf returns the hosts of a backup, the servers first.
func (s *session) hostsOf(b *blueprint) ([]*host, error) {
	s.addServersToRoute(b) // A recovery can select a backup other than the newest.
	var servers, workers []*host
	for _, object := range b.hosts {
		h, err := s.hostOf(b, object)
		switch {
		case err != nil:
			return nil, fmt.Errorf("nothing was changed, because host %s cannot be used: %w", object.Name, err)
		case h.server:
			servers = append(servers, h)
		default:
			workers = append(workers, h)
		}
	}
	return slices.Concat(servers, workers), nil
}

// hostOf returns a host that is verified with the key in a backup.
func (s *session) hostOf(b *blueprint, object *infrav1.KThreesSSHHost) (*host, error) {
	h := &host{name: object.Name, server: object.Spec.Pool == b.serverPool(), spec: object.Spec}
	h.spec.NodeIPs = nil
	secret := object.Spec.SecretName
	return h, s.addLogin(h, b, b.data(secret, infrav1.KnownHostsKey), signerOf(b.data(secret, infrav1.PrivateKeyKey)))
}

// hostFor returns the host of an authorization, which the backup may lack.
func (s *session) hostFor(b *blueprint, entry authorization) (*host, error) {
	h := &host{name: entry.Host, spec: entry.spec()}
	return h, s.addLogin(h, b, []byte(entry.KnownHosts), nil)
}

// addLogin lets a host log in with its own key, which may be nil, and then with those of the cluster and of the user.
func (s *session) addLogin(h *host, b *blueprint, knownHosts []byte, own ssh.Signer) error {
	address, err := sshauth.HostPort(h.spec.Address)
	if err == nil {
		h.trust, err = sshauth.TrustFor(knownHosts, address)
	}
	if err != nil {
		return fmt.Errorf("it cannot be verified: %w", err)
	}
	h.dial = s.dial
	s.addUserLogin(h, s.knownLogin(h, address))
	h.signers = distinct(slices.Concat([]ssh.Signer{own}, b.clusterKeys(), h.signers)...)
	return nil
}

// commandWithHosts returns the command "up" with all hosts of a backup.
func (s *session) commandWithHosts(b *blueprint) string {
	var servers, workers []string
	for _, object := range b.ownHosts() {
		argument := object.Name + "=" + userOf(object.Spec) + "@" + strings.TrimSuffix(object.Spec.Address, ":22")
		if object.Spec.Pool == b.serverPool() {
			servers = append(servers, argument)
		} else {
			workers = append(workers, argument)
		}
	}
	words := []string{s.name, "--servers", strings.Join(servers, ",")}
	if len(workers) > 0 {
		words = append(words, "--workers", strings.Join(workers, ","))
	}
	return "clusterctl k3s up " + output.ShellWords(words...)
}
