package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// rolling is the watch filter that restricts Cluster API's core controllers to the clusters that roll.
const rolling = "rolling"

var rollingObjects = labels.SelectorFromSet(labels.Set{clusterv1.WatchLabel: rolling})

// measureRollout replaces the servers of all given clusters at once. Machines boot without a delay.
func (c *changingFleet) measureRollout(ctx context.Context, clusters []*workload) error {
	metadata := fmt.Sprintf(`{"metadata":{"labels":{%q:%q}}}`, clusterv1.WatchLabel, rolling)
	err := forEach(clusters, func(cluster *workload) error {
		return errors.Join(c.patch(ctx, customResource(clusterv1.GroupVersion.WithKind("Cluster"), cluster.name, nil), "%s", metadata),
			c.patch(ctx, customResource(c.provider.kind, cluster.name, nil), `{"spec":{"machineTemplate":%s}}`, metadata))
	})
	if err != nil {
		return err
	}
	var names []string
	for _, cluster := range clusters {
		names = append(names, cluster.name)
	}
	ofClusters, err := labels.Parse(fmt.Sprintf("%s in (%s)", clusterv1.ClusterNameLabel, strings.Join(names, ",")))
	if err != nil {
		return err
	}
	objects, err := c.startCache(ctx, cache.Options{ByObject: map[client.Object]cache.ByObject{
		&clusterv1.Machine{}: {Label: rollingObjects}, &corev1.Secret{}: {Label: ofClusters},
	}}, &clusterv1.Machine{}, &corev1.Secret{})
	if err != nil {
		return err
	}
	kubeconfig, err := c.serveRollingObjects(ctx)
	if err != nil {
		return err
	}
	// With their default concurrency, the core controllers overload a small API server, and most of their writes then conflict.
	core, err := c.startManager(ctx, program{name: strings.ToLower(c.provider.name) + "-core", file: coreProgram, args: []string{
		"--watch-filter=" + rolling, "--kubeconfig=" + kubeconfig, "--cluster-concurrency=1", "--machine-concurrency=10",
	}})
	if err != nil {
		return err
	}
	defer core.stop()
	if err := c.awaitCore(ctx, core, len(clusters)); err != nil {
		return err
	}
	return c.measure(ctx, rolloutPhase, func(ctx context.Context) error {
		after := time.Now().Add(-time.Second).Truncate(time.Second)
		err := forEach(clusters, func(cluster *workload) error {
			return c.patch(ctx, customResource(c.provider.kind, cluster.name, nil), `{"spec":{"rollout":{"after":%q}}}`, after.UTC().Format(time.RFC3339))
		})
		if err != nil {
			return err
		}
		err = await(ctx, changeTimeout, 250*time.Millisecond, func(ctx context.Context) (string, error) {
			pending, err := c.provide(ctx, objects, clusters, after)
			return pending, errors.Join(err, core.checkRunning())
		})
		if err != nil {
			return err
		}
		return c.awaitHealth(ctx, clusters, true)
	})
}

// serveRollingObjects returns a kubeconfig for a proxy that lists only the Clusters and servers that roll. It works until ctx ends.
// The watch filter is not enough, because events of bootstrap configs and control planes would still enqueue all other objects.
func (f *fleet) serveRollingObjects(ctx context.Context) (kubeconfig string, err error) {
	target, urlErr := url.Parse(f.env.Config.Host)
	transport, err := rest.TransportFor(f.env.Config)
	if err := errors.Join(urlErr, err); err != nil {
		return "", err
	}
	proxy := httptest.NewServer(&httputil.ReverseProxy{Transport: transport, ErrorLog: log.New(io.Discard, "", 0), Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(target)
		if query := r.Out.URL.Query(); path.Dir(r.Out.URL.Path) == "/apis/"+clusterv1.GroupVersion.String() && !query.Has("labelSelector") {
			query.Set("labelSelector", rollingObjects.String())
			r.Out.URL.RawQuery = query.Encode()
		}
	}})
	context.AfterFunc(ctx, proxy.Close)
	kubeconfig = filepath.Join(f.dir, rolling+"-kubeconfig")
	return kubeconfig, clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters: map[string]*clientcmdapi.Cluster{rolling: {Server: proxy.URL}},
		Contexts: map[string]*clientcmdapi.Context{rolling: {Cluster: rolling}}, CurrentContext: rolling,
	}, kubeconfig)
}

// awaitCore waits until the core controllers have connected to their clusters, and have reconciled the Machines.
func (f *fleet) awaitCore(ctx context.Context, core *manager, clusters int) error {
	return await(ctx, templateTimeout, quietTime, func(ctx context.Context) (string, error) {
		metrics, err := core.scrape(ctx)
		if metrics.series("capi_cluster_cache_connection_up").sum() < clusters || metrics.series("workqueue_depth").sum() > 0 ||
			metrics.series("controller_runtime_reconcile_total").with("controller", "machine").sum() < clusters*f.options.servers {
			return "Cluster API to settle", err
		}
		return "", nil
	})
}

// provide acts once as the infrastructure and the servers. It returns "" if all servers were created after the given time.
func (f *fleet) provide(ctx context.Context, reader client.Reader, clusters []*workload, after time.Time) (pending string, err error) {
	list := &clusterv1.MachineList{}
	if err := reader.List(ctx, list); err != nil {
		return "", fmt.Errorf("listing Machines: %w", err)
	}
	replaced, withData := 0, map[string][]*clusterv1.Machine{}
	for i := range list.Items {
		if machine := &list.Items[i]; machine.CreationTimestamp.After(after) && machine.Spec.Bootstrap.DataSecretName != nil {
			replaced, withData[machine.Spec.ClusterName] = replaced+1, append(withData[machine.Spec.ClusterName], machine)
		}
	}
	if want := len(clusters) * f.options.servers; replaced != want || len(list.Items) != want {
		pending = fmt.Sprintf("%d new servers; %d new and %d other servers exist", want, replaced, len(list.Items)-replaced)
	}
	return pending, forEach(clusters, func(cluster *workload) (err error) {
		for _, machine := range withData[cluster.name] {
			if _, missing := cluster.store.get(objectID{kind: nodeKind, name: machine.Name}); missing != nil {
				err = errors.Join(err, f.boot(ctx, reader, cluster, machine))
			}
		}
		cluster.endpoint.followNodes(cluster)
		return err
	})
}

// forEach calls do for several clusters at a time.
func forEach(clusters []*workload, do func(*workload) error) error {
	var group errgroup.Group
	group.SetLimit(10)
	for _, cluster := range clusters {
		group.Go(func() error { return do(cluster) })
	}
	return group.Wait()
}
