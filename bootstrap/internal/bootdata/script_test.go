package bootdata

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/envtest/computer"
)

// Every failure must leave no sentinel file, a non-zero exit status, and a log line with the cause.
func TestScript_FailureIsVisible(t *testing.T) {
	t.Parallel()
	tests := map[string]struct {
		prepare func(*computer.Computer, *Machine)
		want    string
		tries   int
	}{
		"network": {
			func(c *computer.Computer, _ *Machine) { c.Command("curl", "echo try >>/root/tries; exit 6") },
			"FAILED: K3s v1.36.3+k3s1 could not be installed in 10 attempts", 10,
		},
		"empty install script": {
			func(c *computer.Computer, _ *Machine) { c.Command("curl", "echo try >>/root/tries") },
			"FAILED: K3s v1.36.3+k3s1 could not be installed in 10 attempts", 10,
		},
		"no such version": {
			func(c *computer.Computer, _ *Machine) { c.Command("curl", "echo try >>/root/tries; echo exit 1") },
			"FAILED: K3s v1.36.3+k3s1 could not be installed in 10 attempts", 10,
		},
		"unit can't be started": {
			func(c *computer.Computer, _ *Machine) { c.Command("systemctl", `test "$1" != start`) },
			"FAILED: k3s could not be started", 0,
		},
		"K3s never comes up": {
			func(c *computer.Computer, _ *Machine) { c.Command("systemctl", `test "$1" != is-active`) },
			"the log of k3s\nk3s-bootstrap: FAILED: k3s is not ready after 15 minutes", 0,
		},
		"command before": {
			func(_ *computer.Computer, m *Machine) {
				m.PreCommands = []string{"true", "(exit 7)", "touch /root/reached"}
			},
			"FAILED: preK3sCommands/001 ended with status 7", 0,
		},
		"command after": {
			func(_ *computer.Computer, m *Machine) { m.PostCommands = []string{"false", "touch /root/reached"} },
			"FAILED: postK3sCommands/000 ended with status 1", 0,
		},
		"owner that nobody is": {
			func(_ *computer.Computer, m *Machine) {
				m.Files = []File{{Path: "/root/f", Owner: "nobody-of-that-name"}}
				m.PreCommands = []string{"touch /root/reached"}
			},
			"FAILED: cannot change the owner of /root/f to nobody-of-that-name", 0,
		},
		"setting with instance data that the machine lacks": {
			func(_ *computer.Computer, m *Machine) {
				m.Config["node-name"] = "a-CI_MISSING_JINJA_VAR/local_ipv9"
				m.PreCommands = []string{"touch /root/reached"}
			},
			"FAILED: /etc/rancher/k3s/config.yaml has an expression over instance data that this machine doesn't have: CI_MISSING_JINJA_VAR/local_ipv9", 0,
		},
		"command with instance data that the machine lacks": {
			func(_ *computer.Computer, m *Machine) {
				m.PreCommands = []string{"touch /root/reached"}
				m.PostCommands = []string{"hostnamectl set-hostname CI_MISSING_JINJA_VAR/hostname2"}
			},
			"FAILED: /etc/cluster-api/k3s/postK3sCommands/000 has an expression over instance data that this machine doesn't have", 0,
		},
		"command in a shared shell": {
			func(_ *computer.Computer, m *Machine) {
				m.SharedShell, m.PreCommands = true, []string{"true", "(exit 7)", "touch /root/reached"}
			},
			"FAILED: preK3sCommands/001 ended with status 7", 0,
		},
		"command that exits a shared shell": {
			func(_ *computer.Computer, m *Machine) { m.SharedShell, m.PreCommands = true, []string{"exit 0"} },
			"FAILED: ended early, with status 0", 0,
		},
		"command that exits": {
			func(_ *computer.Computer, m *Machine) { m.PreCommands = []string{"exit 0"} },
			"FAILED: ended early, with status 0", 0,
		},
		"command that exits, with a trap of its own": {
			func(_ *computer.Computer, m *Machine) { m.PreCommands = []string{"trap : EXIT; exit 0"} },
			"FAILED: ended early, with status 0", 0,
		},
		"step of a command that has set -e": {
			func(_ *computer.Computer, m *Machine) { m.PreCommands = []string{"set -e\nfalse\ntouch /root/reached"} },
			"FAILED: preK3sCommands/000 ended with status 1", 0,
		},
		"command that isn't shell": {
			func(_ *computer.Computer, m *Machine) { m.PreCommands = []string{"if ("} },
			"FAILED:", 0,
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			c, m := computer.New(t), testMachine(JoiningServer)
			tt.prepare(c, &m)
			log, err := bootstrap(t, c, m)
			require.Error(t, err)
			require.Contains(t, log, tt.want)
			require.False(t, c.Exists(computer.Sentinel))
			require.False(t, c.Exists("/root/reached"), "later commands don't run")
			if tt.tries > 0 {
				require.Equal(t, tt.tries, strings.Count(c.Read("/root/tries"), "\n"))
			}
		})
	}
}

