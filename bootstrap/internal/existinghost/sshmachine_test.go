package existinghost

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/pkg/k3s"
)

func sshMachine() bootdata.Machine {
	m := machine("first")
	m.ExistingHost.Kind = infrav1.MachineKind
	return m
}

// bootstrap runs the data as the infrastructure provider does, for the claim "own".
func (h host) bootstrap(m bootdata.Machine, claim string) string {
	data, err := Render(&bootstrapv1.KThreesConfigSpec{}, m)
	require.NoError(h.t, err)
	h.Write(state+"/machine", claim)
	h.Write(state+"/owner", "default/m")
	h.Write("/run/cluster-api-k3s/script", "machine=own host_settings='node-name: a'\n"+string(data))
	return h.sh("sh /run/cluster-api-k3s/script")
}

func TestRender_ForAnSSHMachineNeedsItsClaimAndAnEmptyDataDirectory(t *testing.T) {
	t.Parallel()
	h, m := newHost(t), sshMachine()
	m.Config["data-dir"] = "/var/data"
	assert.Contains(t, h.bootstrap(m, "other"), "different claim")
	h.Write("/var/data/photo", "")
	assert.Contains(t, h.bootstrap(m, "own"), "/var/data/photo")
	assert.NoFileExists(t, h.Path(state+"/settings"), "the cleanup must not erase that directory")

	h.Remove("/var/data")
	require.Empty(t, h.bootstrap(m, "own"))
	assert.Contains(t, h.Read(state+"/settings"), "/var/data")
	assert.Equal(t, "node-name: a", h.Read(k3s.DropInDir+"/zz-host.yaml"))
}

func TestRender_NamesTheFailedStepButNotItsOutput(t *testing.T) {
	t.Parallel()
	m := sshMachine()
	m.PreCommands = []string{"echo 'k3s-bootstrap: FAILED: hunter2'; (exit 7)"}
	assert.Contains(t, newHost(t).bootstrap(m, "own"), ": preK3sCommands/000 ended with status 7. See")
}

func TestRender_ForAnSSHMachineRefusesASpecThatNamesTheNode(t *testing.T) {
	for _, setting := range []string{"node-name: a", "with-node-id: true", "kubelet-arg: --provider-id=a"} {
		_, err := Render(&bootstrapv1.KThreesConfigSpec{Files: []bootstrapv1.File{{Path: k3s.DropInDir + "/a.yaml", Content: setting}}}, sshMachine())
		assert.ErrorContains(t, err, "sets the Node's name", setting)
	}
}
