package binaries

import (
	"archive/tar"
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/sha256"
	"crypto/sha512"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

var architectures = []string{"amd64", "arm64"}

// project describes how a project publishes a release. In the paths, ARCH stands for the architecture.
type project struct {
	name, version string
	binaries      []string

	// variable is the make variable with the base URL. target is the make target, relative to the cache.
	variable, target string

	// directory is where the binaries are installed, relative to the cache; empty means bin.
	directory string

	// archive and checksums are relative to the base URL. inside is the directory of the binaries in the archive.
	archive, checksums, inside string
}

// projects returns Kubernetes, golangci-lint and the oldest Kubernetes, at the versions in the go.mod files.
func projects(t *testing.T) []project {
	t.Helper()
	kubernetes := requiredVersion(t, "kubernetes/go.mod", "k8s.io/kubernetes")
	lint := requiredVersion(t, "../../hack/lint/go.mod", "github.com/golangci/golangci-lint/v2")
	oldest := requiredVersion(t, "kubernetes-oldest/go.mod", "k8s.io/kubernetes")
	lintName := "golangci-lint-" + strings.TrimPrefix(lint, "v")
	return []project{{
		name: "Kubernetes", version: kubernetes, binaries: []string{"kube-apiserver", "kube-controller-manager", "kubectl"},
		variable: "KUBERNETES_RELEASES", target: "stamps/kubernetes-" + kubernetes,
		archive:   kubernetes + "/kubernetes-server-linux-ARCH.tar.gz",
		checksums: kubernetes + "/kubernetes-server-linux-ARCH.tar.gz.sha512",
		inside:    "kubernetes/server/bin",
	}, {
		name: "golangci-lint", version: lint, binaries: []string{"golangci-lint"},
		variable: "GOLANGCI_LINT_RELEASES", target: "bin/golangci-lint",
		archive:   lint + "/" + lintName + "-linux-ARCH.tar.gz",
		checksums: lint + "/" + lintName + "-checksums.txt",
		inside:    lintName + "-linux-ARCH",
	}, {
		name: "Kubernetes", version: oldest, binaries: []string{"kube-apiserver", "kube-controller-manager"},
		variable: "KUBERNETES_RELEASES", target: "stamps/oldest-kubernetes-" + oldest, directory: "kubernetes-oldest",
		archive:   oldest + "/kubernetes-server-linux-ARCH.tar.gz",
		checksums: oldest + "/kubernetes-server-linux-ARCH.tar.gz.sha512",
		inside:    "kubernetes/server/bin",
	}}
}

func requiredVersion(t *testing.T, goMod, module string) string {
	t.Helper()
	match := regexp.MustCompile(`(?m)^(?:require |\t)` + regexp.QuoteMeta(module) + ` (v\S+)`).FindStringSubmatch(readFile(t, goMod))
	require.NotNilf(t, match, "%s does not require %s", goMod, module)
	return match[1]
}

// installed returns the path of one of the project's binaries, relative to the cache.
func (p project) installed(binary string) string { return cmp.Or(p.directory, "bin") + "/" + binary }

func forArch(text, arch string) string { return strings.ReplaceAll(text, "ARCH", arch) }

// released returns the content of a released binary: a script that prints the version, as golangci-lint does.
func (p project) released(binary, arch string) string {
	return fmt.Sprintf("#!/bin/sh\n# %s for %s\necho %s\n", binary, arch, strings.TrimPrefix(p.version, "v"))
}

// pack returns a release archive with the given binaries.
func (p project) pack(t *testing.T, arch string, binaries ...string) []byte {
	t.Helper()
	var packed bytes.Buffer
	compressor := gzip.NewWriter(&packed)
	archive := tar.NewWriter(compressor)
	for _, binary := range binaries {
		content := p.released(binary, arch)
		require.NoError(t, archive.WriteHeader(&tar.Header{Name: forArch(p.inside, arch) + "/" + binary, Mode: 0o755, Size: int64(len(content))}))
		_, err := archive.Write([]byte(content))
		require.NoError(t, err)
	}
	require.NoError(t, archive.Close())
	require.NoError(t, compressor.Close())
	return packed.Bytes()
}

func (p project) checksum(archive []byte) string {
	if p.name == "Kubernetes" {
		return fmt.Sprintf("%x", sha512.Sum512(archive))
	}
	return fmt.Sprintf("%x", sha256.Sum256(archive))
}

// compiled is the content of the binaries that the stand-in for the compiler writes.
const compiled = "compiled\n"

// compiler replaces the go command. Like go build, it writes one binary per package if -o names a directory.
const compiler = `#!/bin/sh
[ "$1" = build ] || exit 0
while [ "$1" != -o ]; do shift; done
output=$2
shift 2
[ "$1" != -ldflags ] || shift 2
for package; do
	case $output in
	*/) mkdir -p "$output" && echo compiled >"$output${package##*/}" ;;
	*) mkdir -p "${output%/*}" && echo compiled >"$output" ;;
	esac
done
`

// workstation runs the real Makefile with an empty cache, a stand-in for the compiler and a local release server.
type workstation struct {
	t *testing.T

	// cache is CAPK3S_CACHE, pins is the checksum file, and the scripts in commands take precedence over path.
	cache, pins, commands, path string

	// variables are passed to make. They point every base URL to the local server.
	variables []string

	mutex    sync.Mutex
	files    map[string][]byte // by URL path, which begins with the project's name
	fault    http.HandlerFunc  // if not nil, it handles all requests
	requests int
}

// newWorkstation returns a linux/amd64 machine. All releases are published, and their checksums are pinned.
func newWorkstation(t *testing.T) *workstation {
	t.Helper()
	// Go's test cache tracks only the files that the test process itself opens.
	for _, name := range []string{"../../Makefile", "../../hack/make/tools.mk", "binaries.mk", "download.mk", "oldest.mk", "download.sh", "build.sh"} {
		readFile(t, name)
	}
	w := &workstation{
		t: t, cache: t.TempDir(), pins: filepath.Join(t.TempDir(), "checksums.txt"), commands: t.TempDir(), path: os.Getenv("PATH"),
		files: map[string][]byte{},
	}
	server := httptest.NewServer(w)
	t.Cleanup(server.Close)
	w.variables = []string{"CAPK3S_CACHE=" + w.cache, "DOWNLOAD_CHECKSUMS=" + w.pins}
	var pins strings.Builder
	for _, p := range projects(t) {
		w.variables = append(w.variables, p.variable+"=http://user:"+mirrorPassword+"@"+server.Listener.Addr().String()+"/"+p.name)
		for _, arch := range architectures {
			name, archive := forArch(p.archive, arch), p.pack(t, arch, append([]string{"unused"}, p.binaries...)...)
			published := p.checksum(archive)
			if p.name != "Kubernetes" {
				published += "  " + path.Base(name) + "\n" + p.checksum(nil) + "  " + path.Base(name) + ".sbom.json\n"
			}
			list := "/" + p.name + "/" + forArch(p.checksums, arch)
			w.publish(p, name, archive)
			w.files[list] = append(w.files[list], published...)
			pins.WriteString(p.checksum(archive) + "  " + name + "\n")
		}
	}
	w.pin(pins.String())
	w.command("go", compiler)
	w.command("micromamba", "#!/bin/sh\nexit 1\n") // The real one would reach the network.
	w.platform("Linux x86_64")
	return w
}

// mirrorPassword is part of every base URL, and must not appear in any output.
const mirrorPassword = "hunter2"

// ServeHTTP redirects each request once, as dl.k8s.io and GitHub do, and then serves the file.
func (w *workstation) ServeHTTP(response http.ResponseWriter, request *http.Request) {
	w.mutex.Lock()
	w.requests++
	content, fault := w.files[request.URL.Path], w.fault
	w.mutex.Unlock()
	switch {
	case fault != nil:
		fault(response, request)
	case request.URL.RawQuery == "":
		http.Redirect(response, request, request.URL.Path+"?redirected", http.StatusFound)
	case content == nil:
		http.NotFound(response, request)
	default:
		_, _ = response.Write(content)
	}
}

// publish replaces a file of a release. Nil removes it.
func (w *workstation) publish(p project, name string, content []byte) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	w.files["/"+p.name+"/"+name] = content
}

