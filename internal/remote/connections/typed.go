package connections

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/capk3s/capk3s/internal/remote/isolation"
)

const (
	// nodesPerPage keeps a page of large Nodes within the limits of [isolation.Body].
	nodesPerPage = 50

	// maxNodeBytes limits the trimmed Nodes of one list. It is enough for 5,000 Nodes.
	maxNodeBytes = 64 << 20
)

// typedClient sends typed objects as unstructured ones, and converts the responses with [decode]. The embedded client knows no kind,
// so the methods that typedClient does not override fail for typed objects. Update is among them, because it would erase the fields
// that decode omits.
type typedClient struct {
	client.Client
	scheme *runtime.Scheme

	// raw sends the requests of ListRaw, which timeout limits.
	raw     rest.Interface
	timeout time.Duration
}

// send calls request with an unstructured copy of object. If overwrite is true, the response replaces object.
func (c typedClient) send(ctx context.Context, object client.Object, overwrite bool, request func(client.Object) error) error {
	defer isolation.Wait(ctx)()
	if _, generic := object.(runtime.Unstructured); generic {
		return request(object)
	}
	kind, err := apiutil.GVKForObject(object, c.scheme)
	if err != nil {
		return err
	}
	generic := &unstructured.Unstructured{}
	if generic.Object, err = runtime.DefaultUnstructuredConverter.ToUnstructured(object); err != nil {
		return err
	}
	generic.SetGroupVersionKind(kind)
	if err := request(generic); err != nil || !overwrite {
		return err
	}
	// controller-runtime sets the requested kind on the response, so only the name shows that it is a different object.
	if generic.GetName() != object.GetName() {
		return fmt.Errorf("the response is not the requested %s", kind.Kind)
	}
	return decode(generic, kind.Kind, object)
}

// Get implements [client.Reader].
func (c typedClient) Get(ctx context.Context, key client.ObjectKey, object client.Object, opts ...client.GetOption) error {
	object.SetName(key.Name)
	return c.send(ctx, object, true, func(o client.Object) error { return c.Client.Get(ctx, key, o, opts...) })
}

// Create implements [client.Writer].
func (c typedClient) Create(ctx context.Context, object client.Object, opts ...client.CreateOption) error {
	return c.send(ctx, object, true, func(o client.Object) error { return c.Client.Create(ctx, o, opts...) })
}

// Patch implements [client.Writer].
func (c typedClient) Patch(ctx context.Context, object client.Object, patch client.Patch, opts ...client.PatchOption) error {
	data, err := patch.Data(object)
	if err != nil {
		return err
	}
	return c.send(ctx, object, true, func(o client.Object) error {
		return c.Client.Patch(ctx, o, client.RawPatch(patch.Type(), data), opts...)
	})
}

// Delete implements [client.Writer].
func (c typedClient) Delete(ctx context.Context, object client.Object, opts ...client.DeleteOption) error {
	return c.send(ctx, object, false, func(o client.Object) error { return c.Client.Delete(ctx, o, opts...) })
}

// DeleteAllOf implements [client.Writer].
func (c typedClient) DeleteAllOf(ctx context.Context, object client.Object, opts ...client.DeleteAllOfOption) error {
	return c.send(ctx, object, false, func(o client.Object) error { return c.Client.DeleteAllOf(ctx, o, opts...) })
}

// List implements [client.Reader]. It reads Nodes in pages, and returns the [cachedNodeFields] and the name of the
// Machine. List other kinds with [isolation.EachItem].
func (c typedClient) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	nodes, isNodes := list.(*corev1.NodeList)
	if !isNodes {
		defer isolation.Wait(ctx)()
		return c.Client.List(ctx, list, opts...)
	}
	*nodes = corev1.NodeList{}
	size := 0
	return isolation.EachItem(ctx, c, corev1.SchemeGroupVersion.WithKind("Node"), nodesPerPage, func(item *cachedNodeFields) error {
		if item.Kind != "" && item.Kind != "Node" {
			return errors.New("the response is not a Node")
		}
		node := item.node()
		if machine := item.Metadata.Annotations[clusterv1.MachineAnnotation]; machine != "" {
			metav1.SetMetaDataAnnotation(&node.ObjectMeta, clusterv1.MachineAnnotation, machine)
		}
		if size += node.Size(); size > maxNodeBytes {
			return isolation.ErrTooLarge
		}
		nodes.Items = append(nodes.Items, *node)
		return nil
	}, opts...)
}

// ListRaw implements [isolation.RawLister].
func (c typedClient) ListRaw(ctx context.Context, kind schema.GroupVersionKind, opts ...client.ListOption) ([]byte, error) {
	defer isolation.Wait(ctx)()
	mapping, err := c.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	if err != nil {
		return nil, err
	}
	options := (&client.ListOptions{}).ApplyOptions(opts)
	result := c.raw.Get().AbsPath(dynamic.LegacyAPIPathResolverFunc(kind), kind.Group, kind.Version).
		NamespaceIfScoped(options.Namespace, options.Namespace != "").Resource(mapping.Resource.Resource).
		SpecificallyVersionedParams(options.AsListOptions(), metav1.ParameterCodec, metav1.SchemeGroupVersion).Timeout(c.timeout).Do(ctx)
	if err := result.Error(); err != nil {
		return nil, err
	}
	return result.Raw()
}
