package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/hostpool"
	"github.com/capk3s/capk3s/controlplane/internal/restore"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// These are parts of the messages of package restore.
const (
	saveFirst = "Save the data of the previous servers before you discard them: " +
		"https://github.com/capk3s/capk3s/blob/main/docs/restore.md#save-a-servers-data"
	trialNeedsBucket = "A previous server still responds, so all servers must be deleted after a trial restore. That would delete every copy " +
		"of a snapshot file. Restore a snapshot from the S3 bucket, or stop K3s on the previous servers"
)

func stayConnected(s *scope) {
	s.restore.Connected, s.workload.NodesErr = true, nil
	s.now = s.now.Add(s.grace.restore)
}

func TestDecide_RejectsARestoreWhileAServerRespondsOnAConnection(t *testing.T) {
	s := newLostCluster(3)
	stayConnected(s)
	p := decide(s)
	require.NotNil(t, p.record)
	assert.Equal(t, initialization.RestoreRefused, p.record.Restore.Result)
	assert.Empty(t, p.discard)

	requestRestore(s, s.now)
	assert.Nil(t, decide(s).record, "the connection to a lost server fails only at its next probe")
}

func TestDecide_DeletesAConnectedServerOnlyAfterATrial(t *testing.T) {
	for name, connect := range map[string]func(*scope){
		"the operator": stayConnected,
		"the operator, after a failed attempt": func(s *scope) {
			s.restore.Connected = true
			s.now = s.now.Add(s.grace.restore)
			setRecord(t, s, &initialization.Record{Machine: "failed", Abandoned: true, Restore: &initialization.Restore{}})
		},
		"Cluster API": func(s *scope) {
			conditions.Set(s.Cluster, metav1.Condition{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionTrue})
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHeldClusterWithBucket()
			connect(s)
			record := func() {
				p := decide(s)
				require.NotNil(t, p.record)
				require.Empty(t, p.discard)
				setRecord(t, s, p.record)
			}
			record()
			trial := addServer(s, decide(s).create.Name)
			assert.Empty(t, decide(s).discard)

			s.workload.Ready = true
			record()
			assert.Len(t, decide(s).discard, 4)

			clear(s.Machines)
			loseAPI(s)
			s.restore.Connected, s.unreachableSince = false, s.now
			assert.Nil(t, decide(s).record, "the clients need an outage")
			s.now = s.now.Add(2 * restore.DiscardPeriod)
			withoutCAs := *s
			withoutCAs.credentials.Certificates = nil
			assert.Nil(t, decide(&withoutCAs).record, "the final restore needs the CAs")
			record()
			assert.False(t, s.record.Restore.Trial)
			assert.NotEqual(t, trial.Name, decide(s).create.Name)
		})
	}
}

func TestDecide_KeepsTheHostThatHasTheOnlyCopyOfTheSnapshot(t *testing.T) {
	for file, accepted := range map[string]bool{"/var/lib/rancher//k3s/server/db/snapshots/a": false, "/var/k3s-saved/server/db/snapshots/a": true} {
		s := newLostCluster(1)
		s.ControlPlane.Spec.MachineTemplate.Spec.InfrastructureRef.Kind = "RemoteMachineTemplate"
		s.ControlPlane.Spec.Restore.Snapshot = file
		if p := decide(s); p.record != nil {
			setRecord(t, s, p.record)
		}
		assert.Equal(t, accepted, s.record.Restores(), file)

		s.now = s.now.Add(time.Minute)
		markDeleting(s, "m0").DeletionTimestamp = new(metav1.NewTime(s.now))
		p := decide(s)
		assert.Equal(t, accepted, len(p.discard)+len(p.release) > 0, file)
	}
}

func TestDecide_RollbackAcceptsItsSpecAfterDeletingTheServers(t *testing.T) {
	s := newDiscardingCluster()
	server := &s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig
	server.ClusterCidr = []string{"10.0.0.0/8"} // It contains the default Service range.
	for _, config := range s.Configs {
		config.Spec = *s.ControlPlane.Spec.KThreesConfigSpec.DeepCopy()
	}
	for range 2 {
		p := decide(s)
		require.NotNil(t, p.record)
		setRecord(t, s, p.record)
		clear(s.Machines)
		s.restore.EndpointResponds = false
		conditions.Set(s.ControlPlane, specValidCondition(s, nil))
		require.Nil(t, specAccepted(s))
	}
	assert.NotNil(t, decide(s).create)

	server.ClusterCidr = []string{"not a range"}
	conditions.Set(s.ControlPlane, specValidCondition(s, nil))
	assert.NotNil(t, specAccepted(s), "no server ran with this problem")
}

