// Package validate implements "validate", which runs the operator's checks on manifests without a cluster.
package validate

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/manifest"
)

// Command returns the command "validate".
func Command(c *cli.Env) *cobra.Command {
	var files cli.Files
	cmd := &cobra.Command{
		Use:   "validate -f FILE...",
		Short: "Check manifests without a cluster",
		Long: `Check this provider's objects as the API server and the operator would when you create them: the schema and its rules,
and the effective K3s configuration. The command needs no cluster. It reads the same input as diff, after variable
substitution.

In a directory, it skips Helm templates and files that are not Kubernetes objects, and counts them. It also skips
kustomizations and the patches that they name. To check those, pass the output of Helm or Kustomize.

Other objects in the input are not checked, but supply values: a Cluster its network and endpoint, a MachineDeployment,
MachinePool, Machine or topology the version, and a Secret its data. The patches of a ClusterClass are not applied.

Each finding names the file, the object and the field, and has one of these severities:

  - Error: the object would be rejected, or K3s would not start.
  - Warning: K3s would ignore the setting, it may not work, or the K3s release has a known fault.
  - Skipped: a check needs a value that is not in the input.

The exit code is 0 if there is no error, 1 if there is one, and 2 if the input is empty or cannot be read.`,
		Example: `  # Check files, for example in a pre-commit hook
  clusterctl k3s validate -f control-plane.yaml workers.yaml

  # Check a whole repository
  clusterctl k3s validate -R -f .

  # Check the output of Kustomize
  kubectl kustomize overlays/prod | clusterctl k3s validate -f - -o json`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(files.Paths) == 0 {
				return errors.New("-f is missing: name the files or directories with the manifests, or - for standard input")
			}
			manifests, err := manifest.ReadRepository(append(files.Paths, args...), files.Recursive, cmd.InOrStdin())
			if err != nil {
				return err
			}
			if len(manifests.Objects)+manifests.Kustomize == 0 {
				return errors.New("the input has no objects: check the paths, or the command that writes to standard input")
			}
			result, err := validate(cmd.Context(), manifests)
			if err := c.Report(result, err); err != nil || result.Valid {
				return err
			}
			return cli.ErrNegativeResult
		},
	}
	files.AddFlags(cmd)
	return cmd
}

// Check writes the errors and warnings of manifests to w, and fails if there is an error.
func Check(ctx context.Context, manifests *manifest.Set, w io.Writer) error {
	result, err := validate(ctx, manifests)
	if err != nil {
		return err
	}
	for _, f := range result.Findings {
		if f.Severity != skipped {
			fmt.Fprintln(w, f)
		}
	}
	if !result.Valid {
		return errors.New("the manifest is invalid: correct the errors above")
	}
	return nil
}
