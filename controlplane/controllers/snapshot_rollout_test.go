package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/backoff"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/snapshot"
)

func snapshotOn(server, name string) snapshot.Snapshot {
	one := snapshotAged(name+"-"+server+"-1", onDisk, time.Minute)
	one.Node = server
	return one
}

// surgedScope returns a patch upgrade in which the given number of servers are outdated, and the server "new" has joined.
func surgedScope(outdated int) *scope {
	s := testScope(outdated)
	s.ControlPlane.Spec.Version = nextPatch
	addServer(s, "new").Spec.Version = nextPatch
	return s
}

func TestDecide_ReplacesTheServerWithTheRolloutsSnapshotLast(t *testing.T) {
	s := surgedScope(3)
	require.Equal(t, "m0", decide(s).delete.Name)
	s.snapshots = []snapshot.Snapshot{snapshotOn("m0", snapshotBeforeRollout(s))}
	require.Equal(t, "m1", decide(s).delete.Name)
	kill(s, "m0")
	assert.Contains(t, s.withoutSnapshotHolder(s.toReplace()), "m0", "an unhealthy server would block the others")
}

func TestDecide_SavesTheRolloutsSnapshotOnAServerThatWaitsForConsent(t *testing.T) {
	s := testScope(3)
	s.ControlPlane.Spec.Version, s.ControlPlane.Spec.Rollout.SnapshotPolicy = nextPatch, controlplanev1.SnapshotAlways
	s.volumes.claims = localvolume.Claims{"m1": "shop/data"}
	p := decide(s)
	require.Equal(t, snapshotBeforeRollout(s), p.snapshot)
	require.NotNil(t, p.snapshotOn)
	assert.Equal(t, "m1", p.snapshotOn.Name)
}

func TestDecide_SavesASnapshotIfARemediationDeletesTheLastOne(t *testing.T) {
	s := testScope(3)
	s.snapshots = []snapshot.Snapshot{snapshotOn("m0", "on-demand")}
	kill(s, "m0")
	p := decide(s)
	require.NotNil(t, p.remediate, p.waiting)
	assert.Equal(t, snapshotBeforeDeletion, p.snapshot)
}

func TestDecide_KeepsTheLastSnapshot(t *testing.T) {
	also := func(one snapshot.Snapshot) func(*scope) {
		return func(s *scope) { s.snapshots = append(s.snapshots, one) }
	}
	for name, tc := range map[string]struct {
		change  func(*scope)
		savesOn string
		waits   string // Empty means that m0 is deleted.
	}{
		"the old server has all snapshots": {change: func(*scope) {}, savesOn: "new", waits: "to be saved on a different server"},
		"a scale-down": {change: func(s *scope) {
			s.ControlPlane.Spec.Version, s.Machines["new"].Spec.Version = testVersion, testVersion
		}, savesOn: "new", waits: "to be saved on a different server"},
		"the other snapshot is gone with its server": {change: also(snapshotOn("deleted", "a")), savesOn: "new", waits: "to be saved on a different server"},
		"the snapshot is being saved":                {change: func(s *scope) { s.savingSnapshot = true }, waits: "to be saved on a different server"},
		"the snapshot failed": {change: func(s *scope) {
			s.retries = map[string]backoff.Retry{failedSnapshotOperation: {Next: testTime.Add(time.Minute), Cause: "disk full"}}
		}, waits: "disk full"},
		"the new server has one":    {change: also(snapshotOn("new", snapshotBeforeDeletion))},
		"the bucket has one":        {change: also(snapshotAged("a", inBucket, time.Hour))},
		"the cluster never had one": {change: func(s *scope) { s.snapshots = nil }},
		"policy Never":              {change: func(s *scope) { s.ControlPlane.Spec.Rollout.SnapshotPolicy = controlplanev1.SnapshotNever }},
	} {
		t.Run(name, func(t *testing.T) {
			s := surgedScope(1)
			s.snapshots = []snapshot.Snapshot{snapshotOn("m0", "etcd-snapshot")}
			tc.change(s)
			p := decide(s)
			require.Equal(t, tc.waits == "", p.delete != nil, "deletes a server: %v", p.waiting)
			require.Equal(t, tc.savesOn != "", p.snapshot != "", "saves a snapshot")
			if tc.savesOn != "" {
				assert.Equal(t, tc.savesOn, p.snapshotOn.Name)
			}
			if tc.waits != "" {
				assert.Contains(t, p.waiting[0].message, tc.waits)
			}
		})
	}
}

func TestDecide_KeepsTheLastSnapshotWithoutSurge(t *testing.T) {
	s := testScope(3)
	s.ControlPlane.Spec.Rollout.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(0))
	s.ControlPlane.Spec.Rollout.After = metav1.NewTime(testTime.Add(time.Second))
	s.now = testTime.Add(time.Minute)
	require.Equal(t, "m0", decide(s).delete.Name)
	s.snapshots = []snapshot.Snapshot{snapshotOn("m0", "on-demand")}
	p := decide(s)
	require.Nil(t, p.delete)
	assert.Equal(t, "m2", p.snapshotOn.Name)
}

func TestDecide_SavesASnapshotWithoutWaitingIfAFailedServerHasTheLastOne(t *testing.T) {
	s := surgedScope(3)
	s.snapshots = []snapshot.Snapshot{snapshotOn("m0", snapshotBeforeRollout(s))}
	setNode(s, "m0", corev1.NodeReady, corev1.ConditionUnknown)
	p := decide(s)
	require.NotNil(t, p.delete, p.waiting)
	require.Equal(t, "m0", p.delete.Name)
	require.Equal(t, snapshotBeforeDeletion, p.snapshot)
	assert.Equal(t, "new", p.snapshotOn.Name)

	s.retries = map[string]backoff.Retry{failedSnapshotOperation: {Next: testTime.Add(time.Minute), Cause: "disk full"}}
	assert.NotNil(t, decide(s).delete, "a failed snapshot does not keep a failed server")
}
