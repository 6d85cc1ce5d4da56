package k3s

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/remote/clusterproxy"
	"github.com/capk3s/capk3s/internal/remote/isolation"
)

// connectTimeout limits the dial and the TLS handshake. They need their own limit, because Go continues them after the request
// has timed out. The value matches client-go's handshake timeout.
const connectTimeout = 10 * time.Second

// idleTimeout is how long an unused connection stays open. It lets the requests of one reconcile share a connection. The next
// reconcile of an idle cluster is minutes away, and an open connection costs a socket, two goroutines and TLS buffers.
const idleTimeout = 2 * time.Second

var proxyFromEnvironment = utilnet.NewProxierWithNoProxyCIDR(http.ProxyFromEnvironment)

// WithKubeconfigProxy returns a context in which all requests to a supervisor use the proxy-url of the cluster's kubeconfig
// Secret. The Secret is read at the first request. Without a proxy-url, HTTPS_PROXY and NO_PROXY apply, as in client-go.
func WithKubeconfigProxy(ctx context.Context, reader client.Reader, cluster client.ObjectKey) context.Context {
	return clusterproxy.With(ctx, sync.OnceValues(func() (*url.URL, error) { return kubeconfigProxy(ctx, reader, cluster) }))
}

// kubeconfigProxy returns the proxy-url in the cluster's kubeconfig Secret. It returns nil if there is no usable kubeconfig or no proxy.
func kubeconfigProxy(ctx context.Context, reader client.Reader, cluster client.ObjectKey) (*url.URL, error) {
	secret, name := &corev1.Secret{}, cluster.Name+"-kubeconfig"
	if err := reader.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: name}, secret); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("reading proxy-url from Secret %s: %w", name, err)
	}
	// Parsing a kubeconfig is expensive, and few have a proxy.
	if !bytes.Contains(secret.Data["value"], []byte("proxy-url")) {
		return nil, nil
	}
	config, err := clientcmd.Load(secret.Data["value"])
	if err != nil {
		return nil, nil
	}
	current := config.Contexts[config.CurrentContext]
	if current == nil || config.Clusters[current.Cluster] == nil || config.Clusters[current.Cluster].ProxyURL == "" {
		return nil, nil
	}
	proxy, err := url.Parse(config.Clusters[current.Cluster].ProxyURL)
	if err != nil || proxy.Host == "" {
		// Do not wrap err: it quotes the URL, which may contain a password.
		return nil, errors.New("proxy-url in Secret " + name + " is not a valid URL")
	}
	return proxy, nil
}

func proxyFor(req *http.Request) (*url.URL, error) {
	if proxy, err := clusterproxy.From(req.Context()); proxy != nil || err != nil {
		return proxy, err
	}
	return proxyFromEnvironment(req)
}

// newHTTPClient returns an HTTP client for the supervisor behind the control plane endpoint.
func newHTTPClient(tlsConfig *tls.Config) *http.Client {
	return newClientWith(newTransport(tlsConfig))
}

// newClientWith returns an HTTP client that uses transport. All requests to a supervisor must use such a client.
func newClientWith(transport *http.Transport) *http.Client {
	return &http.Client{
		Timeout: supervisorTimeout,
		// Do not follow redirects. K3s never sends them, and following one would allow SSRF.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		Transport:     transport,
	}
}

func newTransport(tlsConfig *tls.Config) *http.Transport {
	return &http.Transport{
		Proxy:               proxyFor,
		DialContext:         (&net.Dialer{Timeout: connectTimeout}).DialContext,
		TLSHandshakeTimeout: connectTimeout,
		TLSClientConfig:     tlsConfig,
		// Use HTTP/1.1, so that a retry can open a new connection and reach a different server.
		ForceAttemptHTTP2:   false,
		MaxIdleConnsPerHost: 1,
		IdleConnTimeout:     idleTimeout,

		MaxResponseHeaderBytes: isolation.MaxHeaderBytes,
	}
}