func TestScript_WritesOnlyTheFailedStepToTheConsole(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(Worker)
	m.PreCommands = []string{"touch /root/console; ln -s /root/console /dev/console", "echo hunter2; (exit 7)"}
	_, err := bootstrap(t, c, m)
	require.Error(t, err)
	require.Equal(t, "k3s-bootstrap: FAILED: preK3sCommands/001 ended with status 7\n", c.Read("/root/console"))
}

func TestScript_GoesOnAfterAFailureThatIsIgnored(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(Worker)
	m.IgnoreFailures = true
	m.PreCommands = []string{"WORD=set; false", `echo "$WORD" >/root/before`}
	m.PostCommands = []string{"missing-program", "echo after >/root/after"}
	log, err := bootstrap(t, c, m)
	require.NoError(t, err, log)
	require.Contains(t, log, "preK3sCommands/000 ended with status 1, which is ignored")
	require.Contains(t, log, "postK3sCommands/000 ended with status 127, which is ignored")
	require.Equal(t, "set\n", c.Read("/root/before"))
	require.Equal(t, "after\n", c.Read("/root/after"))
	require.Equal(t, "success\n", c.Read(computer.Sentinel))
}

func TestScript_SettingsOfACommandEndWithIt(t *testing.T) {
	t.Parallel()
	for _, command := range []string{
		"set -f", "set -eu", "set -C", "IFS=,", "set -a; IFS=,", "set -- a b", "umask 777", "trap 'exit 0' EXIT",
		"mkdir() { false; }", "alias mkdir=false", "readonly boot_try=10", "cd $(mktemp -d) && rmdir $PWD",
	} {
		t.Run(command, func(t *testing.T) {
			c, m := computer.New(t), testMachine(Worker)
			m.PreCommands, m.PostCommands = []string{command}, []string{command, "echo after >>/root/after"}
			log, err := bootstrap(t, c, m)
			require.NoError(t, err, log)
			require.Equal(t, "v1.36.3+k3s1 true agent\n", c.Read("/root/installed"))
			require.Equal(t, "after\n", c.Read("/root/after"))
			require.Equal(t, "success\n", c.Read(computer.Sentinel))
		})
	}
}

func TestScript_ExportsOfACommandLast(t *testing.T) {
	t.Parallel()
	for _, shell := range []string{"/bin/sh", "bash --posix"} {
		t.Run(shell, func(t *testing.T) {
			c, m := computer.New(t), testMachine(Worker)
			c.Command("sh", "exec "+shell+` "$@"`)
			m.PreCommands = []string{"export SECRET='\"odd\" $HOME\n\\ '; /bin/true"}
			c.Command("curl", `printf %s "$SECRET" >/root/during; stat -c %a /etc/cluster-api/k3s/exports >/root/mode; echo true`)
			m.PostCommands = []string{`printf %s "$SECRET" >/root/after`}
			log, err := bootstrap(t, c, m)
			require.NoError(t, err, log)
			for _, path := range []string{"/root/during", "/root/after"} {
				require.Equal(t, "\"odd\" $HOME\n\\ ", c.Read(path))
			}
			require.Equal(t, "600\n", c.Read("/root/mode"), "only root reads what may be a secret")
			require.False(t, c.Exists("/etc/cluster-api/k3s/exports"))
		})
	}
}

