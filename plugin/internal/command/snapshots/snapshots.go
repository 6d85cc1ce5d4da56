// Package snapshots implements "snapshots", which lists and saves etcd snapshots.
package snapshots

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"strconv"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/cli"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// These are the values of the TOKEN column of "snapshots". A snapshot can be restored only with the join token that was in use
// when it was taken.
const (
	currentToken = "current"
	olderToken   = "older" // A previous token that is still stored in a Secret.
	nextToken    = "next"  // The new token of an unfinished rotation.
	unknownToken = "unknown"
)

// onDemandPrefix is the name prefix of snapshots saved with --save. "k3s etcd-snapshot save" uses the same prefix.
const onDemandPrefix = "on-demand"

// snapshots is the result of the "snapshots" command: the etcd snapshots that the operator has recorded in an annotation on the
// control plane.
type snapshots struct {
	Namespace string           `json:"namespace"`
	Cluster   string           `json:"cluster"`
	Snapshots []listedSnapshot `json:"snapshots"`
}

type listedSnapshot struct {
	snapshot.Snapshot

	// Token indicates which join token is needed to restore the snapshot: "current", "older", "next" or "unknown".
	Token string `json:"token"`
}

// savedSnapshot is the result of "snapshots --save".
type savedSnapshot struct {
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`
	Name      string `json:"name"`

	// Bucket is empty when the snapshot is only on the disk of a server.
	Bucket string `json:"bucket,omitempty"`

	// DryRun is true if no snapshot was saved. Name is then empty.
	DryRun bool `json:"dryRun,omitempty"`
}

// Command returns the command "snapshots".
func Command(c *cli.Env) *cobra.Command {
	save := false
	cmd := c.ControlPlaneCommand("snapshots", "List the newest etcd snapshots, or save a snapshot",
		`List the cluster's newest etcd snapshots. The TOKEN column shows which join token is needed to restore each snapshot:
current, older (a previous token that the operator still stores), next (the new token of an unfinished rotation) or unknown.
The list is read from the management cluster, so it is available even if the workload cluster is lost.

With --save, take a snapshot now. It is stored on a server's disk, and in the S3 bucket if the control plane configures a
bucket. The control plane endpoint must be reachable from this computer.

The command does not apply to a hosted control plane, which has no etcd snapshots.`,
		cli.UnlessHosted(hostedSnapshots, func(ctx context.Context, s *target.Scope) error {
			if save {
				return c.Report(saveSnapshot(ctx, s, c.Now(), c.DryRun()))
			}
			return c.Report(list(ctx, s))
		}))
	cmd.Example = `  # List the snapshots
  clusterctl k3s snapshots my-cluster

  # Save a snapshot now
  clusterctl k3s snapshots my-cluster --save`
	cmd.Flags().BoolVar(&save, "save", false, "Save a snapshot now.")
	c.AddDryRunFlag(cmd, "With --save: check the settings and print where the snapshot would be stored, without contacting the servers.")
	cmd.PreRunE = func(*cobra.Command, []string) error {
		if c.DryRun() && !save {
			return errors.New("--dry-run applies only to --save: add --save, or remove --dry-run")
		}
		return nil
	}
	return cmd
}

func list(ctx context.Context, s *target.Scope) (*snapshots, error) {
	record, err := snapshot.RecordOf(s.KThrees())
	if err != nil {
		return nil, fmt.Errorf("reading the recorded snapshots: %w", err)
	}
	key := client.ObjectKeyFromObject(s.Cluster)
	older, err := token.ForSnapshots(ctx, s.Client, key)
	if err != nil && !apierrors.IsForbidden(err) { // A user who cannot read Secrets can still list the snapshots.
		return nil, err
	}
	current := ""
	// List the snapshots even if the join token cannot be read. In that case no snapshot is marked "current" in the TOKEN column.
	if stored, err := token.Stored(ctx, s.Client, key); err == nil {
		current = k3s.TokenHash(stored.Server)
	}
	next := ""
	if secret, err := s.TokenSecret(ctx); err == nil && !secret.UserSupplied() {
		next = secret.Next.Hash()
	}
	result := &snapshots{Namespace: key.Namespace, Cluster: key.Name, Snapshots: make([]listedSnapshot, 0, len(record))}
	for _, taken := range record {
		listed := listedSnapshot{Snapshot: taken, Token: unknownToken}
		if _, stored := older[taken.TokenHash]; stored {
			listed.Token = olderToken
		}
		if taken.TokenHash != "" && taken.TokenHash == current {
			listed.Token = currentToken
		}
		if taken.TokenHash != "" && taken.TokenHash == next {
			listed.Token = nextToken
		}
		result.Snapshots = append(result.Snapshots, listed)
	}
	return result, nil
}

// Text implements [cli.TextPrinter].
func (r *snapshots) Text(w io.Writer) error {
	if len(r.Snapshots) == 0 {
		_, err := fmt.Fprintf(w, "No snapshots are recorded for Cluster %s/%s.\n", r.Namespace, r.Cluster)
		return err
	}
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprint(t, "NAME\tCREATED\tSIZE\tVERSION\tTOKEN\tSERVER\tLOCATION\n")
	for _, s := range r.Snapshots {
		if s.Token == olderToken {
			s.Token += " (" + s.TokenHash + ")"
		}
		output.Row(t, s.Name, s.Created.UTC().Format(time.RFC3339), sizeText(s.Size), s.Version, s.Token, s.Node, s.Location)
	}
	return t.Flush()
}

// sizeText rounds a number of bytes to one decimal of a binary unit, as in 12.3Mi.
func sizeText(bytes int64) string {
	size, unit := float64(bytes), ""
	for _, larger := range []string{"Ki", "Mi", "Gi", "Ti"} {
		if math.Round(size*10)/10 >= 1024 {
			size, unit = size/1024, larger
		}
	}
	return strconv.FormatFloat(math.Round(size*10)/10, 'f', -1, 64) + unit
}

func saveSnapshot(ctx context.Context, s *target.Scope, now time.Time, dryRun bool) (*savedSnapshot, error) {
	if k3s.UsesDatastore(&s.KThrees().Spec.KThreesConfigSpec) {
		return nil, fmt.Errorf("the servers of Cluster %s use an external datastore, and K3s can take snapshots only of embedded etcd", s.Cluster.Name)
	}
	// K3s labels a snapshot with the token that the server has in memory. In this phase, the data may already need the new token.
	if phase := s.RotationPhase(); phase == controlplanev1.TokenRotationReencrypting {
		return nil, fmt.Errorf("no snapshot was saved: the token rotation of Cluster %s is in the phase %s, so K3s could label the snapshot with the wrong token. "+
			"Try again after that phase. To see the progress, run: %s", s.Cluster.Name, phase, s.Command("status"))
	}
	servers, err := s.Supervisor(ctx, now)
	if err != nil {
		return nil, err
	}
	defer servers.Close()
	settings, err := snapshot.ReadSettings(ctx, s.Client, s.KThrees())
	if err != nil {
		return nil, err
	}
	saved := &savedSnapshot{Namespace: s.Cluster.Namespace, Cluster: s.Cluster.Name, DryRun: dryRun}
	if settings.Bucket != nil {
		saved.Bucket = settings.Bucket.Bucket
	}
	if !dryRun {
		saved.Name, err = servers.SaveSnapshotWith(ctx, onDemandPrefix, settings)
	}
	return saved, err
}

// Text implements [cli.TextPrinter].
func (r *savedSnapshot) Text(w io.Writer) error {
	where := "on a server's disk. The snapshot will be lost if that server is deleted"
	if r.Bucket != "" {
		where = "in bucket " + r.Bucket
	}
	if r.DryRun {
		_, err := fmt.Fprintf(w, "Would save a snapshot of Cluster %s/%s %s.\n%s\n", r.Namespace, r.Cluster, where, output.DryRunNote)
		return err
	}
	_, err := fmt.Fprintf(w, "Saved snapshot %s of Cluster %s/%s %s.\n", r.Name, r.Namespace, r.Cluster, where)
	return err
}

// hostedSnapshots says why the command does not apply to a hosted cluster.
const hostedSnapshots = `Hosted servers have no embedded etcd, so K3s takes no snapshots. Back up the volume or the external database instead; ` +
	`see https://github.com/capk3s/capk3s/blob/main/docs/hosted.md#back-up-and-restore`
