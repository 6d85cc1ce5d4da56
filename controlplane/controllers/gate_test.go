package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/backoff"
	"github.com/capk3s/capk3s/internal/snapshot"
)

func TestDecide_RequiresSnapshotBeforeRollout(t *testing.T) {
	const before = "before-v1.37.1-k3s1-m0-1"
	upgrade := func(s *scope) { s.ControlPlane.Spec.Version = "v1.37.1+k3s1" }
	restart := func(s *scope) { s.ControlPlane.Spec.Rollout.After = metav1.NewTime(testTime.Add(-time.Second)) }
	policy := func(p controlplanev1.SnapshotPolicy) func(*scope) {
		return func(s *scope) { s.ControlPlane.Spec.Rollout.SnapshotPolicy = p }
	}
	snapshots := func(all ...snapshot.Snapshot) func(*scope) {
		return func(s *scope) { s.snapshots = all }
	}
	useBucket := func(s *scope) {
		s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = "b"
	}
	versions := func(from, to string) func(*scope) {
		return func(s *scope) {
			s.ControlPlane.Spec.Version = to
			for _, machine := range s.Machines {
				machine.Spec.Version, machine.Status.NodeInfo.KubeletVersion = from, from
			}
		}
	}
	saveFailed := func(s *scope) {
		s.retries = map[string]backoff.Retry{failedSnapshotOperation: {Next: testTime.Add(time.Minute), Cause: "timeout"}}
	}
	justSaved := func(name string) func(*scope) {
		return func(s *scope) {
			s.retries = map[string]backoff.Retry{savedSnapshotOperation + name: {Next: testTime.Add(time.Minute), Cause: "not listed"}}
		}
	}
	const scheduled = "etcd-snapshot-m0-1"
	for _, tc := range []struct {
		name   string
		change []func(*scope)
		saves  bool
		waits  string // Empty means that the rollout proceeds.
	}{
		{name: "a different minor version", change: []func(*scope){upgrade}, saves: true, waits: "to be saved"},
		{name: "maxSurge is 0", change: []func(*scope){upgrade, func(s *scope) {
			s.ControlPlane.Spec.Rollout.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(0))
		}}, saves: true, waits: "to be saved"},
		{name: "the snapshot is being saved", change: []func(*scope){upgrade, func(s *scope) { s.savingSnapshot = true }}, waits: "to be saved"},
		{name: "the snapshot exists", change: []func(*scope){upgrade, snapshots(snapshotAged(before, onDisk, time.Minute))}},
		{name: "the snapshot is too old", change: []func(*scope){upgrade, snapshots(snapshotAged(before, onDisk, 2*time.Hour))}, saves: true, waits: "to be saved"},
		{
			name:   "the snapshot is for a different version",
			change: []func(*scope){upgrade, snapshots(snapshotAged("before-v1.37.1-k3s11-m0-1", onDisk, time.Minute))},
			saves:  true,
			waits:  "to be saved",
		},
		{
			name:   "the snapshot is not in the bucket",
			change: []func(*scope){upgrade, useBucket, snapshots(snapshotAged(before, onDisk, time.Minute))},
			saves:  true,
			waits:  "to be saved",
		},
		{name: "the snapshot is in the bucket", change: []func(*scope){upgrade, useBucket, snapshots(snapshotAged(before, inBucket, time.Minute))}},
		{name: "the snapshot is from a deleted cluster that used the same bucket", change: []func(*scope){upgrade, useBucket, func(s *scope) {
			other := snapshotAged(before, inBucket, time.Minute)
			other.TokenHash = "other"
			s.snapshots = []snapshot.Snapshot{other}
		}}, saves: true, waits: "to be saved"},
		{
			name: "an unhealthy server that votes would be replaced", change: []func(*scope){upgrade, func(s *scope) { markUnhealthy(s, "m1") }},
			saves: true, waits: "to be saved",
		},
		{name: "saving the snapshot failed", change: []func(*scope){upgrade, saveFailed}, waits: "timeout"},
		{name: "the snapshot was saved, but is not listed", change: []func(*scope){upgrade, justSaved("before-v1.37.1-k3s1")}, waits: "not listed"},
		{name: "a different snapshot was saved", change: []func(*scope){upgrade, justSaved("after-token-rotation")}, saves: true, waits: "to be saved"},
		{
			name:   "a recent scheduled snapshot",
			change: []func(*scope){upgrade, snapshots(snapshotAged(scheduled, onDisk, time.Minute))},
			saves:  true,
			waits:  "to be saved",
		},
		{name: "a failure and a recent scheduled snapshot", change: []func(*scope){upgrade, saveFailed, snapshots(snapshotAged(scheduled, onDisk, time.Minute))}},
		{
			name:   "a failure and an old scheduled snapshot",
			change: []func(*scope){upgrade, saveFailed, snapshots(snapshotAged(scheduled, onDisk, 2*time.Hour))},
			waits:  "timeout",
		},
		{
			name: "a failure and a scheduled snapshot outside the bucket", waits: "timeout",
			change: []func(*scope){upgrade, useBucket, saveFailed, snapshots(snapshotAged(scheduled, onDisk, time.Minute))},
		},
		{name: "etcd changes within 1.33", change: []func(*scope){versions("v1.33.7+k3s3", "v1.33.13+k3s1")}, saves: true, waits: "to be saved"},
		{name: "etcd may change within 1.33", change: []func(*scope){versions("v1.33.9+k3s1", "v1.33.11+k3s1")}, saves: true, waits: "to be saved"},
		{name: "a patch release with etcd 3.5", change: []func(*scope){versions("v1.33.6+k3s1", "v1.33.8+k3s1")}},
		{name: "a patch release with etcd 3.6", change: []func(*scope){versions("v1.33.13+k3s1", "v1.33.13+k3s2")}},
		{name: "policy Never", change: []func(*scope){upgrade, policy(controlplanev1.SnapshotNever)}},
		{name: "the upgrade has begun", change: []func(*scope){upgrade, func(s *scope) { s.Machines["m2"].Spec.Version = "v1.37.1+k3s1" }}},
		{name: "external datastore", change: []func(*scope){upgrade, useDatabase}},
		{name: "the same version", change: []func(*scope){restart}},
		{name: "policy Always", change: []func(*scope){restart, policy(controlplanev1.SnapshotAlways)}, saves: true, waits: "to be saved"},
		{name: "policy Always, and the rollout has begun", change: []func(*scope){restart, policy(controlplanev1.SnapshotAlways), func(s *scope) {
			conditions.Set(s.ControlPlane, metav1.Condition{
				Type: controlplanev1.RollingOutCondition, Status: metav1.ConditionTrue, Reason: "RollingOut",
				LastTransitionTime: metav1.NewTime(testTime.Add(-time.Minute)),
			})
			s.Machines["m2"].CreationTimestamp = metav1.NewTime(testTime.Add(-time.Second))
		}}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(3)
			s.now = testTime
			for _, machine := range s.Machines {
				machine.CreationTimestamp = metav1.NewTime(testTime.Add(-24 * time.Hour))
			}
			for _, change := range tc.change {
				change(s)
			}
			p := decide(s)
			assert.Equal(t, tc.saves, p.snapshot != "", "saves a snapshot")
			if tc.waits == "" {
				require.True(t, p.create != nil || p.delete != nil, waitMessages(p))
				return
			}
			require.Nil(t, p.create)
			require.Nil(t, p.delete)
			require.Nil(t, p.remediate)
			assert.Contains(t, waitMessages(p), tc.waits)
		})
	}
}

