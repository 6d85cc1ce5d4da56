package restore

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// restorePreview is the result of "restore --dry-run" for one cluster.
type restorePreview struct {
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`
	DryRun    bool   `json:"dryRun"`

	// InProgress is true if the command would follow a running restore instead of requesting one.
	InProgress bool `json:"inProgress"`

	// Note describes the snapshot and the effect of its restore.
	Note string `json:"note"`
}

// Text implements [cli.TextPrinter].
func (p *restorePreview) Text(w io.Writer) error {
	_, err := fmt.Fprintf(w, "Cluster %s/%s: %s\n%s\n", p.Namespace, p.Cluster, p.Note, output.DryRunNote)
	return err
}

// previewRestores prints the restores that the command would request or follow. An error for one cluster does not stop the others.
func previewRestores(ctx context.Context, c *cli.Env, f *restoreFlags, wanted []*target.Scope, running []*restoreTracker) (failed error) {
	for _, s := range wanted {
		failed = errors.Join(failed, c.Report(previewRestore(ctx, c, f, s)))
	}
	for _, r := range running {
		failed = errors.Join(failed, c.Print(&restorePreview{
			Namespace: r.Cluster.Namespace, Cluster: r.Cluster.Name, DryRun: true, InProgress: true,
			Note: "A restore is already in progress. Without --dry-run, the command follows it.",
		}))
	}
	return failed
}

func previewRestore(ctx context.Context, c *cli.Env, f *restoreFlags, s *target.Scope) (*restorePreview, error) {
	source, err := describeSnapshot(ctx, s, f, c.Now())
	if err != nil {
		return nil, err
	}
	// The client makes a dry run, so the management cluster only validates the request.
	if err := requestRestore(ctx, c, s, f); err != nil {
		return nil, err
	}
	return &restorePreview{
		Namespace: s.Cluster.Namespace, Cluster: s.Cluster.Name, DryRun: true,
		Note: "A restore would replace all servers, and discard the data written since " + source + ". The operator makes further checks before it starts.",
	}, nil
}
