// Package upgrade implements "upgrade", which upgrades several clusters in waves.
package upgrade

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync/atomic"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/labels"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/cli"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// These are the states of a cluster's upgrade.
const (
	upgradePending = "Pending" // The cluster has not been changed yet.
	upgradeRunning = "Upgrading"
	upgradeDone    = "UpToDate"
	upgradeRefused = "Refused"
	upgradeFailed  = "Failed"
)

var stateColors = map[string]output.Color{
	upgradePending: output.Default, upgradeRunning: output.Yellow, upgradeDone: output.Green, upgradeRefused: output.Red, upgradeFailed: output.Red,
}

// fleetUpgrade is the result of "upgrade": the state of each selected cluster.
type fleetUpgrade struct {
	Version  string            `json:"version"`
	Clusters []*clusterUpgrade `json:"clusters"`
}

type clusterUpgrade struct {
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`

	// From is the lowest K3s version among the cluster's servers when the command started.
	From  string `json:"from"`
	State string `json:"state"`

	// Message says why the cluster is not upgraded, or what the upgrade is waiting for.
	Message string `json:"message,omitempty"`

	// Note describes the effect of an upgrade that restarts the servers. It is empty if their Machines are replaced, or if
	// they need no upgrade.
	Note string `json:"note,omitempty"`

	// Warnings lists the settings that may not work in the new version, its known faults and changes, and the volumes that the upgrade deletes.
	Warnings []string `json:"warnings,omitempty"`

	// Advice tells the user what to do next. It is set after the upgrade of a cluster that manages itself.
	Advice string `json:"advice,omitempty"`

	// ProviderProblem says why the cluster's status may be outdated. The cluster is then not UpToDate.
	ProviderProblem string `json:"providerProblem,omitempty"`

	// backupCommand creates a new backup of a cluster that manages itself. It is empty for other clusters.
	backupCommand string
}

// Text implements [cli.TextPrinter].
func (u *fleetUpgrade) Text(w io.Writer) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	palette := output.PaletteFor(w)
	palette.Line(table, "CLUSTER", "FROM", "TO", "STATE", "MESSAGE")
	for _, c := range u.Clusters {
		message := c.Message
		if c.State == upgradePending {
			message = cmp.Or(message, c.Note)
		}
		palette.Row(table, output.Cell{Text: c.Namespace + "/" + c.Cluster}, output.Cell{Text: c.From}, output.Cell{Text: u.Version},
			output.Cell{Text: c.State, Color: stateColors[c.State]}, output.Cell{Text: message})
	}
	for _, c := range u.Clusters {
		for _, warning := range c.Warnings {
			output.Row(table, "Warning: "+c.Namespace+"/"+c.Cluster+": "+warning+".")
		}
		if c.Advice != "" {
			output.Row(table, c.Advice)
		}
	}
	return table.Flush()
}

// anyInState reports whether any cluster is in one of the given states.
func (u *fleetUpgrade) anyInState(states ...string) bool {
	return slices.ContainsFunc(u.Clusters, func(c *clusterUpgrade) bool { return slices.Contains(states, c.State) })
}

// upgradeOptions holds the arguments and flags of "upgrade".
type upgradeOptions struct {
	names                  []string
	selector, version      string
	maxParallel, stopAfter int
	timeout                time.Duration
	all                    bool
}

// Command returns the command "upgrade".
func Command(c *cli.Env) *cobra.Command {
	o := upgradeOptions{}
	cmd := &cobra.Command{
		Use: "upgrade (NAME... | --selector LABELS) --version VERSION", Short: "Upgrade one or more clusters, a few at a time",
		Long: `Upgrade the named clusters, or the clusters that match --selector. The command sets the version of the control plane, waits
until the servers run it, and then sets the version of the MachineDeployments and MachinePools. For a Cluster with a
topology, it sets spec.topology.version instead. The next upgrade starts when the previous cluster is healthy again. No
more upgrades are started once the number of failed clusters reaches --stop-after.

With the rollout strategy InPlace, K3s restarts on one server at a time, and the command prints each step. With a single
server, the Kubernetes API is unavailable during the restart. A cluster fails without waiting for --timeout if its condition
UpdatingInPlace reports RolledBack, UpdateFailed, UpdateOverdue, ReplacementRequired or InPlaceUpdatesDisabled. After
UpdateRefused, the command keeps waiting, because the operator tries again.

A cluster on existing hosts is refused if the upgrade requires a free host, and the pool has none.

The Pods of a hosted control plane are replaced one at a time. With a single server, the Kubernetes API is unavailable in the
meantime. A hosted cluster is refused if it is scaled to zero, if its condition ResourcesReady is false, or if you cannot
read its control plane.

While Cluster API or a K3s provider is not running, or has just started, the status may be outdated. The command then prints
a warning (in JSON: "providerProblem"), changes no version, reports no cluster as UpToDate, and waits until --timeout.

You can interrupt the command at any time: rollouts that have started continue, and the same command resumes the upgrade.

The exit code is 0 if all clusters run the version, 1 if some do not, and 2 after an error. With --dry-run it is 1 only if a
cluster would be refused.`,
		Example: `  # Upgrade one cluster
  clusterctl k3s upgrade my-cluster --version v1.36.5+k3s1

  # Check which staging clusters can be upgraded
  clusterctl k3s upgrade -l env=staging --version v1.36.5+k3s1 --dry-run`,
		ValidArgsFunction: c.CompleteReferences(target.KindControlPlane, target.KindHosted),
		RunE: func(cmd *cobra.Command, args []string) error {
			o.names = args
			return runUpgrade(cmd.Context(), c, cmd.ErrOrStderr(), o)
		},
	}
	flags := cmd.Flags()
	flags.StringVarP(&o.selector, "selector", "l", "", "Upgrade the Clusters that match this label selector, such as env=staging,region!=eu.")
	flags.StringVar(&o.version, "version", "", "The K3s version to upgrade to.")
	flags.IntVar(&o.maxParallel, "max-parallel", 1, "The maximum number of clusters to upgrade at the same time.")
	flags.IntVar(&o.stopAfter, "stop-after", 1, "Do not start any more upgrades once this many clusters have failed.")
	flags.DurationVar(&o.timeout, "timeout", time.Hour, "Count a cluster as failed if it is not upgraded and healthy within this time.")
	c.AddDryRunFlag(cmd, "Check which clusters can be upgraded, without changing them.")
	flags.BoolVarP(&o.all, "all-namespaces", "A", false, "With --selector: select Clusters in all namespaces.")
	return cmd
}

func (o *upgradeOptions) check() (labels.Selector, error) {
	selector, err := labels.Parse(o.selector)
	switch {
	case err != nil:
		return nil, fmt.Errorf("reading --selector: %w", err)
	case len(o.names) > 0 && (!selector.Empty() || o.all):
		return nil, errors.New("names cannot be combined with --selector or --all-namespaces: use one or the other")
	case len(o.names) == 0 && selector.Empty():
		return nil, errors.New("NAME or --selector is missing: name the Clusters to upgrade, or select them by labels such as env=staging")
	case o.version == "":
		return nil, errors.New("--version is missing: add the K3s version to upgrade to, such as v1.36.5+k3s1")
	case o.maxParallel < 1 || o.stopAfter < 1 || o.timeout <= 0:
		return nil, errors.New("--max-parallel and --stop-after must be 1 or more, and --timeout more than 0")
	}
	_, err = k3s.ParseVersion(o.version)
	return selector, err
}

// findNamedClusters returns the Clusters that the arguments name, in order and without duplicates. It fails if a Cluster is missing.
func findNamedClusters(ctx context.Context, a target.Access, args []string) (*target.Management, []clusterv1.Cluster, error) {
	m, references, err := a.SelectObjects(ctx, args, "")
	if err != nil {
		return nil, nil, err
	}
	var clusters []clusterv1.Cluster
	for _, r := range references {
		if err := r.CheckTarget(); err != nil {
			return nil, nil, err
		}
		s, err := m.Find(ctx, r)
		if err != nil {
			return nil, nil, err
		}
		if !slices.ContainsFunc(clusters, func(cluster clusterv1.Cluster) bool { return cluster.UID == s.Cluster.UID }) {
			clusters = append(clusters, *s.Cluster)
		}
	}
	return m, clusters, nil
}

func runUpgrade(ctx context.Context, c *cli.Env, progress io.Writer, o upgradeOptions) error {
	selector, err := o.check()
	if err != nil {
		return err
	}
	var m *target.Management
	var clusters []clusterv1.Cluster
	if len(o.names) > 0 {
		m, clusters, err = findNamedClusters(ctx, c.Access, o.names)
	} else {
		m, clusters, err = c.Access.FindClusters(ctx, selector, o.all)
	}
	if err != nil {
		return err
	}
	if len(clusters) == 0 {
		return fmt.Errorf("no Cluster with a K3s control plane has the labels %s: choose a different namespace with -n, or all namespaces with -A", selector)
	}
	result := &fleetUpgrade{Version: o.version}
	for i := range clusters {
		result.Clusters = append(result.Clusters, planClusterUpgrade(ctx, m, client.ObjectKeyFromObject(&clusters[i]), o.version))
	}
	follower := &cli.Follower{Timeout: o.timeout, Progress: progress, Providers: m.WatchProviders()}
	result.withholdUnconfirmed(ctx, follower, clusters, c.DryRun())
	if !c.DryRun() {
		// The result repeats the warnings, but only when it is too late to interrupt the command.
		for _, cluster := range result.Clusters {
			for _, warning := range cluster.Warnings {
				fmt.Fprintf(progress, "Warning: %s/%s: %s.\n", cluster.Namespace, cluster.Cluster, output.OneLine(warning))
			}
		}
		upgradeFleet(ctx, m, follower, result, o)
	}
	if err := c.Print(result); err != nil {
		return err
	}
	unfinished := !c.DryRun() && result.anyInState(upgradePending, upgradeRunning)
	switch {
	case ctx.Err() != nil:
		return errors.New("interrupted: rollouts that have started continue. Run the same command again to resume the upgrade")
	case result.anyInState(upgradeRefused, upgradeFailed) || unfinished:
		return cli.ErrNegativeResult
	case c.DryRun() && slices.ContainsFunc(result.Clusters, func(u *clusterUpgrade) bool { return u.State == upgradePending && u.Message != "" }):
		return errors.New("some clusters could not be checked: see the message for each cluster in the output")
	}
	return nil
}

// withholdUnconfirmed counts a cluster that appears to be up to date as upgrading if its status may be outdated, so that the command
// waits for it. clusters has the order of u.Clusters.
func (u *fleetUpgrade) withholdUnconfirmed(ctx context.Context, follower *cli.Follower, clusters []clusterv1.Cluster, dryRun bool) {
	read := time.Now()
	for i, c := range u.Clusters {
		c.ProviderProblem = follower.CheckProviders(ctx, cli.Reading{Cluster: &clusters[i], Succeeded: c.State == upgradeDone && !dryRun, Time: read})
		if c.State == upgradeDone && c.ProviderProblem != "" {
			c.State, c.Message = upgradeRunning, target.WaitingForProviders
		}
	}
}

// upgradeFleet upgrades the clusters until --stop-after of them have failed, and records each cluster's state in fleet.
func upgradeFleet(ctx context.Context, m *target.Management, follower *cli.Follower, fleet *fleetUpgrade, o upgradeOptions) {
	var failures atomic.Int64
	for _, c := range fleet.Clusters {
		if c.State == upgradeFailed {
			failures.Add(1)
		}
	}
	// Resume the upgrades left in progress by an interrupted run before starting new ones. If the target version is broken, the
	// resumed upgrades will fail before any more clusters are affected.
	for _, state := range []string{upgradeRunning, upgradePending} {
		wave := errgroup.Group{}
		wave.SetLimit(o.maxParallel)
		for _, c := range fleet.Clusters {
			if c.State != state {
				continue
			}
			wave.Go(func() error {
				if ctx.Err() != nil || int(failures.Load()) >= o.stopAfter {
					return nil
				}
				upgradeCluster(ctx, m, follower, c, o.version)
				if c.State == upgradeFailed {
					failures.Add(1)
				}
				c.show(follower, c.Message)
				return nil // Failures are recorded in the cluster's state.
			})
		}
		_ = wave.Wait()
	}
}
