package binaries

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// downloaded returns the whole content of the cache after a download.
func (p project) downloaded(arch string) map[string]string {
	files := map[string]string{p.target: ""}
	for _, binary := range p.binaries {
		files[p.installed(binary)] = p.released(binary, arch)
	}
	return files
}

// built returns the whole content of the cache after a source build.
func (p project) built() map[string]string {
	files := map[string]string{p.target: ""}
	for _, binary := range p.binaries {
		files[p.installed(binary)] = compiled
	}
	return files
}

// installPreviousVersion fills the cache as a checkout with an older version would.
func (w *workstation) installPreviousVersion(p project) {
	previous := p
	previous.version, previous.target = "v0.1.0", strings.ReplaceAll(p.target, p.version, "v0.1.0")
	for name, content := range previous.downloaded("amd64") {
		writeFile(w.t, filepath.Join(w.cache, name), content)
	}
	w.ageCache()
}

// ageCache makes the cache older than the checkout, as it is for a new clone.
func (w *workstation) ageCache() {
	for name := range w.cached() {
		require.NoError(w.t, os.Chtimes(filepath.Join(w.cache, name), time.Unix(1, 0), time.Unix(1, 0)))
	}
}

func forEachProject(t *testing.T, test func(*testing.T, *workstation, project)) {
	t.Helper()
	requireCurl(t)
	for _, p := range projects(t) {
		t.Run(p.name, func(t *testing.T) { test(t, newWorkstation(t), p) })
	}
}

func requireCurl(t *testing.T) {
	t.Helper()
	_, err := exec.LookPath("curl")
	require.NoError(t, err, "run make deps")
}

func TestDownload_InstallsTheReleaseForThePlatform(t *testing.T) {
	for arch, uname := range map[string]string{"amd64": "Linux x86_64", "arm64": "Linux aarch64"} {
		t.Run(arch, func(t *testing.T) {
			forEachProject(t, func(t *testing.T, w *workstation, p project) {
				w.platform(uname)
				out, err := w.install(p)
				require.NoError(t, err, out)
				assert.Equal(t, "downloading "+p.name+" "+p.version+"\n", out)
				assert.Equal(t, p.downloaded(arch), w.cached())
				for _, binary := range p.binaries {
					assert.NoError(t, exec.Command(filepath.Join(w.cache, p.installed(binary))).Run())
				}
			})
		})
	}
}

func TestDownload_ReplacesThePreviousVersionByRename(t *testing.T) {
	forEachProject(t, func(t *testing.T, w *workstation, p project) {
		w.installPreviousVersion(p)
		// A running process keeps its file, as this hard link does. Writing in place would change it.
		running := filepath.Join(t.TempDir(), "running")
		require.NoError(t, os.Link(filepath.Join(w.cache, p.installed(p.binaries[0])), running))
		before := readFile(t, running)

		out, err := w.install(p)
		require.NoError(t, err, out)
		assert.Equal(t, p.downloaded("amd64"), w.cached())
		assert.Equal(t, before, readFile(t, running))
	})
}

func TestDownload_SkipsCachedBinaries(t *testing.T) {
	forEachProject(t, func(t *testing.T, w *workstation, p project) {
		out, err := w.install(p)
		require.NoError(t, err, out)
		requests := w.requestCount()
		w.ageCache()

		out, err = w.install(p)
		require.NoError(t, err, out)
		assert.Equal(t, requests, w.requestCount())
		assert.Equal(t, p.downloaded("amd64"), w.cached())
	})
}

func TestDownload_InstallsOnlyWhatKubebuilderAssetsLacks(t *testing.T) {
	requireCurl(t)
	w, kubernetes, assets := newWorkstation(t), projects(t)[0], t.TempDir()
	for _, binary := range []string{"etcd", "kube-apiserver", "kubectl"} {
		writeFile(t, filepath.Join(assets, binary), "")
	}
	out, err := w.install(kubernetes, "KUBEBUILDER_ASSETS="+assets)
	require.NoError(t, err, out)
	kubernetes.binaries = []string{"kube-controller-manager"}
	assert.Equal(t, kubernetes.downloaded("amd64"), w.cached())

	w = newWorkstation(t)
	out, err = w.runMake("--dry-run", "demo-binaries", "KUBEBUILDER_ASSETS="+assets)
	require.NoError(t, err)
	assert.Contains(t, out, "download.sh install")
	assert.NotContains(t, out, "go.etcd.io/etcd/server/v3", "etcd is not built")
	writeFile(t, filepath.Join(assets, "kube-controller-manager"), "")
	out, err = w.runMake("--dry-run", "demo-binaries", "KUBEBUILDER_ASSETS="+assets)
	require.NoError(t, err)
	assert.NotContains(t, out, "download.sh")
}

