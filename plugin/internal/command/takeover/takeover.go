// Package takeover implements "takeover plan", which predicts the migration from cluster-api-k3s.
package takeover

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// takeover is the result of "takeover plan": what this operator would do with the clusters that cluster-api-k3s manages.
type takeover struct {
	Clusters []clusterTakeover `json:"clusters"`

	// Replaced is the total number of Machines that the operator would replace.
	Replaced int `json:"machinesToReplace"`
}

// clusterTakeover is the takeover plan for one cluster. It contains no Secret data.
type clusterTakeover struct {
	Namespace    string `json:"namespace"`
	Cluster      string `json:"cluster"`
	ControlPlane string `json:"controlPlane"`
	Version      string `json:"version"`

	// Paused is true if the cluster is paused. The operator then changes nothing until the cluster is resumed.
	Paused   bool      `json:"paused"`
	Servers  int       `json:"servers"`
	Workers  int       `json:"workers"`
	Replaced []string  `json:"machinesToReplace"`
	Findings []finding `json:"findings"`
}

// finding is a problem that this operator would encounter after taking over a cluster from cluster-api-k3s.
type finding struct {
	// About is the kind and name of the object that has the problem.
	About   string `json:"about"`
	Problem string `json:"problem"`

	// Action describes what the operator would do about the problem. It completes the sentence "The operator ...".
	Action string `json:"action"`
}

// Text implements [cli.TextPrinter].
func (t *takeover) Text(w io.Writer) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprint(table, "CLUSTER\tVERSION\tSERVERS\tWORKERS\tTO-BE-REPLACED\tPAUSED\n")
	for _, c := range t.Clusters {
		output.Row(table, c.Namespace+"/"+c.Cluster, c.Version,
			strconv.Itoa(c.Servers), strconv.Itoa(c.Workers), strconv.Itoa(len(c.Replaced)), output.YesNo(c.Paused))
	}
	for _, c := range t.Clusters {
		for _, f := range c.Findings {
			fmt.Fprintf(table, "\n%s/%s, %s: %s. The operator %s.\n", c.Namespace, c.Cluster, f.About, output.OneLine(f.Problem), f.Action)
		}
	}
	return table.Flush()
}

// PlanCommand returns the command "plan".
func PlanCommand(c *cli.Env) *cobra.Command {
	all := false
	cmd := &cobra.Command{
		Use: "plan [NAME]", Short: "Show what this operator would do with cluster-api-k3s clusters",
		Long: `Show what this operator would do with the clusters that cluster-api-k3s manages: which Machines it would replace, which
settings it rejects or cannot preserve, and which Secrets it would repair.

Run this command before you upgrade the providers. It changes nothing. Without a name, it checks all clusters in the
namespace. It connects to each control plane endpoint to compare the Secrets with the servers. It does not apply to hosted
control planes, and names the hosted clusters that it skips.

The check fails if the installed CRDs have an API version, a field or a value that this release does not know, because the
upgrade would drop it. You need permission to read these CRDs.

The exit code is 0 without findings, 1 with findings, and 2 if the check failed.`,
		Example: `  # Check all clusters in all namespaces
  clusterctl k3s takeover plan -A

  # Check one cluster, and print the findings as JSON
  clusterctl k3s takeover plan my-cluster -o json`,
		Args: cobra.MaximumNArgs(2), ValidArgsFunction: c.CompleteTarget,
		RunE: func(cmd *cobra.Command, args []string) error {
			wanted := target.Reference{}
			if len(args) > 0 {
				var err error
				if wanted, err = target.ParseTarget(args...); err != nil {
					return err
				}
			}
			result, err := planTakeover(cmd.Context(), c, wanted, all, cmd.ErrOrStderr())
			if result == nil {
				return err
			}
			if err := errors.Join(c.Print(result), err); err != nil {
				return err
			}
			for _, cluster := range result.Clusters {
				if len(cluster.Findings) > 0 {
					return cli.ErrNegativeResult
				}
			}
			return nil
		},
	}
	cmd.Flags().BoolVarP(&all, "all-namespaces", "A", false, "Check the clusters in all namespaces.")
	return cmd
}

// planTakeover returns the takeover plan for the named cluster, or for all clusters if no name is given. Clusters that cannot be
// read are left out of the result and reported in the returned error. Hosted clusters are reported to errOut.
func planTakeover(ctx context.Context, c *cli.Env, wanted target.Reference, all bool, errOut io.Writer) (*takeover, error) {
	m, clusters, err := c.Access.FindClusters(ctx, labels.Everything(), all)
	if err != nil {
		return nil, err
	}
	if err := checkInstalledCRDs(ctx, m); err != nil {
		return nil, err
	}
	result := &takeover{Clusters: []clusterTakeover{}}
	var failed error
	for i := range clusters {
		cluster := &clusters[i]
		switch {
		case wanted.Name != "" && wanted != (target.Reference{Kind: target.KindCluster, Name: cluster.Name}) && wanted != target.ControlPlaneOf(cluster):
			continue
		case target.IsHosted(cluster) && wanted.Name != "" && !all:
			return nil, target.NotApplicable(cluster, hostedTakeover)
		case target.IsHosted(cluster):
			fmt.Fprintln(errOut, "Skipped:", target.NotApplicable(cluster, hostedTakeover))
			continue
		}
		s := &target.Scope{Client: m, Cluster: cluster}
		one, err := planCluster(s.WithProxy(ctx), s, c.Now())
		if err != nil {
			failed = errors.Join(failed, fmt.Errorf("checking Cluster %s/%s: %w", cluster.Namespace, cluster.Name, err))
			continue
		}
		result.Clusters, result.Replaced = append(result.Clusters, *one), result.Replaced+len(one.Replaced)
	}
	if len(result.Clusters) == 0 && failed == nil {
		return nil, fmt.Errorf("found no %s with a KThreesControlPlane: choose a different namespace with -n, or all namespaces with -A",
			strings.TrimSpace("Cluster "+wanted.Name))
	}
	return result, failed
}

// hostedTakeover says why the command does not apply to a hosted cluster.
const hostedTakeover = `There is nothing to take over, because cluster-api-k3s has no hosted control planes`
