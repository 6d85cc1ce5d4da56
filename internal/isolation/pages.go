package isolation

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// maxItems limits the objects of a list. Kubernetes supports 5,000 Nodes.
const maxItems = 10_000

// EachItem lists the objects of a kind in pages, and calls visit for each object. A page must fit the limits of [Body], and visit must
// keep only a bounded part of an object. EachItem returns [ErrTooLarge] if the list has more than 10,000 objects.
func EachItem(ctx context.Context, reader client.Reader, kind schema.GroupVersionKind, pageSize int, visit func(*unstructured.Unstructured) error,
	opts ...client.ListOption,
) error {
	for next, items := "", 0; items < maxItems; {
		page := &unstructured.UnstructuredList{}
		page.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		if err := reader.List(ctx, page, append(slices.Clip(opts), client.Limit(pageSize), client.Continue(next))...); err != nil {
			return err
		}
		if page.GetKind() != kind.Kind+"List" {
			return fmt.Errorf("the response is not a list of %s objects", kind.Kind)
		}
		// A short page counts as a full one, so that a server cannot send empty pages forever.
		if items += max(len(page.Items), pageSize); items > maxItems {
			break
		}
		for i := range page.Items {
			if err := visit(&page.Items[i]); err != nil {
				return err
			}
		}
		if next = page.GetContinue(); next == "" {
			return nil
		}
	}
	return ErrTooLarge
}
