package statemetrics

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"reflect"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr/funcr"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

var permitted = readerReturning(func() error { return nil })

func TestExporter_ScrapeNeitherWaitsNorSendsRequests(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		api := &apiServer{objects: []runtime.Object{newControlPlane("a", "servers")}, configsListed: make(chan struct{})}
		registry := prometheus.NewRegistry()
		exporter := &Exporter{Cache: api.startCache(t), APIReader: permitted, Registry: registry}
		ctx, stop := context.WithCancel(t.Context())
		go func() { assert.NoError(t, exporter.Start(ctx)) }()

		synctest.Sleep(time.Minute)
		assert.Empty(t, gather(t, registry, "capk3s_"), "the KThreesConfigs have not synced")

		close(api.configsListed)
		synctest.Sleep(time.Minute)
		requests := api.requests.Load()
		assert.Len(t, gather(t, registry, "capk3s_control_plane_info"), 1)
		assert.Equal(t, requests, api.requests.Load())

		stop()
		synctest.Wait()
		assert.Empty(t, gather(t, registry, "capk3s_"), "the process is no longer the leader")
	})
}

func TestExporter_StartsNoInformerWithoutThePermission(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		api, registry := &apiServer{}, prometheus.NewRegistry()
		var granted atomic.Bool
		reader := readerReturning(func() error {
			if !granted.Load() {
				return errors.New("forbidden")
			}
			return nil
		})
		exporter := &Exporter{Cache: api.startCache(t), APIReader: reader, Registry: registry}
		var logged atomic.Int32
		ctx := ctrl.LoggerInto(t.Context(), funcr.New(func(_, line string) {
			assert.Contains(t, line, "forbidden")
			logged.Add(1)
		}, funcr.Options{}))
		go func() { assert.NoError(t, exporter.Start(ctx)) }()

		synctest.Sleep(time.Minute)
		assert.Zero(t, api.requests.Load())
		assert.Empty(t, gather(t, registry, "capk3s_"))
		assert.EqualValues(t, 1, logged.Load())

		granted.Store(true)
		synctest.Sleep(time.Minute)
		assert.Len(t, gather(t, registry, "capk3s_shard_info"), 1)
	})
}

// BenchmarkScrape measures a compressed scrape of 300 clusters, each with eight machines and 20 conditions.
func BenchmarkScrape(b *testing.B) {
	const clusters, machines, conditions = 300, 8, 20
	api := &apiServer{}
	for i := range clusters {
		controlPlane := newControlPlane("default", fmt.Sprintf("cluster-%d-control-plane", i))
		controlPlane.Status.Token.CreatedAt = metav1.Now()
		controlPlane.Status.Token.Rotation.Phase = controlplanev1.TokenRotationCompleted
		for j := range conditions {
			controlPlane.Status.Conditions = append(controlPlane.Status.Conditions,
				metav1.Condition{Type: fmt.Sprintf("Condition%d", j), Status: metav1.ConditionTrue, Reason: "Available"})
		}
		api.objects = append(api.objects, controlPlane)
		for j := range machines {
			api.objects = append(api.objects, newConfig("default", fmt.Sprintf("cluster-%d-%d", i, j), fmt.Sprintf("cluster-%d", i), 1000))
		}
	}
	exporter := &Exporter{Cache: api.startCache(b), APIReader: permitted}
	require.NoError(b, exporter.syncInformers(b.Context()))
	registry := prometheus.NewRegistry()
	registry.MustRegister(Collector{Reader: exporter.Cache})
	handler := promhttp.HandlerFor(registry, promhttp.HandlerOpts{})
	request := httptest.NewRequest(http.MethodGet, "/metrics", nil)
	request.Header.Set("Accept-Encoding", "gzip")

	b.ReportAllocs()
	var response *httptest.ResponseRecorder
	for b.Loop() {
		response = httptest.NewRecorder()
		handler.ServeHTTP(response, request)
		require.Equal(b, http.StatusOK, response.Code)
	}
	b.ReportMetric(float64(response.Body.Len()), "response-bytes")
	b.ReportMetric(float64(len(gather(b, registry, "capk3s_"))), "series")
}

// apiServer is the source of a real cache.
type apiServer struct {
	objects []runtime.Object
	// configsListed delays the list of KThreesConfigs until it is closed. Nil means no delay.
	configsListed chan struct{}
	// requests counts lists and watches.
	requests atomic.Int32
}

// startCache returns a cache that runs until the test ends.
func (a *apiServer) startCache(t testing.TB) cache.Cache {
	t.Helper()
	informers, err := cache.New(&rest.Config{}, cache.Options{
		Scheme: scheme, Mapper: testrestmapper.TestOnlyStaticRESTMapper(scheme),
		NewInformer: func(_ toolscache.ListerWatcher, example runtime.Object, _ time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
			return toolscache.NewSharedIndexInformer(toolscache.ToListWatcherWithWatchListSemantics(a.listWatch(example), a), example, 0, indexers)
		},
	})
	require.NoError(t, err)
	go func() { assert.NoError(t, informers.Start(t.Context())) }()
	require.True(t, informers.WaitForCacheSync(t.Context()))
	return informers
}

// IsWatchListSemanticsUnSupported makes the informers begin with a list.
func (*apiServer) IsWatchListSemanticsUnSupported() bool { return true }

func (a *apiServer) listWatch(example runtime.Object) *toolscache.ListWatch {
	return &toolscache.ListWatch{
		ListWithContextFunc: func(context.Context, metav1.ListOptions) (runtime.Object, error) {
			a.requests.Add(1)
			if _, isConfig := example.(*bootstrapv1.KThreesConfig); isConfig && a.configsListed != nil {
				<-a.configsListed
			}
			list := &metav1.List{}
			for _, object := range a.objects {
				if reflect.TypeOf(object) == reflect.TypeOf(example) {
					list.Items = append(list.Items, runtime.RawExtension{Object: object})
				}
			}
			return list, nil
		},
		WatchFuncWithContext: func(context.Context, metav1.ListOptions) (watch.Interface, error) {
			a.requests.Add(1)
			return watch.NewFake(), nil
		},
	}
}
