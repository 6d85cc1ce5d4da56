package hosted

import (
	"context"
	"encoding/json"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// fieldManager owns the fields that the controller applies.
const fieldManager = "capk3s-hosted"

// isApplied reports whether the fields that the controller has applied to an object, which may be nil, are the desired ones.
func isApplied[T any, C runtime.ApplyConfiguration](live *T, desired C, extract func(*T, string) (C, error)) bool {
	if live == nil {
		return false
	}
	applied, err := extract(live, fieldManager)
	return err == nil && equality.Semantic.DeepEqual(applied, desired)
}

// apply writes an object with server-side apply, unless it already has the desired fields.
func apply[T any, C runtime.ApplyConfiguration](ctx context.Context, c client.Client, live *T, desired C, extract func(*T, string) (C, error)) error {
	if isApplied(live, desired, extract) {
		return nil
	}
	return applyCopy(ctx, c, desired)
}

// applyCopy writes an object with server-side apply, and leaves desired unchanged. The client decodes the response into its
// argument, and desired points to defaults and options that all control planes share.
func applyCopy(ctx context.Context, c client.Client, desired runtime.ApplyConfiguration) error {
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(desired)
	if err != nil {
		return fmt.Errorf("copying %T: %w", desired, err)
	}
	copied := client.ApplyConfigurationFromUnstructured(&unstructured.Unstructured{Object: fields})
	return c.Apply(ctx, copied, client.FieldOwner(fieldManager), client.ForceOwnership)
}

// applyService first removes the annotations that the controller has applied and no longer wants. Server-side apply alone would keep
// those that a different client owns too, as a restore tool does.
func (r *Reconciler) applyService(ctx context.Context, live *corev1.Service, desired *corev1ac.ServiceApplyConfiguration) error {
	if live != nil {
		applied, err := corev1ac.ExtractService(live, fieldManager)
		if err != nil {
			return fmt.Errorf("reading the managed fields of Service %s: %w", live.Name, err)
		}
		cleaned := live.DeepCopy()
		for key := range applied.Annotations {
			if _, wanted := desired.Annotations[key]; !wanted {
				delete(cleaned.Annotations, key)
			}
		}
		if len(cleaned.Annotations) < len(live.Annotations) {
			if err := r.Client.Patch(ctx, cleaned, client.MergeFromWithOptions(live, client.MergeFromWithOptimisticLock{})); err != nil {
				return err
			}
		}
	}
	return apply(ctx, r.Client, live, desired, corev1ac.ExtractService)
}

// applyStatefulSet first replaces the whole Pod template. Server-side apply alone would keep the fields that a different client
// owns too, as a restore tool does, such as the volume with the CAs or the UID of a lost cluster. That write has an optimistic
// lock, because a plan from a stale StatefulSet could undo a scale-up.
func (r *Reconciler) applyStatefulSet(ctx context.Context, live *appsv1.StatefulSet, desired *appsv1ac.StatefulSetApplyConfiguration) error {
	if isApplied(live, desired, appsv1ac.ExtractStatefulSet) {
		return nil
	}
	if live != nil {
		template, err := json.Marshal(desired.Spec.Template)
		if err != nil {
			return err
		}
		patch := fmt.Appendf(nil, `[{"op":"replace","path":"/metadata/resourceVersion","value":%q},{"op":"replace","path":"/spec/template","value":%s},`+
			`{"op":"replace","path":"/spec/replicas","value":%d}]`, live.ResourceVersion, template, *desired.Spec.Replicas)
		if err := r.Client.Patch(ctx, live.DeepCopy(), client.RawPatch(types.JSONPatchType, patch)); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	return applyCopy(ctx, r.Client, desired)
}
