package conversion

import (
	"context"
	"net/http"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/controller-runtime/pkg/webhook/conversion"
)

// Path is the URL path of the conversion webhook.
const Path = "/convert"

// Webhook returns the conversion webhook handler for all kinds and versions.
func Webhook() http.Handler {
	scheme, registry := runtime.NewScheme(), conversion.NewRegistry()
	for kind, versions := range kinds {
		utilruntime.Must(registry.RegisterConverter(kind, converter{}))
		scheme.AddKnownTypeWithName(kind.WithVersion(hub), &unstructured.Unstructured{})
		for version := range versions {
			scheme.AddKnownTypeWithName(kind.WithVersion(version), &unstructured.Unstructured{})
		}
	}
	return conversion.NewWebhookHandler(scheme, registry)
}

type converter struct{}

// ConvertObject converts src to the API version of dst, using [Convert].
func (converter) ConvertObject(_ context.Context, src, dst runtime.Object) error {
	from, to := src.(*unstructured.Unstructured), dst.(*unstructured.Unstructured)
	converted, err := Convert(from, to.GroupVersionKind().Version)
	if err != nil {
		return err
	}
	to.Object = converted.Object
	return nil
}
