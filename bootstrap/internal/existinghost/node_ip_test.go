package existinghost

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/test/taskhost"
)

func TestRender_GivesAServerWithKubeVIPItsOwnAddress(t *testing.T) {
	t.Parallel()
	const virtualIPFirst = `PATH=$PATH:/usr/sbin:/sbin
ip link add eth0 up type veth peer eth1; ip link set eth1 up
ip address add 192.0.2.10/32 dev eth0 preferred_lft 0; ip address add 192.0.2.11/24 dev eth0; ip route add default via 192.0.2.1`
	for name, tc := range map[string]struct {
		role          bootdata.Role
		remoteMachine bool
		command, want string
	}{
		"the first server":      {role: bootdata.FirstServer, want: taskhost.OwnNodeIP},
		"a joining server":      {role: bootdata.JoiningServer, want: taskhost.OwnNodeIP},
		"a RemoteMachine":       {role: bootdata.JoiningServer, remoteMachine: true, want: taskhost.OwnNodeIP},
		"a worker":              {role: bootdata.Worker},
		"a removed kube-vip":    {role: bootdata.JoiningServer, command: "rm " + taskhost.KubeVIP},
		"node-ip from commands": {role: bootdata.JoiningServer, command: "echo 'node-ip: 192.0.2.12' >>" + taskhost.Config},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h, base := newHost(t), sshMachine()
			h.useRealNetwork()
			m := bootdata.FromSpec(&bootstrapv1.KThreesConfigSpec{
				Files: []bootstrapv1.File{{Path: taskhost.KubeVIP}}, PreK3sCommands: []string{virtualIPFirst, tc.command}, Install: base.Install,
			})
			m.Role, m.Version, m.Config, m.ExistingHost = tc.role, base.Version, base.Config, base.ExistingHost
			m.Endpoint.Host, m.Endpoint.Port = "api.example.com", 6443
			m.Files = []bootdata.File{{Path: taskhost.KubeVIP, Content: []byte(taskhost.KubeVIPPod)}}
			if tc.remoteMachine {
				m.ExistingHost.Kind = "RemoteMachine"
				require.Empty(t, h.provision(m))
			} else {
				require.Empty(t, h.bootstrap(m, "own"))
			}
			if tc.want == "" {
				assert.NoFileExists(t, h.Path(taskhost.NodeIPFile))
			} else {
				assert.Contains(t, h.Read(taskhost.NodeIPFile), tc.want)
			}
		})
	}
}
