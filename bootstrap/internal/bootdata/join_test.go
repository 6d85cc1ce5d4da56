package bootdata

import (
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/envtest/computer"
)

func TestScript_TriesPeersAfterTheEndpoint(t *testing.T) {
	t.Parallel()
	const dropIn = "/etc/rancher/k3s/config.yaml.d/80-peer.yaml"
	c, m := computer.New(t), testMachine(JoiningServer)
	m.Peers = []netip.Addr{netip.MustParseAddr("10.0.0.7"), netip.MustParseAddr("fd00::8")}
	m.Config["https-listen-port"] = int64(7443)
	// K3s comes up only at the second peer.
	c.Command("systemctl", `test "$1" = is-active || exit 0; { cat `+dropIn+` || echo endpoint; } 2>/dev/null >>/root/tried; grep -qs fd00 `+dropIn)

	log, err := bootstrap(t, c, m)
	require.NoError(t, err, log)
	require.Equal(t, []string{"endpoint", `server: "https://10.0.0.7:7443"`, `server: "https://[fd00::8]:7443"`},
		slices.Compact(strings.Split(strings.TrimSpace(c.Read("/root/tried")), "\n")))
	require.False(t, c.Exists(dropIn), "the configuration names the endpoint again")
}

func TestPlan_OnlyAServerThatJoinsThroughTheEndpointGetsTheServerCA(t *testing.T) {
	const path = "/srv/k3s/server/tls/server-ca.crt"
	machine := func(role Role) Machine {
		m := testMachine(role)
		m.Config["data-dir"], m.ServerCA = "/srv/k3s", []byte("bundle")
		return m
	}
	require.Equal(t, "bundle", contentOf(t, planOf(t, machine(JoiningServer)), path))
	require.Nil(t, fileAt(planOf(t, machine(Worker)), path))

	external := machine(JoiningServer)
	external.Config["datastore-endpoint"] = "postgres://db"
	require.Nil(t, fileAt(planOf(t, external), path))

	supplied := machine(JoiningServer)
	supplied.Files = []File{{Path: path, Content: []byte("own")}}
	require.Equal(t, "own", contentOf(t, planOf(t, supplied), path))
}
