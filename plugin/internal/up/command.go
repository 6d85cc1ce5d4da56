// Package up implements "up" and "down", which create, recover and remove a cluster that manages itself on existing hosts.
//
// The command "up" restores a backup that it writes itself. That file is its only state: it has the keys, and a first Machine whose
// claim is on the first host. Every step checks whether it is still needed, so the same command resumes after an interruption.
//
// Start with run.go, which runs the phases of the mode that mode.go selects. phases.go lists them, and steps.go gives each step its
// inputs. The steps are in the packages below this one: preflight checks, clusterspec reads the manifest, members adds hosts and SSH keys,
// and providers installs the providers. They share the cluster's files (package files) and the logins (package access). Package
// recovery plans its own steps.
package up

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/command/backup"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/monitor"
)

const (
	manual = "https://github.com/capk3s/capk3s/blob/main/docs/self-management.md"
)

// options are the flags of "up".
type options struct {
	servers, workers                        []string
	endpoint, version, manifest, snapshot   string
	knownHosts                              string
	eraseHosts, cancelRecovery, dryRun, yes bool
	keysOnly                                bool
	timeout                                 time.Duration

	// release is the version of the plugin, which is also that of the providers to install.
	release string
}

// Command returns the command "up". release is the plugin's version.
func Command(c *cli.Env, release string) *cobra.Command {
	return (&run{release: release}).command(c)
}

func (r *run) command(c *cli.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "up NAME [--servers HOST,...]",
		Short: "Create, back up or recover a cluster that manages itself (alpha)",
		Long: `Create a cluster on existing hosts, and install Cluster API and the K3s providers in it. It needs no management cluster.
A host is [NAME=][USER@]ADDRESS, and must be in known_hosts. The command checks all hosts before it changes any.

Your SSH key only logs in. The cluster gets a key of its own, which the command adds to authorized_keys on each host, and
records in NAME.authorizations until it is revoked.

The command writes NAME.kubeconfig, encrypted backups named NAME-TIME.age, and encrypted etcd snapshots named
NAME-TIME.snapshot.age into the current directory. It overwrites none of them. If it is interrupted, run it again in that
directory. On a finished cluster, it adds new hosts, repairs the providers, and never undoes a scale-down. If that cluster
stores its Secrets in clear text, it offers to encrypt them.

Without hosts, it writes a backup and a snapshot. With --recipient or --recipients-file, that needs no key for decryption. If
no snapshot is saved, the command keeps the backup, and exits with 2. Each backup also renews NAME.kubeconfig when that is due.

With --snapshot, it recovers a cluster whose servers are lost. Until the restored cluster works, --cancel-recovery returns to
the previous servers.`,
		Example: `  # Create a cluster on one host
  clusterctl k3s up lab --servers admin@192.0.2.11

  # Create three servers with a virtual IP, and a worker
  clusterctl k3s up lab --endpoint 192.0.2.10 --servers pi1,pi2,pi3 --workers pi4

  # Back up that cluster
  clusterctl k3s up lab

  # Back it up from cron, with a public key from age-keygen
  clusterctl k3s up lab --recipients-file key.pub

  # Recover it on the same hosts
  clusterctl k3s up lab --snapshot lab-20270103-044316.snapshot.age`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := errors.Join(cli.CheckTimeout(r.timeout), r.begin(c, cmd, args)); err != nil {
				return err
			}
			defer r.end()
			r.progress.UseClock(c.Now)
			if cli.IsInteractive(cmd) {
				r.confirm = func(ctx context.Context) error { return cli.Confirm(ctx, cmd) }
			}
			r.startLog(cmd, c.Out)
			err := r.upWithin(cmd.Context(), c.Out)
			if err == nil && !r.dryRun {
				err = r.printOutcome(*c)
			}
			err = r.progress.Secrets.Error(err)
			r.endLog(err)
			return err
		},
	}
	flags := cmd.Flags()
	flags.Var((*hostList)(&r.servers), "servers", "The hosts for the servers, separated by commas or lines. With an even number, one of them is a spare.")
	flags.Var((*hostList)(&r.workers), "workers", "The hosts for the workers.")
	const endpointUsage = "An unused IP address in the servers' subnet, or a load balancer as NAME[:PORT]. Defaults to the address of a single server."
	flags.StringVar(&r.endpoint, "endpoint", "", endpointUsage)
	versionUsage := "The K3s version of a new cluster (default " + clusterspec.DefaultVersion + "), or of a recovery (default: the newest that the cluster ran)."
	flags.StringVar(&r.version, "version", "", versionUsage)
	flags.StringVarP(&r.manifest, "filename", "f", "", "The manifest of a new cluster, instead of the flavor existing-hosts. Use - for standard input.")
	flags.BoolVar(&r.dryRun, "dry-run", false, "Print the phases, run the checks, and print the manifest of a new cluster. Changes nothing.")
	flags.StringVar(&r.snapshot, "snapshot", "", "Recover the cluster from this local file, or from the snapshot of this name in its bucket.")
	const eraseUsage = "With --snapshot: erase the previous servers, including any data newer than the snapshot. Their local volumes stay."
	flags.BoolVar(&r.eraseHosts, "erase-hosts", false, eraseUsage)
	flags.BoolVar(&r.cancelRecovery, "cancel-recovery", false, "Erase the server of an unfinished recovery, and start the previous servers and workers again.")
	const yesUsage = "Encrypt the Secrets of a cluster that stores them in clear text, without a prompt. Restarts K3s twice on each server."
	flags.BoolVarP(&r.yes, "yes", "y", false, yesUsage)
	flags.StringVar(&r.knownHosts, "known-hosts", "", "The file with the hosts' keys. Defaults to the files that ssh reads.")
	flags.DurationVar(&r.timeout, "timeout", time.Hour, "How long to wait for the cluster. Zero means no limit.")
	backup.AddKeysOnlyFlag(cmd, &r.keysOnly)
	r.addFlags(cmd)
	r.vault.AddRecipientFlags(cmd)
	r.addCompletions(cmd)
	cli.CompleteFlag(cmd, "snapshot", completeFiles("age"))
	cli.CompleteFlag(cmd, "filename", completeFiles("yaml", "yml", "json"))
	for _, flag := range []string{"servers", "workers", "endpoint", "version"} {
		cli.CompleteFlag(cmd, flag, cobra.NoFileCompletions)
	}
	cmd.MarkFlagsMutuallyExclusive("filename", "endpoint")
	cmd.MarkFlagsMutuallyExclusive("filename", "version")
	cmd.MarkFlagsMutuallyExclusive("cancel-recovery", "snapshot")
	return cmd
}

