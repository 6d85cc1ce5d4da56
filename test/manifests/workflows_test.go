package manifests

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

// workflow is what the tests look at in a file of .github/workflows.
type workflow struct {
	Jobs map[string]struct {
		Strategy struct{ Matrix struct{ K3s []string } }
		Steps    []struct{ Run string }
	}
}

// What a workflow does can be done by hand.
func TestWorkflows_CallWhatIsThere(t *testing.T) {
	var makefiles strings.Builder
	fragments, err := filepath.Glob("../../hack/make/*.mk")
	require.NoError(t, err)
	for _, fragment := range append(fragments, "../../test/binaries/binaries.mk") {
		makefiles.WriteString(strings.Join(readLines(t, fragment), "\n"))
	}
	workflows, err := filepath.Glob("../../.github/workflows/*.yml")
	require.NoError(t, err)
	require.NotEmpty(t, workflows)
	for _, file := range workflows {
		calls := 0
		for _, job := range readYAML[workflow](t, file).Jobs {
			for _, step := range job.Steps {
				switch command := strings.Fields(strings.TrimPrefix(step.Run, "sudo ")); {
				case len(command) == 0:
				case command[0] == "make":
					calls++
					assert.Regexp(t, `(?m)^`+command[1]+`:.* ## `, makefiles.String(), file)
				case command[0] == "sysctl":
					assert.Contains(t, strings.Join(readLines(t, "../../README.md"), "\n"), "`"+step.Run+"`")
				default:
					calls++
					info, err := os.Stat(filepath.Join("../..", command[0]))
					require.NoError(t, err, file)
					assert.NotZero(t, info.Mode()&0o100, "%s can't be run", command[0])
				}
			}
		}
		assert.NotZero(t, calls, file)
	}
}

func TestDependabot_KnowsEveryGoModule(t *testing.T) {
	config := readYAML[struct {
		Updates []struct {
			Ecosystem   string `json:"package-ecosystem"`
			Directories []string
		}
	}](t, "../../.github/dependabot.yml")
	var modules []string
	require.NoError(t, fs.WalkDir(os.DirFS("../.."), ".", func(file string, _ fs.DirEntry, err error) error {
		if path.Base(file) == "go.mod" {
			modules = append(modules, path.Join("/", path.Dir(file)))
		}
		return err
	}))
	var known []string
	for _, update := range config.Updates {
		if update.Ecosystem == "gomod" {
			known = append(known, update.Directories...)
		}
	}
	assert.ElementsMatch(t, modules, known)
}

func TestBugForm_AsksForWhatThePluginKnows(t *testing.T) {
	form := readYAML[struct {
		Body []struct{ Attributes struct{ Label string } }
	}](t, "../../.github/ISSUE_TEMPLATE/bug.yml")
	labels := ""
	for _, field := range form.Body {
		labels += field.Attributes.Label + "\n"
	}
	assert.Contains(t, labels, "`clusterctl k3s version`")
	assert.Contains(t, labels, "`clusterctl k3s status NAME`")
}

var minorVersion = regexp.MustCompile(`\b1\.\d+`)

// The versions that the docs promise are those that are tested.
func TestDocs_SupportedVersionsAreThoseOfTheTests(t *testing.T) {
	var k3s []string
	for _, version := range readYAML[workflow](t, "../../.github/workflows/test.yml").Jobs["conformance"].Strategy.Matrix.K3s {
		k3s = append(k3s, minorVersion.FindString(strings.TrimPrefix(version, "v")))
	}
	for row, want := range map[string][]string{
		"K3s": k3s,
		"Cluster API": {
			requiredMinor(t, "../binaries/capi-oldest/go.mod", "sigs.k8s.io/cluster-api"),
			requiredMinor(t, "../binaries/capi/go.mod", "sigs.k8s.io/cluster-api"),
		},
		"Kubernetes in the management cluster": {
			requiredMinor(t, "../binaries/kubernetes-oldest/go.mod", "k8s.io/kubernetes"),
			requiredMinor(t, "../binaries/kubernetes/go.mod", "k8s.io/kubernetes"),
		},
	} {
		found := false
		for _, line := range readLines(t, "../../docs/support.md") {
			if strings.HasPrefix(line, "| "+row+" |") {
				found = true
				assert.Equal(t, want, minorVersion.FindAllString(strings.Split(line, "|")[2], -1), row)
			}
		}
		assert.True(t, found, row)
	}
}

// requiredMinor is the minor version of a module that a go.mod requires.
func requiredMinor(t *testing.T, file, module string) string {
	t.Helper()
	for _, line := range readLines(t, file) {
		if _, version, found := strings.Cut(line, module+" v"); found {
			return minorVersion.FindString(version)
		}
	}
	require.Fail(t, file+" doesn't require "+module)
	return ""
}

func readYAML[T any](t *testing.T, file string) T {
	t.Helper()
	content, err := os.ReadFile(file)
	require.NoError(t, err)
	var value T
	require.NoError(t, yaml.UnmarshalStrict(content, &map[string]any{}), file)
	require.NoError(t, yaml.Unmarshal(content, &value), file)
	return value
}

func TestDownloadK3s_KeepsOnlyWhatHasTheChecksum(t *testing.T) {
	t.Parallel()
	release, program := t.TempDir(), filepath.Join(t.TempDir(), "v1.36.3+k3s1")
	write := func(name, content string) {
		require.NoError(t, os.WriteFile(filepath.Join(release, name), []byte(content), 0o600))
	}
	sum := fmt.Sprintf("%x", sha256.Sum256([]byte("program")))
	for name, sums := range map[string]string{"k3s": "sha256sum-amd64.txt", "k3s-arm64": "sha256sum-arm64.txt"} {
		write(name, "another program")
		write(sums, sum+"  "+name+"\n"+sum+"  k3s-airgap-images.tar\n")
	}
	download := func() error { return exec.Command("../../hack/make/download-k3s.sh", "file://"+release, program).Run() }
	require.Error(t, download())
	assert.NoFileExists(t, program)
	write("k3s", "program")
	write("k3s-arm64", "program")
	require.NoError(t, download())
	assert.FileExists(t, program)
}
