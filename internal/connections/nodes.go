package connections

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// trimNode returns a Node with only the fields that the controllers read from cached Nodes. The result shares memory with node.
// Never send it in an update, which would erase the other fields. A merge patch between two copies is safe.
func trimNode(node *corev1.Node) *corev1.Node {
	trimmed := &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{
			Name: node.Name, UID: node.UID, ResourceVersion: node.ResourceVersion, Labels: node.Labels,
			CreationTimestamp: node.CreationTimestamp, DeletionTimestamp: node.DeletionTimestamp,
		},
		Spec: corev1.NodeSpec{ProviderID: node.Spec.ProviderID},
		Status: corev1.NodeStatus{
			Addresses: node.Status.Addresses,
			NodeInfo:  corev1.NodeSystemInfo{KubeletVersion: node.Status.NodeInfo.KubeletVersion},
		},
	}
	for key, value := range node.Annotations {
		if strings.Contains(key, "k3s") {
			metav1.SetMetaDataAnnotation(&trimmed.ObjectMeta, key, value)
		}
	}
	for _, condition := range node.Status.Conditions {
		if condition.Type == corev1.NodeReady || condition.Type == k3s.EtcdIsVoterCondition {
			trimmed.Status.Conditions = append(trimmed.Status.Conditions, condition)
		}
	}
	return trimmed
}

// nodesByName is a set of trimmed Nodes. Neither the map nor its Nodes are modified after they are published.
type nodesByName map[string]*corev1.Node

// nodeCache holds the server Nodes of one connection. It is the store of a reflector and calls event handlers directly, because a
// shared informer would add queues and several goroutines for each cluster.
type nodeCache struct {
	lifetime    context.Context
	core        rest.Interface
	readTimeout time.Duration

	started sync.Once

	// synced is closed after the first list.
	synced chan struct{}
	nodes  atomic.Pointer[nodesByName]

	// mu serializes changes and calls of handlers. Readers do not take it, so a handler may read the cache.
	mu       sync.Mutex
	handlers []toolscache.ResourceEventHandler
}

func newNodeCache(lifetime context.Context, core rest.Interface, readTimeout time.Duration) *nodeCache {
	n := &nodeCache{lifetime: lifetime, core: core, readTimeout: readTimeout, synced: make(chan struct{})}
	n.nodes.Store(&nodesByName{})
	return n
}

// start runs the reflector until the connection is closed. Only the first call has an effect.
func (n *nodeCache) start() {
	n.started.Do(func() {
		// The constructor would log a notice about withoutWatchList for each connection. Errors go to the logger of the context.
		log := logr.Discard()
		options := toolscache.ReflectorOptions{Name: "server-nodes", Logger: &log}
		go toolscache.NewReflectorWithOptions(n.listWatch(), &corev1.Node{}, n, options).RunWithContext(n.lifetime)
	})
}

func (n *nodeCache) listWatch() toolscache.ListerWatcher {
	request := func(options metav1.ListOptions) *rest.Request {
		options.LabelSelector = k3s.ControlPlaneLabel
		return n.core.Get().Resource("nodes").SpecificallyVersionedParams(&options, metav1.ParameterCodec, metav1.SchemeGroupVersion)
	}
	return withoutWatchList{&toolscache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
			// Always request the latest state. The endpoint may route to a server that lags behind, and a restore from a
			// snapshot rolls resourceVersion back.
			options.ResourceVersion = ""
			return request(options).Timeout(time.Minute).Do(ctx).Get()
		},
		WatchFuncWithContext: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			options.Watch = true
			return request(options).Watch(ctx)
		},
	}}
}

// withoutWatchList makes a reflector use a plain list. With a streaming list, it would ignore its context during a backoff, and
// outlive a closed connection by up to a minute.
type withoutWatchList struct{ *toolscache.ListWatch }

// IsWatchListSemanticsUnSupported is the method that the reflector checks.
func (withoutWatchList) IsWatchListSemanticsUnSupported() bool { return true }

// read returns the current Nodes. It starts the reflector if necessary, and waits for the first list.
func (n *nodeCache) read(ctx context.Context) (nodesByName, error) {
	if !n.HasSynced() {
		ctx, cancel := context.WithTimeout(ctx, n.readTimeout)
		defer cancel()
		if !n.waitForSync(ctx) && n.lifetime.Err() == nil {
			return nil, fmt.Errorf("waiting for the first list of server Nodes: %w", ctx.Err())
		}
	}
	if n.lifetime.Err() != nil {
		return nil, errClosed
	}
	return *n.nodes.Load(), nil
}

// waitForSync starts the reflector if necessary. It returns false if ctx or the connection ends before the first list.
func (n *nodeCache) waitForSync(ctx context.Context) bool {
	n.start()
	select {
	case <-n.synced:
	case <-ctx.Done():
	case <-n.lifetime.Done():
	}
	return n.HasSynced()
}

// HasSynced reports whether the first list has been stored.
func (n *nodeCache) HasSynced() bool {
	select {
	case <-n.synced:
		return true
	default:
		return false
	}
}

// addHandler sends the current Nodes and all later changes to a handler.
func (n *nodeCache) addHandler(handler toolscache.ResourceEventHandler) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.handlers = append(n.handlers, handler)
	for _, node := range *n.nodes.Load() {
		handler.OnAdd(node, true)
	}
}

// change applies edit to a copy of the Nodes, publishes the copy, and then sends the differences to the handlers.
func (n *nodeCache) change(edit func(nodesByName)) {
	n.mu.Lock()
	defer n.mu.Unlock()
	before := *n.nodes.Load()
	after := maps.Clone(before)
	edit(after)
	n.nodes.Store(&after)
	initial := !n.HasSynced()
	if initial {
		close(n.synced)
	}
	for _, handler := range n.handlers {
		for name, old := range before {
			if node := after[name]; node == nil || node.UID != old.UID {
				handler.OnDelete(old)
			}
		}
		for name, node := range after {
			switch old := before[name]; {
			case old == nil || old.UID != node.UID:
				handler.OnAdd(node, initial)
			case old != node:
				handler.OnUpdate(old, node)
			}
		}
	}
}

// Add implements [toolscache.ReflectorStore].
func (n *nodeCache) Add(object any) error { return n.Update(object) }

// Update implements [toolscache.ReflectorStore].
func (n *nodeCache) Update(object any) error {
	node := trimNode(object.(*corev1.Node))
	n.change(func(nodes nodesByName) { nodes[node.Name] = node })
	return nil
}

// Delete implements [toolscache.ReflectorStore].
func (n *nodeCache) Delete(object any) error {
	n.change(func(nodes nodesByName) { delete(nodes, object.(*corev1.Node).Name) })
	return nil
}

// Replace implements [toolscache.ReflectorStore].
func (n *nodeCache) Replace(objects []any, _ string) error {
	n.change(func(nodes nodesByName) {
		clear(nodes)
		for _, object := range objects {
			node := trimNode(object.(*corev1.Node))
			nodes[node.Name] = node
		}
	})
	return nil
}

// Resync implements [toolscache.ReflectorStore]. It is never called, because the reflector has no resync period.
func (n *nodeCache) Resync() error { return nil }

func (nodes nodesByName) sorted() []*corev1.Node {
	return slices.SortedFunc(maps.Values(nodes), func(a, b *corev1.Node) int { return strings.Compare(a.Name, b.Name) })
}
