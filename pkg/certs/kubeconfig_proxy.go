package certs

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// managedProxyKey exists in the kubeconfig Secret if its proxy-url is from [KubeconfigInput.Proxy], and was not added by the user.
const managedProxyKey = "managed-proxy"

// proxy is the proxy-url of a kubeconfig. It is zero if there is none.
type proxy struct {
	url     string
	managed bool
}

// wantedProxy returns the proxy that replaces the current one.
func (k *kubeconfig) wantedProxy(current proxy) proxy {
	switch {
	case k.Proxy != nil:
		return proxy{url: k.Proxy.String(), managed: true}
	case k.ProxyErr == nil && current.managed:
		return proxy{}
	}
	return current
}

// checkSuppliedProxy returns a [*refusal.Error] if a user-supplied kubeconfig lacks the requested proxy.
func (k *kubeconfig) checkSuppliedProxy(secret *corev1.Secret) error {
	if k.Proxy == nil {
		return nil
	}
	if config, err := clientcmd.Load(secret.Data[kubeconfigKey]); err == nil && currentCluster(config).ProxyURL == k.Proxy.String() {
		return nil
	}
	return refusal.New(controlplanev1.KubeconfigInvalidReason, "The kubeconfig in Secret %s does not have the proxy of spec.proxyURLFrom. "+
		"The operator did not create this Secret and will not change it. Set its proxy-url, or remove the field", secret.Name)
}

// currentCluster returns the cluster of the current context, or an empty one.
func currentCluster(config *clientcmdapi.Config) *clientcmdapi.Cluster {
	if current := config.Contexts[config.CurrentContext]; current != nil && config.Clusters[current.Cluster] != nil {
		return config.Clusters[current.Cluster]
	}
	return &clientcmdapi.Cluster{}
}
