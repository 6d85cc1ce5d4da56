package up

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/internal/existinghosts"
)

func TestUp_RefusesUnfitHostsBeforeAnyChange(t *testing.T) {
	t.Parallel()
	s := newSite(t, 5)
	small, readOnly := s.hosts[0], s.hosts[1]
	small.Write("/test/meminfo", "MemTotal:         900000 kB\nSwapTotal:             0 kB\n")
	small.Mounts = append(small.Mounts, "--ro-bind", small.Path("/test/meminfo"), "/proc/meminfo")
	readOnly.Write("/run/systemd/system/.keep", "")
	readOnly.Mounts = append(readOnly.Mounts, "--ro-bind", readOnly.Path("/etc/systemd/system"), "/etc/systemd/system")
	s.hosts[2].Tool("uname", "if [ $1 = -m ]; then echo armv7l; else echo pi3; fi")
	s.hosts[3].Tool("uname", "if [ $1 = -m ]; then echo armv6l; else echo pi4; fi")
	s.hosts[4].Write("/test/type", "tmpfs")
	refusal := s.refuse("--endpoint 192.0.2.10 --servers pi1 --workers pi2,pi3,pi4,pi5")
	for _, cause := range []string{
		"host pi1: it has 878 MiB of memory",
		"host pi2: the directory /etc/systemd/system is read-only",
		"host pi3: the build has no " + existinghosts.BuildArchive("arm") + " for it. Run: make up PLATFORMS=linux/arm,linux/arm64\n",
		"host pi4: K3s has no binary for its architecture armv6l",
		"Warning: host pi5: /var/lib/rancher/k3s is in memory",
	} {
		assert.Contains(t, refusal, cause)
	}
	assert.Contains(t, s.refuse("--servers pi5 --version v1.28.2+k3s1"), "the providers cannot run on K3s v1.28.2+k3s1")
}

func TestUp_RefusesAServerWithoutAReleasedImage(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	s.hosts[1].Tool("uname", "if [ $1 = -m ]; then echo armv7l; else echo pi2; fi")
	preview := func(arguments string) error {
		r := &run{systems: s.systems(), release: "v0.10.0"}
		r.build = ""
		_, err := s.execute(r.command, "--dry-run "+arguments, "", "")
		return err
	}
	assert.NoError(t, preview("--servers pi1 --workers pi2"))
	assert.ErrorContains(t, preview("--servers pi2"), "a release has no image of the providers for its architecture arm")
}
