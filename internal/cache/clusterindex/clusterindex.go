// Package clusterindex lists the cached objects of one cluster without scanning their namespace.
//
// controller-runtime's cache evaluates a label selector against every object of the namespace. With many clusters in one
// namespace, the cost of reconciling all of them would grow quadratically.
package clusterindex

import (
	"context"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/selection"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// field is the name of the index.
	field = "capk3s.cluster"

	// serversSuffix follows the cluster's name in a second index value that only control plane objects have, so that listing
	// the servers does not scan the workers. A label value cannot contain a slash.
	serversSuffix = "/servers"
)

// Client returns a client whose List uses a cache index if the label selector requires one cluster name. The results are the
// same as those of c. The index of a kind is added to indexer on first use, because the infrastructure kinds are not known in
// advance.
//
// If c does not read from the cache behind indexer, List falls back to the label selector alone.
func Client(c client.Client, indexer client.FieldIndexer) client.Client {
	return &indexedClient{Client: c, indexer: indexer}
}

type indexedClient struct {
	client.Client

	indexer client.FieldIndexer

	// indexed has a key for each kind whose index is known to work.
	indexed sync.Map
}

// informerKey identifies an informer. The cache has separate ones for the typed and the unstructured objects of a kind.
type informerKey struct {
	kind         schema.GroupVersionKind
	unstructured bool
}

// List implements [client.Reader].
func (c *indexedClient) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	options := (&client.ListOptions{}).ApplyOptions(opts)
	if value := selectedValue(options.LabelSelector); value != "" && options.FieldSelector == nil && c.listIndexed(ctx, list, value, opts) {
		return nil
	}
	return c.Client.List(ctx, list, opts...)
}

// listIndexed reports whether it has filled the list from the index. It discards errors, because the caller repeats the request
// without the index, and returns the error of that request.
func (c *indexedClient) listIndexed(ctx context.Context, list client.ObjectList, value string, opts []client.ListOption) bool {
	kind, err := c.GroupVersionKindFor(list)
	if err != nil {
		return false
	}
	kind.Kind = strings.TrimSuffix(kind.Kind, "List")
	_, isUnstructured := list.(*unstructured.UnstructuredList)
	key := informerKey{kind, isUnstructured}
	if _, found := c.indexed.Load(key); !found {
		item, err := c.newItem(key)
		if err != nil {
			return false
		}
		// This fails if another controller of the manager has already added the index. The List below shows whether it exists.
		_ = c.indexer.IndexField(ctx, item, field, values)
	}
	if err := c.Client.List(ctx, list, append(slices.Clone(opts), client.MatchingFields{field: value})...); err != nil {
		return false
	}
	c.indexed.Store(key, struct{}{})
	return true
}

// newItem returns an empty object of the type that an informer stores.
func (c *indexedClient) newItem(key informerKey) (client.Object, error) {
	if key.unstructured {
		item := &unstructured.Unstructured{}
		item.SetGroupVersionKind(key.kind)
		return item, nil
	}
	object, err := c.Scheme().New(key.kind)
	if item, ok := object.(client.Object); ok || err != nil {
		return item, err
	}
	return nil, &meta.NoKindMatchError{GroupKind: key.kind.GroupKind()}
}

// values returns the index values of an object.
func values(object client.Object) []string {
	objectLabels := object.GetLabels()
	cluster := objectLabels[clusterv1.ClusterNameLabel]
	if cluster == "" {
		return nil
	}
	if _, server := objectLabels[clusterv1.MachineControlPlaneLabel]; server {
		return []string{cluster, cluster + serversSuffix}
	}
	return []string{cluster}
}

// selectedValue returns the most specific index value that every object matched by selector has, or "" if there is none.
func selectedValue(selector labels.Selector) string {
	if selector == nil {
		return ""
	}
	cluster, _ := selector.RequiresExactMatch(clusterv1.ClusterNameLabel)
	requirements, _ := selector.Requirements()
	if cluster != "" && slices.ContainsFunc(requirements, requiresServer) {
		return cluster + serversSuffix
	}
	return cluster
}

func requiresServer(r labels.Requirement) bool {
	return r.Key() == clusterv1.MachineControlPlaneLabel && (r.Operator() == selection.Exists || r.Operator() == selection.Equals)
}
