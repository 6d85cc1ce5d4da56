package plugin_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/test/envtest"
)

// The test uses fixed namespaces, so it is not parallel.
func TestPlugins_FindOnlyTheManagementClusterItselfInItsOwnNamespace(t *testing.T) {
	env.Require(t)
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(kubeconfig, env.KubeConfig, 0o600))
	require.NoError(t, client.IgnoreAlreadyExists(env.Client.Create(t.Context(), &corev1.Namespace{Name: target.OwnNamespace})))
	create := func(t *testing.T, namespace, name string) *fixture {
		f := &fixture{cluster: envtest.Cluster(namespace, name)}
		env.Create(t, f.cluster)
		f.controlPlane = envtest.ControlPlane(f.cluster)
		workers := &clusterv1.MachineDeployment{Namespace: namespace, Name: name + "-md", Labels: map[string]string{"of": name}}
		workers.Spec.ClusterName = name
		workers.Spec.Template.Spec = envtest.Machine(f.cluster, name).Spec
		workers.Spec.Selector.MatchLabels = workers.Labels
		env.Create(t, f.controlPlane, workers)
		t.Cleanup(func() {
			for _, object := range []client.Object{workers, f.controlPlane, f.cluster} {
				assert.NoError(t, env.Client.Delete(context.Background(), object))
			}
		})
		return f
	}
	run := func(command string) (int, string) {
		var out bytes.Buffer
		code := plugin.Run(t.Context(), append(strings.Fields(command), "--kubeconfig", kubeconfig), &out, &out)
		return code, out.String()
	}
	// assertSelects expects a failure for an empty namespace.
	assertSelects := func(t *testing.T, namespace string, selections ...string) {
		t.Helper()
		for _, selection := range selections {
			code, output := run("rollout pause --dry-run --output=json " + selection)
			if namespace == "" {
				assert.Equal(t, 2, code, output)
				assert.Regexp(t, `no \w+ (\S+ )?in namespace (default|kube-public)`, output)
			} else {
				assert.Regexp(t, `"namespace": ?"`+namespace+`"`, output, selection)
			}
		}
	}
	named := []string{"lab", "k3cp/lab-control-plane", "md/lab-md"}
	const selected = "md --selector of=lab"
	own, system := create(t, target.OwnNamespace, "lab"), &corev1.Namespace{Name: metav1.NamespaceSystem}
	env.Refresh(t, system)

	t.Run("a copy in a different management cluster", func(t *testing.T) {
		recordClusterUID(t, own.controlPlane, "different")
		assertSelects(t, "", append(named, selected)...)
	})
	recordClusterUID(t, own.controlPlane, system.UID)
	t.Run("the cluster itself", func(t *testing.T) {
		assertSelects(t, target.OwnNamespace, append(named, selected)...)
		assertSelects(t, "", "lab -n default", selected+" -n default")
		for _, command := range []string{"status lab", "rollout status lab --watch=false --output=json", "upgrade lab --dry-run --version " + envtest.Version} {
			_, output := run(command)
			assert.Contains(t, output, target.OwnNamespace, command)
		}
	})
	t.Run("a second Cluster beside it", func(t *testing.T) {
		create(t, target.OwnNamespace, "other")
		assertSelects(t, target.OwnNamespace, named...)
		assertSelects(t, "", "other", "k3cp/other-control-plane", "md/other-md", "md --selector of=other")
	})
	t.Run("a different Cluster in default", func(t *testing.T) {
		create(t, metav1.NamespaceDefault, "other")
		assertSelects(t, target.OwnNamespace, named...)
		assertSelects(t, "", selected)
	})
	t.Run("the same names in default", func(t *testing.T) {
		create(t, metav1.NamespaceDefault, "lab")
		assertSelects(t, metav1.NamespaceDefault, append(named, selected)...)
	})
	t.Run("a context with a different namespace", func(t *testing.T) {
		config, err := clientcmd.Load(env.KubeConfig)
		require.NoError(t, err)
		config.Contexts[config.CurrentContext].Namespace = metav1.NamespacePublic
		require.NoError(t, clientcmd.WriteToFile(*config, kubeconfig))
		assertSelects(t, "", append(named, selected)...)
	})
}