// OpenRC reports a service as running once its process starts, so the script checks readiness through the K3s API.
func TestScript_OpenRC(t *testing.T) {
	t.Parallel()
	for role, want := range map[Role]struct{ service, probe string }{
		JoiningServer: {"k3s", "/var/lib/rancher/k3s/server/cred/admin.kubeconfig get --raw /readyz"},
		Worker:        {"k3s-agent", "/var/lib/rancher/k3s/agent/kubelet.kubeconfig get --raw /api/v1/nodes/node-1"},
	} {
		t.Run(string(role), func(t *testing.T) {
			c := computer.New(t)
			c.Hide("systemctl")
			c.Command("rc-service", `echo "rc-service $*" >>/root/calls`)
			// OpenRC starts cloud-init with a short PATH.
			c.Write("/opt/bin/k3s", "#!/bin/sh\n"+`[ "$4" != auth ] || exec printf system:node:node-1
echo "k3s $*" >>/root/calls; test "$(grep -c k3s /root/calls)" -ge 4`, 0o755)
			log, err := bootstrap(t, c, testMachine(role))
			require.NoError(t, err, log)
			probe := "k3s kubectl --kubeconfig " + want.probe + "\n"
			require.Equal(t, "rc-service "+want.service+" start\n"+strings.Repeat(probe, 3), c.Read("/root/calls"))
			require.True(t, c.Exists(computer.Sentinel))
		})
	}
}

// The files that are needed after a reboot must be synced before it.
func TestScript_SurvivesAPowerLoss(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(Worker)
	c.Command("sync", `for file in /var/lib/cloud/scripts/per-boot/k3s-bootstrap /root/installed /etc/cluster-api/k3s/started; do
	test ! -e "$file" || echo "${file##*/}"
done >>/root/synced; echo >>/root/synced`)
	c.Write("/var/lib/cloud/scripts/per-boot/other", "", 0o700)
	log, err := bootstrap(t, c, m)
	require.NoError(t, err, log)
	const script, installed, started = "k3s-bootstrap\n", "k3s-bootstrap\ninstalled\n", "k3s-bootstrap\ninstalled\nstarted\n"
	require.Equal(t, strings.Join([]string{script, installed, started, started, installed, ""}, "\n"), c.Read("/root/synced"))
}

func TestScript_ResumesByDeletingOnlyAnEtcdThatNeverHadData(t *testing.T) {
	t.Parallel()
	const database = dataDir + "/server/db/etcd/member/snap/db"
	for name, tc := range map[string]struct {
		role                Role
		content             string
		wasReady, isDeleted bool
	}{
		"a first start without keys": {role: FirstServer, content: "\x00meta\x00", isDeleted: true},
		"a first start with keys":    {role: FirstServer, content: "\x00/bootstrap/0123\x00"},
		"a server that was ready":    {role: FirstServer, wasReady: true},
		"a joining server":           {role: JoiningServer},
	} {
		c := computer.New(t)
		c.Write(Dir+"/started", "", 0o600)
		c.Write(dataDir+"/server/db/etcd/member/wal/0.wal", "", 0o600)
		c.Write(database, tc.content, 0o600)
		if tc.wasReady {
			c.Write(joinedPath, "", 0o600)
		}
		log, err := bootstrap(t, c, testMachine(tc.role))
		require.NoError(t, err, log)
		require.Equal(t, tc.isDeleted, !c.Exists(database), name)
	}
}

func TestScript_BeginsNoSecondCluster(t *testing.T) {
	t.Parallel()
	for _, program := range []string{"curl", "wget"} {
		c, m := computer.New(t), testMachine(FirstServer)
		c.Hide("curl")
		c.Command(program, `case $* in
*https://cp:6443/ping) echo >>/root/pings; test "$(wc -l </root/pings)" -lt 3 || echo pong;;
*) echo "echo installed >/root/installed";;
esac`)
		log, err := bootstrap(t, c, m)
		require.Error(t, err)
		require.Contains(t, log, "FAILED: the cluster is already running")
		require.False(t, c.Exists("/root/installed"))

		c.Write("/root/pings", "", 0o600)
		c.Write(dataDir+"/server/db/lost+found/file", "", 0o600)
		log, err = bootstrap(t, c, m)
		require.Error(t, err, "after a reboot, before the others are up again")
		require.Contains(t, log, "FAILED: the cluster is already running")

		c.Write(dataDir+"/server/db/etcd/name", "", 0o600)
		log, err = bootstrap(t, c, m)
		require.NoError(t, err, "it is this machine that answers: "+log)
	}
}

