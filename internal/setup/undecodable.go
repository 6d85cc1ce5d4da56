package setup

import (
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/cache/undecodable"
)

// tolerantCache creates a cache that omits the undecodable objects of this project's kinds.
//
// It does not omit those of Cluster API's kinds, because a missing Machine would look like a deleted server. Cluster API's webhooks
// refuse such a spec.
type tolerantCache struct {
	namespace string

	// recorder names the omitted objects. It must be set before the cache starts.
	recorder events.EventRecorder
}

// create is a [cache.NewCacheFunc]. options must have NewInformer.
func (t *tolerantCache) create(config *rest.Config, options cache.Options) (cache.Cache, error) {
	server, err := discovery.NewDiscoveryClientForConfigAndClient(config, options.HTTPClient)
	if err != nil {
		return nil, fmt.Errorf("creating the client for the cache: %w", err)
	}
	newInformer := options.NewInformer
	options.NewInformer = func(
		source toolscache.ListerWatcher, example runtime.Object, resync time.Duration, indexers toolscache.Indexers,
	) toolscache.SharedIndexInformer {
		kind, _ := apiutil.GVKForObject(example, options.Scheme) // The cache has already resolved the kind.
		_, isUnstructured := example.(runtime.Unstructured)
		_, isMetadata := example.(*metav1.PartialObjectMetadata)
		own := kind.GroupVersion() == bootstrapv1.GroupVersion || kind.GroupVersion() == controlplanev1.GroupVersion
		if empty, err := options.Scheme.New(kind); err == nil && own && !isUnstructured && !isMetadata {
			source = undecodable.Source{Client: server.RESTClient(), Kind: kind, Empty: empty, Namespace: t.namespace, Report: t.report}.ListWatch()
		}
		return newInformer(source, example, resync, indexers)
	}
	return cache.New(config, options)
}

func (t *tolerantCache) report(object runtime.Object, cause error) {
	t.recorder.Eventf(object, nil, corev1.EventTypeWarning, "Undecodable", "Read",
		"The operator ignores this object, because it cannot decode a value: %.300s. Correct that value with kubectl edit", cause.Error())
}
