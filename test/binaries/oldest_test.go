package binaries

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// micromamba replaces the real command. It installs the two binaries as conda-forge's kubernetes-server does, and
// writes its last argument, the package specification, into them.
const micromamba = `#!/bin/sh
for spec; do :; done
while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin"
for binary in kube-apiserver kube-controller-manager; do echo "$spec" >"$2/bin/$binary"; done
`

func TestOldestKubernetes_UsesCondaForgeOnlyIfTheReleaseIsUnavailable(t *testing.T) {
	requireCurl(t)
	oldest := projects(t)[3]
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
