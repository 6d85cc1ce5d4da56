// Package systemdcases records how systemd behaves where bootstrap data and K3s' units depend on it.
//
// "make test-docker" runs the cases against a real systemd, and the tests of the sandbox run them against its service manager.
// Take the result of a new case from the real systemd.
package systemdcases

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// prelude defines the shell functions that the cases use.
const prelude = `cd /etc/systemd/system
# unit NAME LINE... writes a service.
unit() {
	name=$1; shift
	printf '%s\n' '[Install]' WantedBy=multi-user.target '[Service]' "$@" >"$name.service"
	systemctl daemon-reload
}
# result COMMAND... prints whether a command succeeds.
result() { if "$@" >/dev/null 2>&1; then echo ok; else echo fails; fi; }
# await COMMAND... waits until a command succeeds.
await() {
	for try in $(seq 300); do "$@" >/dev/null 2>&1 && return; sleep 0.1; done
	echo "timed out: $*"
}
has() { [ "$(systemctl show --value --property="$2" "$1")" = "$3" ]; }
# alive FILE succeeds if the process whose ID is in the file runs.
alive() { grep -qs '^State:.[RS]' "/proc/$(cat "$1")/status"; }
dead() { ! alive "$1"; }
`

var cases = []struct{ name, script, output string }{
	{
		"missing unit",
		`for verb in "disable --now" disable enable start stop is-active is-enabled; do echo "$verb: $(result systemctl $verb missing)"; done`,
		"disable --now: fails\ndisable: fails\nenable: fails\nstart: fails\nstop: fails\nis-active: fails\nis-enabled: fails",
	},
	{
		"enable does not start, and disable --now stops",
		`unit plain 'ExecStart=/bin/sleep 600'
		systemctl enable "$PWD/plain.service" 2>/dev/null; systemctl is-enabled plain; systemctl is-active plain
		systemctl start plain; systemctl is-active plain
		systemctl disable --now plain 2>/dev/null; systemctl is-enabled plain; systemctl is-active plain`,
		"enabled\ninactive\nactive\ndisabled\ninactive",
	},
	{
		"service is activating until it notifies",
		`unit silent Type=notify 'ExecStart=/bin/sleep 600'
		result systemctl start --no-block silent; await has silent SubState start; systemctl is-active silent
		systemctl stop silent; systemctl is-active silent`,
		"ok\nactivating\ninactive",
	},
	{
		"only the main process can notify",
		`printf '%s\n' 'logger --udp --socket "$NOTIFY_SOCKET" "$(printf "\nREADY=1")"' 'sleep 1' >/tmp/child.sh
		unit child Type=notify 'ExecStart=/bin/sh /tmp/child.sh'
		result systemctl start child; systemctl show --value --property=Result child`,
		"fails\nprotocol",
	},
	{
		"start fails with the first attempt, and the service is restarted",
		`unit retry Type=notify Restart=always RestartSec=1s 'ExecStart=/bin/sh -c "test -e /tmp/retry && exec sleep 600; touch /tmp/retry; exit 1"'
		result systemctl start retry; await has retry NRestarts 1; await has retry SubState start; systemctl is-active retry
		systemctl stop retry`,
		"fails\nactivating",
	},
	{
		"ExecStartPre of a drop-in blocks each start",
		`mkdir guarded.service.d; touch /tmp/tombstone
		printf '[Service]\nExecStartPre=/bin/sh -c "! test -e /tmp/tombstone"\n' >guarded.service.d/10.conf
		unit guarded Restart=always RestartSec=1s 'ExecStart=/bin/sh -c "touch /tmp/guarded; exec sleep 600"'
		result systemctl start guarded; result test -e /tmp/guarded
		rm /tmp/tombstone; await test -e /tmp/guarded; systemctl is-active guarded; systemctl stop guarded`,
		"fails\nfails\nactive",
	},
	{
		"quoting in a command line",
		`unit quoted Type=oneshot 'Environment=A=x' 'ExecStart=/bin/sh -c "printf %%s \"$$0|$$1|$$2|$$3\" >/tmp/quoted" "a \\ \" %% $$A" ${A} "$A" %N'
		systemctl start quoted; cat /tmp/quoted`,
		`a \ " % $A|x|x|quoted`,
	},
	{
		"escapes in a command line",
		`printf '%s\n' 'printf "%s|" "$@" >/tmp/escaped' >/tmp/print.sh
		unit escaped Type=oneshot "ExecStart=/bin/sh /tmp/print.sh 'a\\\\b' 'c\\td' \"e\\nf\" 'it'\\''s'"
		systemctl start escaped; cat /tmp/escaped`,
		"a\\b|c\td|e\nf|it's|",
	},
	{
		"environment file",
		`printf '%s\n' "A='a \"b\" \$c'" 'B="d \"e\" \$f \\"' '# C=no' 'D=g h' 'export E=no' >/tmp/env
		unit env Type=oneshot Environment=D=no EnvironmentFile=/tmp/env EnvironmentFile=-/tmp/missing 'ExecStart=/bin/sh -c "env >/tmp/env.out"'
		systemctl start env; grep -E '^([A-E]|export E|HOME)=' /tmp/env.out | sort`,
		"A=a \"b\" $c\nB=d \"e\" $f \\\nD=g h",
	},
	{
		"KillMode decides whether children survive a stop",
		`for mode in process control-group; do
			unit $mode KillMode=$mode "ExecStart=/bin/sh -c 'sleep 600 & echo \$\$! >/tmp/$mode; wait'"
			systemctl start $mode; await alive /tmp/$mode; systemctl stop $mode
		done
		await dead /tmp/control-group; result alive /tmp/process; kill "$(cat /tmp/process)"`,
		"ok",
	},
	{
		"children are stopped when the main process exits",
		`unit parent 'ExecStart=/bin/sh -c "sleep 600 & echo $$! >/tmp/orphan"'
		systemctl start parent; await test -s /tmp/orphan; await dead /tmp/orphan; await has parent ActiveState inactive; echo stopped`,
		"stopped",
	},
	{
		"a service that restarts too fast is given up",
		`unit fast Restart=always ExecStart=/bin/false
		systemctl start --no-block fast; await has fast ActiveState failed; systemctl is-active fast`,
		"failed",
	},
	{
		"journal has the last lines of a unit",
		`unit talks Type=oneshot 'ExecStart=/bin/sh -c "echo first; echo second >&2; sleep 1"'
		systemctl start talks; await sh -c 'journalctl -u talks | grep second'
		journalctl --no-pager -n 30 -u talks | grep -o 'first$\|second$'`,
		"first\nsecond",
	},
}

// Run runs each case as a subtest. shell runs a script as root on a booted machine, and returns what it prints.
func Run(t *testing.T, shell func(script string) (string, error)) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			output, err := shell(prelude + "{\n" + c.script + "\n} 2>&1; true")
			require.NoError(t, err)
			assert.Equal(t, c.output, strings.TrimSpace(output))
		})
	}
}
