//go:build linux

package environment

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	utilwait "k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// outageBackoff lasts longer than the failover of a virtual IP.
var outageBackoff = utilwait.Backoff{Duration: time.Second, Steps: 60}

// Attach returns a Management for a cluster in the engine's containers, whose providers are Pods. It has no processes and no audit log.
// Its Client retries reads, because the cluster may be replacing its own servers, and cannot watch.
func (e *Engine) Attach(name string, kubeconfig []byte) (*Management, error) {
	host, err := e.env.Host()
	if err != nil {
		return nil, err
	}
	m := &Management{Host: host, env: e.env, options: ManagementOptions{Name: name, Docker: e}, dir: filepath.Join(e.env.Dir, name)}
	m.Kubeconfig = m.path("admin.kubeconfig")
	if err := writeFiles(m.dir, map[string][]byte{filepath.Base(m.Kubeconfig): kubeconfig}); err != nil {
		return nil, err
	}
	if m.Config, err = clientcmd.RESTConfigFromKubeConfig(kubeconfig); err != nil {
		return nil, fmt.Errorf("reading the kubeconfig: %w", err)
	}
	m.Config.QPS = -1

	// With HTTP/1.1, a timeout closes the connection, so the next attempt can reach a different server.
	config := rest.CopyConfig(m.Config)
	config.Timeout = 10 * time.Second
	config.NextProtos = []string{"http/1.1"}
	direct, err := newClient(config)
	if err != nil {
		return nil, err
	}
	m.Client = interceptor.NewClient(direct, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
			return retryRead(ctx, func() error { return c.Get(ctx, key, object, options...) })
		},
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			return retryRead(ctx, func() error { return c.List(ctx, list, options...) })
		},
	})
	return m, nil
}

func retryRead(ctx context.Context, read func() error) error {
	return retry.OnError(outageBackoff, func(err error) bool { return ctx.Err() == nil && !apierrors.IsNotFound(err) }, read)
}

// PodLogDir returns the directory to which [Container.CollectPodLogs] copies logs, as NAMESPACE_POD_UID_CONTAINER_RESTARTS.log.
func (e *Engine) PodLogDir() string { return filepath.Join(e.env.LogDir, "docker") }

// CollectPodLogs copies the logs of the container's Pods until ctx ends, because the kubelet deletes them with their Pod.
func (c *Container) CollectPodLogs(ctx context.Context) {
	go (&logCollector{from: c.Path("/var/log/pods"), to: c.engine.PodLogDir(), open: map[string]logCopy{}}).run(ctx)
}
