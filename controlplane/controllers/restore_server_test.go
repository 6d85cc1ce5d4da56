package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
)

// newRestoringCluster returns a scope with three previous servers and the booting server mr, which restores the snapshot.
func newRestoringCluster(t *testing.T) *scope {
	t.Helper()
	s := newLostCluster(3)
	setRecord(t, s, &initialization.Record{Machine: "mr", Restore: &initialization.Restore{RequestedAt: metav1.NewTime(testTime), Snapshot: "/snapshot-1"}})
	withoutData(addServer(s, "mr"))
	return s
}

func TestDecide_CancelsRestoreWhenPreviousServersRecoverFirst(t *testing.T) {
	s := newRestoringCluster(t)
	s.workload.PreviousServers = true
	p := decide(s)
	require.Len(t, p.discard, 1)
	assert.Equal(t, "mr", p.discard[0].Name)
	setRecord(t, s, p.record)

	// The workload cluster is not read while mr is being deleted.
	s.workload.PreviousServers = false
	markDeleting(s, "mr")
	p = decide(s)
	assert.Nil(t, p.create)
	assert.Len(t, p.discard, 1)

	delete(s.Machines, "mr")
	p = decide(s)
	require.NotNil(t, p.record)
	assert.Equal(t, initialization.RestoreRefused, p.record.Restore.Result)
	assert.True(t, p.record.Served)
	setRecord(t, s, p.record)
	assert.Equal(t, initialization.Served, s.state().Phase)
	assert.Nil(t, decide(s).create)
}

func TestDecide_ReplacesRestoringServerThatIsDeletedOrSuperseded(t *testing.T) {
	for name, tc := range map[string]struct {
		change   func(*scope)
		snapshot string
	}{
		"deleted":         {func(s *scope) { markDeleting(s, "mr") }, "/snapshot-1"},
		"a newer request": {func(s *scope) { requestRestore(s, testTime.Add(time.Minute)) }, "/snapshot-1"},
		"deleted, and the snapshot name was corrected": {
			func(s *scope) { markDeleting(s, "mr"); s.ControlPlane.Spec.Restore.Snapshot = "/snapshot-2" }, "/snapshot-2",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newRestoringCluster(t)
			tc.change(s)
			p := decide(s)
			require.Len(t, p.discard, 1)
			assert.Equal(t, "mr", p.discard[0].Name)
			require.NotNil(t, p.record)
			assert.True(t, p.record.Abandoned)
			setRecord(t, s, p.record)
			delete(s.Machines, "mr")
			certificates := s.credentials.Certificates
			s.credentials.Certificates = nil
			assert.Nil(t, decide(s).record, "the record cannot be written without the CAs")
			s.credentials.Certificates = certificates
			p = decide(s)
			require.NotNil(t, p.record)
			assert.NotEqual(t, "mr", p.record.Machine, "the Machine's name is not reused")
			assert.False(t, p.record.Abandoned)
			assert.Equal(t, tc.snapshot, p.record.Restore.Snapshot)
		})
	}
}

func TestDecide_CancelsRestoreOnlyAtTheUsersRequest(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*scope)
		ends   bool
	}{
		"spec.restore is removed while the server boots": {func(s *scope) {
			s.ControlPlane.Spec.Restore = controlplanev1.RestoreSpec{}
			startBoot(s.Machines["mr"], s.now)
		}, false},
		"spec.restore is removed, and no previous Machine exists": {func(s *scope) {
			s.ControlPlane.Spec.Restore = controlplanev1.RestoreSpec{}
			s.Machines = s.Machines.Difference(s.restoreState().PreviousMachines())
		}, false},
		"spec.restore is removed while the server may wait for a previous one": {func(s *scope) { s.ControlPlane.Spec.Restore = controlplanev1.RestoreSpec{} }, true},
		"spec.restore is removed, and allow-init is set": {func(s *scope) {
			s.ControlPlane.Spec.Restore = controlplanev1.RestoreSpec{}
			s.ControlPlane.Annotations[controlplanev1.AllowInitAnnotation] = "true"
		}, true},
		"a previous server responds without quorum": {func(s *scope) {
			s.restore.EndpointResponds = true
			requestRestore(s, testTime.Add(time.Minute))
		}, false},
		"a previous server responds without quorum, and discardCurrentData is set": {func(s *scope) {
			s.restore.EndpointResponds = true
			requestRestore(s, testTime.Add(time.Minute))
			s.ControlPlane.Spec.Restore.DiscardCurrentData = new(true)
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newRestoringCluster(t)
			tc.change(s)
			p := decide(s)
			if !tc.ends {
				assert.Empty(t, p.discard)
				assert.Nil(t, p.record)
				return
			}
			require.Len(t, p.discard, 1)
			setRecord(t, s, p.record)
			delete(s.Machines, "mr")
			p = decide(s)
			require.NotNil(t, p.record)
			assert.Equal(t, initialization.RestoreRefused, p.record.Restore.Result)
		})
	}
}

// With a fixed pool of hosts, the new server gets no host until a previous server is deleted.
func TestDecide_ReleasesPreviousServerThatTheUserDeletesDuringRestore(t *testing.T) {
	s := newRestoringCluster(t)
	before, since := metav1.NewTime(testTime.Add(-time.Minute)), metav1.NewTime(testTime.Add(time.Minute))
	s.Machines["m0"].DeletionTimestamp, s.Machines["m1"].DeletionTimestamp = &before, &since
	begun := *s.draftRecord()
	begun.Time = metav1.NewTime(testTime)
	setRecord(t, s, &begun)
	p := decide(s)
	require.Len(t, p.discard, 1)
	assert.Equal(t, "m1", p.discard[0].Name)
}

func TestQuery_ListsTheMembersOfThePreviousServersOnly(t *testing.T) {
	s := newRestoringCluster(t)
	s.Machines["mr"].Annotations[controlplanev1.EtcdMemberAnnotation] = memberOf("mr")
	assert.ElementsMatch(t, []string{memberOf("m0"), memberOf("m1"), memberOf("m2")}, s.query(initialization.Restoring).PreviousMembers)
}
