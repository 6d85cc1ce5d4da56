package existinghost

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/test/releases"
)

var captureRelease = flag.String("capture", "", "The release whose existing host in test/releases/testdata is replaced, for example v0.7.0.")

// releasedHost returns the host of the fixtures before its bootstrap, and the Machine that claims it.
func releasedHost(t *testing.T) (host, bootdata.Machine) {
	t.Helper()
	h, m := newHost(t), machine("released")
	h.Write("/etc/hosts", "own\n")
	m.Files = []bootdata.File{{Path: "/etc/hosts", Content: []byte("appended\n"), Append: true}}
	return h, m
}

// TestCaptureFixtures is a step of "make release-fixtures".
func TestCaptureFixtures(t *testing.T) {
	release, found := releases.Get(*captureRelease)
	if !found || !release.HasExistingHosts() {
		t.Skip(`"make release-fixtures" runs it for a release with existing hosts`)
	}
	changed, err := exec.CommandContext(t.Context(), "git", "diff", "--name-only", release.Commit, "--", ":/bootstrap", ":/!*_test.go").Output()
	require.NoError(t, err)
	require.Empty(t, string(changed), "the checkout must render the bootstrap data of the release")

	h, m := releasedHost(t)
	require.Empty(t, h.provision(m))
	files := h.files()
	files["/test/bin/k3s-uninstall.sh"] = h.Read("/test/bin/k3s-uninstall.sh")
	content, err := yaml.Marshal(files)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(release.FixturesDir(), releases.HostFile), content, 0o600))
}

func TestRender_RespectsTheClaimOfEachRelease(t *testing.T) {
	t.Parallel()
	for _, release := range releases.All() {
		if !release.HasExistingHosts() {
			continue
		}
		t.Run(release.Version, func(t *testing.T) {
			fixtures, err := release.Fixtures()
			require.NoError(t, err)
			h, owner := releasedHost(t)
			unused := h.files()
			for path, content := range fixtures.Host {
				h.Write(path, content)
			}
			claimed := h.files()

			require.Empty(t, h.provision(owner))
			assert.Equal(t, claimed, h.files(), "the owner's bootstrap is already complete")
			assert.Contains(t, h.provision(machine("next")), "it has the data of Machine default/m (released)")
			assert.Contains(t, h.cleanUp(""), "nothing was removed")

			require.Empty(t, h.cleanUp("--force"))
			assert.Equal(t, unused, h.files())
			assert.Empty(t, h.provision(machine("next")))
		})
	}
}