func TestDecide_EndsATrialOnlyIfTheFinalServerCanBeCreated(t *testing.T) {
	for name, lose := range map[string]func(*scope){
		"the template": func(s *scope) { s.Template = nil },
		"the token":    func(s *scope) { s.credentials.Token = nil },
		"the CAs":      func(s *scope) { s.credentials.Certificates = nil },
		"a Secret":     func(s *scope) { s.restore.SpecProblem = assert.AnError },
		"the room":     func(s *scope) { s.dataSize.restored = "too large" },
		"the hosts":    func(s *scope) { s.hosts = &hostpool.Pool{} },
	} {
		t.Run(name, func(t *testing.T) {
			s := newClusterInTrial(t)
			s.workload.Ready = true
			lose(s)
			p := decide(s)
			assert.Nil(t, p.record)
			assert.Empty(t, p.discard)
		})
	}
}

func TestDecide_RepeatsATrialWhoseServerIsDeleted(t *testing.T) {
	s := newClusterInTrial(t)
	trial := s.Machines[s.record.Machine]
	trial.DeletionTimestamp = new(metav1.NewTime(s.now))
	p := decide(s)
	assert.Equal(t, []*clusterv1.Machine{trial}, p.discard)
	setRecord(t, s, p.record)

	delete(s.Machines, trial.Name)
	p = decide(s)
	assert.Empty(t, p.discard)
	assert.True(t, p.record.Restore.Trial)
	assert.False(t, p.record.Restore.TrialPassed)
}

func TestDecide_CancelsATrialWhoseConsentIsWithdrawn(t *testing.T) {
	for name, withdraw := range map[string]func(*scope){
		"spec.restore is removed":     func(s *scope) { s.ControlPlane.Spec.Restore = controlplanev1.RestoreSpec{} },
		"discardCurrentData is false": func(s *scope) { s.ControlPlane.Spec.Restore.DiscardCurrentData = new(false) },
		"v0.8.0 accepted a file":      func(s *scope) { s.record.Restore.Snapshot = "/root/snapshot" },
	} {
		for _, passed := range []bool{false, true} {
			s := newClusterInTrial(t)
			s.workload.Ready = true
			if passed {
				setRecord(t, s, decide(s).record)
			}
			withdraw(s)
			trial := s.Machines[s.record.Machine]
			p := decide(s)
			require.Equal(t, []*clusterv1.Machine{trial}, p.discard, "%s, passed: %t", name, passed)
			setRecord(t, s, p.record)
			delete(s.Machines, trial.Name)
			p = decide(s)
			assert.Empty(t, p.discard)
			assert.Equal(t, initialization.RestoreRefused, p.record.Restore.Result)
		}
	}
}

func TestDecide_FinishesARestoreThatHasDeletedAServerAfterItsTrial(t *testing.T) {
	s := newClusterInTrial(t)
	s.workload.Ready = true
	setRecord(t, s, decide(s).record)
	etcd.RemoveHook(s.Machines["m0"])
	s.ControlPlane.Spec.Restore = controlplanev1.RestoreSpec{}
	assert.Len(t, decide(s).discard, 4)
}

// The file may have been copied to the server of the trial by hand, from the disk of a previous server.
func TestDecide_StartsNoTrialWithASnapshotFile(t *testing.T) {
	s := newHeldClusterWithBucket()
	s.ControlPlane.Spec.Restore.Snapshot = "/root/snapshot"
	stayConnected(s)
	p := decide(s)
	assert.Nil(t, p.record)
	assert.Contains(t, waitMessages(p), trialNeedsBucket)
}

// newHeldClusterWithBucket returns held servers that a request for a snapshot in S3 may discard.
func newHeldClusterWithBucket() *scope {
	s := newHeldCluster()
	s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = "b"
	s.tokenHashes = []string{k3s.TokenHash("secret")}
	s.snapshots = []snapshot.Snapshot{{Name: "s1", Location: "s3://b/s1", TokenHash: k3s.TokenHash("secret")}}
	s.ControlPlane.Spec.Restore.Snapshot = "s1"
	s.ControlPlane.Spec.Restore.DiscardCurrentData = new(true)
	return s
}

func newClusterInTrial(t *testing.T) *scope {
	t.Helper()
	s := newHeldClusterWithBucket()
	stayConnected(s)
	setRecord(t, s, decide(s).record)
	addServer(s, decide(s).create.Name)
	return s
}
