package bootdata

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/envtest/computer"
)

const (
	kubeletCertificate = dataDir + "/agent/client-kubelet.crt"
	kubeletKubeconfig  = dataDir + "/agent/kubelet.kubeconfig"

	// agentAttempt follows get in K3s' pkg/agent/config/config.go. It writes the CA, and then fails if it has a certificate but no
	// Node. Otherwise it renews the certificate, and the kubelet registers.
	agentAttempt = `touch ` + dataDir + `/agent/server-ca.crt
[ ! -e ` + kubeletCertificate + ` ] || [ -e /root/node ] || exit 0
echo renewed | tee ` + kubeletCertificate + ` ` + kubeletKubeconfig + ` >/root/node`

	ownToken = "abcdef.0123456789abcdef"

	// agentKubectl responds as "k3s kubectl" does to the kubelet's certificate, and to the token unless /root/revoked exists.
	// /root/response replaces the response for the Node.
	agentKubectl = `case $* in *` + ownToken + `*) touch /root/leaked ;; esac
if grep -qs token: "$3"; then
	grep -qF "'https://cp:6443'" "$3" && grep -qF "'` + ownToken + `'" "$3" && [ ! -e /root/revoked ] && printf system:bootstrap:abcdef
	exit
fi
[ -e ` + kubeletCertificate + ` ] && [ -s "$3" ] || exit 1
case $* in
*" auth whoami "*) printf system:node:node-1 ;;
*" get --raw /readyz") echo ok ;;
*" get --raw /api/v1/nodes/node-1"*)
	[ ! -e /root/response ] || { cat /root/response >&2; exit 1; }
	[ -e /root/node ] || { echo 'Error from server (NotFound): nodes "node-1" not found' >&2; exit 1; } ;;
*) exit 2 ;;
esac`
)

// interruptedWorker returns a worker with a per-machine token whose agent received a certificate, and stopped before it registered.
func interruptedWorker(t *testing.T) (*computer.Computer, Machine) {
	t.Helper()
	c, m := computer.New(t), testMachine(Worker)
	m.PerMachineToken = true
	m.Config["token"] = "K10" + strings.Repeat("0", 64) + "::" + ownToken
	c.Command("attempt", agentAttempt)
	c.Command("k3s", agentKubectl)
	for i, file := range []string{dataDir + "/agent/server-ca.crt", kubeletCertificate, kubeletKubeconfig} {
		c.Write(file, "first\n", 0o600)
		require.NoError(t, os.Chtimes(c.Path(file), time.Time{}, time.Now().Add(time.Duration(i-60)*time.Second)))
	}
	return c, m
}

// runUnlock runs the service as systemd does, for one check more than there are steps. The steps run between the checks.
func runUnlock(t *testing.T, c *computer.Computer, steps ...string) {
	t.Helper()
	c.Write("/root/steps", strings.Join(append(steps, "rm "+unlockScriptPath), "\n")+"\n", 0o600)
	c.Command("sleep", `echo "$1" >>/root/delays; sed -n "$(wc -l </root/delays)p" /root/steps | sh`)
	_, wanted, _ := strings.Cut(c.Read(unlockDropInPath), "Wants=")
	_, command, _ := strings.Cut(c.Read("/etc/systemd/system/"+strings.TrimSpace(wanted)), "ExecStart=")
	log, err := c.Run(strings.Fields(command)...)
	require.NoError(t, err, log)
	require.NotContains(t, log, ownToken)
	require.False(t, c.Exists("/root/leaked"), "the token was an argument")
	require.False(t, c.Exists(dataDir+"/agent/unlock.kubeconfig"))
}

// The bootstrap script does not run here, because after a reboot cloud-init waits for K3s.
func TestUnlock_RemovesOnlyACertificateWithoutANode(t *testing.T) {
	t.Parallel()
	const rejected = "touch " + dataDir + "/agent/server-ca.crt"
	for name, tc := range map[string]struct {
		// agent runs between the checks.
		agent, response, want string
	}{
		"no Node":                   {agent: "attempt", want: "renewed\n"},
		"no kubeconfig":             {agent: "[ -e /root/node ] || rm -f " + kubeletKubeconfig + "; attempt", want: "renewed\n"},
		"kubelet about to register": {agent: "true", want: "first\n"},
		"registered Node":           {agent: "touch /root/node; " + rejected, want: "first\n"},
		"server not ready":          {agent: rejected, response: "Error from server (ServiceUnavailable): apiserver not ready", want: "first\n"},
		"unknown route":             {agent: rejected, response: "Error from server (NotFound): the server could not find the requested resource", want: "first\n"},
		"revoked token":             {agent: "touch /root/revoked; attempt", want: "first\n"},
		"joined, empty kubeconfig":  {agent: "touch /root/node /root/revoked; : >" + kubeletKubeconfig + "; " + rejected, want: "first\n"},
	} {
		t.Run(name, func(t *testing.T) {
			c, m := interruptedWorker(t)
			write(t, c, m)
			if tc.response != "" {
				c.Write("/root/response", tc.response, 0o600)
			}
			runUnlock(t, c, tc.agent, tc.agent, tc.agent)
			require.Equal(t, tc.want, c.Read(kubeletCertificate))
			require.False(t, c.Exists("/root/systemctl"), "K3s was restarted")
		})
	}
}

