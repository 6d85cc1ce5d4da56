package taskhost

import (
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"
)

// NewUnused returns a host without K3s. "ip address" prints /test/addresses, "df" prints /test/disk, and "df -PT" the file system in /test/type.
func NewUnused(t *testing.T) *Host {
	t.Helper()
	h := New(t)
	h.create = func() *Host { return NewUnused(t) }
	for _, path := range []string{"/etc/rancher", "/var/lib/rancher", "/etc/systemd/system/k3s.service", "/etc/systemd/system/k3s.service.d"} {
		h.Remove(path)
	}
	h.Write("/test/bin/systemctl", "#!/bin/sh\n")
	h.Write("/test/addresses", "")
	h.Write("/test/bin/ip", "#!/bin/sh\nif [ $1 = -o ]; then cat /test/addresses; elif [ $1 = address ]; then echo \"$*\" >/test/addresses; fi")
	require.NoError(t, os.Chmod(h.Path("/test/bin/ip"), 0o755))
	h.Write("/test/bin/df", "#!/bin/sh\nif [ $1 = -PT ]; then echo /dev/sda $(cat /test/type); else cat /test/disk; fi")
	h.Write("/test/type", "ext4")
	require.NoError(t, os.Chmod(h.Path("/test/bin/df"), 0o755))
	h.Write("/test/disk", "/dev/sda 100000000 0 100000000 0% /\n")
	busybox, err := exec.LookPath("busybox")
	require.NoError(t, err)
	require.NoError(t, os.Symlink(busybox, h.Path("/test/bin/awk")))
	return h
}
