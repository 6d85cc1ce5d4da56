// Package diff implements "diff", which predicts the Machines that a change would replace or restart.
package diff

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/capk3s/capk3s/plugin/internal/cli"

	"github.com/capk3s/capk3s/plugin/internal/manifest"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// Command returns the command "diff".
func Command(c *cli.Env) *cobra.Command {
	var files cli.Files
	var manifests *manifest.Set
	cmd := c.ControlPlaneCommand("diff", "Show which machines a change would replace or restart, and why",
		`Show which machines of a cluster would be replaced or deleted if you applied the manifests. Nothing is changed. The API
server checks the manifests in a dry run, so you need permission to update the objects. Clusters with a topology are not
supported.

The input is YAML or JSON, including kind List and older API versions. From a directory, the .yaml, .yml and .json files are
read.

The command compares the Cluster, its KThreesControlPlane, its MachineDeployments and the templates that they use. It prints
the changed fields, the affected machines, SpecValid warnings and missing templates. A template that changes in place affects
only new machines. A changed
spec.rollout.rotateTokensAfter restarts K3s on the servers but replaces no machine, so it does not affect the exit code.

With the rollout strategy InPlace, the command names the fields that restart K3s and the fields that require a new server (in
JSON: "restartFields" and "replaceFields"). Each outdated server is listed under "machinesToRestart", "machinesToReplace" or
"machinesWaiting". If the fallback is not Replace and one server would need a replacement, all servers wait.
The command does not check the feature gate InPlaceUpdates or the hosts.

Outdated workers are always listed as replaced. If only their version changes and an ExtensionConfig offers in-place updates,
the command adds that Cluster API may update them in place instead (in JSON: "mayUpdateInPlace").

All other objects are listed as "Not compared" (in JSON: "skipped"), each with a reason. The list also includes any existing
control plane, MachineDeployment or MachinePool that is missing from the input, because pruning it would delete its machines,
or leave the servers unmanaged.

The exit code is 0 if no machine would be replaced or deleted, and 1 if some would. A restart does not count. It is 2 if
the command failed, nothing was compared, the API server or the operator would reject the change, or the change would wait
for the fallback. It is also 2 if the effect cannot be determined:

  - a possible rename of the control plane or of a group of workers;
  - a changed MachinePool, MachineSet or Machine;
  - a different controlPlaneRef or infrastructureRef, or a new topology, in the Cluster;
  - a kustomization, or a Cluster API kind or version that is not served.

The command does not apply to a hosted control plane.`,
		cli.UnlessHosted(hostedDiff, func(ctx context.Context, s *target.Scope) error {
			result, err := compare(ctx, s, manifests, files.String(), c.Now())
			if err != nil {
				return err
			}
			if err := c.Print(result); err != nil {
				return err
			}
			if undetermined := result.undetermined(); len(undetermined) > 0 {
				return fmt.Errorf("cannot determine which machines would be replaced: %s", summarize(undetermined))
			}
			if err := result.blockedError(); err != nil {
				return err
			}
			if result.removes() {
				return cli.ErrNegativeResult
			}
			return nil
		}))
	cmd.Example = `  # Check two changed files
  clusterctl k3s diff my-cluster -f control-plane.yaml -f workers.yaml

  # Check a directory and its subdirectories
  clusterctl k3s diff my-cluster -R -f clusters/my-cluster

  # Check the output of Kustomize
  kubectl kustomize overlays/prod | clusterctl k3s diff my-cluster -f -`
	files.AddFlags(cmd)
	// Read the manifests before connecting to the management cluster, so that invalid input is reported immediately.
	cmd.PreRunE = func(cmd *cobra.Command, _ []string) (err error) {
		if len(files.Paths) == 0 {
			return errors.New("-f is missing: name the files or directories with the changed manifests, or - for standard input")
		}
		manifests, err = manifest.Read(files.Paths, files.Recursive, cmd.InOrStdin())
		return err
	}
	return cmd
}

// hostedDiff says why the command does not apply to a hosted cluster.
const hostedDiff = `The command predicts which server Machines a change replaces, and hosted servers are Pods. Use kubectl diff to see the changed fields; ` +
	`see https://github.com/capk3s/capk3s/blob/main/docs/hosted.md#changes`
