// Package systemdcases records how systemd behaves where bootstrap data, node tasks and K3s' units depend on it.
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
		"ExecStartPre sees the number of restarts, and a stop signals it",
		`printf '%s\n' 'restarts=$(systemctl show --value --property=NRestarts fallback); echo $restarts >>/tmp/restarts' '[ $restarts = 0 ] && exit' \
			'trap "echo stopped >>/tmp/restarts; kill \$!" TERM; sleep 600 & touch /tmp/waits; wait; exit 1' >/tmp/fallback.sh
		unit fallback Restart=always RestartSec=1s KillMode=process 'ExecStartPre=/bin/sh /tmp/fallback.sh' ExecStart=/bin/false
		systemctl start --no-block fallback; await test -e /tmp/waits; systemctl stop fallback; cat /tmp/restarts`,
		"0\n1\nstopped",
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
		"a service without a start limit is restarted",
		`unit endless Restart=always ExecStart=/bin/false '[Unit]' StartLimitIntervalSec=0
		restarted() { [ "$(systemctl show --value --property=NRestarts endless)" -gt 6 ]; }
		systemctl start --no-block endless; await restarted; systemctl stop endless; echo restarted`,
		"restarted",
	},
	{
		"ExecStartPost runs after the notification, and the service is activating until it ends",
		`printf '%s\n' 'use Socket; select undef, undef, undef, 0.1 until -e "/tmp/notify"; socket S, AF_UNIX, SOCK_DGRAM, 0;' \
			'send S, "READY=1", 0, pack_sockaddr_un $ENV{NOTIFY_SOCKET}; sleep' >/tmp/post.pl
		unit post Type=notify 'ExecStart=/usr/bin/perl /tmp/post.pl' 'ExecStartPost=/bin/sh -c "touch /tmp/post; until test -e /tmp/go; do sleep 0.1; done"'
		systemctl start --no-block post; await has post SubState start; result test -e /tmp/post
		touch /tmp/notify; await test -e /tmp/post; systemctl is-active post; systemctl show --value --property=SubState post
		touch /tmp/go; await systemctl is-active post; systemctl stop post`,
		"fails\nactivating\nstart-post",
	},
	{
		"ExecStartPost does not run if the service exits before it notifies",
		`unit early Type=notify ExecStart=/bin/false 'ExecStartPost=/bin/touch /tmp/early'
		result systemctl start early; result test -e /tmp/early`,
		"fails\nfails",
	},
	{
		"a failing ExecStartPost stops the service, unless it has a minus",
		`unit strict 'ExecStart=/bin/sleep 600' ExecStartPost=/bin/false; result systemctl start strict; systemctl is-active strict
		unit lenient 'ExecStart=/bin/sleep 600' ExecStartPost=-/bin/false; result systemctl start lenient; systemctl is-active lenient
		systemctl stop lenient`,
		"fails\nfailed\nok\nactive",
	},
	{
		"an unmet condition skips the start without an error",
		`unit conditional 'ExecStart=/bin/sleep 600' '[Unit]' ConditionPathExists=/tmp/condition
		result systemctl start conditional; systemctl is-active conditional
		touch /tmp/condition; systemctl start conditional; systemctl is-active conditional; systemctl stop conditional`,
		"ok\ninactive\nactive",
	},
	{
		"enable reloads the units",
		`unit changed Environment=A=1 'ExecStart=/bin/sleep 600'; systemctl start changed; echo Environment=B=2 >>changed.service
		systemctl enable --quiet changed; systemctl show --value --property=Environment changed; systemctl disable --quiet --now changed`,
		"A=1 B=2",
	},
	{
		"show prints the effective settings",
		`mkdir shown.service.d; printf '%s\n' '[Service]' ExecStart= "ExecStart=/bin/echo 'a b' --c=d \$E" >shown.service.d/z.conf; : >shown.service.d/10.conf
		unit shown Type=notify ExecStart=/bin/false EnvironmentFile=-/tmp/%N EnvironmentFile=/tmp/other
		for property in LoadState Type ExecStart EnvironmentFiles DropInPaths; do
			systemctl show --value --property=$property shown | sed 's/ ; start_time=.*/ }/'
		done
		systemctl show --value --property=LoadState missing; systemctl show-environment | grep -c ^PATH=`,
		"loaded\nnotify\n{ path=/bin/echo ; argv[]=/bin/echo a b --c=d $E ; ignore_errors=no }\n" +
			"/tmp/shown (ignore_errors=yes)\n/tmp/other (ignore_errors=no)\n" +
			"/etc/systemd/system/shown.service.d/10.conf /etc/systemd/system/shown.service.d/z.conf\nnot-found\n1",
	},
	{
		"show prints how the main process ended, until the next one starts",
		`ended() { systemctl show --property=MainPID,ExecMainCode,ExecMainStatus ends | sed 's/PID=[1-9].*/PID=set/' | sort | xargs; }
		unit ends 'ExecStart=/bin/sh /tmp/ends.sh'
		for script in 'exit 7' 'kill -KILL $$'; do
			echo "$script" >/tmp/ends.sh; systemctl start ends; await has ends ActiveState failed; ended
		done
		echo 'exec sleep 600' >/tmp/ends.sh; systemctl start ends; ended; systemctl stop ends`,
		"ExecMainCode=1 ExecMainStatus=7 MainPID=0\nExecMainCode=2 ExecMainStatus=9 MainPID=0\nExecMainCode=0 ExecMainStatus=0 MainPID=set",
	},
	{
		"show prints the start time of the main process, and the commands of ExecStartPre",
		`unit timed "ExecStartPre=/bin/sh -c '! ls /tmp/timed.* 2>/dev/null'" 'ExecStart=/bin/sleep 600'
		systemctl show --value --property=ExecStartPre timed | sed 's/ ; start_time=.*/ }/'
		before=$(date +%s); systemctl start timed; started=$(TZ=UTC systemctl show --value --property=ExecMainStartTimestamp timed)
		echo "$started" | sed 's/^[A-Z][a-z][a-z] /Day /; s/[0-9]/0/g'; result test "$(date -d "$started" +%s)" -ge "$before"
		systemctl stop timed`,
		"{ path=/bin/sh ; argv[]=/bin/sh -c ! ls /tmp/timed.* 2>/dev/null ; ignore_errors=no }\nDay 0000-00-00 00:00:00 UTC\nok",
	},
	{
		"stop cancels a pending restart, and start resets the number of restarts",
		`unit pending Restart=always RestartSec=1s 'ExecStart=/bin/sh -c "test -e /tmp/pending && exec sleep 600"'
		restarted() { [ "$(systemctl show --value --property=NRestarts pending)" -gt 0 ] && has pending SubState auto-restart; }
		systemctl start --no-block pending; await restarted; result systemctl stop pending; result has pending ActiveState activating
		touch /tmp/pending; systemctl start pending; systemctl show --value --property=NRestarts pending; systemctl stop pending`,
		"ok\nfails\n0",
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
