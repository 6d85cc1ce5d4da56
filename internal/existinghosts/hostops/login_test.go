package hostops

import (
	"net/netip"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestReadLoginAddresses_ReturnsTheHostsEndAndItsDefaultSource(t *testing.T) {
	t.Parallel()
	s := newSandbox(t)
	s.Mounts = append(s.Mounts, "--setenv", "SSH_CONNECTION", "127.0.0.2 50000 127.0.0.1 2222")
	s.Tool("ip", "echo 203.0.113.1 via 192.0.2.1 dev eth0 src 192.0.2.11 uid 0")
	found, refused := ReadLoginAddresses(s)
	require.Nil(t, refused)
	assert.Equal(t, LoginAddresses{netip.MustParseAddr("127.0.0.1"), "2222", netip.MustParseAddr("192.0.2.11")}, found)
}

func TestCheckSudo_ReturnsTheOutputOrTheInstallCommand(t *testing.T) {
	t.Parallel()
	s := newSandbox(t)
	s.Tool("sudo", "echo sudo: a password is required >&2; exit 1")
	assert.Equal(t, Sudo{Output: "sudo: a password is required"}, CheckSudo(s))

	s.Remove("/test/bin/sudo")
	s.Tool("apt-get", "")
	s.Tool("sh", `PATH=/test/bin exec /bin/sh "$@"`)
	assert.Equal(t, Sudo{IsMissing: true, InstallCommand: "apt-get install -y sudo"}, CheckSudo(s))
}
