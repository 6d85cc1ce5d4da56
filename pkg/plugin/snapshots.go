package plugin

import (
	"context"
	"fmt"
	"io"
	"math"
	"strconv"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/snapshot"
	"github.com/capk3s/capk3s/pkg/token"
)

// Which token a snapshot needs.
const (
	currentToken = "current"
	olderToken   = "older" // kept in a Secret
	unknownToken = "unknown"
)

// savedName is what the names of snapshots begin with that users save, as with "k3s etcd-snapshot save".
const savedName = "on-demand"

// snapshots is what could be restored.
type snapshots struct {
	Namespace string           `json:"namespace"`
	Cluster   string           `json:"cluster"`
	Snapshots []listedSnapshot `json:"snapshots"`
}

type listedSnapshot struct {
	snapshot.Snapshot

	// Token is currentToken, olderToken or unknownToken.
	Token string `json:"token"`
}

// savedSnapshot is a snapshot that was just taken.
type savedSnapshot struct {
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`
	Name      string `json:"name"`

	// Bucket is empty when the snapshot is only on the disk of a server.
	Bucket string `json:"bucket,omitempty"`
}

func (c *command) snapshots() *cobra.Command {
	save := false
	cmd := c.about("snapshots", "List the newest snapshots of etcd, or save one",
		`List the newest snapshots of the cluster's etcd, and which join token each of them needs to be restored: the current one, an
older one that is kept for it, or one that isn't known. The list is read from the management cluster, so the cluster itself may be gone.

With --save a snapshot is taken now, on the disk of a server and in the bucket of the spec, if there is one. For that the control
plane endpoint must be reachable from here.`,
		func(ctx context.Context, s *subject) error {
			if save {
				return c.report(s.saveSnapshot(ctx, c.now()))
			}
			return c.report(s.snapshots(ctx))
		})
	cmd.Example = `  # List the snapshots
  clusterctl k3s snapshots my-cluster

  # Save a snapshot now
  clusterctl k3s snapshots my-cluster --save`
	cmd.Flags().BoolVar(&save, "save", false, "Save a snapshot now.")
	return cmd
}

func (s *subject) snapshots(ctx context.Context) (*snapshots, error) {
	record, err := snapshot.RecordOf(s.controlPlane)
	if err != nil {
		return nil, fmt.Errorf("reading the snapshots on record: %w", err)
	}
	key := client.ObjectKeyFromObject(s.cluster)
	older, err := token.ForSnapshots(ctx, s.client, key)
	if err != nil && !apierrors.IsForbidden(err) { // Who may not read Secrets gets the list all the same.
		return nil, err
	}
	current := ""
	// Without a usable token, none is the current one.
	if stored, err := token.Stored(ctx, s.client, key); err == nil {
		current = k3s.TokenHash(stored.Server)
	}
	result := &snapshots{Namespace: key.Namespace, Cluster: key.Name, Snapshots: make([]listedSnapshot, 0, len(record))}
	for _, taken := range record {
		listed := listedSnapshot{Snapshot: taken, Token: unknownToken}
		if _, kept := older[taken.TokenHash]; kept {
			listed.Token = olderToken
		}
		if taken.TokenHash != "" && taken.TokenHash == current {
			listed.Token = currentToken
		}
		result.Snapshots = append(result.Snapshots, listed)
	}
	return result, nil
}

func (r *snapshots) text(w io.Writer) error {
	if len(r.Snapshots) == 0 {
		_, err := fmt.Fprintf(w, "No snapshot of Cluster %s/%s is known.\n", r.Namespace, r.Cluster)
		return err
	}
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprint(t, "NAME\tCREATED\tSIZE\tVERSION\tTOKEN\tSERVER\tLOCATION\n")
	for _, s := range r.Snapshots {
		if s.Token == olderToken {
			s.Token += " (" + s.TokenHash + ")"
		}
		row(t, s.Name, s.Created.UTC().Format(time.RFC3339), sizeText(s.Size), s.Version, s.Token, s.Node, s.Location)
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

func (s *subject) saveSnapshot(ctx context.Context, now time.Time) (*savedSnapshot, error) {
	if k3s.UsesDatastore(&s.controlPlane.Spec.KThreesConfigSpec) {
		return nil, fmt.Errorf("the servers of Cluster %s use an external datastore, of which K3s takes no snapshots", s.cluster.Name)
	}
	servers, err := s.supervisor(ctx, now)
	if err != nil {
		return nil, err
	}
	defer servers.Close()
	settings, err := snapshot.ReadSettings(ctx, s.client, s.controlPlane)
	if err != nil {
		return nil, err
	}
	name, err := servers.SaveSnapshotWith(ctx, savedName, settings)
	if err != nil {
		return nil, err
	}
	saved := &savedSnapshot{Namespace: s.cluster.Namespace, Cluster: s.cluster.Name, Name: name}
	if settings.Bucket != nil {
		saved.Bucket = settings.Bucket.Bucket
	}
	return saved, nil
}

func (r *savedSnapshot) text(w io.Writer) error {
	where := "on the disk of a server, and is lost with it"
	if r.Bucket != "" {
		where = "in bucket " + r.Bucket
	}
	_, err := fmt.Fprintf(w, "Snapshot %s of Cluster %s/%s is saved %s.\n", r.Name, r.Namespace, r.Cluster, where)
	return err
}
