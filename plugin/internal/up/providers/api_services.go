package providers

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

var apiServiceListKind = schema.GroupVersionKind{Group: "apiregistration.k8s.io", Version: "v1", Kind: "APIServiceList"}

// awaitAPIServices waits for the discovery of every API, without which "clusterctl upgrade apply" fails after 15 seconds.
// "clusterctl init" needs no such wait. It must not have one, because metrics-server may need a worker, which needs the providers.
func (in Installer) awaitAPIServices(ctx context.Context) error {
	return in.Progress.Await(ctx, in.Name, "Waiting for the APIServices", func() error {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(apiServiceListKind)
		if err := in.Client.List(ctx, list); err != nil {
			return err
		}
		for i := range list.Items {
			if err := in.checkAPIService(&list.Items[i]); err != nil {
				return err
			}
		}
		return nil
	})
}

func (in Installer) checkAPIService(api *unstructured.Unstructured) error {
	namespace, _, _ := unstructured.NestedString(api.Object, "spec", "service", "namespace")
	service, _, _ := unstructured.NestedString(api.Object, "spec", "service", "name")
	available, err := conditions.UnstructuredGet(api, "Available")
	isBuiltIn := service == ""
	isAvailable := available != nil && available.Status == metav1.ConditionTrue
	if err != nil || isBuiltIn || isAvailable {
		return err
	}
	advice := fmt.Sprintf("check the Pods of Service %s/%s with: %s. If you do not need that API, run: %s", namespace, service,
		in.Client.Kubectl("describe", "pods", "--namespace", namespace), in.Client.Kubectl("delete", "apiservice", api.GetName()))
	return &progress.DelayError{Reason: api.GetName() + " is not available", Cause: advice}
}
