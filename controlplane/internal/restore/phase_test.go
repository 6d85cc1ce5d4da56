package restore

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/initialization"
)

// These records are in their stored form, because a restore must continue after an upgrade of the operator.
const (
	restoringRecord   = `{"machine":"mr","restore":{"snapshot":"s1"}}`
	trialRecord       = `{"machine":"mr","restore":{"snapshot":"s1","trial":true}}`
	passedTrialRecord = `{"machine":"mr","abandoned":true,"restore":{"snapshot":"s1","trial":true,"trialPassed":true}}`
)

func decodeRecord(t *testing.T, stored string) *initialization.Record {
	t.Helper()
	record := &initialization.Record{}
	require.NoError(t, json.Unmarshal([]byte(stored), record))
	return record
}

func TestPhaseOf_DerivesThePhaseFromTheStoredRecord(t *testing.T) {
	for name, tc := range map[string]struct {
		record  string
		want    Phase
		inTrial bool
	}{
		"no restore":                  {`{"served":true}`, Idle, false},
		"running servers are deleted": {`{"served":true,"verified":{"snapshot":"s1"}}`, Idle, false},
		"a trial has started":         {trialRecord, Trial, true},
		"a trial has passed":          {passedTrialRecord, EndingTrial, true},
		"a trial is canceled":         {`{"abandoned":true,"restore":{"trial":true,"message":"canceled"}}`, Canceling, true},
		"a trial was refused":         {`{"served":true,"restore":{"trial":true,"message":"canceled","result":"Refused"}}`, Idle, false},
		"the final server starts":     {restoringRecord, Restoring, false},
		"an attempt has failed":       {`{"abandoned":true,"restore":{"snapshot":"s1"}}`, Restoring, false},
		"the server is initialized":   {`{"served":true,"restore":{"snapshot":"s1"}}`, CleaningUp, false},
		"the restore has completed":   {`{"served":true,"restore":{"snapshot":"s1","result":"Completed"}}`, Idle, false},
	} {
		t.Run(name, func(t *testing.T) {
			record := decodeRecord(t, tc.record)
			assert.Equal(t, tc.want, PhaseOf(record))
			assert.Equal(t, tc.inTrial, InTrial(record))
		})
	}
}

func TestPhaseToPlan_FollowsAChangedRequest(t *testing.T) {
	for name, tc := range map[string]struct {
		record                                     string
		newer, withdrawn, responds, serversDeleted bool
		want                                       Phase
	}{
		"the request is unchanged":                      {record: restoringRecord, want: Restoring},
		"a newer request takes over":                    {record: restoringRecord, newer: true, want: Idle},
		"a newer request waits while a server responds": {record: restoringRecord, newer: true, responds: true, want: Restoring},
		"a newer request waits for the end of a trial":  {record: passedTrialRecord, newer: true, want: EndingTrial},
		"a newer request takes over after a trial":      {record: passedTrialRecord, newer: true, serversDeleted: true, want: Idle},
		"a deleted server responds after a trial":       {record: passedTrialRecord, newer: true, serversDeleted: true, responds: true, want: Trial},
		"consent is withdrawn after a trial":            {record: passedTrialRecord, withdrawn: true, want: Canceling},
		"consent is withdrawn too late":                 {record: passedTrialRecord, withdrawn: true, serversDeleted: true, want: EndingTrial},
	} {
		t.Run(name, func(t *testing.T) {
			group := &machines.Group{ControlPlane: &controlplanev1.KThreesControlPlane{}, Machines: collections.New()}
			group.ControlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "s1", DiscardCurrentData: new(!tc.withdrawn)}
			if !tc.serversDeleted {
				group.Machines.Insert(&clusterv1.Machine{Name: "m0"}, &clusterv1.Machine{Name: "mr"})
			}
			in := &Input{Group: group, EndpointResponds: tc.responds, Record: decodeRecord(t, tc.record)}
			if tc.newer {
				in.Requested = &group.ControlPlane.Spec.Restore
			}
			assert.Equal(t, tc.want, in.phaseToPlan())
		})
	}
}
