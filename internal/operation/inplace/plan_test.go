package inplace

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/updatetask"
	"github.com/capk3s/capk3s/pkg/refusal"
)

var testTime = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

func recordIn(phase Phase) Record {
	return Record{ID: "id", Machine: "m0", Phase: phase, Since: metav1.NewTime(testTime), Target: "t", From: "v1", Version: "v2"}
}

func TestDecide_TakesTheNextStep(t *testing.T) {
	blocked := refusal.New("Blocked", "the cause")
	is := func(state nodetask.State) func(*Input) { return func(in *Input) { in.Result.State = state } }
	failed := func(reason string) func(*Input) {
		return func(in *Input) {
			in.Result.Status = nodetask.Status{State: nodetask.Failed, Reason: reason, Message: "the cause"}
		}
	}
	errored := func(n int) func(*Input) {
		return func(in *Input) { in.Result.Err, in.Result.Errors, in.Result.At = errors.New("the cause"), n, in.Now }
	}
	after := func(d time.Duration) func(*Input) { return func(in *Input) { in.Now = in.Now.Add(d) } }
	var (
		succeeded   = is(nodetask.Succeeded)
		unwanted    = func(in *Input) { in.Wanted = false }
		unstable    = func(in *Input) { in.Unstable = blocked }
		unreachable = func(in *Input) { in.Unreachable, in.Unstable = blocked, blocked }
		committed   = func(in *Input) { in.Committed = true }
		rolledBack  = func(in *Input) { in.Record.Failure = Status{Reason: controlplanev1.RolledBackReason} }
	)
	const (
		updating = controlplanev1.UpdatingReason
		refused  = controlplanev1.UpdateRefusedReason
		ended    = Phase("ended")
	)
	type changes = []func(*Input)
	for name, tc := range map[string]struct {
		phase  Phase
		change changes
		// next is empty if the record stays.
		next         Phase
		action       Action
		reason, text string
	}{
		"stages":                     {Staging, nil, "", Stage, updating, "stage K3s v2"},
		"a result of a different ID": {Staging, changes{succeeded, func(in *Input) { in.Record.ID = "new" }}, "", Stage, updating, ""},
		"unreachable before":         {Staging, changes{unreachable}, "", "", updating, "the cause"},
		"pauses after an error":      {Staging, changes{errored(1)}, "", "", updating, "the cause"},
		"retries after an error":     {Staging, changes{errored(1), after(errorDelay)}, "", Stage, updating, "the cause"},
		"gives up after errors":      {Staging, changes{errored(maxErrors)}, CleaningUp, Finish, refused, "still runs K3s v1. The cause."},
		"the host refuses":           {Staging, changes{failed("NoSpace")}, CleaningUp, Finish, refused, "still runs K3s v1. The cause."},
		"the spec changes before":    {Staging, changes{succeeded, unwanted}, CleaningUp, Finish, updating, ""},
		"staged but unstable":        {Staging, changes{succeeded, unstable}, "", "", updating, "the cause"},
		"staged without a snapshot": {
			Staging, changes{succeeded, func(in *Input) { in.Snapshot = func() *refusal.Error { return blocked } }}, "", "", updating, "the cause",
		},
		"staged":                      {Staging, changes{succeeded}, Switching, Switch, updating, "start K3s v2"},
		"could still be remediated":   {Switching, changes{func(in *Input) { in.Unprotected = blocked }}, "", "", updating, "the cause"},
		"only asks while unstable":    {Switching, changes{unstable}, "", Poll, updating, ""},
		"the spec changes afterwards": {Switching, changes{is(nodetask.Running), unwanted}, "", Poll, updating, ""},
		"not started and unstable":    {Switching, changes{is(nodetask.Absent), unstable}, Staging, Stage, updating, ""},
		"not started and unwanted":    {Switching, changes{is(nodetask.Absent), unwanted}, CleaningUp, Finish, updating, ""},
		"not started and overdue":     {Switching, changes{is(nodetask.Absent), after(time.Hour)}, Staging, Stage, updating, ""},
		"the API is down":             {Switching, changes{unreachable}, "", "", updating, "start K3s v2"},
		"overdue": {
			Switching, changes{unreachable, after(time.Hour)}, "", "", controlplanev1.UpdateOverdueReason, "either K3s v2 or K3s v1",
		},
		"not stopped":  {Switching, changes{failed("NotStaged")}, CleaningUp, Finish, refused, "still runs K3s v1"},
		"rolled back":  {Switching, changes{failed(updatetask.RolledBackReason)}, CleaningUp, Finish, controlplanev1.RolledBackReason, "runs K3s v1"},
		"rewound":      {Switching, changes{failed(updatetask.RewoundReason)}, CleaningUp, Finish, controlplanev1.RolledBackReason, "are lost"},
		"no way back":  {Switching, changes{failed(updatetask.StartFailedReason)}, Committing, "", controlplanev1.UpdateFailedReason, "has K3s v2"},
		"started":      {Switching, changes{succeeded, unwanted}, Verifying, Inspect, updating, "new Pod"},
		"not verified": {Verifying, changes{succeeded, func(in *Input) { in.Unverified = blocked }}, "", "", updating, "the cause"},
		"verified":     {Verifying, changes{succeeded}, Committing, "", updating, ""},
		"committed":    {Committing, changes{committed}, CleaningUp, Finish, updating, ""},
		"still outdated": {
			Committing, changes{committed, func(in *Input) { in.Remaining = []string{"spec.a"} }}, CleaningUp, Finish, controlplanev1.UpdateFailedReason, "spec.a",
		},
		"cleaned up":                   {CleaningUp, changes{succeeded}, ended, "", "", ""},
		"cleaned up after a failure":   {CleaningUp, changes{succeeded, rolledBack}, Stopped, "", controlplanev1.RolledBackReason, ""},
		"cannot clean up":              {CleaningUp, changes{unreachable, after(time.Hour)}, ended, "", "", ""},
		"cleans up after a long pause": {CleaningUp, changes{after(time.Hour)}, CleaningUp, Finish, updating, ""},
	} {
		t.Run(name, func(t *testing.T) {
			in := Input{Now: testTime, Record: recordIn(tc.phase), Wanted: true, Result: Result{id: "id", phase: tc.phase, since: testTime}}
			for _, change := range tc.change {
				change(&in)
			}
			p := Decide(in)
			switch tc.next {
			case "":
				assert.Nil(t, p.Record)
			case ended:
				assert.Equal(t, &Record{}, p.Record)
			default:
				require.NotNil(t, p.Record)
				assert.Equal(t, tc.next, p.Record.Phase)
			}
			assert.Equal(t, tc.action, p.Action)
			assert.Equal(t, tc.next == Committing, p.Commit)
			assert.Equal(t, tc.reason, p.Status.Reason)
			assert.Contains(t, p.Status.Message, tc.text)
		})
	}
}

