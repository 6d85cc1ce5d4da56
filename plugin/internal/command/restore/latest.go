package restore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// source is the snapshot that --from selects for one cluster.
type source struct {
	// Snapshot has only a name if the user has named one that is not recorded.
	snapshot.Snapshot

	// request is the value for spec.restore.snapshot.
	request string

	// searchErr says why the bucket was not searched for "latest". Snapshot is then only the newest one in the record, or zero.
	searchErr error
}

// sourceOf returns the snapshot that --from selects. The result does not change during the command, so the user gets the snapshot that
// the prompt has named.
func (f *restoreFlags) sourceOf(ctx context.Context, s *target.Scope) (found source, err error) {
	cluster := client.ObjectKeyFromObject(s.Cluster)
	f.sourcesMutex.Lock()
	found, resolved := f.sources[cluster]
	f.sourcesMutex.Unlock()
	if resolved {
		return found, nil
	}
	known, err := snapshot.RecordOf(s.KThrees())
	if err != nil {
		return source{}, fmt.Errorf("reading the recorded snapshots: %w", err)
	}
	found = source{Name: f.from, request: f.from}
	if f.from == controlplanev1.LatestSnapshot {
		if found, err = f.findLatest(ctx, s, known); err != nil {
			// The advice to name a snapshot does not help if no restore is allowed.
			err = cmp.Or(checkAllowed(ctx, s), err)
		}
	} else if recorded := snapshot.Find(known, f.from); recorded != nil {
		found.Snapshot = *recorded
	}
	if err == nil {
		f.sourcesMutex.Lock()
		defer f.sourcesMutex.Unlock()
		f.sources[cluster] = found
	}
	return found, err
}

// checkAllowed returns an error if the management cluster forbids a request to restore, as the policy of a cluster that manages itself does.
func checkAllowed(ctx context.Context, s *target.Scope) error {
	requested := s.KThrees().DeepCopy()
	requested.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: controlplanev1.LatestSnapshot, RequestedAt: nextRequest(s, s.Client.Now())}
	if err := s.Client.Patch(ctx, requested, client.MergeFrom(s.KThrees()), client.DryRunAll); apierrors.IsForbidden(err) {
		return fmt.Errorf("no snapshot of Cluster %s can be restored: %w", client.ObjectKeyFromObject(s.Cluster), err)
	}
	return nil
}

// findLatest searches the bucket. If this computer cannot, it leaves the search to the operator.
func (f *restoreFlags) findLatest(ctx context.Context, s *target.Scope, known []snapshot.Snapshot) (source, error) {
	cluster := client.ObjectKeyFromObject(s.Cluster)
	search, err := snapshot.NewSearch(ctx, s.Client, cluster, s.KThrees())
	found := source{request: controlplanev1.LatestSnapshot, searchErr: err}
	var newest *snapshot.Snapshot
	if len(search.Folders) > 0 {
		newest, found.searchErr = search.Newest(ctx)
	}
	const instead = "set --from to a snapshot name, or to the path of a file on the new server"
	switch searched := len(search.Folders) > 0 && found.searchErr == nil; {
	case errors.Is(found.searchErr, snapshot.ErrSeveralClusters):
		return source{}, fmt.Errorf("the latest snapshot of Cluster %s is unknown, because %w: %s", cluster, found.searchErr, instead)
	case errors.Is(found.searchErr, snapshot.ErrOtherFolder):
		return source{}, fmt.Errorf("the latest snapshot of Cluster %s cannot be restored, because %w", cluster, found.searchErr)
	case searched && newest == nil:
		return source{}, fmt.Errorf("the bucket has no snapshot of Cluster %s at %s: %s", cluster, search.Folders[0].Location(""), instead)
	case !searched:
		known = snapshot.WithTokens(known, snapshot.TokenHashes(ctx, s.Client, cluster))
		switch newest = snapshot.Find(known, controlplanev1.LatestSnapshot); {
		case newest != nil:
		case found.searchErr != nil:
			return found, nil
		default:
			return source{}, fmt.Errorf("no S3 snapshot is recorded for Cluster %s: %s", cluster, instead)
		}
	case !slices.Contains(search.TokenHashes, newest.TokenHash) && !f.ignoreTokenHash:
		return source{}, fmt.Errorf("the latest snapshot of Cluster %s, %s, needs an unknown token (hash %s): restore a newer backup of the keys, "+
			"or set --from to the name of an older snapshot", cluster, output.OneLine(newest.Name), output.OneLine(newest.TokenHash))
	case !f.discard && !target.IsRunning(s.RotationPhase()):
		// The operator gets the name, because it may be unable to reach the bucket. It still chooses if running servers are deleted or a
		// token rotation is unfinished: only the operator knows which snapshots are labeled with the wrong token.
		found.request = newest.Name
	}
	found.Snapshot = *newest
	return found, nil
}
