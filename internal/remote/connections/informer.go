package connections

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// informerCache adapts a nodeCache to the [cache.Cache] that the watchers of clustercache.NewWatcher require. It implements only
// the methods that controller-runtime's Kind source calls. The embedded interfaces in this file are nil.
type informerCache struct {
	cache.Cache
	nodes *nodeCache
}

// GetInformer implements [cache.Informers].
func (c informerCache) GetInformer(_ context.Context, object client.Object, _ ...cache.InformerGetOption) (cache.Informer, error) {
	if _, isNode := object.(*corev1.Node); !isNode {
		return nil, fmt.Errorf("watching %T in a workload cluster: %w", object, errors.ErrUnsupported)
	}
	c.nodes.start()
	return informer{nodes: c.nodes}, nil
}

// WaitForCacheSync implements [cache.Informers]. It also returns when the connection is closed, which ends the source's goroutine.
func (c informerCache) WaitForCacheSync(ctx context.Context) bool { return c.nodes.waitForSync(ctx) }

type informer struct {
	cache.Informer
	nodes *nodeCache
}

// AddEventHandlerWithOptions implements [cache.Informer]. It ignores the options, so there is no periodic resync.
func (i informer) AddEventHandlerWithOptions(
	handler toolscache.ResourceEventHandler, _ toolscache.HandlerOptions,
) (toolscache.ResourceEventHandlerRegistration, error) {
	i.nodes.addHandler(handler)
	return registration{nodes: i.nodes}, nil
}

type registration struct {
	toolscache.ResourceEventHandlerRegistration
	nodes *nodeCache
}

// HasSynced implements [toolscache.ResourceEventHandlerRegistration].
func (r registration) HasSynced() bool { return r.nodes.HasSynced() }
