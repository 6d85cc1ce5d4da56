package credentials

import (
	"context"
	"net/url"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/remote/clusterproxy"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// proxyRetry is the delay before an unusable Secret is read again. A Secret without the cluster's label causes no watch event.
const proxyRetry = 30 * time.Second

// Proxy is the value of spec.proxyURLFrom. It is zero if the field is not set.
type Proxy struct {
	url *url.URL
	err error
}

// ReadProxy reads the Secret that spec.proxyURLFrom references.
func ReadProxy(ctx context.Context, namespace string, from bootstrapv1.FileSource, readers ...client.Reader) Proxy {
	name, key := from.Secret.Name, from.Secret.Key
	if name == "" {
		return Proxy{}
	}
	secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: namespace, Name: name}, readers...)
	lacksKey := err == nil && secret.Data[key] == nil
	if apierrors.IsNotFound(err) || lacksKey {
		err = refusal.New(controlplanev1.KubeconfigInvalidReason, "Waiting for key %s of Secret %s, referenced by spec.proxyURLFrom", key, name).RetryIn(proxyRetry)
	}
	if err != nil {
		return Proxy{err: err}
	}
	proxy, err := clusterproxy.Parse(secret.Data[key])
	if err != nil {
		err = refusal.New(controlplanev1.KubeconfigInvalidReason, "The proxy URL in key %s of Secret %s is invalid: %v", key, name, err).RetryIn(proxyRetry)
	}
	return Proxy{url: proxy, err: err}
}

// Into returns a context in which requests to the servers use the proxy, or else that of the cluster's kubeconfig. If the
// referenced Secret is unusable, no request is sent directly: the endpoint's address may belong to a different host here.
func (p Proxy) Into(ctx context.Context, reader client.Reader, cluster client.ObjectKey) context.Context {
	withKubeconfig := k3s.WithKubeconfigProxy(ctx, reader, cluster)
	return clusterproxy.With(ctx, func() (*url.URL, error) {
		if p.url != nil {
			return p.url, nil
		}
		if proxy, err := clusterproxy.From(withKubeconfig); proxy != nil || err != nil {
			return proxy, err
		}
		return nil, p.err
	})
}
