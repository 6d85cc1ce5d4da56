package up

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/capk3s/capk3s/internal/remote/sshclient"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/plugin/internal/backup"
	"github.com/capk3s/capk3s/pkg/plugin/internal/cli"
	"github.com/capk3s/capk3s/pkg/plugin/internal/target"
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
}

// systems are the parts that tests replace.
type systems struct {
	// directory has the cluster's files. It is empty for the working directory. build is the directory that "make up" has written, or empty.
	directory, home, build string

	dial       sshclient.DialFunc
	connect    func(target.Access) (*target.Management, error)
	responds   func(context.Context, k3s.Endpoint) bool
	clusterctl func(ctx context.Context, args ...string) error
}

func realSystems() systems {
	home, _ := os.UserHomeDir() // Without one, no host key is found.
	return systems{home: home, build: findBuild(), connect: target.Access.Connect, responds: serverResponds, clusterctl: runClusterctl}
}

func serverResponds(ctx context.Context, endpoint k3s.Endpoint) bool {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	_, err := k3s.FetchCACerts(ctx, endpoint)
	return err == nil
}

func (s *session) addFlags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&s.backupFile, "backup", "", "The backup of an existing cluster. Defaults to the newest NAME-TIME.age in the current directory.")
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
		s.systems = realSystems()
	}
	s.name = args[0]
	s.namespace = c.Access.Namespace
	s.stdin = cmd.InOrStdin()
	s.progress = newProgress(cmd.ErrOrStderr())
	return errors.Join(s.vault.Load(s.stdin), s.keys.load(s.keyFile, s.stdin))
}

func (s *session) end() {
	for _, h := range s.hosts {
		h.disconnect()
	}
	s.keys.close()
}

func (s *session) kubeconfigFile() string { return filepath.Join(s.directory, s.name+".kubeconfig") }

// checkKubeconfigFile returns an error if the file exists, and belongs to a different cluster.
func (s *session) checkKubeconfigFile(b *blueprint) error {
	file := s.kubeconfigFile()
	if !fileExists(file) {
		return nil
	}
	if config, err := clientcmd.BuildConfigFromFlags("", file); err == nil && b.file != "" && b.sharesRoot(config.CAData) {
		return nil
	}
	return fmt.Errorf("%s exists, and no backup in this directory belongs to it. Move the file away, or name the backup of its cluster with --backup", file)
}

// connectToCluster sends no request.
func (s *session) connectToCluster(namespace string) (*target.Management, error) {
	return s.connect(target.Access{Kubeconfig: s.kubeconfigFile(), Namespace: namespace, Timeout: cli.RequestTimeout})
}

const timeFormat = "20060102-150405"

// newestBackup returns the newest file that "up" has written for the cluster, or "".
func (s *session) newestBackup() (string, error) {
	entries, err := os.ReadDir(filepath.Join(s.directory, "."))
	if err != nil {
		return "", fmt.Errorf("looking for a backup: %w", err)
	}
	name := regexp.MustCompile(`^` + s.name + `-\d{8}-\d{6}\.age$`)
	for _, entry := range slices.Backward(entries) {
		if name.MatchString(entry.Name()) {
			return filepath.Join(s.directory, entry.Name()), nil
		}
	}
	return "", nil
}

// nextBackup returns a name that sorts after all earlier backups, even if the clock was set back.
func (s *session) nextBackup() (string, error) {
	newest, err := s.newestBackup()
	when := time.Now().UTC()
	if newest != "" {
		stamp := newest[len(newest)-len(timeFormat+".age") : len(newest)-len(".age")]
		if last, err := time.Parse(timeFormat, stamp); err == nil && when.Before(last.Add(time.Second)) {
			when = last.Add(time.Second)
		}
	}
	return filepath.Join(s.directory, s.name+"-"+when.Format(timeFormat)+".age"), err
}

func (s *session) readBackup(ctx context.Context, file string) (*blueprint, error) {
	objects, err := s.vault.Read(ctx, file, s.namespace, s.progress)
	if err != nil {
		return nil, err
	}
	b, err := newBlueprint(objects, s.name)
	if err != nil {
		return nil, fmt.Errorf("%s cannot be used: %w", file, err)
	}
	b.file = file
	return b, nil
}

func fileExists(name string) bool {
	_, err := os.Lstat(name)
	return err == nil
}
