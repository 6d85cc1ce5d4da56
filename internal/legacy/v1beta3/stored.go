package v1beta3

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apiextensions-apiserver/pkg/apihelpers"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/tools/events"
	"k8s.io/klog/v2"
	"sigs.k8s.io/cluster-api/util/contract"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// StoredKinds returns the kinds that are served in v1beta3 and may still have objects stored in that version. The result is empty once the
// storage migration has finished.
func StoredKinds(ctx context.Context, reader client.Reader, kinds ...schema.GroupKind) ([]schema.GroupKind, error) {
	var stored []schema.GroupKind
	for _, kind := range kinds {
		crd := &apiextensionsv1.CustomResourceDefinition{}
		if err := reader.Get(ctx, client.ObjectKey{Name: contract.CalculateCRDName(kind.Group, kind.Kind)}, crd); err != nil {
			return nil, fmt.Errorf("reading the CustomResourceDefinition of %s: %w", kind.Kind, err)
		}
		if apihelpers.IsStoredVersion(crd, Version) && apihelpers.HasServedCRDVersion(crd, Version) {
			stored = append(stored, kind)
		}
	}
	return stored, nil
}

// Guard blocks storage migration and reconciliation while the API server stores any v1beta3 object written by cluster-api-k3s.
//
// Guard cannot recognize every object from cluster-api-k3s. If it finds one, there are probably others that it missed. It
// therefore blocks the processing of all objects, not only of those that it found.
type Guard struct {
	// Reader must read directly from the API server, not from a cache.
	Reader client.Reader

	// Recorder is used to emit a warning event for each object written by cluster-api-k3s.
	Recorder events.EventRecorder

	// Kinds lists the API kinds whose stored objects are checked.
	Kinds []schema.GroupKind

	// Namespace restricts the check. Empty means all namespaces.
	Namespace string
}

// Wait blocks until the API server stores no v1beta3 objects written by cluster-api-k3s. It returns an error only if the context
// ends.
func (g *Guard) Wait(ctx context.Context) error {
	log := ctrl.LoggerFrom(ctx)
	// The first attempts may fail until the API server can reach this process's conversion webhook.
	delay := wait.Backoff{Duration: time.Second, Factor: 1.5, Steps: 20, Cap: time.Minute}.DelayFunc()
	return delay.Until(ctx, true, true, func(ctx context.Context) (bool, error) {
		foreign, err := g.reportForeign(ctx)
		switch {
		case err != nil:
			log.Error(err, "Failed to check for v1beta3 objects written by cluster-api-k3s, retrying")
		case len(foreign) > 0:
			log.Error(nil, "Migration and reconciliation are blocked, because v1beta3 objects written by cluster-api-k3s exist: "+ForeignAdvice,
				"count", len(foreign), "firstKind", foreign[0].GetKind(), "first", klog.KObj(foreign[0]))
		}
		return err == nil && len(foreign) == 0, nil
	})
}

// reportForeign returns the stored objects that cluster-api-k3s wrote, and emits a warning event for each.
func (g *Guard) reportForeign(ctx context.Context) ([]*unstructured.Unstructured, error) {
	var foreign []*unstructured.Unstructured
	for _, kind := range g.Kinds {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(schema.GroupVersionKind{Group: kind.Group, Version: Version, Kind: kind.Kind + "List"})
		for more := true; more; more = list.GetContinue() != "" {
			if err := g.Reader.List(ctx, list, client.InNamespace(g.Namespace), client.Limit(500), client.Continue(list.GetContinue())); err != nil {
				return nil, fmt.Errorf("listing %s in %s: %w", kind.Kind, Version, err)
			}
			for _, object := range list.Items {
				if err := CheckOwn(kind.Kind, object.Object); err != nil {
					g.Recorder.Eventf(&object, nil, corev1.EventTypeWarning, "ForeignAPIVersion", "Migrate", "Migration and reconciliation are blocked, because %v", err)
					foreign = append(foreign, &object)
				}
			}
		}
	}
	return foreign, nil
}
