package connections

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
)

// BenchmarkMemory reports the memory for each connected cluster with three watched servers. Run it with -benchtime=1x.
func BenchmarkMemory(b *testing.B) {
	const clusters = 50
	env.Require(b)
	for i := range 3 {
		createServer(b, fmt.Sprint("server", i), func(n *corev1.Node) {
			n.Annotations = map[string]string{}
			for j := range 20 {
				n.Annotations[fmt.Sprint([]string{"k3s.io/a", "example.com/a"}[j%2], j)] = strings.Repeat("v", 40)
			}
			for j := range 25 {
				n.Status.Images = append(n.Status.Images, corev1.ContainerImage{Names: []string{fmt.Sprintf("image@sha256:%064d", j), fmt.Sprint("image:", j)}})
			}
		})
	}
	for _, name := range []string{"connections", "ClusterAPI"} {
		b.Run(name, func(b *testing.B) {
			ctx, namespace := b.Context(), env.Namespace(b)
			mgr := newManager(b, namespace)
			var workloads clustercache.ClusterCache
			var err error
			if name == "connections" {
				workloads, err = SetupWithManager(ctx, mgr, Options{Kubeconfigs: env.Client, Secrets: env.Client}, controller.Options{})
			} else {
				workloads, err = clustercache.SetupWithManager(ctx, mgr, clustercache.Options{
					SecretClient: env.Client, Client: clustercache.ClientOptions{UserAgent: name},
					Cache: clustercache.CacheOptions{DefaultTransform: cache.TransformStripManagedFields()},
				}, controller.Options{})
				b.Cleanup(func() { workloads.(interface{ Shutdown() }).Shutdown() })
			}
			require.NoError(b, err)
			run(b, mgr)
			create := func(i int) client.ObjectKey {
				// Distinct CA data prevents client-go from sharing one transport between the clusters.
				config, err := clientcmd.Load(env.KubeConfig)
				require.NoError(b, err)
				for _, cluster := range config.Clusters {
					cluster.CertificateAuthorityData = fmt.Appendln(cluster.CertificateAuthorityData, i)
				}
				kubeconfig, err := clientcmd.Write(*config)
				require.NoError(b, err)
				key := client.ObjectKey{Namespace: namespace, Name: fmt.Sprint("c", i)}
				createCluster(b, key, kubeconfig, nil)
				return key
			}
			watch := func(key client.ObjectKey) {
				await(b, "the watch", func() bool { return workloads.Watch(ctx, key, (&events{ctx: ctx}).nodeWatcher()) == nil })
				c, err := workloads.GetClient(ctx, key)
				require.NoError(b, err)
				require.NoError(b, c.List(ctx, &corev1.NodeList{}))
			}
			watch(create(clusters))
			before, goroutines := liveMemory(), runtime.NumGoroutine()
			var keys []client.ObjectKey
			for i := range clusters {
				keys = append(keys, create(i))
			}
			for _, key := range keys {
				watch(key)
			}
			after := liveMemory()
			b.ReportMetric((float64(after.HeapAlloc)-float64(before.HeapAlloc))/clusters/1000, "heap-kB/cluster")
			b.ReportMetric((float64(after.StackInuse)-float64(before.StackInuse))/clusters/1000, "stack-kB/cluster")
			b.ReportMetric(float64(runtime.NumGoroutine()-goroutines)/clusters, "goroutines/cluster")
		})
	}
}

func liveMemory() (stats runtime.MemStats) {
	// The second collection empties the sync.Pools.
	runtime.GC()
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return stats
}
