package bootdata

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/envtest/computer"
)

func TestScript_OneScriptEndsAsUnderClusterAPIK3s(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		pre, post    []string
		failPolicy   bool
		bootstrapped bool
	}{
		"set -e stops it before K3s": {pre: []string{"set -eu", "false", "touch /root/reached"}},
		"exit after K3s":             {pre: []string{"set -eu"}, post: []string{"exit 3", "touch /root/reached"}, bootstrapped: true},
		"commandFailurePolicy Fail":  {pre: []string{"f() { false; }", "f", "touch /root/reached"}, failPolicy: true},
	} {
		t.Run(name, func(t *testing.T) {
			c, m := computer.New(t), testMachine(Worker)
			m.ClusterAPIK3s, m.IgnoreFailures, m.PreCommands, m.PostCommands = true, !tc.failPolicy, tc.pre, tc.post
			log, err := bootstrap(t, c, m)
			assert.Equal(t, tc.bootstrapped, err == nil, log)
			assert.Equal(t, tc.bootstrapped, c.Exists(computer.Sentinel), log)
			assert.NotContains(t, log, "not found")
			assert.False(t, c.Exists("/root/reached"))
		})
	}
}

func TestScript_OneScriptDoesNotRepeatPostCommandsAfterAReboot(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(Worker)
	m.ClusterAPIK3s, m.IgnoreFailures, m.PostCommands = true, true, []string{"echo post >>/root/order", "kill -9 $$"}
	log, err := bootstrap(t, c, m)
	require.Error(t, err, log)
	log, err = c.Run(planOf(t, m).Command...)
	require.NoError(t, err, log)
	assert.Equal(t, "post\n", c.Read("/root/order"))
}
