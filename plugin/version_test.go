package plugin_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestVersion_ShowsTheInstalledProviders(t *testing.T) {
	f := newFixture(t)
	labels := map[string]string{"cluster.x-k8s.io/provider": "control-plane-k3s"}
	deployment := &appsv1.Deployment{Namespace: f.cluster.Namespace, Name: "manager", Labels: labels}
	deployment.Spec.Selector = &metav1.LabelSelector{MatchLabels: labels}
	deployment.Spec.Template.Labels = labels
	deployment.Spec.Template.Spec.Containers = []corev1.Container{{Name: "proxy", Image: "proxy:v1"}, {Name: "manager", Image: "example.com/capk3s:v0.6.0"}}
	env.Create(t, deployment)
	// Other commands find this Deployment too, in any namespace.
	t.Cleanup(func() { assert.NoError(t, client.IgnoreNotFound(env.Client.Delete(context.Background(), deployment))) })

	type provider struct{ Name, Namespace, Image string }
	result, r := runJSON[struct {
		Plugin    string
		Providers []provider
	}](t, f, "version")
	require.Zero(t, r.code, r.err)
	assert.Equal(t, "devel", result.Plugin)
	assert.Equal(t, []provider{{"control-plane-k3s", f.cluster.Namespace, "example.com/capk3s:v0.6.0"}}, result.Providers)
	assert.Contains(t, f.run(t, "version").out, "example.com/capk3s:v0.6.0")
}

func TestVersion_ShowsThePluginWithoutAManagementCluster(t *testing.T) {
	t.Parallel()
	r := newFixture(t).run(t, "version", "--kubeconfig-context", "nowhere")
	assert.Equal(t, 2, r.code)
	assert.Contains(t, r.out, "Plugin: devel")
	assert.Contains(t, r.err, "nowhere")
}
