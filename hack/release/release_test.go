package release

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/test/programs"
)

var options = Options{Version: "v0.6.0", Image: "registry.example.com/k3s/operator", SkipSBOMs: true}

// here is the platform of the tests, on which the plugin can be run.
const here = runtime.GOOS + "/" + runtime.GOARCH

// The test runs two processes, because map iteration order may differ only between runs.
func TestRelease_IsTheSameBytesEachTime(t *testing.T) {
	program := programs.Build(t, "release", "./cmd/release")
	// That binary compiles the plugins and the operator, runs cyclonedx-gomod and reads the manifests.
	for _, plugin := range plugins {
		programs.DependOn(t, "../../pkg/plugin/cmd/"+plugin)
	}
	require.FileExists(t, "../release-tools/go.sum")
	programs.DependOn(t, "../..")
	_, err := Build(options)
	require.NoError(t, err)
	var runs []map[string]string
	for range 2 {
		dir := filepath.Join(t.TempDir(), "made", "by", "it")
		out, err := exec.Command(program, "--version=v0.6.0", "--out="+dir, "--plugin-platforms="+here).CombinedOutput()
		require.NoError(t, err, "%s", out)
		requirePlugins(t, dir)
		runs = append(runs, contents(t, dir))
	}
	for _, name := range []string{
		BootstrapComponents, ControlPlaneComponents, InfrastructureComponents, MetadataFile,
		MonitoringFile, Metal3RBACFile, K0smotronRBACFile, HostedRBACFile, NetworkPolicyFile, SBOMFile, SelfManagementFile,
		pluginFile("clusterctl-k3s", here, archiveSuffix), pluginFile("clusterctl-rollout", here, archiveSuffix),
	} {
		assert.Contains(t, runs[0], name)
		assert.Contains(t, runs[0][ChecksumsFile], "  "+name+"\n")
	}
	assert.Contains(t, modulesIn(t, runs[0][SBOMFile]), "sigs.k8s.io/cluster-api")
	assert.NotContains(t, modulesIn(t, runs[0][SBOMFile]), "sigs.k8s.io/kustomize/api", "only the release tool imports it")
	assert.Contains(t, modulesIn(t, runs[0][pluginFile("clusterctl-k3s", here, sbomSuffix)]), "filippo.io/age")
	assert.Contains(t, modulesIn(t, runs[0][pluginFile("clusterctl-rollout", here, sbomSuffix)]), "github.com/spf13/cobra")
	for name := range runs[0] {
		assert.True(t, runs[0][name] == runs[1][name], "%s differs", name)
	}
	assert.Len(t, runs[1], len(runs[0]))
}

// requirePlugins unpacks and runs the plugins of a release.
func requirePlugins(t *testing.T, dir string) {
	t.Helper()
	unpacked := t.TempDir()
	for plugin, usage := range map[string]string{"clusterctl-k3s": "clusterctl k3s [command]", "clusterctl-rollout": "clusterctl rollout [command]"} {
		out, err := exec.Command("tar", "-xzf", filepath.Join(dir, pluginFile(plugin, here, archiveSuffix)), "-C", unpacked).CombinedOutput()
		require.NoError(t, err, "%s", out)
		binary, err := os.ReadFile(filepath.Join(unpacked, plugin))
		require.NoError(t, err)
		assert.False(t, strings.Contains(string(binary), checkout.Root()), "the directory of the checkout is in %s", plugin)
		out, err = exec.Command(filepath.Join(unpacked, plugin), "--help").CombinedOutput()
		require.NoError(t, err, "%s", out)
		assert.Contains(t, string(out), usage)
	}
	// Without a management cluster the command fails, but still prints its version.
	out, _ := exec.Command(filepath.Join(unpacked, "clusterctl-k3s"), "version", "--kubeconfig", os.DevNull).CombinedOutput()
	assert.Contains(t, string(out), "Plugin: v0.6.0")
}

