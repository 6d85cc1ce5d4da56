package initialization_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
)

func facts(change ...func(*initialization.Facts)) initialization.Facts {
	f := initialization.Facts{
		Cluster:      &clusterv1.Cluster{Name: "c"},
		ControlPlane: &controlplanev1.KThreesControlPlane{},
		Machines:     collections.New(),
	}
	for _, c := range change {
		c(&f)
	}
	return f
}

func recorded(value string) func(*initialization.Facts) {
	return func(f *initialization.Facts) {
		metav1.SetMetaDataAnnotation(&f.ControlPlane.ObjectMeta, controlplanev1.InitializedAnnotation, value)
	}
}

func allowed(f *initialization.Facts) {
	metav1.SetMetaDataAnnotation(&f.ControlPlane.ObjectMeta, controlplanev1.AllowInitAnnotation, "true")
}

// restore sets a restore request in the spec.
func restore(f *initialization.Facts) {
	f.ControlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "s", RequestedAt: metav1.Now()}
}

const restoring = `{"machine":"m1","restore":{"requestedAt":"2026-12-01T12:00:00Z","snapshot":"s"}}`

func answers(f *initialization.Facts) { f.EndpointAnswers = true }

// server adds the Machine of a server, with bootstrap data unless it is new.
func server(name string, isNew bool) func(*initialization.Facts) {
	return machine(name, isNew, map[string]string{clusterv1.ClusterNameLabel: "c", clusterv1.MachineControlPlaneLabel: ""})
}

func worker(name string) func(*initialization.Facts) {
	return machine(name, false, map[string]string{clusterv1.ClusterNameLabel: "c"})
}

func machine(name string, isNew bool, labels map[string]string) func(*initialization.Facts) {
	m := &clusterv1.Machine{Name: name, Labels: labels}
	if !isNew {
		m.Spec.Bootstrap.DataSecretName = new(name)
	}
	return func(f *initialization.Facts) { f.Machines.Insert(m) }
}

// late sets the Node reference of a Machine that is being deleted.
func late(name string) func(*initialization.Facts) {
	return func(f *initialization.Facts) {
		f.Machines[name].DeletionTimestamp = new(metav1.Now())
		f.Machines[name].Status.NodeRef = clusterv1.MachineNodeReference{Name: name}
	}
}

