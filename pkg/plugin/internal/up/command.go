// Package up implements "up" and "down", which create, recover and remove a cluster that manages itself on existing hosts.
//
// The command "up" restores a backup that it writes itself. That file is its only state: it has the keys, and a first Machine whose
// claim is on the first host. Every step checks whether it is still needed, so the same command resumes after an interruption.
package up

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/capk3s/capk3s/pkg/plugin/internal/cli"
	"github.com/capk3s/capk3s/pkg/plugin/internal/output"
)

// defaultVersion is the version of the manual's examples.
const defaultVersion = "v1.36.5+k3s1"

const manual = "https://github.com/capk3s/capk3s/blob/main/docs/self-management.md"

// options are the flags of "up".
type options struct {
	servers, workers                      []string
	endpoint, version, manifest, snapshot string
	knownHosts                            string
	eraseHosts, dryRun                    bool
	timeout                               time.Duration

	// release is the version of the plugin, which is also that of the providers to install.
	release string
}

// Command returns the command "up". release is the plugin's version.
func Command(c *cli.Env, release string) *cobra.Command {
	return (&run{options: options{release: release}}).command(c)
}

func (r *run) command(c *cli.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "up NAME --servers HOST,...",
		Short: "Create or recover a cluster that manages itself (alpha)",
		Long: `Create a cluster on existing hosts, and install Cluster API and the K3s providers in it. It needs no management cluster.
A host is [NAME=][USER@]ADDRESS, and must be in known_hosts. The command checks all hosts before it changes any.

Your SSH key only logs in. The cluster gets a key of its own, which the command adds to authorized_keys on each host.

The command writes NAME.kubeconfig and encrypted backups named NAME-TIME.age into the current directory, and overwrites no
file. If it is interrupted, run it again in that directory. On a finished cluster, it adds new hosts, and removes nothing.

With --snapshot, it recovers a cluster whose servers are lost, from its newest backup and that etcd snapshot.`,
		Example: `  # Create a cluster on one host
  clusterctl k3s up lab --servers admin@192.0.2.11

  # Create three servers with a virtual IP, and a worker
  clusterctl k3s up lab --endpoint 192.0.2.10 --servers pi1,pi2,pi3 --workers pi4

  # Recover that cluster
  clusterctl k3s up lab --servers pi1,pi2,pi3 --workers pi4 --snapshot SNAPSHOT`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := errors.Join(cli.CheckTimeout(r.timeout), r.begin(c, cmd, args)); err != nil {
				return err
			}
			defer r.end()
			if r.dryRun {
				return r.preview(cmd.Context(), c.Out)
			}
			return c.Report(r.upWithin(cmd.Context()))
		},
	}
	flags := cmd.Flags()
	flags.StringSliceVar(&r.servers, "servers", nil, "The hosts for the servers. With an even number, one of them is a spare.")
	flags.StringSliceVar(&r.workers, "workers", nil, "The hosts for the workers.")
	flags.StringVar(&r.endpoint, "endpoint", "", "An unused IP address in the servers' subnet. Defaults to the address of a single server.")
	flags.StringVar(&r.version, "version", "", "The K3s version of a new cluster. Defaults to "+defaultVersion+".")
	flags.StringVarP(&r.manifest, "filename", "f", "", "The manifest of a new cluster, instead of the flavor existing-hosts. Use - for standard input.")
	flags.BoolVar(&r.dryRun, "dry-run", false, "Check the hosts, and print the manifest of a new cluster. Changes nothing.")
	flags.StringVar(&r.snapshot, "snapshot", "", "Recover the cluster from this local file, or from the snapshot of this name in its bucket.")
	flags.BoolVar(&r.eraseHosts, "erase-hosts", false, "With --snapshot: erase the previous servers, including their volumes and any data newer than the snapshot.")
	flags.StringVar(&r.knownHosts, "known-hosts", "", "The file with the hosts' keys. Defaults to the files that ssh reads.")
	flags.DurationVar(&r.timeout, "timeout", time.Hour, "How long to wait for the cluster. Zero means no limit.")
	r.addFlags(cmd)
	for _, pair := range [][]string{{"filename", "endpoint"}, {"filename", "version"}, {"snapshot", "dry-run"}} {
		cmd.MarkFlagsMutuallyExclusive(pair...)
	}
	return cmd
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

func (r *run) upWithin(ctx context.Context) (*result, error) {
	limited := ctx
	if r.timeout > 0 {
		var cancel context.CancelFunc
		limited, cancel = context.WithTimeout(ctx, r.timeout)
		defer cancel()
	}
	result, err := r.up(limited)
	const resume = "To resume, run the same command in this directory"
	switch {
	case err == nil:
		return result, nil
	case ctx.Err() != nil:
		return nil, errors.New("the command was interrupted. " + resume)
	case limited.Err() != nil:
		return nil, &cli.TimeoutError{Timeout: r.timeout, Awaited: "cluster " + r.name, State: strings.TrimSuffix(r.progress.latest(), ".") + ". " + resume}
	}
	return nil, err
}

// result is the output of "up".
type result struct {
	Namespace  string `json:"namespace"`
	Cluster    string `json:"cluster"`
	Kubeconfig string `json:"kubeconfig"`
	Backup     string `json:"backup"`

	// SnapshotsInBucket is false if the etcd snapshots stay on the servers.
	SnapshotsInBucket bool `json:"snapshotsInBucket"`
}

// Text implements [cli.TextPrinter].
func (r *result) Text(w io.Writer) error {
	snapshots := "Snapshots stay on the servers, and are lost with them. Copy them elsewhere, or configure a bucket:\n" +
		"https://github.com/capk3s/capk3s/blob/main/docs/snapshots.md"
	if r.SnapshotsInBucket {
		snapshots = "Snapshots are uploaded to the bucket."
	}
	_, err := fmt.Fprintf(w, `Cluster %s is ready, and manages itself.

Keep %s and its passphrase or key outside the cluster. It has the token and the CAs, without which no snapshot can be restored.
Keep %s private: it grants full access.
%s

Next, run: kubectl --kubeconfig %s get nodes
`, r.Cluster, r.Backup, r.Kubeconfig, snapshots, output.ShellWords(r.Kubeconfig))
	return err
}
