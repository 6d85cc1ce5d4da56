package certs

import (
	"errors"
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd"
)

func TestReconcileKubeconfig_KeepsTheProxyInEveryRenewal(t *testing.T) {
	t.Parallel()
	via := &url.URL{Scheme: "socks5", Host: "bastion:1080"}
	for name, arrange := range map[string]func(*testing.T, *kubeconfigFixture){
		"requested": func(_ *testing.T, f *kubeconfigFixture) { f.Proxy = via },
		"no longer available": func(t *testing.T, f *kubeconfigFixture) {
			f.Proxy = via
			require.NoError(t, f.reconcile())
			f.Proxy, f.ProxyErr = nil, errors.New("missing")
		},
		"added by the user": func(t *testing.T, f *kubeconfigFixture) {
			config := f.config(t)
			config.Clusters["c"].ProxyURL = via.String()
			content, err := clientcmd.Write(*config)
			require.NoError(t, err)
			f.overwrite(t, string(content))
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newKubeconfigFixture(t)
			require.NoError(t, f.reconcile())
			arrange(t, f)
			for _, outdate := range []func(){
				func() { f.replace(t, ClientCA) },
				func() { f.KubeconfigInput.Cluster.Spec.ControlPlaneEndpoint.Port = 443 },
				func() { f.KubeconfigInput.Now = time.Now().Add(183 * 24 * time.Hour) },
			} {
				before := f.config(t).AuthInfos
				outdate()
				require.ErrorIs(t, f.reconcile(), f.ProxyErr)
				require.NotEqual(t, before, f.config(t).AuthInfos)
				require.Equal(t, via.String(), f.config(t).Clusters["c"].ProxyURL)
			}
		})
	}
}
