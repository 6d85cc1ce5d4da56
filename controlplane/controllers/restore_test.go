package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/test/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// newLostCluster returns a scope whose servers have been unreachable for an hour, with a restore request.
func newLostCluster(servers int) *scope {
	s := testScope(servers)
	for name, machine := range s.Machines {
		machine.Annotations[controlplanev1.EtcdMemberAnnotation] = memberOf(name)
	}
	loseAPI(s)
	s.unreachableSince = testTime.Add(-time.Hour)
	s.ControlPlane.CreationTimestamp = metav1.NewTime(testTime.Add(-24 * time.Hour))
	requestRestore(s, testTime)
	return s
}

func requestRestore(s *scope, at time.Time) {
	s.ControlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "/snapshot-1", RequestedAt: metav1.NewTime(at)}
}

func TestDecide_RestoresALostClusterToANewServer(t *testing.T) {
	s := newLostCluster(3)
	p := decide(s)
	require.NotNil(t, p.record)
	assert.Nil(t, p.create, "the server is recorded before it is created, so that it is never created twice")
	assert.Empty(t, p.discard, "the previous disks may hold the latest data")
	setRecord(t, s, p.record)
	restored := p.record.Machine

	p = decide(s)
	require.NotNil(t, p.create)
	assert.Equal(t, restored, p.create.Name)
	assert.Equal(t, map[string]string{
		bootstrapv1.BootstrapRoleAnnotation: bootstrapv1.RoleRestore, bootstrapv1.RestoreSnapshotAnnotation: "/snapshot-1",
	}, s.desired().Config(p.create, p.create.Name, s.network()).Annotations)

	withoutData(addServer(s, restored))
	s.workload.NodesErr = &bootingError{state: s.state()}
	p = decide(s)
	assert.Nil(t, p.create)
	assert.Empty(t, p.discard)
	assert.Contains(t, waitMessages(p), "Machine "+restored+" to restore the cluster")
	assert.Equal(t, initialization.Restoring, s.state().Phase)
	assert.True(t, s.state().Phase != initialization.NotStarted, "no key is generated")

	// The restored server responds, and the snapshot contains the Nodes of the previous servers.
	s.workload = testScope(3).workload
	addServer(s, restored)
	s.workload.Members = s.workload.Members[3:]
	p = decide(s)
	assert.Empty(t, p.discard, "nothing is discarded until the new server is recorded as initialized")
	require.NotNil(t, p.record)
	setRecord(t, s, p.record)
	p = decide(s)
	assert.Len(t, p.discard, 3)
	assert.Nil(t, p.create, "no server joins yet")

	for _, name := range []string{"m0", "m1", "m2"} {
		delete(s.Machines, name)
	}
	p = decide(s)
	assert.Len(t, p.deleteNodes, 3)
	assert.Nil(t, p.record)
	for _, node := range p.deleteNodes {
		delete(s.workload.Nodes, node.Name)
	}
	p = decide(s)
	require.NotNil(t, p.record)
	assert.Equal(t, initialization.RestoreCompleted, p.record.Restore.Result)
	setRecord(t, s, p.record)

	p = decide(s)
	require.NotNil(t, p.create, "the others join")
	assert.Empty(t, p.create.Snapshot)
}

// A load balancer may still forward requests to the previous servers.
func TestDecide_RestoreIsIncompleteWhilePreviousServersRespond(t *testing.T) {
	s := testScope(3)
	setRecord(t, s, &initialization.Record{Machine: "mr", Served: true, Restore: &initialization.Restore{RequestedAt: metav1.NewTime(testTime)}})
	withoutData(addServer(s, "mr"))
	removeMemberOf(s, "mr")
	p := decide(s)
	assert.Nil(t, p.record)
	assert.Empty(t, p.discard)
	assert.Contains(t, waitMessages(p), "Machine mr to appear in the etcd member list")
}