func TestDownload_WrongChecksumFailsAndInstallsNothing(t *testing.T) {
	forEachProject(t, func(t *testing.T, w *workstation, p project) {
		w.installPreviousVersion(p)
		before := w.cached()
		name, different := forArch(p.archive, "amd64"), p.pack(t, "amd64", p.binaries...)
		w.publish(p, name, different)

		out, err := w.install(p)
		require.Error(t, err, out)
		assert.Contains(t, out, p.name+" "+p.version+" was not installed: the checksum of "+name+" differs")
		assert.Contains(t, out, "downloaded: "+p.checksum(different))
		assert.Contains(t, out, "Check "+p.variable+" and try again, or run make with BUILD_FROM_SOURCE=1.")
		assert.Equal(t, before, w.cached())
	})
}

func TestDownload_IncompleteArchiveFailsAndInstallsNothing(t *testing.T) {
	requireCurl(t)
	w, kubernetes := newWorkstation(t), projects(t)[0]
	name, incomplete := forArch(kubernetes.archive, "amd64"), kubernetes.pack(t, "amd64", "kube-apiserver")
	w.publish(kubernetes, name, incomplete)
	w.pin(kubernetes.checksum(incomplete) + "  " + name + "\n")

	out, err := w.install(kubernetes)
	require.Error(t, err, out)
	assert.Contains(t, out, "was not installed: cannot extract")
	assert.Empty(t, w.cached())
}

// requireFallback checks that make reports the cause in one line, and builds the project.
func requireFallback(t *testing.T, w *workstation, p project, cause string) {
	t.Helper()
	out, err := w.install(p)
	require.NoError(t, err, out)
	assert.Regexp(t, `^(downloading .*\n)?cannot download `+p.name+` \S+ \(`+cause+`.*\); trying a different source\n(building .*\n)?$`, out)
	assert.Equal(t, p.built(), w.cached())
}

func TestDownload_BuildsFromSourceWhenTheReleaseIsMissing(t *testing.T) {
	forEachProject(t, func(t *testing.T, w *workstation, p project) {
		w.publish(p, forArch(p.archive, "amd64"), nil)
		requireFallback(t, w, p, `curl: \(22\) .*404`)
	})
}

func TestDownload_BuildsFromSourceWhenUnavailable(t *testing.T) {
	requireCurl(t)
	lint := projects(t)[1]
	for name, tt := range map[string]struct {
		prepare  func(*workstation)
		cause    string
		requests int
	}{
		"server error": {func(w *workstation) {
			w.breakServer(func(response http.ResponseWriter, _ *http.Request) {
				response.WriteHeader(http.StatusServiceUnavailable)
			})
		}, `curl: \(22\) .*503`, 1},
		"dropped connection": {func(w *workstation) {
			w.breakServer(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
		}, `curl: \(5[26]\)`, 1},
		"truncated response": {func(w *workstation) {
			w.breakServer(func(response http.ResponseWriter, _ *http.Request) {
				response.Header().Set("Content-Length", "1000")
				_, _ = response.Write([]byte("the beginning"))
			})
		}, `curl: \(18\)`, 1},
		"stalled server": {func(w *workstation) {
			w.variables = append(w.variables, "DOWNLOAD_TIMEOUT=1")
			w.breakServer(func(_ http.ResponseWriter, request *http.Request) { <-request.Context().Done() })
		}, `curl: \(28\)`, 1},
		"no curl": {func(w *workstation) { w.uninstall("curl") }, "curl is not installed", 0},
		"no pin for the version": {func(w *workstation) {
			w.pin(strings.ReplaceAll(readFile(w.t, w.pins), lint.version, "v0.1.0"))
		}, "no checksum is pinned for this version on linux-amd64", 0},
		"no pin for the platform": {func(w *workstation) {
			w.platform("Darwin arm64")
		}, "no checksum is pinned for this version on darwin-arm64", 0},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorkstation(t)
			tt.prepare(w)
			requireFallback(t, w, lint, tt.cause)
			assert.Equal(t, tt.requests, w.requestCount())
		})
	}
}

func TestDownload_FailsWhenTheFallbackFails(t *testing.T) {
	forEachProject(t, func(t *testing.T, w *workstation, p project) {
		w.pin("")
		w.command("go", "#!/bin/sh\n[ \"$1\" != build ]\n")
		out, err := w.install(p)
		require.Error(t, err, out)
		assert.Empty(t, w.cached())
	})
}

func TestDownload_BuildFromSourceMakesNoRequest(t *testing.T) {
	forEachProject(t, func(t *testing.T, w *workstation, p project) {
		out, err := w.install(p, "BUILD_FROM_SOURCE=1")
		require.NoError(t, err, out)
		assert.NotContains(t, out, "download")
		assert.Equal(t, p.built(), w.cached())
		assert.Zero(t, w.requestCount())
	})
}
