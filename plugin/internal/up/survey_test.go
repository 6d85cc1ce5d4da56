package up

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDiagnose_AdvisesARecoveryOnlyForLostServers(t *testing.T) {
	t.Parallel()
	for want, cases := range map[fault][][]serverState{
		networkFault:    {{reachesEndpoint}, {stopped, ready, reachesEndpoint}},
		missingEndpoint: {{ready, ready, unreachable}},
		stoppedK3s:      {{stopped}, {running, stopped, withoutData}, {stopped, unreachable, unreachable}},
		lostQuorum:      {{running}, {running, unreachable, unreachable}, {running, withoutData, withoutData}},
		serversAway:     {{unreachable}, {withoutData, withoutData, unreachable}},
		lostServers:     {{withoutData}, {withoutData, withoutData, withoutData}},
	} {
		for _, states := range cases {
			s := survey{cluster: "lab", servers: map[serverState][]string{}}
			for _, state := range states {
				s.servers[state] = append(s.servers[state], "pi")
			}
			found := s.diagnose()
			assert.Equal(t, want, found.fault, states)
			assert.Equal(t, want == lostServers, strings.Contains(found.advice, "--snapshot"), found.advice)
			assert.NotContains(t, found.advice, "k3s down")
		}
	}
}