// A server that was still booting has no data from the previous cluster.
func TestDecide_LetsAServerThatWasBootingJoinTheRestoredOne(t *testing.T) {
	s := testScope(3)
	setRecord(t, s, &initialization.Record{Machine: "m0", Served: true, Restore: &initialization.Restore{RequestedAt: metav1.NewTime(testTime)}})
	withoutData(addServer(s, "late"))
	for _, name := range []string{"m1", "m2"} {
		s.Machines[name].Annotations[controlplanev1.EtcdMemberAnnotation] = memberOf(name)
	}
	removeMemberOf(s, "m2")
	p := decide(s)
	require.Len(t, p.discard, 1)
	assert.Equal(t, "m2", p.discard[0].Name)
}

// The first server would initialize a different cluster.
func TestDecide_AbandonsFirstServerBeforeRestore(t *testing.T) {
	s := newFirstServer(3)
	requestRestore(s, testTime)
	p := decide(s)
	require.Len(t, p.discard, 1)
	require.NotNil(t, p.record)
	assert.True(t, p.record.Abandoned)
	assert.Nil(t, p.record.Restore)
}

func TestDecide_RestoresOnlyWhenPreconditionsHold(t *testing.T) {
	discard := func(s *scope) {
		s.ControlPlane.Spec.Restore.DiscardCurrentData = new(true)
		s.ControlPlane.Spec.Restore.Snapshot = "snapshot-1"
		s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = "b"
		s.snapshots = []snapshot.Snapshot{{Name: "snapshot-1", Location: "s3://b/snapshot-1", TokenHash: k3s.TokenHash("secret")}}
		s.restore.Bucket.Found = true
	}
	for name, tc := range map[string]struct {
		change  func(*scope)
		discard int
		refused string
		waits   string
	}{
		"the servers respond": {
			change: func(s *scope) { s.restore.EndpointResponds = true }, refused: "set spec.restore.discardCurrentData to true",
		},
		"discard running servers": {
			change: func(s *scope) { s.restore.EndpointResponds = true; discard(s) }, discard: 3, waits: "the previous servers to be deleted",
		},
		"discard for an unknown snapshot": {
			change: func(s *scope) {
				s.restore.EndpointResponds = true
				discard(s)
				s.ControlPlane.Spec.Restore.Snapshot, s.restore.Bucket.Found = "snapshot-2", false
			},
			refused: "clusterctl k3s snapshots c1 -n ns",
		},
		"discard for a file that may be on a discarded server": {
			change: func(s *scope) {
				s.restore.EndpointResponds = true
				discard(s)
				s.ControlPlane.Spec.Restore.Snapshot = "/var/lib/rancher/k3s/server/db/snapshots/snapshot-1"
			},
			refused: "Choose a snapshot in the S3 bucket",
		},
		"discard requested before the object was created": {
			change: func(s *scope) {
				s.restore.EndpointResponds = true
				discard(s)
				s.ControlPlane.CreationTimestamp = metav1.NewTime(testTime.Add(time.Minute))
			},
			refused: "older than this object",
		},
		"discard requested yesterday": {
			change: func(s *scope) {
				s.restore.EndpointResponds = true
				discard(s)
				s.ControlPlane.Spec.Restore.RequestedAt = metav1.NewTime(testTime.AddDate(0, 0, -1))
			},
			refused: "over an hour old",
		},
		"discard has been in progress for hours": {
			change: func(s *scope) {
				s.restore.EndpointResponds = true
				discard(s)
				s.ControlPlane.Spec.Restore.RequestedAt = metav1.NewTime(testTime.Add(-2 * time.Hour))
				for name := range s.Machines {
					markDeleting(s, name)
				}
			},
			discard: 3, waits: "the previous servers to be deleted",
		},
		"a server without a Machine responds": {
			change: func(s *scope) { s.restore.EndpointResponds = true; s.Machines = nil }, refused: "has no Machines",
		},
		"a discarded server still responds after its Machine is deleted": {
			change: func(s *scope) { s.restore.EndpointResponds = true; discard(s); s.Machines = nil }, waits: "the previous servers to be deleted",
		},
		"discard without a token": {
			change: func(s *scope) { s.restore.EndpointResponds = true; discard(s); s.credentials.Token = nil }, refused: controlplanev1.TokenAvailableCondition,
		},
		"discard requested for a future time": {
			change: func(s *scope) {
				s.restore.EndpointResponds = true
				discard(s)
				s.ControlPlane.Spec.Restore.RequestedAt = metav1.NewTime(testTime.Add(8 * time.Hour))
			},
			refused: "in the future",
		},
		"the servers have just become unreachable": {
			change: func(s *scope) { s.unreachableSince = testTime.Add(-time.Second) }, waits: "connections",
		},
		"a connection is still open": {
			change: func(s *scope) { s.restore.Connected = true }, waits: "connections",
		},
		"the token is lost": {
			change: func(s *scope) {
				s.credentials.Token, s.credentials.TokenErr = nil, refusal.New(controlplanev1.TokenLostReason, "")
			}, waits: tokenUnavailableReason,
		},
		"the request is in the future": {
			change: func(s *scope) { requestRestore(s, testTime.Add(time.Hour)) }, waits: "in the future",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newLostCluster(3)
			tc.change(s)
			p := decide(s)
			assert.Nil(t, p.create)
			assert.Len(t, p.discard, tc.discard)
			assert.Contains(t, waitMessages(p), tc.waits)
			if tc.refused == "" && tc.discard > 0 {
				require.NotNil(t, p.record)
				assert.Equal(t, "snapshot-1", p.record.Verified.Snapshot, "the snapshot is recorded before the first deletion")
				assert.Nil(t, p.record.Restore)
				return
			}
			if tc.refused == "" {
				assert.Nil(t, p.record)
				return
			}
			require.NotNil(t, p.record)
			assert.Equal(t, initialization.RestoreRefused, p.record.Restore.Result)
			assert.Contains(t, p.record.Restore.Message, tc.refused)
			setRecord(t, s, p.record)
			s.restore.EndpointResponds = false
			s.now = s.now.AddDate(0, 3, 0)
			assert.Nil(t, decide(s).record, "a rejected request is not carried out months later")
		})
	}
}