func (w *workstation) breakServer(fault http.HandlerFunc) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	w.fault = fault
}

func (w *workstation) requestCount() int {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	return w.requests
}

func (w *workstation) pin(pins string) { writeFile(w.t, w.pins, pins) }

func (w *workstation) command(name, script string) {
	writeFile(w.t, filepath.Join(w.commands, name), script)
}

// platform sets the output of uname -sm.
func (w *workstation) platform(uname string) { w.command("uname", "#!/bin/sh\necho "+uname+"\n") }

// uninstall removes one command from the PATH.
func (w *workstation) uninstall(name string) {
	links := w.t.TempDir()
	for _, directory := range filepath.SplitList(w.path) {
		entries, _ := os.ReadDir(directory) // PATH may name directories that do not exist.
		for _, entry := range entries {
			if err := os.Symlink(filepath.Join(directory, entry.Name()), filepath.Join(links, entry.Name())); err != nil {
				require.ErrorIs(w.t, err, fs.ErrExist)
			}
		}
	}
	for _, directory := range []string{links, w.commands} {
		require.NoError(w.t, os.RemoveAll(filepath.Join(directory, name)))
	}
	w.path = links
}

// runMake returns the output of make. The environment has no proxy settings and no flags of a calling make.
func (w *workstation) runMake(args ...string) (string, error) {
	w.t.Helper()
	cmd := exec.Command("make", append(append([]string{"--no-print-directory", "--directory=../.."}, w.variables...), args...)...)
	cmd.Env = []string{"PATH=" + w.commands + ":" + w.path, "HOME=" + w.commands}
	out, err := cmd.CombinedOutput()
	require.NotContains(w.t, string(out), mirrorPassword)
	return string(out), err
}

// install runs the make rule that provides the binaries of a project.
func (w *workstation) install(p project, args ...string) (string, error) {
	w.t.Helper()
	return w.runMake(append(args, filepath.Join(w.cache, p.target))...)
}

// cached returns the content of every file in the cache, by relative path.
func (w *workstation) cached() map[string]string {
	w.t.Helper()
	files := map[string]string{}
	require.NoError(w.t, fs.WalkDir(os.DirFS(w.cache), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files[name] = readFile(w.t, filepath.Join(w.cache, name))
		}
		return err
	}))
	return files
}

func readFile(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile(name)
	require.NoError(t, err)
	return string(content)
}

// writeFile writes an executable file, and creates its directory.
func writeFile(t *testing.T, name, content string) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o755))
	require.NoError(t, os.WriteFile(name, []byte(content), 0o755))
}
