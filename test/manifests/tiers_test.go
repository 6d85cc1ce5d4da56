package manifests

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTiers_MakeTestNeedsNoVeleroPostgreSQLOrDocker(t *testing.T) {
	t.Parallel()
	quick, all := dryRun(t, "test", "IS_ROOT=yes"), dryRun(t, "test-all", "IS_ROOT=yes")
	for _, heavy := range []string{
		"cmd/velero", "k3s-io/kine", "deps.sh all", " ./test/integration", "./conformance", "./test/quickstart",
		"-C test/fleet", "debian.sh", "TestDocker", "./kubelet", "runtime.sh",
		"hack/release-tools", "generate-check.sh", "golangci-lint run", "/test/manifests",
	} {
		assert.NotContains(t, quick, heavy)
		assert.Contains(t, all, heavy)
	}
	for _, included := range []string{"/pkg/token", "/controlplane/controllers", "TestSmoke_"} {
		assert.Contains(t, quick, included)
	}
}

func TestTiers_RunEveryPackage(t *testing.T) {
	t.Parallel()
	packages, err := exec.Command("go", "list", "../../...").Output()
	require.NoError(t, err)
	separate := regexp.MustCompile(`/(test/(environment|envtest|binaries|sandbox|integration)|hack/release)\b`)
	want := slices.DeleteFunc(strings.Fields(string(packages)), separate.MatchString)
	assert.Subset(t, strings.Fields(dryRun(t, "test")+dryRun(t, "test-extended")), want)
}

func TestTiers_CIRunsTheExtendedTests(t *testing.T) {
	t.Parallel()
	const omitted = "the exhaustive tests"
	assert.Contains(t, dryRun(t, "test", "EXTENDED="), omitted)
	assert.NotContains(t, dryRun(t, "test", "EXTENDED=1"), omitted)
	script, err := os.ReadFile("../../.ci/run")
	require.NoError(t, err)
	assert.Contains(t, string(script), "\nmake test EXTENDED=1\n")
}

func TestTiers_QuickBuildsNoKubernetes(t *testing.T) {
	t.Parallel()
	assert.NotContains(t, dryRun(t, "test-quick"), "kube-apiserver")
}

func TestTiers_OnlySuitesWithAKubeletOrAllTestsRequireThePinnedKubernetes(t *testing.T) {
	t.Parallel()
	// The rule for any Kubernetes has the build as its last resort. The rule for the pinned version adds a second one.
	const build = "building Kubernetes"
	for command, wantPinned := range map[string]bool{
		"test-product EXTENDED=1": false, "test-smoke": false, "test-repository": false, "test-integration": false, "test-e2e-core": false,
		"test-docker": false, "test-real GROUP=readme|rotations": false,
		"test-real": true, "test-real GROUP=hosted": true, "test-binaries": true,
	} {
		words := strings.Fields(command + " IS_ROOT=yes")
		commands := dryRun(t, words[0], words[1:]...)
		assert.Equal(t, wantPinned, strings.Count(commands, build) > 1, command)
	}
}

func TestTiers_CIBuildsNoReleaseTool(t *testing.T) {
	t.Parallel()
	assert.NotContains(t, dryRun(t, "test-extended"), "hack/release-tools")
	assert.Contains(t, dryRun(t, "test-release"), "hack/release-tools")
}

func TestTiers_DockerTestsSayInOneLineThatTheyNeedRoot(t *testing.T) {
	t.Parallel()
	out, err := tryDryRun(t, "test-docker", "IS_ROOT=")
	require.Error(t, err)
	assert.Regexp(t, `^[^\n]*test-docker needs root[^\n]*\n$`, out)
}

// dryRun returns the commands that make would run for a target on a new machine.
func dryRun(t *testing.T, target string, variables ...string) string {
	t.Helper()
	out, err := tryDryRun(t, target, variables...)
	require.NoError(t, err, out)
	return out
}

func tryDryRun(t *testing.T, target string, variables ...string) (string, error) {
	t.Helper()
	fragments, err := filepath.Glob("../../hack/make/*.mk")
	require.NoError(t, err)
	for _, fragment := range fragments {
		require.FileExists(t, fragment) // Go's test cache records the files that the test itself touches.
	}
	cmd := exec.Command("make", append([]string{"--dry-run", target, "CAPK3S_CACHE=" + t.TempDir(), "KUBEBUILDER_ASSETS="}, variables...)...)
	cmd.Dir = "../.."
	cmd.Env = append(os.Environ(), "MAKEFLAGS=", "MAKELEVEL=")
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func TestStages_ReportsEachStageAndStopsAtAFailure(t *testing.T) {
	t.Parallel()
	script, err := filepath.Abs("../../hack/make/stages.sh")
	require.NoError(t, err)
	require.FileExists(t, script)
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "Makefile"), []byte("good: ; @true\nbad: ; @false\nlate: ; @touch late.ran\n"), 0o600))
	run := func(stages ...string) (string, error) {
		cmd := exec.Command(script, stages...)
		cmd.Dir, cmd.Env = dir, []string{"PATH=" + os.Getenv("PATH")}
		out, err := cmd.CombinedOutput()
		return string(out), err
	}

	out, err := run("good", "bad", "late")
	require.Error(t, err, out)
	assert.Regexp(t, `(?m)^  good +0 min \d\d s  ok\n  bad +0 min \d\d s  FAILED\n  late .* not run\n  total +0 min`, out)
	assert.NoFileExists(t, filepath.Join(dir, "late.ran"))

	out, err = run("good+late")
	require.NoError(t, err, out)
	assert.FileExists(t, filepath.Join(dir, "late.ran"))
}
