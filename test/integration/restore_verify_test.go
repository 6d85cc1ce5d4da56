package integration

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
)

// Each request names a recorded snapshot and allows discarding the data, but the restore could not succeed.
func TestRestoreSnapshot_KeepsRunningServersIfItCannotSucceed(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		snapshot string
		change   func(*controlplanev1.KThreesControlPlane)
		message  string
	}{
		"the snapshot is no longer in the bucket": {
			snapshot: "pruned",
			change: func(cp *controlplanev1.KThreesControlPlane) {
				cp.Annotations[controlplanev1.SnapshotsAnnotation] = `[{"name":"pruned","created":"2100-01-01T00:00:00Z","location":"s3://bucket/pruned"}]`
			},
			message: "Snapshot pruned does not exist at s3://bucket/",
		},
		"the spec has a different folder": {
			change: func(cp *controlplanev1.KThreesControlPlane) {
				cp.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Folder = "other"
			},
			message: "does not exist at s3://bucket/other/",
		},
		"a Secret is missing": {
			change: func(cp *controlplanev1.KThreesControlPlane) {
				cp.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Secret.Name = "missing"
			},
			message: "Secret missing does not exist",
		},
		"the spec is invalid": {
			change: func(cp *controlplanev1.KThreesControlPlane) {
				cp.Spec.KThreesConfigSpec.Files = []bootstrapv1.File{{Path: "/etc/f", Content: "!", Encoding: bootstrapv1.Base64}}
			},
			message: controlplanev1.SpecValidCondition,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newManagedFixture(t)
			s.awaitSettled(1, 0)
			saved := s.saveSnapshotInBucket()
			if tc.snapshot != "" {
				saved = tc.snapshot
			}
			servers := s.machineNames()

			s.requestRestoreOf(saved, true, tc.change)
			s.await("a decision", func() {}, func() error {
				if conditions.GetReason(s.controlPlane(), controlplanev1.RestoredCondition) == controlplanev1.RestoreRefusedReason {
					return nil
				}
				require.Subset(t, s.machineNames(), servers, "a server was deleted")
				return errors.New("the restore was not refused")
			})
			require.Contains(t, conditions.GetMessage(s.controlPlane(), controlplanev1.RestoredCondition), tc.message)
			require.Subset(t, s.machineNames(), servers)
		})
	}
}

// saveSnapshotInBucket configures a bucket, saves a snapshot, and returns its name once it is recorded.
func (s *fixture) saveSnapshotInBucket() string {
	s.Helper()
	before := s.machineNames()
	s.change(func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = "bucket"
		// The snapshot before the rollout is the one to restore.
		cp.Spec.Rollout.SnapshotPolicy = controlplanev1.SnapshotAlways
	})
	name := ""
	s.await("a recorded snapshot and a server with the bucket", func() {}, func() error {
		record, err := snapshot.RecordOf(s.controlPlane())
		require.NoError(s, err)
		latest, servers := snapshot.Find(record, controlplanev1.LatestSnapshot), s.machineNames()
		if latest == nil || len(servers) != 1 || servers[0] == before[0] {
			return errors.New(summary(s.controlPlane()))
		}
		name = latest.Name
		return s.settled(1, 0)
	})
	return name
}
