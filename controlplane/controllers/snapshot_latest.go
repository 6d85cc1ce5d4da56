package controllers

import (
	"context"
	"maps"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/internal/snapshot"
)

// searchInterval is how long the result of a search of the bucket is reused. A waiting restore is reconciled every few seconds.
const searchInterval = 30 * time.Second

// lastSearch is the last search of a cluster's bucket, for one generation of the control plane.
type lastSearch struct {
	snapshots.BucketSearch

	at         time.Time
	generation int64
}

// servesRealData reports whether the endpoint serves the cluster's own data. It keeps the record of the period in which it does not up to
// date, in memory. [saveRecords] stores it.
func (s *scope) servesRealData() bool {
	period, genuine := s.catalog().Observe(s.workload.ClusterUID)
	if value := period.Annotation(); value != s.ControlPlane.Annotations[controlplanev1.EmptiedAnnotation] {
		annotations := map[string]string{}
		maps.Copy(annotations, s.ControlPlane.Annotations)
		if annotations[controlplanev1.EmptiedAnnotation] = value; value == "" {
			delete(annotations, controlplanev1.EmptiedAnnotation)
		}
		s.ControlPlane.Annotations = annotations
	}
	return genuine
}

// resolvesLatest reports whether a restore is about to select the latest snapshot: for a new request, or for another attempt.
func (s *scope) resolvesLatest() bool {
	retries := s.record.Restores() && s.record.Abandoned
	selects := s.requestedRestore() != nil || retries
	return selects && s.ControlPlane.Spec.Restore.Snapshot == controlplanev1.LatestSnapshot && s.catalog().Verified() == "" && s.catalog().HasBucket()
}

// searchBucket finds the latest snapshot in the bucket if a restore needs it. The record is not enough, because the servers keep
// uploading while the operator cannot reach them, and after a backup.
func (r *Reconciler) searchBucket(ctx context.Context, s *scope) {
	if !s.resolvesLatest() {
		return
	}
	last := &s.memory.lastSearch
	expired := last.generation != s.ControlPlane.Generation || s.now.Sub(last.at) >= searchInterval
	serversMayUpload := s.snapshotsListed && last.Err == nil
	if expired || serversMayUpload {
		*last = lastSearch{at: s.now, generation: s.ControlPlane.Generation}
		last.Newest, last.Err = r.newestSnapshot(ctx, s)
	}
	s.bucketSearch = new(last.BucketSearch)
	if last.Newest != nil {
		s.recordUpload(*last.Newest)
	}
}

// recordUpload records a snapshot that is in the bucket, in memory. The later steps of a restore need its location and its token hash.
func (s *scope) recordUpload(uploaded snapshot.Snapshot) {
	switch known := snapshot.Find(s.snapshots, uploaded.Name); {
	case known == nil:
		s.snapshots = slices.SortedFunc(slices.Values(append(s.snapshots, uploaded)), snapshot.NewestFirst)
	case known.InBucket():
		return
	default:
		// It was recorded before its upload had finished.
		known.Location = uploaded.Location
	}
	s.snapshotsListed = true
}

func (r *Reconciler) newestSnapshot(ctx context.Context, s *scope) (*snapshot.Snapshot, error) {
	// The cache holds only labeled Secrets, so the user's S3 Secret is read from the API server.
	search, err := snapshot.NewSearch(ctx, r.APIReader, client.ObjectKeyFromObject(s.Cluster), s.ControlPlane)
	if err != nil {
		return nil, err
	}
	search.Skip = func(one snapshot.Snapshot) bool { return len(s.withoutMislabeled([]snapshot.Snapshot{one})) == 0 }
	return s.remote.NewestSnapshot(ctx, search)
}
