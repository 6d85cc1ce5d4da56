// Package providers returns the objects of Cluster API and of the K3s providers, from their real manifests.
package providers

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/hack/release"
	"github.com/capk3s/capk3s/test/programs"
)

var ownComponents = sync.OnceValues(func() (release.Files, error) {
	return release.Repository(release.Options{Version: release.NextVersion, Image: "example.com/capk3s"})
})

// Deployment returns the Deployment with a provider label, such as cluster-api or control-plane-k3s. Its flags still contain
// clusterctl's variables.
func Deployment(t testing.TB, provider string) *appsv1.Deployment {
	t.Helper()
	deployment := &appsv1.Deployment{}
	Object(t, provider, "Deployment", deployment)
	return deployment
}

// Object decodes a provider's first object of a kind.
func Object(t testing.TB, provider, kind string, object client.Object) {
	t.Helper()
	for document := range bytes.SplitSeq(components(t, provider), []byte("\n---\n")) {
		if bytes.Contains(document, []byte("\nkind: "+kind+"\n")) {
			require.NoError(t, yaml.Unmarshal(document, object))
			require.Equal(t, provider, object.GetLabels()[clusterv1.ProviderNameLabel])
			return
		}
	}
	require.FailNowf(t, "missing object", "the components of %s have no %s", provider, kind)
}

func components(t testing.TB, provider string) []byte {
	t.Helper()
	if provider != "cluster-api" {
		files, err := ownComponents()
		require.NoError(t, err)
		return files[map[string]string{
			"bootstrap-k3s": release.BootstrapComponents, "control-plane-k3s": release.ControlPlaneComponents, "infrastructure-k3s": release.InfrastructureComponents,
		}[provider]]
	}
	cache, err := programs.CacheDir()
	require.NoError(t, err)
	found, err := filepath.Glob(filepath.Join(cache, "manifests", "cluster-api", "v*", "core-components.yaml"))
	require.NoError(t, err)
	if len(found) == 0 {
		programs.Skip(t, errors.New(`the components of Cluster API are missing: run "make test-binaries"`))
	}
	content, err := os.ReadFile(found[len(found)-1])
	require.NoError(t, err)
	return content
}
