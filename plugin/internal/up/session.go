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
	"github.com/capk3s/capk3s/plugin/internal/backupfile"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/command/backup"
	"github.com/capk3s/capk3s/plugin/internal/openssh"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
	"github.com/capk3s/capk3s/plugin/internal/up/providers"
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
	progress     *progress.Printer
	files        *files.Directory
	access       *access.Client
	reservations *access.Reservations

	// saved is the last backup of the running cluster that the command has written, or nil.
	saved *backup.Saved

	hosts access.Hosts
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
		home: home, cache: cache, build: providers.FindBuild(), terminal: openssh.OpenTerminal,
		connect:  func(to target.Access) (*target.Management, error) { return s.access.ConnectOnRoute(to) },
		serverCA: func(ctx context.Context, endpoint k3s.Endpoint) []byte { return s.access.FetchServerCA(ctx, endpoint) },
		clusterctl: func(ctx context.Context, args ...string) error {
			return providers.RunClusterctl(ctx, s.progress, args...)
		},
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
	s.progress = progress.New(cmd.ErrOrStderr())
	s.files = &files.Directory{Path: s.directory, Cache: s.cache, Name: s.name, Namespace: s.namespace, Vault: &s.vault, Secrets: &s.progress.Secrets}
	s.access = &access.Client{Home: s.home, KeyFile: s.keyFile, Terminal: s.terminal, Dial: s.dial, Files: s.files, Progress: s.progress}
	s.reservations = &access.Reservations{Token: s.files.Token(), Cluster: s.name}
	if err := errors.Join(s.vault.Load(s.stdin), s.access.LoadKeys(s.stdin)); err != nil {
		return err
	}
	s.access.StartSSH(cmd.Context())
	return nil
}

func (s *session) end() {
	s.reservations.EndAll()
	for _, h := range s.hosts {
		h.Disconnect()
	}
	s.access.Close()
	s.files.Close()
}

// await calls attempt until it succeeds or ctx ends, and shows the state as that of the cluster.
func (s *session) await(ctx context.Context, state string, attempt func() error) error {
	return s.progress.Await(ctx, s.name, state, attempt)
}

// connectToCluster sends no request.
func (s *session) connectToCluster(namespace string) (*target.Management, error) {
	return s.connect(target.Access{Kubeconfig: s.files.KubeconfigFile(), Namespace: namespace, Timeout: cli.RequestTimeout})
}

// readBackup reads a backup that the command works with.
func (s *session) readBackup(ctx context.Context, file string) (*files.Blueprint, error) {
	b, err := s.files.ReadBackup(ctx, file, s.progress)
	if err == nil {
		s.access.AddServersToRoute(b)
	}
	return b, err
}

// readNewest returns the newest intact backup that "up" has written, or else that of --backup. It returns nil if there is no such file.
func (s *session) readNewest(ctx context.Context) (*files.Blueprint, error) {
	own, _, err := s.files.ListBackups()
	if s.backupFile != "" {
		own = append(own, s.backupFile)
	}
	if err != nil || len(own) == 0 {
		return nil, err
	}
	for ; ; own = own[1:] {
		b, err := s.readBackup(ctx, own[0])
		if _, isDamaged := errors.AsType[backupfile.DamagedError](err); len(own) == 1 || !isDamaged {
			return b, err
		}
		s.progress.Warn("%s is damaged, and is skipped. If it has the only copy of a rotated token, back up the cluster now. Then delete it", own[0])
	}
}
