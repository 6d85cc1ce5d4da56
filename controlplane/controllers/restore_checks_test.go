package controllers

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/restore"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// newDiscardingCluster returns a scope with three running servers and a request to discard them that passes every check.
func newDiscardingCluster() *scope {
	s := newLostCluster(3)
	s.restore.EndpointResponds, s.restore.Bucket.Found = true, true
	s.ControlPlane.Spec.Restore.Snapshot, s.ControlPlane.Spec.Restore.DiscardCurrentData = controlplanev1.LatestSnapshot, new(true)
	s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = "b"
	s.tokenHashes = []string{k3s.TokenHash("secret"), k3s.TokenHash("previous")}
	s.snapshots = []snapshot.Snapshot{{Name: "s1", Location: "s3://b/s1", TokenHash: k3s.TokenHash("secret")}}
	return s
}

func TestDecide_VerifiesRestoreBeforeDeletingServers(t *testing.T) {
	labelled := func(token string, ignore bool) func(*scope) {
		return func(s *scope) {
			s.snapshots[0].TokenHash, s.restore.Bucket.TokenHash = "", k3s.TokenHash(token)
			s.ControlPlane.Spec.Restore.IgnoreTokenHash = &ignore
		}
	}
	for name, tc := range map[string]struct {
		change         func(*scope)
		refused, waits string
	}{
		"everything passes":        {change: func(*scope) {}},
		"pruned":                   {change: func(s *scope) { s.restore.Bucket.Found = false }, refused: "does not exist at s3://b/s1"},
		"no token hash":            {change: func(s *scope) { s.snapshots[0].TokenHash = "" }, refused: "different cluster"},
		"foreign token":            {change: labelled("foreign", false), refused: "different cluster"},
		"foreign token, override":  {change: labelled("foreign", true), refused: "different cluster"},
		"previous token":           {change: labelled("previous", false), refused: "ignoreTokenHash"},
		"previous token, override": {change: labelled("previous", true)},
		"a minor version skipped":  {change: func(s *scope) { s.ControlPlane.Spec.Version = "v1.99.0+k3s1" }, refused: "spec.version"},
		"listing fails":            {change: func(s *scope) { s.restore.VerifyErr = errors.New("timeout") }, waits: "Waiting to verify"},
		"listing keeps failing": {
			change:  func(s *scope) { s.restore.VerifyErr, s.now = errors.New("timeout"), s.now.Add(2*time.Minute) },
			refused: "could not be verified: timeout",
		},
		"pruned, and hooks hold Machines that the user deleted": {
			change: func(s *scope) {
				s.restore.Bucket.Found = false
				for name := range s.Machines {
					markDeleting(s, name)
				}
			},
			refused: "does not exist",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newDiscardingCluster()
			tc.change(s)
			p := decide(s)
			switch {
			case tc.refused != "":
				assert.Empty(t, p.discard)
				require.NotNil(t, p.record)
				assert.Equal(t, initialization.RestoreRefused, p.record.Restore.Result)
				assert.Contains(t, p.record.Restore.Message, tc.refused)
			case tc.waits != "":
				assert.Empty(t, p.discard)
				assert.Nil(t, p.record)
				assert.Contains(t, waitMessages(p), tc.waits)
			default:
				assert.Len(t, p.discard, 3)
			}
		})
	}
}

func TestDecide_FinishesDeletionAndRestoresTheVerifiedSnapshot(t *testing.T) {
	s := newDiscardingCluster()
	setRecord(t, s, decide(s).record)
	markDeleting(s, "m0")
	delete(s.Machines["m0"].Annotations, controlplanev1.PreTerminateHookAnnotation)
	s.restore = restore.Facts{EndpointResponds: true}
	s.snapshots = append([]snapshot.Snapshot{{Name: "unverified", Location: "s3://b/unverified"}}, s.snapshots...)
	p := decide(s)
	assert.Len(t, p.discard, 3)
	assert.Nil(t, p.record)

	s.restore.EndpointResponds, s.Machines = false, nil
	p = decide(s)
	require.NotNil(t, p.record)
	assert.Equal(t, "s1", p.record.Restore.Snapshot)
	assert.Nil(t, p.record.Verified)
}

func TestDecide_RestoreOfLostClusterWaitsForItsSecrets(t *testing.T) {
	s := newLostCluster(1)
	s.restore.SpecProblem = errors.New("referenced Secret s3 does not exist")
	p := decide(s)
	assert.Nil(t, p.record)
	assert.Contains(t, waitMessages(p), "Secret s3 does not exist")
}

func TestDecide_RestoreReportsMissingBootstrapData(t *testing.T) {
	s := newRestoringCluster(t)
	conditions.Set(s.Configs["mr"], metav1.Condition{
		Type: bootstrapv1.DataSecretAvailableCondition, Status: metav1.ConditionFalse, Reason: bootstrapv1.WaitingForSecretReason, Message: "no Secret s3",
	})
	assert.Contains(t, waitMessages(decide(s)), "Waiting for the bootstrap data of Machine mr: no Secret s3")
}
