package controllers

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

const siteProxy = `{"secret":{"name":"site","key":"url"}}`

func (f *fixture) setProxyURLFrom(t *testing.T, value string) {
	t.Helper()
	require.NoError(t, env.Client.Patch(t.Context(), f.controlPlane, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"proxyURLFrom":`+value+`}}`))))
}

func TestReconcile_KubeconfigFollowsTheProxySecret(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	key, kubeconfig := client.ObjectKey{Namespace: f.cluster.Namespace, Name: f.cluster.Name + "-kubeconfig"}, &corev1.Secret{}
	message := func() string {
		return conditions.GetMessage(f.controlPlane, controlplanev1.CertificatesAvailableCondition)
	}
	f.setProxyURLFrom(t, siteProxy)
	f.run(t, 2)
	assert.Equal(t, "Waiting for key url of Secret site, referenced by spec.proxyURLFrom", message())
	assert.True(t, apierrors.IsNotFound(env.Client.Get(t.Context(), key, kubeconfig)))
	first := f.listMachines(t)[0].UID

	site := envtest.Secret(f.cluster, "site", nil)
	env.Create(t, site)
	for _, step := range []struct{ url, want, message string }{
		{"socks5://127.0.0.1:1", "socks5://127.0.0.1:1", "^$"},
		{"http://user:hunter2@127.0.0.1:1\n", "http://user:hunter2@127.0.0.1:1", "^$"},
		{"http://user:hunter2", "http://user:hunter2@127.0.0.1:1", "key url of Secret site is invalid"},
	} {
		site.Data = map[string][]byte{"url": []byte(step.url)}
		require.NoError(t, env.Client.Update(t.Context(), site))
		f.run(t, 2)
		require.NoError(t, env.Client.Get(t.Context(), key, kubeconfig))
		assert.Contains(t, string(kubeconfig.Data["value"]), "proxy-url: "+step.want+"\n")
		assert.Regexp(t, step.message, message())
		for _, condition := range f.controlPlane.Status.Conditions {
			assert.NotContains(t, condition.Message, "hunter2")
		}
	}

	f.setProxyURLFrom(t, "null")
	f.run(t, 2)
	env.Refresh(t, kubeconfig)
	assert.NotContains(t, string(kubeconfig.Data["value"]), "proxy-url")
	require.Len(t, f.listMachines(t), 1)
	assert.Equal(t, first, f.listMachines(t)[0].UID)
}

func TestReconcile_ReportsASuppliedKubeconfigWithoutTheProxy(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	const content = "{apiVersion: v1, kind: Config}"
	supplied := envtest.Secret(f.cluster, f.cluster.Name+"-kubeconfig", map[string]string{"value": content})
	env.Create(t, supplied, envtest.Secret(f.cluster, "site", map[string]string{"url": "socks5://127.0.0.1:1"}))
	f.setProxyURLFrom(t, siteProxy)
	f.run(t, 2)
	env.Refresh(t, supplied)
	assert.Equal(t, content, string(supplied.Data["value"]))
	assert.Contains(t, conditions.GetMessage(f.controlPlane, controlplanev1.CertificatesAvailableCondition), "does not have the proxy")
}
