package restore

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// warnOfHeldServers says what a restore would discard if deleted servers are still running. It also does so with --yes. A failure to
// check is only reported, because the operator makes the decision.
func warnOfHeldServers(ctx context.Context, s *target.Scope, f *restoreFlags, out io.Writer) {
	cluster := client.ObjectKeyFromObject(s.Cluster)
	machines, err := s.Machines(ctx, client.HasLabels{clusterv1.MachineControlPlaneLabel})
	if err != nil {
		fmt.Fprintf(out, "Warning: %s: the servers were not checked: %v\n", cluster, err)
	}
	var held []string
	for i := range machines {
		if machine := &machines[i]; !machine.DeletionTimestamp.IsZero() && metav1.HasAnnotation(machine.ObjectMeta, controlplanev1.PreTerminateHookAnnotation) {
			held = append(held, machine.Name)
		}
	}
	if len(held) == 0 {
		return
	}
	effect := "The operator first tries to recover the cluster from them, and restores the snapshot only if none of them responds"
	if f.discard {
		effect = "With --discard-current-data, they are deleted and that data is lost, even if the cluster could recover without a restore"
	}
	slices.Sort(held)
	fmt.Fprintf(out, "Warning: %s: the servers of these deleted Machines may still be running, with all data written since the snapshot: %s. %s\n",
		cluster, strings.Join(held, ", "), effect)
}

// warnOfVolumes names the claims that a restore would delete or keep. It reads only the operator's records, because the cluster is usually
// unreachable. [warnOfHeldServers] reports a failure to list the Machines.
func warnOfVolumes(ctx context.Context, s *target.Scope, out io.Writer) {
	machines, _ := s.Machines(ctx, client.HasLabels{clusterv1.MachineControlPlaneLabel})
	for i := range machines {
		machine := &machines[i]
		claims := localvolume.Recorded(machine)
		if claims == "" || localvolume.IsRetired(machine) {
			continue
		}
		if localvolume.SurviveRestore(machine) {
			note := fmt.Sprintf("the host of Machine %s keeps the local volumes of the claims %s. Their files are not rolled back", machine.Name, claims)
			fmt.Fprintf(out, "Note: %s: %s\n", client.ObjectKeyFromObject(s.Cluster), output.OneLine(note))
			continue
		}
		warning := fmt.Sprintf("the restore deletes Machine %s with the local volumes of the claims %s", machine.Name, claims)
		if !localvolume.HasConsent(machine) {
			warning += ". It does not start until you accept their loss with: " + localvolume.ConsentCommand(machine)
		}
		fmt.Fprintf(out, "Warning: %s: %s\n", client.ObjectKeyFromObject(s.Cluster), output.OneLine(warning))
	}
}

// confirmRestore lists the clusters and snapshots, warns about the data loss, and prompts for confirmation.
func confirmRestore(ctx context.Context, c *cli.Env, cmd *cobra.Command, f *restoreFlags, scopes []*target.Scope) error {
	out := cmd.ErrOrStderr()
	fmt.Fprintf(out, "In the management cluster %s, a restore replaces all servers of these clusters, and discards the data written since their snapshots:\n",
		scopes[0].Client.Host)
	for _, s := range scopes {
		source, err := describeSnapshot(ctx, s, f, c.Now())
		if err != nil {
			return err
		}
		fmt.Fprintf(out, "  %s: %s\n", client.ObjectKeyFromObject(s.Cluster), source)
	}
	return cli.Confirm(ctx, cmd)
}

// describeSnapshot returns the name and age of the snapshot that --from selects, followed by remarks on its restore.
func describeSnapshot(ctx context.Context, s *target.Scope, f *restoreFlags, now time.Time) (string, error) {
	wanted, err := f.sourceOf(ctx, s)
	if err != nil {
		return "", err
	}
	taken := " of unknown age"
	if !wanted.Created.IsZero() {
		taken = fmt.Sprintf(" of %s (%s ago)", wanted.Created.UTC().Format(time.RFC3339), duration.HumanDuration(now.Sub(wanted.Created.Time)))
	}
	description := "snapshot " + output.OneLine(wanted.Name)
	switch {
	case wanted.searchErr == nil:
	case wanted.Name == "":
		description = fmt.Sprintf("the newest snapshot that the operator finds (this computer cannot check: %v)", wanted.searchErr)
		taken = ""
	default:
		taken += fmt.Sprintf(", or a newer one that the operator finds (this computer cannot check: %v)", wanted.searchErr)
	}
	if last := lastRestore(s, f); last.Status == metav1.ConditionTrue {
		taken += fmt.Sprintf("; an identical restore already finished %s ago", duration.HumanDuration(now.Sub(last.LastTransitionTime.Time)))
	}
	if !f.discard && conditions.IsTrue(s.KThrees(), controlplanev1.AvailableCondition) {
		taken += "; the control plane was recently available. If it is still reachable, the operator will refuse the restore unless you add --discard-current-data"
	}
	return description + taken + restoreEffectOnTokens(s, wanted.Snapshot), nil
}

// restoreEffectOnTokens returns a remark if the restore causes a token rotation, and otherwise "".
func restoreEffectOnTokens(s *target.Scope, wanted snapshot.Snapshot) string {
	switch recorded := s.KThrees().Annotations[controlplanev1.TokenRotationAnnotation] != ""; {
	case target.IsRunning(s.RotationPhase()):
		return "; the restore ends the running token rotation, which starts again if it is still requested"
	case recorded && !wanted.Created.IsZero() && wanted.Created.Before(&s.KThrees().Status.Token.CreatedAt):
		return "; the snapshot is older than the current tokens, so its server token is valid again until the operator has rotated the tokens after the restore"
	}
	return ""
}
