package preflight

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDiagnose_AdvisesARecoveryOnlyForLostServers(t *testing.T) {
	t.Parallel()
	for want, cases := range map[Fault][][]serverState{
		networkFault:    {{reachesEndpoint}, {stopped, ready, reachesEndpoint}},
		missingEndpoint: {{ready, ready, unreachable}},
		StoppedK3s:      {{stopped}, {running, stopped, withoutData}, {stopped, unreachable, unreachable}},
		LostQuorum:      {{running}, {running, unreachable, unreachable}, {running, withoutData, withoutData}},
		serversAway:     {{unreachable}, {withoutData, withoutData, unreachable}},
		LostServers:     {{withoutData}, {withoutData, withoutData, withoutData}},
	} {
		for _, states := range cases {
			s := survey{cluster: "lab", servers: map[serverState][]string{}}
			for _, state := range states {
				s.servers[state] = append(s.servers[state], "pi")
			}
			found := s.diagnose()
			assert.Equal(t, want, found.Fault, states)
			assert.Equal(t, want == LostServers, strings.Contains(found.Advice, "--snapshot"), found.Advice)
			assert.NotContains(t, found.Advice, "k3s down")
		}
	}
}