// addCompletions completes the argument and the flags that "up" and "down" share.
func (s *session) addCompletions(cmd *cobra.Command) {
	cmd.ValidArgsFunction = s.completeName
	cli.CompleteFlag(cmd, "backup", completeFiles("age"))
	cli.CompleteFlag(cmd, "timeout", cobra.NoFileCompletions)
}

// completeName offers the clusters that have a backup in the directory.
func (s *session) completeName(_ *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	clusters, err := files.ClustersIn(s.directory)
	if err != nil {
		cobra.CompErrorln(err.Error())
	}
	names := sets.New[string]()
	for _, name := range clusters {
		if strings.HasPrefix(name, typed) && checkName([]string{name}) == nil {
			names.Insert(name)
		}
	}
	return sets.List(names), cobra.ShellCompDirectiveNoFileComp
}

func completeFiles(extensions ...string) cobra.CompletionFunc {
	return cobra.FixedCompletions(extensions, cobra.ShellCompDirectiveFilterFileExt)
}

func checkName(args []string) error {
	if len(args) != 1 {
		return errors.New("name exactly one cluster, and separate hosts with commas")
	}
	if len(validation.IsDNS1123Label(args[0])) > 0 {
		return errors.New("the cluster's name must consist of lower-case letters, digits and dashes")
	}
	return nil
}

func (r *run) upWithin(ctx context.Context, manifest io.Writer) error {
	follower := cli.Follower{Timeout: r.timeout}
	operation := cli.Operation{Name: "cluster " + r.name, State: func() string {
		return strings.TrimSuffix(r.progress.Latest(), ".") + ". " + r.resumeAdvice() + r.progress.Log.Hint()
	}}
	var stopped *monitor.StallError
	err := follower.Run(ctx, operation, func(ctx context.Context) error {
		err := r.up(ctx, manifest)
		stopped, _ = errors.AsType[*monitor.StallError](err)
		return err
	})
	if r.blueprint != nil {
		r.blueprint.HideSecrets(&r.progress.Secrets)
	}
	switch {
	case stopped != nil:
		return fmt.Errorf("%w\n%s%s", stopped, strings.TrimSpace(r.resumeAdvice()+"\n"+stopped.WayOut), r.progress.Log.Hint())
	case err != nil && ctx.Err() != nil:
		return errors.New("the command was interrupted. " + r.resumeAdvice())
	}
	return err
}

func (r *run) resumeAdvice() string {
	advice := "To resume, run the same command in this directory"
	if r.mode.recovers() {
		advice += ". Until the recovery has finished, admission webhooks may be bypassed"
	}
	if r.encrypts {
		advice += ". Do that now: until the encryption has finished, the control plane is paused, and some servers may be unable to read Secrets"
	}
	return advice
}

// namesHosts reports whether the command line has hosts. Otherwise they come from the backup.
func (o *options) namesHosts() bool { return len(o.servers)+len(o.workers) > 0 }
