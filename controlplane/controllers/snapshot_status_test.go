package controllers

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
)

func TestSnapshotsCondition_ReportsTheLastUsableSnapshot(t *testing.T) {
	const yes, no, unknown = metav1.ConditionTrue, metav1.ConditionFalse, metav1.ConditionUnknown
	const inBucket = "s3://snapshots/"
	snapshots := func(all ...snapshot.Snapshot) func(*scope) {
		return func(s *scope) { s.snapshots = all }
	}
	useBucket := func(s *scope) {
		s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = "snapshots"
	}
	initialized := func(age time.Duration) func(*scope) {
		return func(s *scope) {
			for _, machine := range s.Machines {
				machine.CreationTimestamp = metav1.NewTime(testTime.Add(-age))
			}
			setAnnotation(s, controlplanev1.InitializedAnnotation, `{"machine":"m0","served":true,"time":"`+testTime.Add(-age).UTC().Format(time.RFC3339)+`"}`)
		}
	}
	for _, tc := range []struct {
		name    string
		change  []func(*scope)
		status  metav1.ConditionStatus
		reason  string
		message string
	}{
		{"a new cluster", []func(*scope){initialized(time.Hour)}, yes, controlplanev1.SnapshotPendingReason, "0 */12 * * *"},
		{"no snapshot was ever saved", []func(*scope){initialized(48 * time.Hour)}, no, controlplanev1.SnapshotOverdueReason, "No snapshot is known"},
		{"in the bucket", []func(*scope){useBucket, snapshots(snapshotAged("a", inBucket, time.Hour))}, yes, clusterv1.UpToDateReason, ""},
		{"only on disks", []func(*scope){snapshots(snapshotAged("a", onDisk, time.Hour))}, yes, controlplanev1.SnapshotsOnServersReason, "etcdSnapshots.s3"},
		{"too old", []func(*scope){snapshots(snapshotAged("a", onDisk, 25*time.Hour))}, no, controlplanev1.SnapshotOverdueReason, "last known snapshot is a,"},
		{
			"uploads to the bucket have stopped",
			[]func(*scope){useBucket, snapshots(snapshotAged("new", onDisk, time.Hour), snapshotAged("old", inBucket, 25*time.Hour))},
			no, controlplanev1.SnapshotOverdueReason, "old",
		},
		{
			"no upload to the bucket ever succeeded",
			[]func(*scope){useBucket, initialized(48 * time.Hour), snapshots(snapshotAged("new", onDisk, time.Hour))},
			no, controlplanev1.SnapshotOverdueReason, "No snapshot",
		},
		{"the servers with the latest snapshots were just replaced", []func(*scope){initialized(48 * time.Hour), func(s *scope) {
			s.Machines["m2"].CreationTimestamp = metav1.NewTime(testTime.Add(-time.Hour))
		}}, yes, controlplanev1.SnapshotPendingReason, "0 */12 * * *"},
		{"a server was replaced, but no upload ever succeeded", []func(*scope){useBucket, initialized(48 * time.Hour), func(s *scope) {
			s.Machines["m2"].CreationTimestamp = metav1.NewTime(testTime.Add(-time.Hour))
		}}, no, controlplanev1.SnapshotOverdueReason, "No snapshot"},
		{"all servers were just replaced to configure a bucket", []func(*scope){useBucket, initialized(48 * time.Hour), func(s *scope) {
			for _, machine := range s.Machines {
				machine.CreationTimestamp = metav1.NewTime(testTime.Add(-time.Hour))
			}
		}}, yes, controlplanev1.SnapshotPendingReason, "0 */12 * * *"},
		{
			"just restored from an old snapshot",
			[]func(*scope){useBucket, initialized(time.Hour), snapshots(snapshotAged("old", inBucket, 48*time.Hour))},
			yes, clusterv1.UpToDateReason, "",
		},
		{"a shorter schedule", []func(*scope){snapshots(snapshotAged("a", onDisk, 3*time.Hour)), func(s *scope) {
			s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.Schedule = "0 * * * *"
		}}, no, controlplanev1.SnapshotOverdueReason, "0 * * * *"},
		{
			"unreachable",
			[]func(*scope){snapshots(snapshotAged("a", onDisk, 25*time.Hour)), func(s *scope) { s.workload.NodesErr = errors.New("down") }},
			unknown, controlplanev1.ConnectionDownReason, "a, taken at",
		},
		{"disabled", []func(*scope){func(s *scope) {
			s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.Disabled = new(true)
		}}, yes, clusterv1.UpToDateReason, "no scheduled snapshots"},
		{"external datastore", []func(*scope){useDatabase}, yes, clusterv1.UpToDateReason, "no scheduled snapshots"},
		{"not started", []func(*scope){func(s *scope) { *s = *newFirstServer(3) }}, unknown, controlplanev1.NotInitializedReason, "first server"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(3)
			for _, change := range tc.change {
				change(s)
			}
			c := snapshotsCondition(s)
			assert.Equal(t, tc.status, c.Status, c.Message)
			assert.Equal(t, tc.reason, c.Reason)
			assert.Contains(t, c.Message, tc.message)
		})
	}
}

