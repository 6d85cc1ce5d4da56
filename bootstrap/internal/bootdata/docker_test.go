package bootdata

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/envtest/computer"
)

// dockerMark is the file that CheckForSentinelFile of Cluster API's docker provider tests.
const dockerMark = "/run/cluster-api/capd.bootstrap.started"

func TestScript_MarksTheStartForTheDockerProvider(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(Worker)
	m.DockerProvider = true
	m.PreCommands = []string{"test -f " + dockerMark}
	log, err := bootstrap(t, c, m)
	require.NoError(t, err, log)
	require.True(t, c.Exists(computer.Sentinel))
	require.True(t, c.Exists(dockerMark))

	unit := c.Read("/etc/systemd/system/k3s-bootstrap-started.service")
	require.Contains(t, unit, "\nConditionHost=machine\n")
	require.Regexp(t, `(?m)^ExecStart=.*>`+dockerMark, unit)
	require.Contains(t, c.Read("/root/systemctl"), "enable --quiet k3s-bootstrap-started.service\n")
}

func TestScript_WaitsForTheNodeWithTheDockerProvider(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		noKubelet, bootstrapFails bool
		foundAt, wantProbes       int
	}{
		"the Node registers late":  {foundAt: 3, wantProbes: 3},
		"the Node never registers": {foundAt: 100, wantProbes: 30},
		"no kubelet":               {noKubelet: true},
		"the bootstrap fails":      {bootstrapFails: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c, m := computer.New(t), testMachine(JoiningServer)
			m.DockerProvider = true
			if tc.bootstrapFails {
				m.PreCommands = []string{"false"}
			}
			if !tc.noKubelet {
				c.Write(kubeletKubeconfig, "", 0o600)
			}
			c.Write("/root/probes", "", 0o600)
			c.Write("/opt/bin/k3s", fmt.Sprintf("#!/bin/sh\necho \"$*\" >>/root/probes; test $(wc -l </root/probes) -ge %d", tc.foundAt), 0o755)

			log, err := bootstrap(t, c, m)
			require.Equal(t, tc.bootstrapFails, err != nil, log)
			const probe = "kubectl --kubeconfig " + kubeletKubeconfig + " --request-timeout=2s get --raw /api/v1/nodes/machine\n"
			require.Equal(t, strings.Repeat(probe, tc.wantProbes), c.Read("/root/probes"))
		})
	}
}
