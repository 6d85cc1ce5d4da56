package binaries

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// micromamba replaces the real command. It installs the binaries as conda-forge's packages do, and
// writes its last argument, the package specification, into them.
const micromamba = `#!/bin/sh
for spec; do :; done
while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin"
for binary in kube-apiserver kube-controller-manager kubectl; do echo "$spec" >"$2/bin/$binary"; done
`

func TestOldestKubernetes_UsesCondaForgeOnlyIfTheReleaseIsUnavailable(t *testing.T) {
	requireCurl(t)
	oldest := projects(t)[2]
	pinned := `^kubernetes-server==` + strings.TrimPrefix(oldest.version, "v") + `\[sha256=[0-9a-f]{64}\]\n$`
	for name, tt := range map[string]struct {
		unavailable, noMicromamba bool
		variable, want            string
	}{
		"release available":   {want: "for amd64"},
		"release unavailable": {unavailable: true, want: pinned},
		"no micromamba":       {unavailable: true, noMicromamba: true, want: compiled},
		"downloads off":       {variable: "BUILD_FROM_SOURCE=1", want: compiled},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorkstation(t)
			w.command("micromamba", micromamba)
			if tt.unavailable {
				w.publish(oldest, forArch(oldest.archive, "amd64"), nil)
			}
			if tt.noMicromamba {
				w.uninstall("micromamba")
			}
			out, err := w.install(oldest, strings.Fields(tt.variable)...)
			require.NoError(t, err, out)
			cached := w.cached()
			assert.Contains(t, cached, oldest.target)
			for _, binary := range oldest.binaries {
				assert.Regexp(t, tt.want, cached[oldest.installed(binary)])
			}
		})
	}
}

func TestAnyKubernetes_UsesCondaForgeUntilASuiteNeedsThePinnedVersion(t *testing.T) {
	requireCurl(t)
	w, pinned := newWorkstation(t), projects(t)[0]
	w.command("micromamba", micromamba)
	w.publish(pinned, forArch(pinned.archive, "amd64"), nil)
	out, err := w.runMake("any-kubernetes")
	require.NoError(t, err, out)
	assert.Regexp(t, `using Kubernetes v\S+ from conda-forge`, out)
	assert.NotContains(t, w.cached(), pinned.target)
	for _, binary := range pinned.binaries {
		assert.Regexp(t, `^kubernetes-client==\S+\[sha256=[0-9a-f]{64}\]\n$`, w.cached()[pinned.installed(binary)])
	}

	out, err = w.install(pinned)
	require.NoError(t, err, out)
	out, err = w.runMake("any-kubernetes")
	require.NoError(t, err, out)
	assert.Equal(t, "using Kubernetes "+pinned.version+"\n", out)
	assert.Equal(t, pinned.built(), w.cached())
}

func TestAnyKubernetes_PrefersTheReleaseAndBuildsWithoutMicromamba(t *testing.T) {
	requireCurl(t)
	w, pinned := newWorkstation(t), projects(t)[0]
	w.command("micromamba", micromamba)
	out, err := w.runMake("any-kubernetes")
	require.NoError(t, err, out)
	assert.Equal(t, pinned.downloaded("amd64"), w.cached())

	w = newWorkstation(t)
	w.uninstall("micromamba")
	w.publish(pinned, forArch(pinned.archive, "amd64"), nil)
	out, err = w.runMake("any-kubernetes")
	require.NoError(t, err, out)
	assert.Equal(t, pinned.built(), w.cached())
}
