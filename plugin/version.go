package plugin

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"runtime/debug"
	"text/tabwriter"

	"github.com/spf13/cobra"
	appsv1 "k8s.io/api/apps/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/cli"

	"github.com/capk3s/capk3s/plugin/internal/output"
)

// release is the plugin's version. Release builds set it through the linker; in other builds it is empty.
var release string

func pluginVersion() string {
	info, _ := debug.ReadBuildInfo()
	return versionOf(release, info)
}

// versionOf returns the plugin's version. It prefers the version set by the linker, then the module version in the build info
// (which may be nil), and falls back to "devel".
func versionOf(linked string, info *debug.BuildInfo) string {
	if linked == "" && info != nil && info.Main.Version != "(devel)" {
		linked = info.Main.Version
	}
	return cmp.Or(linked, "devel")
}

// versions is the result of "version": the plugin's version and the providers in the management cluster.
type versions struct {
	Plugin    string     `json:"plugin"`
	Providers []provider `json:"providers"`
}

// provider is Cluster API itself or one of its providers.
type provider struct {
	Name      string `json:"name"`
	Namespace string `json:"namespace"`
	Image     string `json:"image"`
}

// Text implements [cli.TextPrinter].
func (v *versions) Text(w io.Writer) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintf(table, "Plugin: %s\n", v.Plugin)
	if len(v.Providers) > 0 {
		fmt.Fprint(table, "\nPROVIDER\tNAMESPACE\tIMAGE\n")
	}
	for _, p := range v.Providers {
		output.Row(table, p.Name, p.Namespace, p.Image)
	}
	return table.Flush()
}

func versionCommand(c *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Show the versions of the plugin, Cluster API and its providers",
		Long: "Show the version of the plugin, and the images of Cluster API and its providers in the management cluster.",
		Example: `  clusterctl k3s version

  # Show only the version of the plugin, without a management cluster
  clusterctl k3s --version`,
		Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			result := &versions{Plugin: pluginVersion()}
			var err error
			result.Providers, err = providers(cmd.Context(), c)
			// Print the plugin's version even if the management cluster is unreachable.
			if err := c.Print(result); err != nil {
				return err
			}
			return err
		},
	}
}

// providers lists the installed providers. It reads their Deployments, so it also finds providers that clusterctl did not install.
func providers(ctx context.Context, c *cli.Env) ([]provider, error) {
	found := []provider{}
	m, err := c.Access.Connect()
	if err != nil {
		return found, err
	}
	deployments := &appsv1.DeploymentList{}
	if err := m.List(ctx, deployments, client.HasLabels{clusterv1.ProviderNameLabel}); err != nil {
		return found, fmt.Errorf("listing the Deployments of Cluster API and its providers: %w", err)
	}
	for _, d := range deployments.Items {
		for _, container := range d.Spec.Template.Spec.Containers {
			// The Cluster API provider contract requires a provider's controller container to have this name.
			if container.Name == "manager" {
				found = append(found, provider{Name: d.Labels[clusterv1.ProviderNameLabel], Namespace: d.Namespace, Image: container.Image})
			}
		}
	}
	return found, nil
}
