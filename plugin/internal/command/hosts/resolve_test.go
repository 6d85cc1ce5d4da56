package hosts

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/plugin/internal/openssh"
	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/sshserver"
)

func newResolver(t *testing.T) Resolver {
	programs.Skip(t, programs.Installed("ssh"))
	home := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(home, ".ssh"), 0o700))
	for name, content := range map[string]string{
		"known_hosts": "* " + sshserver.NewKey(t).Line,
		"included":    openssh.Config(home),
		"config": `Host as-root
  User root
Host as-root pi1
  HostName 192.0.2.11
Host by-ip
  HostName 198.51.100.5
Host by-name
  HostName vm.inner
Host by-tunnel
  HostName 127.0.0.1
Host by-*
  ProxyJump jump
`,
	} {
		require.NoError(t, os.WriteFile(filepath.Join(home, ".ssh", name), []byte(content), 0o600))
	}
	return Resolver{Home: home, Warnings: io.Discard, UsesSSH: true, Destinations: map[string]string{"198.51.100.6:22": "by-name"}}
}

func TestResolve_ReportsWhatOnlyALoginCanSettle(t *testing.T) {
	r := newResolver(t)
	type result struct {
		destination, user                      string
		hasDefaultUser, usesJump, needsAddress bool
	}
	for argument, want := range map[string]result{
		"pi1":                   {destination: "pi1", hasDefaultUser: true},
		"as-root":               {destination: "as-root"},
		"admin@pi1:2222":        {destination: "pi1:2222", user: "admin"},
		"admin@by-ip":           {destination: "by-ip", user: "admin", usesJump: true},
		"admin@by-name":         {destination: "by-name", user: "admin", usesJump: true, needsAddress: true},
		"admin@by-tunnel":       {destination: "by-tunnel", user: "admin", usesJump: true, needsAddress: true},
		"vm=admin@198.51.100.6": {destination: "by-name", user: "admin", usesJump: true, needsAddress: true},
	} {
		resolved, err := r.Resolve(t.Context(), []string{argument})
		require.NoError(t, err, argument)
		h := resolved[0]
		assert.Equal(t, want, result{h.Destination, h.Spec.User, h.HasDefaultUser, h.Login.Jump != "", h.NeedsAddress}, argument)
	}
}

func TestLoginFor_FindsTheAliasOfAHostFromABackup(t *testing.T) {
	r := newResolver(t)
	for _, tc := range []struct{ name, address, host, hostName string }{
		{"vm", "198.51.100.6:22", "by-name", ""},
		{"by-ip", "198.51.100.5:22", "by-ip", ""},
		{"pi1", "192.0.2.11:22", "pi1", "192.0.2.11"},
		{"by-ip", "192.0.2.12:22", "192.0.2.12", "192.0.2.12"},
		{"unknown", "192.0.2.12:22", "192.0.2.12", "192.0.2.12"},
	} {
		login, err := r.LoginFor(t.Context(), filepath.Join(r.Home, ".ssh", "included"), tc.name, "admin", tc.address)
		require.NoError(t, err)
		assert.Equal(t, [2]string{tc.host, tc.hostName}, [2]string{login.Host, login.HostName}, tc)
	}
}

func TestResolve_QueriesHostsInParallelAndKeepsTheirOrder(t *testing.T) {
	r := newResolver(t)
	t.Chdir(t.TempDir())
	// Each block applies only if the query for the other host has started within ten seconds.
	const block = "Match host %s exec \"sh meet %s %s\"\n  User %[2]s\n"
	const meet = `touch "$1"; for _ in $(seq 100); do [ -e "$2" ] && exit; sleep 0.1; done; exit 1`
	config := fmt.Sprintf(block, "192.0.2.1", "first", "second") + fmt.Sprintf(block, "192.0.2.2", "second", "first")
	require.NoError(t, os.WriteFile("meet", []byte(meet), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(r.Home, ".ssh", "config"), []byte(config), 0o600))

	resolved, err := r.Resolve(t.Context(), []string{"192.0.2.1", "192.0.2.2"})
	require.NoError(t, err)
	assert.Equal(t, []string{"first", "second"}, []string{resolved[0].Spec.User, resolved[1].Spec.User})
}
