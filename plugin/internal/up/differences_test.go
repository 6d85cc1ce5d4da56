package up

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/tier"
)

const registrySecret = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: registry}\nstringData: {password: first-password}\n"

// newComparedSite returns a site whose cluster has three servers and a worker, although its manifest has one server.
func newComparedSite(t *testing.T) (s *site, creation string) {
	t.Helper()
	s = newSite(t, 4)
	manifest, err := os.ReadFile(s.path("lab.yaml"))
	require.NoError(t, err)
	s.write("lab.yaml", string(manifest)+registrySecret)
	creation = "-f ./lab.yaml --servers pi1,pi2,pi3 --workers pi4"
	s.up(creation)
	return s, creation
}

// differences returns the output of a preview from its warning about --version or --filename, or "".
func (s *site) differences(arguments string) string {
	s.t.Helper()
	output := s.up(arguments + " --dry-run")
	if at := strings.Index(output, "Warning: --"); at >= 0 {
		return output[at:]
	}
	assert.NotContains(s.t, output, "keeps its settings")
	return ""
}

func TestReportDifferences_NamesTheCommandThatAppliesTheChange(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s, creation := newComparedSite(t)
	cluster := " -n " + s.namespace + " --kubeconfig " + s.path("lab.kubeconfig")
	upgrade := "clusterctl k3s upgrade lab --version v1.37.0+k3s1" + cluster

	// A requested restart is not a part of the manifest.
	require.NoError(t, livecluster.MergePatch(t.Context(), env.Client, s.controlPlane(), `{"spec":{"rollout":{"after":"2026-01-01T00:00:00Z"}}}`))
	for _, arguments := range []string{creation, "-f ./lab.yaml", "--version " + clusterspec.DefaultVersion, ""} {
		assert.Empty(t, s.differences(arguments), arguments)
	}
	for arguments, want := range map[string]string{
		"--version v1.37.0+k3s1":               "The version of the servers is " + clusterspec.DefaultVersion + ". To upgrade, run: " + upgrade,
		"--version v1.37.0+k3s1 --servers pi1": upgrade,
		"--version v1.38.0+k3s1":               "Upgrade to each minor version in between first",
		"--version v1.35.0+k3s1":               "a downgrade is not possible",
		"--version 1.37":                       `could not be compared with this one: "1.37" is not a valid K3s version`,
		"-f ./missing.yaml":                    "could not be compared",
	} {
		assert.Contains(t, s.differences(arguments), want, arguments)
	}
	for name, c := range map[string]struct {
		edits, want []string
		applies     bool
	}{
		"newer version":  {[]string{clusterspec.DefaultVersion, "v1.37.0+k3s1"}, []string{"MachineDeployment lab-md-0: spec.template.spec.version", upgrade}, false},
		"older version":  {[]string{clusterspec.DefaultVersion, "v1.35.0+k3s1"}, []string{"lab-control-plane: spec.version", "a downgrade is not possible"}, false},
		"changed Secret": {[]string{"first-password", "second-password"}, []string{"Secret registry: data.password\n"}, true},
		"new object":     {[]string{"name: registry", "name: mirror"}, []string{"Secret mirror: not in the cluster"}, true},
		"unknown field":  {[]string{"disableCloudController", "disableCloud"}, []string{"is invalid", "unknown field"}, false},
		"removed field": {[]string{"      disableCloudController: true\n", ""}, []string{
			"omits spec.kthreesConfigSpec.serverConfig.disableCloudController", "kubectl edit kthreescontrolplane lab-control-plane" + cluster,
		}, false},
	} {
		report := s.differences(s.editManifest(c.edits...))
		for _, want := range c.want {
			assert.Contains(t, report, want, name)
		}
		assert.Equal(t, c.applies, strings.Contains(report, "kubectl apply -f "+s.path("edited.yaml")+cluster), "%s: %s", name, report)
		assert.NotRegexp(t, "-password|Zmlyc3Qt|c2Vjb25k", report, name)
	}

	workers := &clusterv1.MachineDeployment{Namespace: s.namespace, Name: "lab-md-0"}
	require.NoError(t, livecluster.MergePatch(t.Context(), env.Client, workers, `{"spec":{"template":{"spec":{"version":"v1.35.0+k3s1"}}}}`))
	const workersAreBehind = "The version of the workers of MachineDeployment lab-md-0 is v1.35.0+k3s1. To upgrade"
	assert.Contains(t, s.differences("--version "+clusterspec.DefaultVersion), workersAreBehind)
}

func TestReportDifferences_AdviceKeepsTheReplicasAndTheImportCommand(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	kubectl := programs.Require(t, "kubectl")
	s, _ := newComparedSite(t)
	change := []string{"maxSurge: 0\n      type: InPlace", "maxSurge: 1\n      type: InPlace"}
	report := s.differences(s.editManifest(change...))
	t.Log(report)
	assert.Contains(t, report, "KThreesControlPlane lab-control-plane: spec.rollout.strategy.rollingUpdate.maxSurge\n")
	assert.Contains(t, report, "In KThreesControlPlane lab-control-plane, set spec.replicas to 3. Otherwise the cluster is scaled to 1.")
	assert.Contains(t, report, "In MachineDeployment lab-md-0, set spec.replicas to 1. Otherwise the workers are scaled to 0.")
	appended := regexp.MustCompile(`append (".*") to spec.kthreesConfigSpec.preK3sCommands`).FindStringSubmatch(report)
	require.NotNil(t, appended, report)

	withCommand := "    - " + appended[1] + "\n    serverConfig:\n"
	edited := s.editManifest(append(change, "replicas: 1", "replicas: 3", "replicas: 0", "replicas: 1", "    serverConfig:\n", withCommand)...)
	report = s.differences(edited)
	assert.NotContains(t, report, "Edit the manifest")
	_, command, _ := strings.Cut(report, "To apply the manifest, run: kubectl ")
	// The test's API server stands for the cluster.
	arguments := strings.Fields(strings.Replace(command, "lab.kubeconfig", "admin.conf", 1))
	printed, err := exec.CommandContext(t.Context(), kubectl, append(arguments, "--cache-dir="+t.TempDir())...).CombinedOutput()
	require.NoError(t, err, string(printed))

	assert.Empty(t, s.differences(edited))
	spec := s.controlPlane().Spec
	assert.Equal(t, new(int32(3)), spec.Replicas)
	assert.Contains(t, spec.KThreesConfigSpec.PreK3sCommands, hostops.ImportCommand)
	assert.Equal(t, new(true), spec.KThreesConfigSpec.ServerConfig.SecretsEncryption)
}
