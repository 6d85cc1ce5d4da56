package manifests

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	requirement = regexp.MustCompile(`(?m)^(?:require |\t)(\S+) (v\S+)`)
	replacement = regexp.MustCompile(`(?m)^(?:replace |\t)(\S+) => \S+ (v\S+)`)
)

// moduleVersions returns the versions with which a module of this repository is built, by module path.
func moduleVersions(t *testing.T, module string) map[string]string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join("../..", module, "go.mod"))
	require.NoError(t, err)
	versions := map[string]string{}
	for _, match := range slices.Concat(requirement.FindAllSubmatch(content, -1), replacement.FindAllSubmatch(content, -1)) {
		versions[string(match[1])] = string(match[2])
	}
	require.NotEmpty(t, versions, module)
	return versions
}

// One different version compiles every package that depends on it again, which for most includes all Kubernetes clients.
func TestModules_ShareTheirDependenciesVersions(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		module, like string
		// except lists the libraries that a dependency needs in a newer version, and that no Kubernetes client imports.
		except []string
	}{
		{module: "test/binaries/capi", like: "."},
		{module: "test/binaries/capi-operator", like: ".", except: []string{"github.com/onsi/gomega"}},
		{module: "test/k3s", like: "."},
		{module: "test/k3s", like: "test/binaries/capi"},
		{module: "hack/tools", like: ".", except: []string{"dario.cat/mergo"}},
		{module: "test/capispecs", like: ".", except: []string{"github.com/onsi/gomega"}},
		{module: "test/velero", like: ".", except: []string{"github.com/aws/aws-sdk-go-v2"}},
		{module: "test/monitoring", like: ".", except: []string{"github.com/aws/aws-sdk-go-v2"}},
		// These two cannot use the root module's Kubernetes libraries; their go.mod says why.
		{module: "test/binaries/capd", like: "test/fleet"},
	} {
		want := moduleVersions(t, tt.like)
		for path, version := range moduleVersions(t, tt.module) {
			if shared, found := want[path]; found && !slices.Contains(tt.except, path) {
				assert.Equal(t, shared, version, "%s/go.mod must use the version of %s in %s/go.mod", tt.module, path, tt.like)
			}
		}
	}
}

func TestModules_RequireOneClusterAPI(t *testing.T) {
	t.Parallel()
	want := moduleVersions(t, ".")["sigs.k8s.io/cluster-api"]
	for _, module := range []string{"test/binaries/capd", "test/capispecs", "test/fleet"} {
		assert.Equal(t, want, moduleVersions(t, module)["sigs.k8s.io/cluster-api/test"], module)
	}
}