// modulesIn checks that an SBOM has the release's version and a checksum for each module, and returns the modules.
func modulesIn(t *testing.T, sbom string) []string {
	t.Helper()
	type component struct {
		Name, PURL string
		Hashes     []struct{ Content string }
	}
	var bom struct {
		BOMFormat  string
		Metadata   struct{ Component component }
		Components []component
	}
	require.NoError(t, json.Unmarshal([]byte(sbom), &bom))
	assert.Equal(t, "CycloneDX", bom.BOMFormat)
	assert.Equal(t, "pkg:golang/github.com/capk3s/capk3s@v0.6.0", bom.Metadata.Component.PURL)
	var modules []string
	for _, c := range bom.Components {
		if c.Name == "std" { // The standard library has no checksum.
			continue
		}
		modules = append(modules, c.Name)
		require.Len(t, c.Hashes, 1, c.Name)
		assert.Len(t, c.Hashes[0].Content, 64, c.Name)
	}
	return modules
}

func TestBuild_IncludesTheTemplatesUnchanged(t *testing.T) {
	files, err := Build(options)
	require.NoError(t, err)
	templates := contents(t, filepath.Join("..", "..", "config", "templates"))
	assert.Contains(t, templates, "cluster-template-docker.yaml")
	assert.Contains(t, templates, "clusterclass-k3s-docker.yaml")
	for name, content := range templates {
		assert.Equal(t, content, string(files[name]), name)
	}
}

func contents(t *testing.T, dir string) map[string]string {
	t.Helper()
	files := map[string]string{}
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	for _, entry := range entries {
		content, err := os.ReadFile(filepath.Join(dir, entry.Name()))
		require.NoError(t, err)
		files[entry.Name()] = string(content)
	}
	return files
}

func TestBuild_ChecksumsMatchTheFiles(t *testing.T) {
	files, err := Build(options)
	require.NoError(t, err)
	listed := map[string]string{}
	for line := range strings.SplitSeq(strings.TrimSpace(string(files[ChecksumsFile])), "\n") {
		sum, name, found := strings.Cut(line, "  ")
		require.True(t, found, line)
		listed[name] = sum
	}
	require.Len(t, listed, len(files)-1, "all but the list itself")
	for name, sum := range listed {
		digest := sha256.Sum256(files[name])
		assert.Equal(t, hex.EncodeToString(digest[:]), sum, name)
	}
}

func TestBuild_BothComponentsHaveTheImageOfTheRelease(t *testing.T) {
	files, err := Build(options)
	require.NoError(t, err)
	for _, name := range []string{BootstrapComponents, ControlPlaneComponents} {
		assert.Equal(t, 1, strings.Count(string(files[name]), "image: registry.example.com/k3s/operator:v0.6.0\n"), name)
		assert.NotContains(t, string(files[name]), ":dev", name)
	}
}

func TestBuild_RejectsVersionsThatClusterctlCannotInstall(t *testing.T) {
	for version, message := range map[string]string{
		"0.6.0":  "write it like v0.6.0",
		"v0.6":   "write it like v0.6.0",
		"v9.9.0": "does not list the series 9.9",
	} {
		_, err := Build(Options{Version: version, Image: options.Image})
		require.ErrorContains(t, err, message, version)
	}
}

func TestBuild_RejectsAnInvalidPlatform(t *testing.T) {
	_, err := Build(Options{Version: "v0.6.0", Image: options.Image, Platforms: []string{"linux"}})
	require.ErrorContains(t, err, `"linux" is not a valid platform: write it like linux/amd64`)
}

func TestPluginFile_NamesThePlatform(t *testing.T) {
	assert.Equal(t, "clusterctl-k3s-darwin-arm64.tar.gz", pluginFile("clusterctl-k3s", "darwin/arm64", archiveSuffix))
}

func TestMetadata_NamesTheContract(t *testing.T) {
	content, err := metadataFor("v0.6.0")
	require.NoError(t, err)
	var metadata struct {
		APIVersion, Kind string
		ReleaseSeries    []struct {
			Minor    int
			Contract string
		}
	}
	require.NoError(t, yaml.Unmarshal(content, &metadata))
	assert.Equal(t, "clusterctl.cluster.x-k8s.io/v1alpha3", metadata.APIVersion)
	assert.Equal(t, "Metadata", metadata.Kind)
	for _, series := range metadata.ReleaseSeries {
		want := "v1beta2"
		if series.Minor < 6 {
			want = "v1beta1" // the releases of cluster-api-k3s
		}
		assert.Equal(t, want, series.Contract, "0.%d", series.Minor)
	}
}
