package bootdata

import (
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
