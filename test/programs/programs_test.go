package programs

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// outcome records how a test would have ended.
type outcome struct {
	testing.TB
	skipped, failed error
}

func (o *outcome) Skip(args ...any)  { o.skipped = args[0].(error) }
func (o *outcome) Fatal(args ...any) { o.failed = args[0].(error) }

func TestRequire_SkipsOnlyOutsideMakeAndCI(t *testing.T) {
	for name, tc := range map[string]struct {
		noSkip, ci string
		wantSkip   bool
	}{
		"plain go test": {wantSkip: true},
		"make":          {noSkip: "1"},
		"CI":            {ci: "true"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("CAPK3S_CACHE", t.TempDir())
			t.Setenv("KUBEBUILDER_ASSETS", "")
			t.Setenv(noSkipVariable, tc.noSkip)
			t.Setenv("CI", tc.ci)

			got := &outcome{TB: t}
			Require(got, "etcd")

			reported, other := got.failed, got.skipped
			if tc.wantSkip {
				reported, other = other, reported
			}
			require.ErrorContains(t, reported, `etcd is not in the cache: run "make test"`)
			assert.NoError(t, other)
		})
	}
}

func TestFind_PrefersKubebuilderAssetsToTheCache(t *testing.T) {
	assets, cache := t.TempDir(), t.TempDir()
	t.Setenv("KUBEBUILDER_ASSETS", assets)
	t.Setenv("CAPK3S_CACHE", cache)
	require.NoError(t, os.Mkdir(filepath.Join(cache, "bin"), 0o755))
	for _, path := range []string{filepath.Join(assets, "etcd"), filepath.Join(cache, "bin", "etcd"), filepath.Join(cache, "bin", "clusterctl")} {
		require.NoError(t, os.WriteFile(path, nil, 0o600))
	}

	assert.Equal(t, filepath.Join(assets, "etcd"), Require(t, "etcd"))
	assert.Equal(t, filepath.Join(cache, "bin", "clusterctl"), Require(t, "clusterctl"))
}

func TestMakefile_ForbidsSkips(t *testing.T) {
	cmd := exec.Command("make", "--silent", "--directory=../..", "--eval", "print: ; @echo $$"+noSkipVariable, "print")
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + t.TempDir()}
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", out)
	assert.Equal(t, "1\n", string(out))
}
