//go:build e2e && upgrade

package e2e

import (
	"flag"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/test/releases"
)

var captureRelease = flag.String("capture", "", "The release whose fixtures in test/releases/testdata are replaced, for example v0.6.1.")

// fixtureResources are the resources in a fixture, owners first. kubectl reads each in the version that the release stores.
var fixtureResources = []string{
	"clusters.cluster.x-k8s.io", "sandboxclusters", "sandboxmachinetemplates", "kthreesconfigtemplates", "kthreescontrolplanes",
	"machinedeployments", "machinesets", "machines", "sandboxmachines", "kthreesconfigs", "secrets", "configmaps",
}

// hostedFixtureResources are the same for a hosted cluster. Kubernetes creates its Pods from the StatefulSet.
var hostedFixtureResources = []string{
	"clusters.cluster.x-k8s.io", "sandboxclusters", "kthreeshostedcontrolplanes", "secrets", "persistentvolumeclaims", "services",
	"networkpolicies", "poddisruptionbudgets", "statefulsets",
}

// taskPaths are the files and directories of a host that a token rotation reads or writes.
var taskPaths = []string{
	"/etc/rancher/k3s", "/etc/systemd/system/k3s.service.d", "/etc/systemd/system/capk3s-task.service", "/var/lib/rancher/k3s/capk3s",
	datastoreTokenFile,
}

// TestCaptureFixtures is the program behind "make release-fixtures". It records the state that a release writes for
// running clusters.
func TestCaptureFixtures(t *testing.T) {
	if *captureRelease == "" {
		t.Skip(`"make release-fixtures" runs it`)
	}
	release, found := releases.Get(*captureRelease)
	require.True(t, found, "release %s is not listed in test/releases/releases.go", *captureRelease)
	require.NoError(t, os.MkdirAll(release.FixturesDir(), 0o755))
	t.Run("sample", func(t *testing.T) { installRelease(t, 2, release, releases.FixtureNamespace).captureSample() })
	if release.HasHosted() {
		t.Run("hosted and rotation", func(t *testing.T) {
			c := installRelease(t, 4, release, "released-rotation")
			h := c.startHostedAndRotation()
			c.captureObjects(releases.HostedFile, h.namespace, hostedFixtureResources)
			c.captureRotation()
			// The policy would keep the operator from recording a later phase while the cluster is deleted.
			h.kubectl("delete", "validatingadmissionpolicybinding", c.namespace)
		})
	}
}

func (c *releasedCluster) captureSample() {
	c.apply(c.sample(3, 1))
	c.awaitAtRest(3, 1)
	c.captureObjects(releases.ObjectsFile, c.namespace, fixtureResources)

	nodes, err := c.workload.Nodes(c.t.Context())
	require.NoError(c.t, err)
	for i := range nodes {
		nodes[i].ManagedFields = nil
	}
	content, err := yaml.Marshal(corev1.NodeList{Items: nodes})
	require.NoError(c.t, err)
	c.writeFixture(releases.NodesFile, content)

	if c.release.HasBackup() {
		passphrase := c.writeFixture(releases.PassphraseFile, []byte("throw-away test passphrase\n"))
		backup := filepath.Join(c.release.FixturesDir(), releases.BackupFile)
		require.NoError(c.t, os.RemoveAll(backup))
		flags := []string{"--file", backup, "--passphrase-file", passphrase}
		if c.release.AtLeast("v0.11.0") {
			flags = append(flags, "--keys-only")
		}
		c.plugin("backup", flags...)
	}
}

func (c *releasedCluster) captureObjects(file, namespace string, resources []string) {
	objects, err := c.at.Kubectl(c.t.Context(), "get", strings.Join(resources, ","), "--namespace", namespace,
		"--field-selector=metadata.name!=kube-root-ca.crt", "--show-managed-fields", "--output=yaml")
	require.NoError(c.t, err)
	c.writeFixture(file, []byte(objects))
}

func (c *releasedCluster) captureRotation() {
	rotation := releases.Rotation{
		Secret: map[string]string{}, ServerCA: string(c.secret(c.name + "-ca").Data[corev1.TLSCertKey]), Files: map[string]string{},
	}
	for key, value := range c.tokenSecret().Data {
		rotation.Secret[key] = string(value)
	}
	host := c.serverHosts()[0]
	for _, top := range taskPaths {
		require.NoError(c.t, filepath.WalkDir(host.Path(top), func(at string, entry fs.DirEntry, err error) error {
			// k3s.yaml is the kubeconfig that K3s writes.
			if err != nil || !entry.Type().IsRegular() || entry.Name() == "k3s.yaml" {
				return err
			}
			content, err := os.ReadFile(at)
			rotation.Files[top+strings.TrimPrefix(at, host.Path(top))] = string(content)
			return err
		}))
	}
	content, err := yaml.Marshal(rotation)
	require.NoError(c.t, err)
	c.writeFixture(releases.RotationFile, content)
}

// writeFixture replaces one of the release's fixtures, and returns its path.
func (c *releasedCluster) writeFixture(name string, content []byte) string {
	path := filepath.Join(c.release.FixturesDir(), name)
	require.NoError(c.t, os.WriteFile(path, content, 0o600))
	return path
}
