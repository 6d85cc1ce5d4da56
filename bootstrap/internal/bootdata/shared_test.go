package bootdata

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/envtest/computer"
)

func TestScript_SharedShellKeepsFunctionsVariablesAndOptions(t *testing.T) {
	t.Parallel()
	for _, shell := range []string{"/bin/sh", "bash --posix"} {
		t.Run(shell, func(t *testing.T) {
			c, m := computer.New(t), testMachine(Worker)
			c.Command("sh", "exec "+shell+` "$@"`)
			m.SharedShell = true
			m.PreCommands = []string{`say() { echo "$@" >>/root/said; }`, "words='a,/e*'; IFS=,; set -f", "say $words"}
			m.PostCommands = []string{"say $words", "set +f; unset IFS", "say $words /et[c]"}
			log, err := bootstrap(t, c, m)
			require.NoError(t, err, log)
			require.Equal(t, "a /e*\na /e*\na,/e* /etc\n", c.Read("/root/said"))
		})
	}
}

func TestScript_OptionsOfASharedShellDoNotBreakTheBootstrap(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"set -f", "set -eu", "set -C", "IFS=,", "set -a; IFS=,", "set -- a b"} {
		t.Run(command, func(t *testing.T) {
			c, m := computer.New(t), testMachine(Worker)
			m.SharedShell = true
			m.PreCommands, m.PostCommands = []string{command, "true"}, []string{command, "echo after >>/root/after"}
			log, err := bootstrap(t, c, m)
			require.NoError(t, err, log)
			require.Equal(t, "v1.36.3+k3s1 true agent\n", c.Read("/root/installed"))
			require.Equal(t, "after\n", c.Read("/root/after"))
			require.Equal(t, "success\n", c.Read(computer.Sentinel))
			require.False(t, c.Exists(Dir+"/postK3sCommands/000"), "the commands may hold secrets")
		})
	}
}
