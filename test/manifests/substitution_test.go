package manifests

import (
	"io"
	"path"
	"strings"
	"testing"

	"github.com/fluxcd/pkg/envsubst"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/cluster-api/cmd/clusterctl/client/yamlprocessor"

	"github.com/capk3s/capk3s/hack/release"
)

// requiredVariables has the variables that the manual tells users to set, by release file.
var requiredVariables = map[string]map[string]string{
	release.NetworkPolicyFile:  {"API_SERVER_CIDR": "192.0.2.0/24"},
	release.SelfManagementFile: {"CLUSTER_NAME": "example"},
}

// requireSameInFluxAndClusterctl substitutes the variables as Flux does in strict mode, and returns the result.
func requireSameInFluxAndClusterctl(t *testing.T, content []byte, variables map[string]string) string {
	t.Helper()
	byFlux, err := envsubst.Eval(string(content), func(name string) (string, bool) {
		value, set := variables[name]
		return value, set
	})
	require.NoError(t, err)
	byClusterctl, err := yamlprocessor.NewSimpleProcessor().Process(content, func(name string) (string, error) {
		if value, set := variables[name]; set {
			return value, nil
		}
		return "", io.EOF
	})
	require.NoError(t, err)
	require.True(t, byFlux == string(byClusterctl), "Flux and clusterctl have different results") // A diff would have thousands of lines.
	return byFlux
}

// The cluster templates are left out, because they are inputs of "clusterctl generate cluster".
func TestRelease_PassesStrictSubstitution(t *testing.T) {
	t.Parallel()
	files, err := release.Build(release.Options{Version: release.NextVersion, Image: "example.com/image", SkipSBOMs: true})
	require.NoError(t, err)
	require.Contains(t, files, release.MonitoringFile)
	for name, content := range files {
		if path.Ext(name) != ".yaml" || strings.HasPrefix(name, "cluster-template-") {
			continue
		}
		t.Run(name, func(t *testing.T) {
			result := requireSameInFluxAndClusterctl(t, content, requiredVariables[name])
			assert.Zero(t, strings.Count(result, "${"), "expressions that are left")
			if hasVariables := requiredVariables[name] != nil || strings.HasSuffix(name, "-components.yaml"); !hasVariables {
				assert.True(t, result == string(content), "the substitution changes the file")
			}
		})
	}
}

func TestComponents_GetEachVariableFromFlux(t *testing.T) {
	t.Parallel()
	files, err := repository()
	require.NoError(t, err)
	for _, provider := range providers {
		names, err := yamlprocessor.NewSimpleProcessor().GetVariables(files[provider.file])
		require.NoError(t, err)
		require.NotEmpty(t, names)
		variables := map[string]string{}
		for _, name := range names {
			variables[name] = "(" + name + ")"
		}
		result := requireSameInFluxAndClusterctl(t, files[provider.file], variables)
		for _, value := range variables {
			assert.Equal(t, 1, strings.Count(result, "="+value), "%s in %s", value, provider.file)
		}
	}
}