// A manifest in Git keeps the field, and a backup or a move loses the status.
func TestDecide_RestoresOnce(t *testing.T) {
	s := newLostCluster(3)
	done := initialization.Record{Machine: "m0", Served: true, Restore: &initialization.Restore{
		RequestedAt: metav1.NewTime(testTime), Snapshot: "/snapshot-1", Result: initialization.RestoreCompleted,
	}}
	setRecord(t, s, &done)
	s.ControlPlane.Status = controlplanev1.KThreesControlPlaneStatus{}
	assert.Nil(t, decide(s).record)
	requestRestore(s, testTime.Add(-time.Hour))
	assert.Nil(t, decide(s).record, "Git was reverted to an older request")
	requestRestore(s, testTime.Add(time.Minute))
	assert.NotNil(t, decide(s).record, "a newer request starts another restore")
}

// The management cluster was lost too. The Secrets were restored, and the manifests come from Git.
func TestDecide_RestoresSnapshotInsteadOfInitializingEmptyCluster(t *testing.T) {
	s := testScope(0)
	s.ControlPlane.Spec.Replicas = new(int32(3))
	requestRestore(s, testTime)
	assert.True(t, s.state().Phase != initialization.NotStarted, "a missing key is not generated")
	s.credentials.Token, s.credentials.TokenErr = nil, refusal.New(controlplanev1.TokenLostReason, "")
	p := decide(s)
	assert.Nil(t, p.create)
	assert.Contains(t, waitMessages(p), tokenUnavailableReason)

	s.credentials.TokenErr = refusal.New(controlplanev1.TokenUnverifiedReason, "")
	p = decide(s)
	require.NotNil(t, p.record, "the restore itself verifies the token")
	assert.Equal(t, "/snapshot-1", p.record.Restore.Snapshot)
}