// The planners' own checks are skipped here, so the gate alone must stop each kind of disruption.
func TestAdmit_BlocksEveryDisruptionThatWouldLoseQuorum(t *testing.T) {
	for name, of := range map[string]func(*scope) disruption{
		"deletion": func(s *scope) disruption { return disruption{delete: s.Machines["m0"]} },
		"remediation": func(s *scope) disruption {
			return disruption{delete: s.Machines["m0"], remediate: &machines.Remediation{Machine: "m0"}}
		},
		"member removal": func(s *scope) disruption {
			return disruption{remove: &removal{machine: s.Machines["m0"], node: s.workload.Nodes["m0"], member: memberOf("m0")}}
		},
		"orphan removal": func(s *scope) disruption {
			delete(s.Machines, "m0")
			delete(s.workload.Nodes, "m0")
			return disruption{remove: &removal{member: memberOf("m0")}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			s, admitted, blocked := testScope(3), plan{}, plan{}
			d := of(s)
			require.Nil(t, admitted.admit(s, d))
			assert.NotEqual(t, plan{}, admitted)

			kill(s, "m1")
			failure := blocked.admit(s, d)
			require.NotNil(t, failure)
			assert.Equal(t, etcd.QuorumReason, failure.Reason)
			assert.Equal(t, plan{}, blocked)
		})
	}
}