func TestBegin_KeepsReportingARefusalAndRetriesLessOften(t *testing.T) {
	last, now := Record{}, testTime
	var delays []time.Duration
	for range 8 {
		p := Begin(recordIn(""), last, now)
		assert.Equal(t, last.Failure, p.Record.Failure)
		assert.NotEqual(t, last.ID, p.Record.ID)
		for _, state := range []nodetask.State{nodetask.Failed, nodetask.Succeeded} {
			r := *p.Record
			p = Decide(Input{Now: now, Record: r, Wanted: true, Result: Result{Status: nodetask.Status{State: state}, id: r.ID, phase: r.Phase, since: now}})
		}
		last = *p.Record
		delays, now = append(delays, last.RetryAt().Sub(now)/time.Second), last.RetryAt()
	}
	assert.Equal(t, []time.Duration{10, 20, 40, 80, 160, 320, 600, 600}, delays)
}

func TestParse_ReturnsWhatAnnotationEncoded(t *testing.T) {
	record := recordIn(Switching)
	record.Settings = &Settings{}
	record.Settings.ServerConfig.TLSSan = []string{"a"}
	annotation, err := record.Annotation()
	require.NoError(t, err)
	assert.JSONEq(t, `{"id":"id","machine":"m0","phase":"Switching","since":"2026-12-01T12:00:00Z","target":"t","from":"v1","version":"v2",
		"settings":{"serverConfig":{"tlsSan":["a"]}}}`, annotation)
	again, err := Parse(annotation).Annotation()
	require.NoError(t, err)
	assert.Equal(t, annotation, again)
	for _, invalid := range []string{"", "{", `{"phase":"Unknown"}`} {
		assert.Zero(t, Parse(invalid))
	}
}
