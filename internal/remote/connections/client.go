package connections

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// cachedClient reads typed Nodes from a nodeCache. It passes all other requests to the embedded client.
type cachedClient struct {
	client.Client
	nodes *nodeCache
}

// Get implements [client.Reader]. It returns NotFound for the Node of a worker.
func (c cachedClient) Get(ctx context.Context, key client.ObjectKey, object client.Object, opts ...client.GetOption) error {
	into, isNode := object.(*corev1.Node)
	if !isNode {
		return c.Client.Get(ctx, key, object, opts...)
	}
	nodes, err := c.nodes.read(ctx)
	if err != nil {
		return err
	}
	node := nodes[key.Name]
	if node == nil {
		return apierrors.NewNotFound(corev1.Resource("nodes"), key.Name)
	}
	node.DeepCopyInto(into)
	return nil
}

// List implements [client.Reader]. It returns Nodes sorted by name, and can select them only by labels.
func (c cachedClient) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	into, isNodes := list.(*corev1.NodeList)
	if !isNodes {
		return c.Client.List(ctx, list, opts...)
	}
	options := (&client.ListOptions{}).ApplyOptions(opts)
	if options.FieldSelector != nil || options.Limit != 0 || options.Continue != "" {
		return fmt.Errorf("listing cached Nodes with a field selector or in pages: %w", errors.ErrUnsupported)
	}
	nodes, err := c.nodes.read(ctx)
	if err != nil {
		return err
	}
	*into = corev1.NodeList{Items: make([]corev1.Node, 0, len(nodes))}
	for _, node := range nodes.sorted() {
		if options.LabelSelector == nil || options.LabelSelector.Matches(labels.Set(node.Labels)) {
			into.Items = append(into.Items, *node.DeepCopy())
		}
	}
	return nil
}