func TestUnlock_RejoinsAfterARestoreOnceTheTokenIsReopened(t *testing.T) {
	t.Parallel()
	c, m := interruptedWorker(t)
	c.Write("/root/node", "", 0o600)
	c.Write("/root/revoked", "", 0o600)
	log, err := bootstrap(t, c, m)
	require.NoError(t, err, log)

	const untouched = "grep -q restart /root/systemctl || cp " + kubeletCertificate + " /root/kept; "
	runUnlock(t, c, "rm /root/node", "true", untouched+"rm /root/revoked", "attempt", "attempt", "touch /root/revoked")

	require.Equal(t, "first\n", c.Read("/root/kept"), "while the token was revoked")
	require.Equal(t, "renewed\n", c.Read("/root/node"))
	require.Equal(t, 1, strings.Count(c.Read("/root/systemctl"), "restart --no-block k3s-agent"))
	require.Equal(t, []string{"60", "60", "60", "3", "3", "60", "60"}, strings.Fields(c.Read("/root/delays")))
}

func TestUnlock_RenewsAnOldCertificateWithoutSystemd(t *testing.T) {
	t.Parallel()
	c, m := interruptedWorker(t)
	c.Write("/root/node", "", 0o600)
	write(t, c, m)
	c.Hide("systemctl")
	c.Command("rc-service", `echo "$*" >>/root/restarts; attempt`)
	const age = "test ! -e /root/restarts && touch -d '311 days ago' " + dataDir + "/agent/server-ca.crt " + kubeletCertificate
	runUnlock(t, c, age, "true", "true")
	require.Equal(t, "k3s-agent restart\n", c.Read("/root/restarts"))
	require.Equal(t, "renewed\n", c.Read(kubeletCertificate))
}

func TestScript_InstallsTheUnlockServiceWithOpenRC(t *testing.T) {
	t.Parallel()
	c, m := interruptedWorker(t)
	c.Hide("systemctl")
	c.Write("/etc/init.d/k3s-agent", "", 0o755)
	c.Command("rc-update", `echo "$*" >/root/enabled`)
	c.Command("rc-service", `[ "$*" != "capk3s-unlock start" ] || { . /etc/init.d/$1 && test -x /etc/init.d/$1 && { $command $command_args & }; }`)
	c.Command("sleep", "exec flock /root attempt")
	// The script ends when it is removed.
	m.PostCommands = []string{"test -e /root/node && rm " + unlockScriptPath}
	// A worker that is locked out waits forever.
	write(t, c, m)
	log, err := c.Run(append([]string{"timeout", "60"}, planOf(t, m).Command...)...)
	require.NoError(t, err, log)
	require.Contains(t, log, "Removing "+kubeletCertificate)
	require.Equal(t, "add capk3s-unlock default\n", c.Read("/root/enabled"))
}

// The API server accepts the certificate of a Node that does not exist, so /readyz does not show that a worker has joined.
func TestScript_WaitsForTheNodeOfAWorkerThatLogsToAFile(t *testing.T) {
	t.Parallel()
	c, m := interruptedWorker(t)
	m.Config["log"] = "/var/log/k3s.log"
	c.Command("sleep", "touch /root/node")
	m.PostCommands = []string{"test -e /root/node"}
	log, err := bootstrap(t, c, m)
	require.NoError(t, err, log)
}

func TestPlan_UnlocksOnlyWorkersWithAPerMachineToken(t *testing.T) {
	for _, own := range []bool{false, true} {
		for _, role := range []Role{JoiningServer, Worker} {
			m := testMachine(role)
			m.PerMachineToken = own
			require.Equal(t, own && role == Worker, fileAt(planOf(t, m), unlockScriptPath) != nil, "%s, own token: %t", role, own)
		}
	}
}
