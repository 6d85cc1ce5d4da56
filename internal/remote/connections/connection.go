package connections

import (
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/secret"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// errClosed is returned by the clients of a closed connection.
var errClosed = fmt.Errorf("the client was closed: %w", clustercache.ErrClusterNotConnected)

// connector opens connections, and holds the objects that they share.
type connector struct {
	// lifetime is the parent context of all connections.
	lifetime context.Context

	options *Options
	scheme  *runtime.Scheme
	mapper  meta.RESTMapper

	// management is the configuration for the cluster that the operator runs on.
	management *rest.Config

	// pod and podUID identify the operator's Pod. They are empty if it does not run in a Pod.
	pod    client.ObjectKey
	podUID types.UID
}

// connection is the access to one workload cluster with one kubeconfig.
type connection struct {
	config         *rest.Config
	kubeconfigHash [sha256.Size]byte

	// secretVersion is the last resourceVersion of the Secret that had this kubeconfig. It saves a hash in each probe.
	secretVersion string

	// client has a request timeout. core is a client for the core API group without a timeout, because it also serves the watch.
	client client.Client
	core   rest.Interface
	nodes  *nodeCache

	transport http.RoundTripper
	probeURL  string

	// timedOut is true if a request has timed out since the last probe.
	timedOut atomic.Bool

	// close stops the watch, closes the TCP connections and prevents new ones.
	close context.CancelFunc

	mu       sync.Mutex
	watchers []string
}

func kubeconfigKey(cluster client.ObjectKey) client.ObjectKey {
	return client.ObjectKey{Namespace: cluster.Namespace, Name: secret.Name(cluster.Name, secret.Kubeconfig)}
}

// connect returns a connection that has passed its first probe.
func (c *connector) connect(ctx context.Context, cluster client.ObjectKey) (*connection, error) {
	key, stored := kubeconfigKey(cluster), &corev1.Secret{}
	if err := c.options.Kubeconfigs.Get(ctx, key, stored); err != nil {
		return nil, fmt.Errorf("reading the kubeconfig: %w", err)
	}
	kubeconfig := stored.Data[secret.KubeconfigDataName]
	config, err := clientcmd.RESTConfigFromKubeConfig(kubeconfig)
	if err != nil {
		// Omit the cause, because it can quote credentials.
		return nil, fmt.Errorf("data.%s of Secret %s is not a valid kubeconfig with a current context", secret.KubeconfigDataName, key.Name)
	}
	config.QPS, config.Burst, config.UserAgent, config.Timeout = c.options.QPS, c.options.Burst, c.options.UserAgent, c.options.RequestTimeout
	conn, err := c.open(ctx, cluster, config)
	if err != nil {
		return nil, err
	}
	switch selfHosted, err := c.runsOn(ctx, conn); {
	case err != nil:
		conn.close()
		return nil, err
	case selfHosted:
		// Use the in-cluster address, which does not depend on the load balancer. The credentials remain those of the kubeconfig.
		conn.close()
		config, m := rest.CopyConfig(config), c.management
		config.Host, config.Proxy = m.Host, m.Proxy
		config.CAFile, config.CAData, config.ServerName, config.Insecure = m.CAFile, m.CAData, m.ServerName, m.Insecure
		if conn, err = c.open(ctx, cluster, config); err != nil {
			return nil, fmt.Errorf("using the in-cluster address: %w", err)
		}
	}
	conn.kubeconfigHash = sha256.Sum256(kubeconfig)
	return conn, nil
}

// runsOn reports whether the operator's own Pod is in the connection's cluster.
func (c *connector) runsOn(ctx context.Context, conn *connection) (bool, error) {
	if c.pod.Namespace == "" || c.pod.Name == "" || c.podUID == "" {
		return false, nil
	}
	pod := &corev1.Pod{}
	err := conn.client.Get(ctx, c.pod, pod)
	if client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("checking whether the operator runs on the workload cluster: %w", err)
	}
	return err == nil && pod.UID == c.podUID, nil
}

// open creates the clients for a configuration and probes the API server.
func (c *connector) open(ctx context.Context, cluster client.ObjectKey, config *rest.Config) (_ *connection, err error) {
	log := ctrl.LoggerFrom(c.lifetime).WithValues("Cluster", klog.KRef(cluster.Namespace, cluster.Name))
	lifetime, cancel := context.WithCancel(ctrl.LoggerInto(c.lifetime, log))
	config.ContentType = runtime.ContentTypeJSON
	defer func() {
		if err != nil {
			cancel()
		}
	}()
	conn := &connection{config: config, close: cancel}
	if conn.transport, err = newTransport(lifetime, config); err != nil {
		return nil, fmt.Errorf("applying the kubeconfig's TLS settings and credentials: %w", err)
	}
	requests := timeoutDetector{next: conn.transport, timedOut: &conn.timedOut}
	conn.core, err = apiutil.RESTClientForGVK(corev1.SchemeGroupVersion.WithKind("Node"), false, false, config, statusCodecs, &http.Client{Transport: requests})
	if err != nil {
		return nil, fmt.Errorf("creating the client for Nodes: %w", err)
	}
	probeCtx, cancelProbe := context.WithTimeout(ctx, c.options.ProbeTimeout)
	defer cancelProbe()
	if err := conn.getRoot(probeCtx); err != nil {
		return nil, err
	}
	httpClient := &http.Client{Transport: requests, Timeout: config.Timeout}
	generic, err := client.New(config, client.Options{HTTPClient: httpClient, Scheme: statusScheme, Mapper: c.mapper})
	if err != nil {
		return nil, fmt.Errorf("creating the client: %w", err)
	}
	conn.client = typedClient{Client: generic, scheme: c.scheme, raw: conn.core, timeout: config.Timeout}
	conn.probeURL = conn.core.Get().AbsPath(probePath).URL().String()
	conn.nodes = newNodeCache(lifetime, cancel, conn.core, config.Timeout)
	return conn, nil
}

// watch starts a watcher once for each name.
func (c *connection) watch(watcher clustercache.Watcher) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if slices.Contains(c.watchers, watcher.Name()) {
		return nil
	}
	if err := watcher.Watch(informerCache{nodes: c.nodes}); err != nil {
		return fmt.Errorf("starting watch %s: %w", watcher.Name(), err)
	}
	c.watchers = append(c.watchers, watcher.Name())
	return nil
}
