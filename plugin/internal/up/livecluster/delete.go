package livecluster

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// ForceDelete deletes an object as clusterctl move does, so that no provider cleans up after it.
func ForceDelete(ctx context.Context, c client.Client, object *metav1.PartialObjectMetadata) error {
	kind := object.GroupVersionKind()
	err := MergePatch(ctx, c, object, `{"metadata":{"finalizers":null,"annotations":{%q:""}}}`, clusterctlv1.DeleteForMoveAnnotation)
	if err == nil {
		object.SetGroupVersionKind(kind)
		err = c.Delete(ctx, object)
	}
	return client.IgnoreNotFound(err)
}
