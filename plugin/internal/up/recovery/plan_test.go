package recovery

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestIdentify_PrefersTheClaimToTheAddressAndTheName(t *testing.T) {
	t.Parallel()
	known := []Identity{{Name: "pi1", Address: "a", Claims: []string{"", "one"}}, {Name: "pi2", Address: "b", Claims: []string{"two"}}}
	for name, tc := range map[string]struct {
		typed []Identity
		want  []string
	}{
		"swapped names and addresses": {[]Identity{{"pi1", "a", []string{"two"}}, {"pi2", "b", []string{"one"}}}, []string{"pi2", "pi1"}},
		"a reinstalled host":          {[]Identity{{"alias", "b", []string{""}}}, []string{"pi2"}},
		"a new host":                  {[]Identity{{"pi3", "c", []string{""}}}, []string{"pi3"}},
		"a reused address":            {[]Identity{{"pi3", "a", []string{""}}, {"moved", "c", []string{"one"}}}, []string{"pi3", "pi1"}},
	} {
		names, err := Identify(tc.typed, known)
		require.NoError(t, err, name)
		assert.Equal(t, tc.want, names, name)
	}
	_, err := Identify([]Identity{{"pi1", "c", nil}, {"alias", "a", []string{"one"}}}, known)
	require.ErrorContains(t, err, "would both be named pi1")
}

func TestRotateAgain_RequestsOnlyTheRotationsThatTheSnapshotUndoes(t *testing.T) {
	t.Parallel()
	now := time.Date(2027, 1, 9, 0, 0, 0, 0, time.UTC)
	earlier, recent, future := now.AddDate(0, -1, 0), now.AddDate(0, 0, -1), now.AddDate(0, 1, 0)
	restored := Keys{Token: "old", TokensAfter: earlier}
	for name, tc := range map[string]struct{ later, want Keys }{
		"no rotation":         {restored, restored},
		"requested rotations": {Keys{"new", recent, recent}, Keys{"old", recent, recent}},
		"a removed request":   {Keys{Token: "new"}, Keys{Token: "old", TokensAfter: now}},
		"a scheduled request": {Keys{Token: "new", TokensAfter: future}, Keys{Token: "old", TokensAfter: now}},
		"only a schedule":     {Keys{"old", future, future}, Keys{"old", future, future}},
	} {
		assert.Equal(t, tc.want, RotateAgain(restored, []Keys{tc.later}, now), name)
	}
}

func TestNext_EndsTheAttemptOfAnEstablishedServerBeforeItUsesThatHost(t *testing.T) {
	t.Parallel()
	s := State{
		Hosts:    []Host{{Name: "pi1", Server: true, Claim: "established", IsOwn: true, Attempts: []string{"established"}}},
		Attempts: []Attempt{{First: "new", FirstHost: "pi1", Released: []string{"established"}}}, Established: []string{"established"},
		Waits: true, Done: Actions(0).With(Prepare).With(Upload).With(Reserve),
	}
	for _, s.Cancels = range []bool{false, true} {
		assert.Equal(t, Step{Action: EndAttempts, Hosts: []string{"pi1"}}, Next(s))
	}
}