func TestOf(t *testing.T) {
	type changes = []func(*initialization.Facts)
	status := func(f *initialization.Facts) {
		f.ControlPlane.Status.Initialization.ControlPlaneInitialized = new(true)
	}
	clusterStatus := func(f *initialization.Facts) { f.Cluster.Status.Initialization.ControlPlaneInitialized = new(true) }
	for name, tc := range map[string]struct {
		facts   changes
		phase   initialization.Phase
		machine string
	}{
		"a new cluster":                    {nil, initialization.NotStarted, ""},
		"its first server has no data yet": {changes{server("m0", true)}, initialization.NotStarted, ""},
		"the first server has the order":   {changes{recorded(`{"machine":"m0"}`), server("m0", true)}, initialization.Starting, "m0"},
		"the first server boots":           {changes{recorded(`{"machine":"m0"}`), server("m0", false)}, initialization.Starting, "m0"},
		"and is being given up":            {changes{recorded(`{"machine":"m0","abandoned":true}`), server("m0", false)}, initialization.Starting, "m0"},
		"it answers after it was given up": {
			changes{recorded(`{"machine":"m0","abandoned":true}`), server("m0", false), late("m0")},
			initialization.Starting,
			"m0",
		},
		"it was given up and is gone":              {changes{recorded(`{"machine":"m0","abandoned":true}`)}, initialization.NotStarted, ""},
		"and another one was made":                 {changes{recorded(`{"machine":"m0","abandoned":true}`), server("m1", true)}, initialization.NotStarted, ""},
		"it is missing, maybe from a backup":       {changes{recorded(`{"machine":"m0"}`)}, initialization.Lost, ""},
		"it served":                                {changes{recorded(`{"machine":"m0","served":true}`), server("m0", false)}, initialization.Served, ""},
		"another server got data, so it served":    {changes{recorded(`{"machine":"m0"}`), server("m0", false), server("m1", false)}, initialization.Served, ""},
		"a worker got data, so it served":          {changes{recorded(`{"machine":"m0"}`), server("m0", false), worker("w0")}, initialization.Served, ""},
		"the status says that it served":           {changes{status, server("m0", false)}, initialization.Served, ""},
		"the Cluster's status says so":             {changes{clusterStatus, server("m0", false)}, initialization.Served, ""},
		"restored without the control plane's own": {changes{server("m0", false)}, initialization.Served, ""},
		"it served, and the Machines are missing":  {changes{recorded(`{"machine":"m0","served":true}`)}, initialization.Lost, ""},
		"only workers were restored yet":           {changes{worker("w0")}, initialization.Lost, ""},
		"nobody can read the record":               {changes{recorded("?")}, initialization.Lost, ""},
		"a server answers, and nothing is known":   {changes{answers}, initialization.Lost, ""},
		"lost, and the user says so":               {changes{recorded(`{"served":true}`), allowed}, initialization.NotStarted, ""},
		"and the new first server was made":        {changes{recorded(`{"served":true}`), allowed, server("m1", true)}, initialization.NotStarted, ""},
		"the user says so, but a server answers":   {changes{recorded(`{"served":true}`), allowed, answers}, initialization.Lost, ""},
		"the user says so, but there are servers":  {changes{recorded(`{"served":true}`), allowed, server("m0", false)}, initialization.Served, ""},
		"a snapshot is to be restored":             {changes{restore}, initialization.Lost, ""},
		"and the user allows an empty cluster":     {changes{restore, allowed}, initialization.Lost, ""},
		"the restored server boots":                {changes{recorded(restoring), server("m0", false), server("m1", false)}, initialization.Restoring, "m1"},
		"and serves": {
			changes{recorded(`{"machine":"m1","served":true,"restore":{}}`), server("m1", false)},
			initialization.Served,
			"",
		},
		"the restore was refused": {
			changes{recorded(`{"served":true,"restore":{"result":"Refused"}}`), server("m0", false)},
			initialization.Served,
			"",
		},
	} {
		t.Run(name, func(t *testing.T) {
			state := initialization.Of(facts(tc.facts...))
			require.Equal(t, tc.phase, state.Phase, state.Reason)
			require.Equal(t, tc.machine, state.Machine)
			if tc.phase != initialization.NotStarted {
				require.NotEmpty(t, state.Reason)
			}
		})
	}
}

// The reason becomes part of a condition, so it must be stable to avoid status writes.
func TestOf_GivesTheSameReasonEachTime(t *testing.T) {
	first := initialization.Of(facts(worker("w0"), worker("w1"), worker("w2"))).Reason
	for range 20 {
		require.Equal(t, first, initialization.Of(facts(worker("w0"), worker("w1"), worker("w2"))).Reason)
	}
}

func TestRestore_SettlesEarlierRequests(t *testing.T) {
	decided := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	at := func(minutes int) metav1.Time {
		return metav1.NewTime(decided.Add(time.Duration(minutes) * time.Minute))
	}
	for name, tc := range map[string]struct {
		requested, other metav1.Time
		want             bool
	}{
		"the same":                                       {at(-5), at(-5), true},
		"an older one":                                   {at(-5), at(-9), true},
		"a newer one":                                    {at(-5), at(1), false},
		"a newer one, by a clock that is behind":         {at(-5), at(-1), false},
		"the same, of the future":                        {at(600), at(600), true},
		"the present time after one of the future":       {at(600), at(1), false},
		"an older one than the decision, after a future": {at(600), at(-1), true},
	} {
		t.Run(name, func(t *testing.T) {
			last := initialization.Restore{RequestedAt: tc.requested, DecidedAt: metav1.NewTime(decided)}
			require.Equal(t, tc.want, last.Settles(tc.other))
		})
	}
}

// The operator can stop after it marks the first server as abandoned but before it deletes the Machine, and the server then
// starts.
func TestRecord_GaveUpIsFalseOnceTheServerResponded(t *testing.T) {
	abandoned := initialization.Record{Machine: "m1", Abandoned: true}
	require.True(t, abandoned.GaveUp(nil))
	abandoned.Served = true
	require.False(t, abandoned.GaveUp(nil))
}
