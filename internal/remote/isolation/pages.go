package isolation

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// maxItems limits the objects of a list. Kubernetes supports 5,000 Nodes.
const maxItems = 10_000

// RawLister is a reader that can return a page of a list as JSON. Decoding that directly costs a fraction of an unstructured list.
type RawLister interface {
	ListRaw(ctx context.Context, kind schema.GroupVersionKind, opts ...client.ListOption) ([]byte, error)
}

type page[T any] struct {
	Kind     string          `json:"kind"`
	Metadata metav1.ListMeta `json:"metadata"`
	Items    []T             `json:"items"`
}

// EachItem lists the objects of a kind in pages, decodes each into a T, and calls visit. A page beyond the limits of [Body] is halved
// up to three times. visit must keep only a bounded part of an object. EachItem returns [ErrTooLarge] if the list has more than 10,000 objects.
func EachItem[T any](
	ctx context.Context, reader client.Reader, kind schema.GroupVersionKind, pageSize int, visit func(*T) error, opts ...client.ListOption,
) error {
	smallest := max(pageSize/8, 1)
	for next, items := "", 0; items < maxItems; {
		var p page[T]
		err := p.read(ctx, reader, kind, append(slices.Clip(opts), client.Limit(pageSize), client.Continue(next)))
		if errors.Is(err, ErrTooLarge) && pageSize/2 >= smallest {
			pageSize /= 2
			continue
		}
		if err != nil {
			return err
		}
		// A short page counts as a full one, so that a server cannot send empty pages forever.
		if items += max(len(p.Items), pageSize); items > maxItems {
			break
		}
		for i := range p.Items {
			if err := visit(&p.Items[i]); err != nil {
				return err
			}
		}
		if next = p.Metadata.Continue; next == "" {
			return nil
		}
	}
	return ErrTooLarge
}

func (p *page[T]) read(ctx context.Context, reader client.Reader, kind schema.GroupVersionKind, opts []client.ListOption) error {
	data, err := listRaw(ctx, reader, kind, opts)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(data, p); err != nil {
		return fmt.Errorf("decoding the list of %s objects: %.200s", kind.Kind, err.Error())
	}
	if p.Kind != kind.Kind+"List" {
		return fmt.Errorf("the response is not a list of %s objects", kind.Kind)
	}
	return nil
}

func listRaw(ctx context.Context, reader client.Reader, kind schema.GroupVersionKind, opts []client.ListOption) ([]byte, error) {
	if raw, ok := reader.(RawLister); ok {
		return raw.ListRaw(ctx, kind, opts...)
	}
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	if err := reader.List(ctx, list, opts...); err != nil {
		return nil, err
	}
	return list.MarshalJSON()
}
