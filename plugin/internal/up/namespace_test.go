package up

import (
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"filippo.io/age"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/clientcmd"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/plugin/internal/command/backup"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/tier"
)

func TestUp_KeepsANewClusterOutOfTheNamespaceDefault(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	const preview, warning = "--dry-run --servers pi1 ", "keys in the namespace default"
	s.namespace = ""
	for _, source := range []string{"", "-f ./lab.yaml"} {
		output := s.up(preview + source)
		assert.Contains(t, output, "namespace: "+target.OwnNamespace)
		assert.NotContains(t, output, "namespace: default")
		assert.NotContains(t, output, warning)
	}
	printedByV010 := s.editManifest("\nmetadata:\n", "\nmetadata:\n  namespace: default\n")
	output := s.up(preview + printedByV010)
	assert.NotContains(t, output, "namespace: "+target.OwnNamespace)
	assert.Contains(t, output, warning)
	s.namespace = "default"
	assert.NotContains(t, s.up(preview+printedByV010), warning)
}

// followMove runs the manual's kubectl commands from the copy to the resumption, with two namespaces of the test.
func (s *site) followMove(to string) {
	page, err := os.ReadFile(filepath.Join(checkout.Root(), "docs/up-namespace.md"))
	require.NoError(s.t, err)
	blocks := regexp.MustCompile("(?s)   ```sh\n(.+?)```").FindAllStringSubmatch(string(page), -1)
	require.Len(s.t, blocks, 6)
	// No provider sets a condition here, and the site has no age.
	adapt := strings.NewReplacer("default", s.namespace, target.OwnNamespace, to, "kubectl wait", ":", `age --decrypt "$BACKUP"`, "cat plain.json",
		"$PWD/lab.kubeconfig", "$PWD/admin.conf", "clusterctl k3s up", ":")
	run := func(step int, flags string) string {
		cmd := exec.CommandContext(s.t.Context(), "sh", flags, adapt.Replace(blocks[step-1][1]))
		cmd.Dir = s.directory
		cmd.Env = []string{"HOME=" + s.directory, "KUBECONFIG=admin.conf", "PATH=" + filepath.Dir(programs.Require(s.t, "kubectl")) + ":" + os.Getenv("PATH")}
		output, err := cmd.CombinedOutput()
		require.NoError(s.t, err, "step %d: %s", step, output)
		return string(output)
	}
	run(1, "-ec")
	s.up("")
	key, err := os.ReadFile(s.path("key.txt"))
	require.NoError(s.t, err)
	identities, err := age.ParseIdentities(bytes.NewReader(key))
	require.NoError(s.t, err)
	encrypted, err := os.ReadFile(s.backups()[len(s.backups())-1])
	require.NoError(s.t, err)
	plain, err := age.Decrypt(bytes.NewReader(encrypted), identities...)
	require.NoError(s.t, err)
	content, err := io.ReadAll(plain)
	require.NoError(s.t, err)
	s.write("plain.json", string(content))
	run(2, "-ec")
	require.Contains(s.t, run(3, "-ec"), "marked")
	run(4, "-ec")
	run(4, "-ec")
	run(5, "-ec")
}

func (s *site) secretNames(namespace string) (names []string) {
	secrets := &corev1.SecretList{}
	require.NoError(s.t, env.Client.List(s.t.Context(), secrets, client.InNamespace(namespace)))
	for _, secret := range secrets.Items {
		names = append(names, secret.Name)
	}
	return names
}

// The test registers a Node and the ExtensionConfig, so it is not parallel.
func TestUp_FollowsAMoveAndRecoversFromASnapshotBeforeIt(t *testing.T) {
	tier.Extended(t)
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	previous, before := s.namespace, s.newestBackup()
	keys, token := s.secretNames(previous), s.token()
	s.write("snapshot", s.snapshot())
	m, err := s.systems().connect(target.Access{Namespace: previous})
	require.NoError(t, err)
	extension := existinghosts.NewExtension("providers", previous)
	require.NoError(t, client.IgnoreNotFound(m.Delete(t.Context(), extension)))
	require.NoError(t, m.Create(t.Context(), extension))
	config, err := clientcmd.LoadFromFile(s.path("lab.kubeconfig"))
	require.NoError(t, err)
	assert.Empty(t, config.Contexts[config.CurrentContext].Namespace)

	s.followMove(previous + "-moved")
	s.namespace = previous + "-moved"
	assert.Empty(t, s.secretNames(previous))
	assert.Equal(t, keys, s.secretNames(s.namespace))
	s.actAsProviders()
	m.Namespace = s.namespace
	live, err := livecluster.Read(t.Context(), m, "lab")
	require.NoError(t, err)
	file, err := s.clusterFiles().NextBackup()
	require.NoError(t, err)
	_, err = s.clusterFiles().Vault.SaveKeys(t.Context(), live.Scope, file)
	require.NoError(t, err)
	assert.Contains(t, s.up("--servers pi1"), "are in the namespace "+s.namespace)
	assert.Equal(t, token, s.token())

	// The snapshot has the objects in the previous namespace, and a different cluster with the same name and endpoint.
	require.NoError(t, backup.Restore(t.Context(), m, before.File, before.Objects))
	require.NoError(t, livecluster.MergePatch(t.Context(), m, extension,
		`{"spec":{"namespaceSelector":{"matchExpressions":[{"key":"kubernetes.io/metadata.name","operator":"In","values":[%q]}]}}}`, previous))
	other := envtest.Cluster(env.Namespace(t), "lab", func(c *clusterv1.Cluster) { c.Spec.ControlPlaneEndpoint = before.Cluster.Spec.ControlPlaneEndpoint })
	env.Create(t, other, envtest.Secret(other, "lab-ca", nil))
	s.running.Store(false)
	const recovery = "--servers pi1 --erase-hosts --snapshot ./snapshot"
	s.interrupt(recovery, "Deleting the stale objects")
	s.addNode("pi1", s.hosts[0], corev1.Taint{Key: files.RecoveryTaint, Effect: corev1.TaintEffectNoSchedule})
	s.up(recovery)

	assert.Empty(t, s.secretNames(previous))
	clusters := &clusterv1.ClusterList{}
	require.NoError(t, env.Client.List(t.Context(), clusters, client.InNamespace(previous)))
	assert.Empty(t, clusters.Items)
	assert.Equal(t, token, s.token())
	assert.Equal(t, []string{"lab-ca"}, s.secretNames(other.Namespace))
	require.NoError(t, m.Get(t.Context(), client.ObjectKeyFromObject(extension), extension))
	assert.Contains(t, extension.Spec.NamespaceSelector.MatchExpressions[0].Values, s.namespace)
}
