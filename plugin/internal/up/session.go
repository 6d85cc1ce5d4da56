package up

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"github.com/capk3s/capk3s/internal/remote/sshclient"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/command/backup"
	"github.com/capk3s/capk3s/plugin/internal/openssh"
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

	// begin sets these.
	stdin        io.Reader
	progress     *progress
	files        *directory
	access       *accessClient
	reservations *reservations

	hosts hostSet
	// firstBackup has been read before the mode was selected, and is nil once [session.readBackup] has returned it.
	firstBackup *blueprint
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
		home: home, cache: cache, build: findBuild(), terminal: openssh.OpenTerminal,
		connect:    func(to target.Access) (*target.Management, error) { return s.access.connectOnRoute(to) },
		serverCA:   func(ctx context.Context, endpoint k3s.Endpoint) []byte { return s.access.fetchServerCA(ctx, endpoint) },
		clusterctl: func(ctx context.Context, args ...string) error { return runClusterctl(ctx, s.progress, args...) },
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
	s.files = &directory{path: s.directory, cache: s.cache, name: s.name, namespace: s.namespace, vault: &s.vault, secrets: &s.progress.secrets}
	s.access = &accessClient{home: s.home, keyFile: s.keyFile, terminal: s.terminal, dial: s.dial, files: s.files, progress: s.progress}
	s.reservations = &reservations{token: s.files.token(), cluster: s.name}
	if err := errors.Join(s.vault.Load(s.stdin), s.access.loadKeys(s.stdin)); err != nil {
		return err
	}
	s.access.startSSH(cmd.Context())
	return nil
}

func (s *session) end() {
	s.reservations.endAll()
	for _, h := range s.hosts {
		h.disconnect()
	}
	s.access.close()
	s.files.close()
}

// await calls attempt until it succeeds or ctx ends, and shows the state as that of the cluster.
func (s *session) await(ctx context.Context, state string, attempt func() error) error {
	return s.progress.await(ctx, s.name, state, attempt)
}

// connectToCluster sends no request.
func (s *session) connectToCluster(namespace string) (*target.Management, error) {
	return s.connect(target.Access{Kubeconfig: s.files.kubeconfigFile(), Namespace: namespace, Timeout: cli.RequestTimeout})
}

// readBackup reads a backup that the command works with.
func (s *session) readBackup(ctx context.Context, file string) (*blueprint, error) {
	if b := s.firstBackup; b != nil && b.file == file {
		s.firstBackup = nil
		return b, nil
	}
	b, err := s.files.readBackupWith(ctx, file, s.progress)
	if err == nil {
		s.access.addServersToRoute(b)
	}
	return b, err
}
