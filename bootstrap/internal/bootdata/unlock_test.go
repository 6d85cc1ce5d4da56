package bootdata

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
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

	// agentKubectl responds as "k3s kubectl" does to the kubelet's certificate. /root/response replaces the response for the Node.
	agentKubectl = `[ -e ` + kubeletCertificate + ` ] && [ -s "$3" ] || exit 1
case $* in
*" auth whoami "*) printf system:node:node-1 ;;
*" get --raw /readyz") echo ok ;;
*" get --raw /api/v1/nodes/node-1")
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
	c.Command("attempt", agentAttempt)
	c.Command("k3s", agentKubectl)
	for i, file := range []string{dataDir + "/agent/server-ca.crt", kubeletCertificate, kubeletKubeconfig} {
		c.Write(file, "first\n", 0o600)
		require.NoError(t, os.Chtimes(c.Path(file), time.Time{}, time.Now().Add(time.Duration(i-60)*time.Second)))
	}
	return c, m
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
	} {
		t.Run(name, func(t *testing.T) {
			c, m := interruptedWorker(t)
			write(t, c, m)
			if tc.response != "" {
				c.Write("/root/response", tc.response, 0o600)
			}
			c.Command("sleep", tc.agent+"\n"+`echo >>/root/checks; [ "$(wc -l </root/checks)" -lt 4 ] || rm `+unlockScriptPath)

			_, wanted, _ := strings.Cut(c.Read(unlockDropInPath), "Wants=")
			_, command, _ := strings.Cut(c.Read("/etc/systemd/system/"+strings.TrimSpace(wanted)), "ExecStart=")
			log, err := c.Run(strings.Fields(command)...)
			require.NoError(t, err, log)
			require.Equal(t, tc.want, c.Read(kubeletCertificate))
		})
	}
}

func TestScript_UnlocksAWorkerWithOpenRC(t *testing.T) {
	t.Parallel()
	c, m := interruptedWorker(t)
	c.Hide("systemctl")
	c.Command("rc-service", "")
	c.Command("sleep", "exec flock /root attempt")
	m.PostCommands = []string{"test -e /root/node && test ! -e " + unlockScriptPath}
	// A worker that is locked out waits forever.
	write(t, c, m)
	log, err := c.Run(append([]string{"timeout", "60"}, planOf(t, m).Command...)...)
	require.NoError(t, err, log)
	require.Contains(t, log, "removed "+kubeletCertificate)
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
	for joinToken, want := range map[bootstrapv1.JoinTokenMode]bool{"": false, bootstrapv1.SharedJoinToken: false, bootstrapv1.PerMachineJoinToken: true} {
		for _, role := range []Role{JoiningServer, Worker} {
			m := testMachine(role)
			m.PerMachineToken = FromSpec(&bootstrapv1.KThreesConfigSpec{JoinToken: joinToken}).PerMachineToken
			require.Equal(t, want && role == Worker, fileAt(planOf(t, m), unlockScriptPath) != nil, "%s with %q", role, joinToken)
		}
	}
}
