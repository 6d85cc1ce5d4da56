package cachetrim

import (
	"unique"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cluster-api/util/conditions"
)

// compact reduces the memory of a typed object without changing its value. The decoder allocates each string separately and
// leaves spare capacity in slices, although thousands of objects have the same labels, owner kinds and conditions.
func compact(object any) any {
	o, ok := object.(metav1.Object)
	if _, isUnstructured := object.(*unstructured.Unstructured); !ok || isUnstructured {
		return object
	}
	o.SetNamespace(shared(o.GetNamespace()))
	o.SetLabels(sharedMap(o.GetLabels()))
	o.SetAnnotations(sharedMap(o.GetAnnotations()))
	o.SetOwnerReferences(exactCopy(o.GetOwnerReferences(), func(owner *metav1.OwnerReference) {
		owner.APIVersion, owner.Kind, owner.Name = shared(owner.APIVersion), shared(owner.Kind), shared(owner.Name)
	}))
	if withConditions, ok := object.(conditions.Setter); ok {
		withConditions.SetConditions(exactCopy(withConditions.GetConditions(), func(c *metav1.Condition) {
			c.Type, c.Reason, c.Status = shared(c.Type), shared(c.Reason), metav1.ConditionStatus(shared(string(c.Status)))
		}))
	}
	return object
}

// shared returns a string that is equal to s, and shares its memory with equal strings from recent calls.
func shared(s string) string { return unique.Make(s).Value() }

func sharedMap(m map[string]string) map[string]string {
	if len(m) == 0 {
		return m
	}
	result := make(map[string]string, len(m))
	for key, value := range m {
		result[shared(key)] = shared(value)
	}
	return result
}

// exactCopy returns a copy of items without spare capacity, and calls change for each copied item.
func exactCopy[T any](items []T, change func(*T)) []T {
	if len(items) == 0 {
		return items
	}
	result := make([]T, len(items))
	for i := range items {
		result[i] = items[i]
		change(&result[i])
	}
	return result
}