// setServerConfig gives the control plane and all its servers the same serverConfig.
func setServerConfig(t *testing.T, s *scope, serverConfig string) {
	t.Helper()
	spec := &s.ControlPlane.Spec.KThreesConfigSpec
	require.NoError(t, yaml.UnmarshalStrict([]byte(serverConfig), &spec.ServerConfig))
	for _, config := range s.Configs {
		config.Spec = *spec.DeepCopy()
	}
}

func TestSnapshotsCondition_ReportsUnusableSettingsAndBlocksNothing(t *testing.T) {
	for serverConfig, setting := range map[string]string{
		`etcdSnapshots: {schedule: "0 3 * * 7"}`:                                       "serverConfig.etcdSnapshots.schedule",
		`extraConfig: {etcd-snapshot-schedule-cron: daily}`:                            "serverConfig.extraConfig.etcd-snapshot-schedule-cron",
		`etcdSnapshots: {s3: {bucket: snapshots, endpoint: "https://s3.example.com"}}`: "serverConfig.etcdSnapshots.s3.endpoint",
	} {
		t.Run(setting, func(t *testing.T) {
			for _, s := range []*scope{newFirstServer(3), testScope(3)} {
				setServerConfig(t, s, serverConfig)
				c := snapshotsCondition(s)
				assert.Equal(t, metav1.ConditionFalse, c.Status)
				assert.Equal(t, controlplanev1.SnapshotSettingsInvalidReason, c.Reason)
				assert.Contains(t, c.Message, setting)
			}

			s := testScope(3)
			setServerConfig(t, s, serverConfig)
			s.ControlPlane.Spec.Replicas = new(int32(5))
			assert.NotNil(t, decide(s).create, "scales up")
			s.ControlPlane.Spec.Replicas = new(int32(3))
			markUnhealthy(s, "m1")
			assert.NotNil(t, decide(s).remediate, "remediates")
		})
	}
}

func TestSnapshotsCondition_CountsOnlyTheBucketThatExtraConfigNames(t *testing.T) {
	s := testScope(3)
	setServerConfig(t, s, `extraConfig: {etcd-s3: true, etcd-s3-bucket: snapshots}`)
	s.snapshots = []snapshot.Snapshot{snapshotAged("disk", onDisk, time.Hour)}
	for _, machine := range s.Machines {
		machine.CreationTimestamp = metav1.NewTime(testTime.Add(-48 * time.Hour))
	}
	assert.Equal(t, controlplanev1.SnapshotOverdueReason, snapshotsCondition(s).Reason)
}

func TestSnapshotsCondition_ReportsADifferentS3RetentionWithoutARollout(t *testing.T) {
	for name, tc := range map[string]struct {
		version       string
		servers, spec int32 // s3.retention
		advice        string
	}{
		"the default is 5":                 {version: "v1.34.3+k3s1", advice: "Set spec.kthreesConfigSpec.serverConfig.etcdSnapshots.s3.retention"},
		"the servers predate the setting":  {version: "v1.34.3+k3s1", spec: 20, advice: "To replace it, run clusterctl k3s rollout restart c1 -n ns"},
		"the servers have the setting":     {version: "v1.34.3+k3s1", servers: 20, spec: 20},
		"the default follows retention":    {version: "v1.34.9+k3s1", spec: 20},
		"a release that lacks the setting": {version: "v1.33.3+k3s1"},
		"a later minor version":            {version: "v1.36.0+k3s1"},
	} {
		t.Run(name, func(t *testing.T) {
			s := testScope(3)
			setServerConfig(t, s, `etcdSnapshots: {retention: 20, s3: {bucket: snapshots}}`)
			s.snapshots = []snapshot.Snapshot{snapshotAged("a", "s3://snapshots/", time.Hour)}
			s.ControlPlane.Spec.Version, s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Retention = tc.version, tc.spec
			for name, machine := range s.Machines {
				machine.Spec.Version, s.Configs[name].Spec.ServerConfig.EtcdSnapshots.S3.Retention = tc.version, tc.servers
			}
			assert.Empty(t, s.outdated())
			c := snapshotsCondition(s)
			assert.Equal(t, metav1.ConditionTrue, c.Status)
			assert.Equal(t, tc.advice != "", c.Reason == controlplanev1.SnapshotRetentionDiffersReason, c.Message)
			assert.Contains(t, c.Message, tc.advice)
		})
	}
}

// snapshotAged returns a snapshot of the given age in a location such as inBucket or onDisk.
func snapshotAged(name, location string, age time.Duration) snapshot.Snapshot {
	return snapshot.Snapshot{Name: name, Location: location + name, Created: metav1.NewTime(testTime.Add(-age))}
}

const (
	inBucket = "s3://b/"
	onDisk   = "file:///"
)
