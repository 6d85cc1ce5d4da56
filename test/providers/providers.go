// Package providers returns the Deployments of Cluster API and of the K3s providers, from their real manifests.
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
	for document := range bytes.SplitSeq(components(t, provider), []byte("\n---\n")) {
		if !bytes.Contains(document, []byte("\nkind: Deployment\n")) {
			continue
		}
		deployment := &appsv1.Deployment{}
		require.NoError(t, yaml.Unmarshal(document, deployment))
		require.Equal(t, provider, deployment.Labels[clusterv1.ProviderNameLabel])
		return deployment
	}
	require.FailNow(t, "the components have no Deployment", provider)
	return nil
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