// A request to a virtual IP that no host has fails only after three seconds.
func TestScript_ChecksTheEndpointWithConcurrentRequests(t *testing.T) {
	t.Parallel()
	c := computer.New(t)
	c.Command("curl", `case $* in
*/ping) echo >>/root/begun; timeout 20 sh -c 'until [ $(wc -l </root/begun) = 5 ]; do :; done' && echo >>/root/met;;
*) echo true;;
esac`)
	log, err := bootstrap(t, c, testMachine(FirstServer))
	require.NoError(t, err, log)
	require.Equal(t, strings.Repeat("\n", 5), c.Read("/root/met"))
}

// The endpoint may be unreachable until a firewall is corrected.
func TestScript_WaitsForAWorkerUntilItJoins(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(Worker)
	m.PostCommands = []string{"touch /root/reached"}
	c.Command("systemctl", `test "$1" != is-active || { echo >>/root/asked; test $(wc -l </root/asked) -gt 400; }`)
	log, err := bootstrap(t, c, m)
	require.NoError(t, err, log)
	require.Contains(t, log, "k3s-agent is not ready after 15 minutes")
	c.Read("/root/reached")
}

// A reboot may have started K3s, which may already be an etcd member.
func TestScript_DisablesNoK3sOfItsOwn(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(JoiningServer)
	m.PreCommands = []string{"test -e /root/second"}
	c.Command("systemctl", `echo "$*" >>/root/systemctl`)
	_, err := bootstrap(t, c, m)
	require.Error(t, err)
	c.Write("/root/second", "", 0o600)
	log, err := bootstrap(t, c, m)
	require.NoError(t, err, log)
	require.Equal(t, 1, strings.Count(c.Read("/root/systemctl"), "disable --now k3s\n"))
}

// A stalled download counts as a failed attempt.
func TestScript_BoundsEachAttempt(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		prepare func(*computer.Computer)
		limit   string
	}{
		"installation": {func(c *computer.Computer) { c.Command("curl", "echo 'while :; do :; done'") }, "900\n"},
		"download of the script with wget": {func(c *computer.Computer) {
			c.Hide("curl")
			c.Command("wget", "exec /usr/bin/sleep 1")
		}, "120\n"},
	} {
		t.Run(name, func(t *testing.T) {
			c := computer.New(t)
			c.Command("timeout", `echo "$1" >>/root/limits; shift; exec /usr/bin/timeout 0.2 "$@"`)
			c.Write("/root/limits", "", 0o600)
			tt.prepare(c)
			log, err := bootstrap(t, c, testMachine(Worker))
			require.Error(t, err)
			require.Contains(t, log, "FAILED: K3s v1.36.3+k3s1 could not be installed in 10 attempts")
			require.Equal(t, strings.Repeat(tt.limit, 10), c.Read("/root/limits"))
		})
	}
}

func TestScript_NeedsNoTimeout(t *testing.T) {
	t.Parallel()
	c := computer.New(t)
	c.Hide("timeout")
	log, err := bootstrap(t, c, testMachine(Worker))
	require.NoError(t, err, log)
	require.Equal(t, "v1.36.3+k3s1 true agent\n", c.Read("/root/installed"))
}

// bootstrap prepares the machine, and runs the plan's command.
func bootstrap(t *testing.T, c *computer.Computer, m Machine) (string, error) {
	t.Helper()
	plan := planOf(t, m)
	for _, file := range ForCloudInit(plan.Files) {
		c.Write(file.Path, string(file.Content), 0o600)
	}
	return c.Run(plan.Command...)
}
