package up

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/plugin/internal/up/providers"
	"github.com/capk3s/capk3s/test/programs"
)

// writeRepositories gives the site's build a configuration of clusterctl with only local repositories.
func (s *site) writeRepositories() {
	const namespace = "apiVersion: v1\nkind: Namespace\nmetadata: {name: system}\n"
	const metadata = "apiVersion: clusterctl.cluster.x-k8s.io/v1alpha3\nkind: Metadata\n" +
		"releaseSeries: [{major: 0, minor: 9, contract: v1beta2}, {major: 1, minor: 14, contract: v1beta2}]\n"
	s.write("cert-manager/v1.21.1/cert-manager.yaml", namespace)
	config := "cert-manager: {version: v1.21.1, url: " + s.path("cert-manager/v1.21.1/cert-manager.yaml") + "}\nproviders:\n"
	for _, p := range []struct{ name, kind, directory string }{
		{"cluster-api", "CoreProvider", "cluster-api/" + providers.ClusterAPIVersion},
		{"k3s", "BootstrapProvider", "bootstrap-k3s/v0.9.0-dev"},
		{"k3s", "ControlPlaneProvider", "control-plane-k3s/v0.9.0-dev"},
		{"k3s", "InfrastructureProvider", "infrastructure-k3s/v0.9.0-dev"},
	} {
		s.write(p.directory+"/components.yaml", namespace)
		s.write(p.directory+"/metadata.yaml", metadata)
		config += fmt.Sprintf("- {name: %s, type: %s, url: %s}\n", p.name, p.kind, s.path(p.directory+"/components.yaml"))
	}
	s.write("build/"+existinghosts.BuildConfig, config)
}

func TestUp_FetchesEveryManifestWithTheRealClusterctlBeforeAnyChange(t *testing.T) {
	t.Parallel()
	binary, s := programs.Require(t, "clusterctl"), newSite(t, 1)
	up := func(arguments string) (string, error) {
		r := &run{systems: s.systems()}
		r.clusterctl = func(ctx context.Context, args ...string) error {
			cmd := exec.CommandContext(ctx, binary, args...)
			cmd.Env = []string{"HOME=" + s.directory, "CLUSTERCTL_DISABLE_VERSIONCHECK=true"}
			if printed, err := cmd.CombinedOutput(); err != nil {
				return fmt.Errorf("%w: %s", err, printed)
			}
			return nil
		}
		return s.execute(r.command, "--servers pi1 "+arguments, "", "")
	}
	s.writeRepositories()
	output, err := up("--dry-run")
	require.NoError(t, err)
	assert.NotContains(t, output, "manifests could not be checked")
	assert.NotContains(t, output, "would fail")

	before := s.hostFiles()
	for _, file := range []string{"cert-manager/v1.21.1/cert-manager.yaml", "cluster-api/" + providers.ClusterAPIVersion + "/components.yaml"} {
		s.writeRepositories()
		require.NoError(t, os.Remove(s.path(file)))
		_, err = up("")
		require.ErrorContains(t, err, "This computer must be able to download the manifests")
		assert.ErrorContains(t, err, file)
		assert.Equal(t, before, s.hostFiles())
		assert.Empty(t, s.backups())
	}
	output, err = up("--dry-run")
	require.NoError(t, err)
	assert.Contains(t, output, "Warning: without --dry-run, the command would fail")
}
