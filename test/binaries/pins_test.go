package binaries

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Without this test, a version change would silently turn a download into a source build.
func TestPins_MatchTheVersionsInGoMod(t *testing.T) {
	var want, pinned []string
	for _, p := range projects(t) {
		for _, arch := range architectures {
			want = append(want, forArch(p.archive, arch))
		}
	}
	for line := range strings.Lines(readFile(t, "checksums.txt")) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		require.Regexp(t, `^([0-9a-f]{128}  \S+/kubernetes-|[0-9a-f]{64}  \S+/golangci-lint-)\S+\n$`, line)
		pinned = append(pinned, strings.Fields(line)[1])
	}
	assert.Equal(t, want, pinned, "run make pin-downloads")
}

func TestPinDownloads_WritesThePublishedChecksums(t *testing.T) {
	requireCurl(t)
	w := newWorkstation(t)
	header, _, _ := strings.Cut(readFile(t, "checksums.txt"), "\n")
	want := header + "\n" + readFile(t, w.pins)
	w.pin("0123  v0.1.0/golangci-lint-0.1.0-linux-amd64.tar.gz\n")

	out, err := w.runMake("pin-downloads")
	require.NoError(t, err, out)
	assert.Equal(t, want, readFile(t, w.pins))
}

func TestPinDownloads_KeepsThePinsOnFailure(t *testing.T) {
	for name, tt := range map[string]struct {
		published []byte
		message   string
	}{
		"missing file":    {nil, "was not changed: cannot download"},
		"missing archive": {[]byte(strings.Repeat("0", 64) + "  source.tar.gz\n"), "has no SHA-"},
		"short checksum":  {[]byte("0123\n"), "has no SHA-"},
	} {
		t.Run(name, func(t *testing.T) {
			forEachProject(t, func(t *testing.T, w *workstation, p project) {
				w.pin("previous\n")
				w.publish(p, forArch(p.checksums, "arm64"), tt.published)
				out, err := w.runMake("pin-downloads")
				require.Error(t, err, out)
				assert.Contains(t, out, tt.message)
				assert.Contains(t, out, "Check "+p.variable)
				assert.Equal(t, "previous\n", readFile(t, w.pins))
				files, err := os.ReadDir(filepath.Dir(w.pins))
				require.NoError(t, err)
				assert.Len(t, files, 1, "no temporary file is left")
			})
		})
	}
}
