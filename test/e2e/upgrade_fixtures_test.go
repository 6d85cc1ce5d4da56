//go:build e2e && upgrade

package e2e

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/test/releases"
)

var captureRelease = flag.String("capture", "", "The release whose fixtures in test/releases/testdata are replaced, for example v0.6.0.")

// fixtureResources are the resources in a fixture, owners first. kubectl reads each in the version that the release stores.
var fixtureResources = []string{
	"clusters.cluster.x-k8s.io", "sandboxclusters", "sandboxmachinetemplates", "kthreesconfigtemplates", "kthreescontrolplanes",
	"machinedeployments", "machinesets", "machines", "sandboxmachines", "kthreesconfigs", "secrets", "configmaps",
}

// TestCaptureFixtures is the program behind "make release-fixtures". It records the state that a release writes for a
// running cluster.
func TestCaptureFixtures(t *testing.T) {
	if *captureRelease == "" {
		t.Skip(`"make release-fixtures" runs it`)
	}
	release, found := releases.Get(*captureRelease)
	require.True(t, found, "release %s is not listed in test/releases/releases.go", *captureRelease)
	c := installRelease(t, 2, release, releases.FixtureNamespace)
	c.apply(c.sample(3, 1))
	c.awaitAtRest(3, 1)

	dir := t.TempDir()
	write := func(name string, content []byte) string {
		path := filepath.Join(dir, name)
		require.NoError(t, os.WriteFile(path, content, 0o600))
		return path
	}
	objects, err := c.at.Kubectl(t.Context(), "get", strings.Join(fixtureResources, ","), "--namespace", c.namespace,
		"--field-selector=metadata.name!=kube-root-ca.crt", "--show-managed-fields", "--output=yaml")
	require.NoError(t, err)
	write(releases.ObjectsFile, []byte(objects))

	nodes, err := c.workload.Nodes(t.Context())
	require.NoError(t, err)
	for i := range nodes {
		nodes[i].ManagedFields = nil
	}
	content, err := yaml.Marshal(corev1.NodeList{Items: nodes})
	require.NoError(t, err)
	write(releases.NodesFile, content)

	if release.HasBackup() {
		passphrase := write(releases.PassphraseFile, []byte("throw-away test passphrase\n"))
		c.plugin("backup", "--file", filepath.Join(dir, releases.BackupFile), "--passphrase-file", passphrase)
	}
	require.NoError(t, os.RemoveAll(release.FixturesDir()))
	require.NoError(t, os.CopyFS(release.FixturesDir(), os.DirFS(dir)))
}
