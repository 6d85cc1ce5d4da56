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
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"

	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// The limits of a nodeCache. A server's trimmed Node has about 3 KiB, and etcd does not scale beyond a few members.
const (
	maxServers     = 100
	maxServerBytes = 1 << 20
)

var errTooManyServers = fmt.Errorf("the Nodes with the label %s exceed the limit of %d Nodes or %d bytes", k3s.ControlPlaneLabel, maxServers, maxServerBytes)

// nodesByName is a set of trimmed Nodes. Neither the map nor its Nodes are modified after they are published.
type nodesByName map[string]*corev1.Node

// nodeCache holds the server Nodes of one connection. It is the store of a reflector and calls event handlers directly, because a
// shared informer would add queues and several goroutines for each cluster. [serverNodes] gives it only trimmed Nodes.
type nodeCache struct {
	lifetime    context.Context
	core        rest.Interface
	readTimeout time.Duration

	// closeConnection ends lifetime.
	closeConnection context.CancelFunc

	started sync.Once

	// synced is closed after the first list.
	synced chan struct{}
	nodes  atomic.Pointer[nodesByName]

	// mu serializes changes and calls of handlers. Readers do not take it, so a handler may read the cache.
	mu       sync.Mutex
	handlers []toolscache.ResourceEventHandler
}

func newNodeCache(lifetime context.Context, closeConnection context.CancelFunc, core rest.Interface, readTimeout time.Duration) *nodeCache {
	n := &nodeCache{lifetime: lifetime, closeConnection: closeConnection, core: core, readTimeout: readTimeout, synced: make(chan struct{})}
	n.nodes.Store(&nodesByName{})
	return n
}

// start runs the reflector until the connection is closed. Only the first call has an effect.
func (n *nodeCache) start() {
	n.started.Do(func() {
		// The constructor would log a notice about streaming lists for each connection. Errors go to the logger of the context.
		log := logr.Discard()
		options := toolscache.ReflectorOptions{Name: "server-nodes", Logger: &log}
		reflector := toolscache.NewReflectorWithOptions(serverNodes(n.core), &corev1.Node{}, n, options)
		go func() {
			if err := isolation.Recover(n.lifetime, func() error { reflector.RunWithContext(n.lifetime); return nil }); err != nil {
				n.fail(err)
			}
		}()
	})
}

// fail closes the connection, because the cache can no longer follow the cluster. Reads fail until the next connection has its list.
func (n *nodeCache) fail(cause error) {
	logr.FromContextOrDiscard(n.lifetime).Error(cause, "Closing the connection, because the server Nodes cannot be cached")
	n.closeConnection()
}

// read returns the current Nodes. It starts the reflector if necessary, and waits for the first list.
func (n *nodeCache) read(ctx context.Context) (nodesByName, error) {
	if !n.HasSynced() {
		defer isolation.Wait(ctx)()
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
	if edit(after); len(after) > maxServers || after.size() > maxServerBytes {
		n.fail(errTooManyServers)
		return
	}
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
	node := object.(*corev1.Node)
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
			node := object.(*corev1.Node)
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

func (nodes nodesByName) size() (bytes int) {
	for _, node := range nodes {
		bytes += node.Size()
	}
	return bytes
}