// The cached record may be stale and name a server that was abandoned.
func TestCreateMachine_CreatesNoServerForStaleRestoreRecord(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	s, err := f.readScope(t.Context(), f.cluster, f.controlPlane)
	require.NoError(t, err)
	setRecord(t, s, &initialization.Record{Machine: "mr", Restore: &initialization.Restore{Snapshot: "/snapshot-1"}})
	server := &machines.Creation{Name: "mr", Snapshot: "/snapshot-1"}
	objects := func() (names []string) {
		for _, kind := range []schema.GroupVersionKind{
			clusterv1.GroupVersion.WithKind("Machine"),
			bootstrapv1.GroupVersion.WithKind(bootstrapv1.KThreesConfigKind),
			builder.InfrastructureGroupVersion.WithKind(builder.GenericInfrastructureMachineKind),
		} {
			list := &metav1.PartialObjectMetadataList{}
			list.SetGroupVersionKind(kind)
			require.NoError(t, env.Client.List(t.Context(), list, client.InNamespace(f.cluster.Namespace)))
			for _, object := range list.Items {
				names = append(names, kind.Kind+"/"+object.Name)
			}
		}
		return names
	}

	require.NoError(t, f.createMachine(t.Context(), s, server))
	require.Empty(t, objects())

	require.NoError(t, env.Client.Update(t.Context(), s.ControlPlane))
	require.NoError(t, f.createMachine(t.Context(), s, server))
	assert.Equal(t, []string{"Machine/mr", "KThreesConfig/mr", "GenericInfrastructureMachine/mr"}, objects(),
		"the same call creates the server once the API server has the record")
}

func TestReportRestore_ReportsProgress(t *testing.T) {
	for name, tc := range map[string]struct {
		restore *initialization.Restore
		status  metav1.ConditionStatus
		reason  string
		message string
	}{
		"requested": {nil, metav1.ConditionFalse, controlplanev1.RestoringReason, "Restoring snapshot /snapshot-1\n* it waits"},
		"in progress": {
			&initialization.Restore{Snapshot: "a", RequestedAt: metav1.NewTime(testTime)},
			metav1.ConditionFalse, controlplanev1.RestoringReason, "Restoring snapshot a\n* it waits",
		},
		"refused": {
			&initialization.Restore{RequestedAt: metav1.NewTime(testTime), Result: initialization.RestoreRefused, Message: "why"},
			metav1.ConditionFalse, controlplanev1.RestoreRefusedReason, "why",
		},
		"complete": {
			&initialization.Restore{Snapshot: "a", RequestedAt: metav1.NewTime(testTime), Result: initialization.RestoreCompleted},
			metav1.ConditionTrue, controlplanev1.RestoredReason, "Restored snapshot a",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s, p := newLostCluster(1), plan{}
			p.waitFor(restoreSnapshot, refusal.New(machines.ServerNotReadyReason, "it waits"))
			setRecord(t, s, &initialization.Record{Restore: tc.restore})
			r := &Reconciler{Recorder: events.NewFakeRecorder(1)}
			r.reportRestore(s, &p)
			got := conditions.Get(s.ControlPlane, controlplanev1.RestoredCondition)
			require.NotNil(t, got)
			assert.Equal(t, tc.status, got.Status)
			assert.Equal(t, tc.reason, got.Reason)
			assert.Equal(t, tc.message, got.Message)

			s.ControlPlane.Spec.Restore = controlplanev1.RestoreSpec{}
			r.reportRestore(s, &p)
			inProgress := tc.restore != nil && tc.restore.Result == ""
			hasCondition := conditions.Has(s.ControlPlane, controlplanev1.RestoredCondition)
			assert.Equal(t, inProgress, hasCondition, "a restore in progress continues after spec.restore is removed")
		})
	}
}
