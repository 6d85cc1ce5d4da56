package preflight

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
)

func TestDiagnose_AdvisesARecoveryOnlyForLostServers(t *testing.T) {
	t.Parallel()
	for want, cases := range map[Fault][][]serverState{
		networkFault:    {{reachesEndpoint}, {stopped, ready, reachesEndpoint}},
		missingEndpoint: {{ready, ready, unreachable}},
		StoppedK3s:      {{stopped}, {running, stopped, withoutData}, {stopped, unreachable, unreachable}},
		LostQuorum:      {{running}, {running, unreachable, unreachable}, {running, withoutData, withoutData}},
		serversAway:     {{unreachable}, {withoutData, withoutData, unreachable}, {reinstalled, unreachable}},
		unmountedDisk:   {{unmounted}, {unmounted, running, stopped}, {unmounted, withoutData, unreachable}, {unmounted, reinstalled}},
		survivingDisk:   {{reinstalled}, {withoutData, reinstalled}},
		LostServers:     {{withoutData}, {withoutData, withoutData, withoutData}},
	} {
		for _, states := range cases {
			s := survey{cluster: "lab", servers: map[serverState][]string{}}
			for _, state := range states {
				s.servers[state] = append(s.servers[state], "pi")
				if obstacle := obstacleOn("pi", state, hostops.DataDirectory{}); obstacle != "" {
					s.obstacles = append(s.obstacles, obstacle)
				}
			}
			found := s.diagnose()
			assert.Equal(t, want, found.Fault, states)
			assert.Equal(t, want == LostServers || want == survivingDisk, strings.Contains(found.Advice, "--snapshot"), found.Advice)
			assert.Equal(t, want == LostServers, strings.Contains(found.Advice, "The servers are lost"), found.Advice)
			assert.NotEmpty(t, found.Advice)
			assert.NotContains(t, found.Advice, "k3s down")
		}
	}
}

func TestDiagnose_NamesAnObstacleInsteadOfTheQuorum(t *testing.T) {
	t.Parallel()
	now := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	future := hostops.DataDirectory{Now: now, ValidFrom: now.AddDate(1, 0, 0)}
	for _, tc := range []struct {
		state serverState
		data  hostops.DataDirectory
		want  string
	}{
		{running, future, "certificates on pi are not yet valid: they begin at 2028-01-01"},
		{stopped, future, "not yet valid"},
		{ready, future, "not yet valid"},
		{reachesEndpoint, future, "The cluster works"},
		{withoutData, future, "The servers are lost"},
		{running, hostops.DataDirectory{Now: now, ValidFrom: now}, "etcd has no quorum"},
		{running, hostops.DataDirectory{IsFull: true}, "is full on pi"},
		{ready, hostops.DataDirectory{IsFull: true}, "nothing serves the endpoint"},
	} {
		s := survey{cluster: "lab", servers: map[serverState][]string{tc.state: {"pi"}}}
		if obstacle := obstacleOn("pi", tc.state, tc.data); obstacle != "" {
			s.obstacles = []string{obstacle}
		}
		advice := s.diagnose().Advice
		assert.Contains(t, advice, tc.want)
		assert.Equal(t, strings.Contains(tc.want, "quorum"), strings.Contains(advice, "reset etcd"), advice)
	}
}
