package plugin

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/internal/manifest"
)

func (c *command) diff() *cobra.Command {
	var paths pathsFlag
	var recursive bool
	var manifests *manifest.Set
	cmd := c.about("diff", "Show which machines a change would replace, and why",
		`Show which machines of a cluster would be replaced or deleted if you applied the manifests.
Nothing is changed: the API server checks the manifests in a dry run.

The command compares the Cluster, its KThreesControlPlane, its MachineDeployments and the templates
that they use. It lists every object that it did not compare, with the reason. It does not support
Clusters with a topology. The input is YAML or JSON, at most 16 MiB in 10000 files.

Exit code: 0 if no machine would be replaced or deleted, 1 if some would, 2 if the change would be
refused, its effect cannot be determined, or the command failed.`,
		func(ctx context.Context, s *subject) error {
			result, err := s.diff(ctx, manifests, paths.displayNames(), c.now())
			if err != nil {
				return err
			}
			if err := c.print(result); err != nil {
				return err
			}
			if undetermined := result.undetermined(); len(undetermined) > 0 {
				return fmt.Errorf("cannot determine which machines are replaced: %s", summarize(undetermined))
			}
			if result.removes() {
				return errNo
			}
			return nil
		})
	cmd.Example = `  # Check two changed files
  clusterctl k3s diff my-cluster -f control-plane.yaml -f workers.yaml

  # Check a directory and its subdirectories
  clusterctl k3s diff my-cluster -R -f clusters/my-cluster

  # Check the output of Kustomize
  kubectl kustomize overlays/prod | clusterctl k3s diff my-cluster -f -`
	cmd.Flags().VarP(&paths, "filename", "f", "A file, a directory, or - for standard input. Can be repeated.")
	cmd.Flags().BoolVarP(&recursive, "recursive", "R", false, "Also read the subdirectories of each directory.")
	// Before connecting, so that wrong input is reported at once.
	cmd.PreRunE = func(cmd *cobra.Command, _ []string) (err error) {
		if len(paths) == 0 {
			return errors.New("-f is missing: name the files or directories with the changed manifests, or - for standard input")
		}
		manifests, err = manifest.Read(paths, recursive, cmd.InOrStdin())
		return err
	}
	return cmd
}

// pathsFlag is a string flag that can be repeated.
type pathsFlag []string

func (p *pathsFlag) String() string { return strings.Join(*p, ",") }

// Type returns the type of one value.
func (*pathsFlag) Type() string { return "string" }

// Set adds a path.
func (p *pathsFlag) Set(path string) error {
	*p = append(*p, path)
	return nil
}

func (p *pathsFlag) displayNames() string {
	names := make([]string, len(*p))
	for i, path := range *p {
		names[i] = input.DisplayName(path)
	}
	return strings.Join(names, ", ")
}
