//go:build e2e && upgrade

package e2e

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/environment"
)

// componentResources are the resources that a release's components may contain.
var componentResources = []string{
	"namespaces", "customresourcedefinitions", "clusterroles", "clusterrolebindings", "roles", "rolebindings", "serviceaccounts",
	"deployments", "services", "configmaps", "certificates.cert-manager.io", "issuers.cert-manager.io",
	"mutatingwebhookconfigurations", "validatingwebhookconfigurations",
}

// requireSameAsNewInstallation compares the upgraded components with those of the shared management cluster, where
// "clusterctl init" installed the checkout. They could differ because clusterctl deletes cluster-wide objects only if
// their names have a certain prefix, and updates CRDs with a merge patch, which keeps the fields that a release drops.
func (c *releasedCluster) requireSameAsNewInstallation() {
	c.t.Helper()
	want, got := c.components(management), c.components(c.at)
	require.NotEmpty(c.t, want)
	require.Equal(c.t, slices.Sorted(maps.Keys(want)), slices.Sorted(maps.Keys(got)))
	for name := range want {
		assert.Equal(c.t, want[name], got[name], name)
	}
}

// components returns the operator's components by kind and name, without the fields that differ in every installation.
func (c *releasedCluster) components(at *environment.Management) map[string]*unstructured.Unstructured {
	c.t.Helper()
	out, err := at.Kubectl(c.t.Context(), "get", strings.Join(componentResources, ","), "--all-namespaces", "--output=json",
		"--selector="+clusterv1.ProviderNameLabel+" in (bootstrap-k3s,control-plane-k3s)")
	require.NoError(c.t, err)
	list := &unstructured.UnstructuredList{}
	require.NoError(c.t, list.UnmarshalJSON([]byte(out)))
	components := map[string]*unstructured.Unstructured{}
	for i := range list.Items {
		object := &list.Items[i]
		for _, path := range [][]string{
			{"metadata", "uid"},
			{"metadata", "resourceVersion"},
			{"metadata", "generation"},
			{"metadata", "creationTimestamp"},
			{"metadata", "annotations", clusterv1.CRDMigrationObservedGenerationAnnotation},
			{"spec", "clusterIP"},
			{"spec", "clusterIPs"},
			{"spec", "conversion", "webhook", "clientConfig", "caBundle"},
			{"status"},
		} {
			unstructured.RemoveNestedField(object.Object, path...)
		}
		webhooks, _ := object.Object["webhooks"].([]any)
		for _, webhook := range webhooks {
			unstructured.RemoveNestedField(webhook.(map[string]any), "clientConfig", "caBundle")
		}
		if object.Object["aggregationRule"] != nil {
			delete(object.Object, "rules")
		}
		components[object.GetKind()+" "+object.GetNamespace()+"/"+object.GetName()] = object
	}
	return components
}

// awaitMigrated waits until the API server stores all six kinds only in the current version.
func (c *releasedCluster) awaitMigrated() {
	c.t.Helper()
	c.eventually("the migration of stored objects", func(ctx context.Context) error {
		crds := &apiextensionsv1.CustomResourceDefinitionList{}
		if err := c.at.Client.List(ctx, crds); err != nil {
			return err
		}
		ours := slices.DeleteFunc(crds.Items, func(crd apiextensionsv1.CustomResourceDefinition) bool {
			return !strings.HasPrefix(crd.Name, "kthrees")
		})
		require.Len(c.t, ours, 6)
		for i := range ours {
			if versions := ours[i].Status.StoredVersions; !slices.Equal(versions, []string{controlplanev1.GroupVersion.Version}) {
				return fmt.Errorf("CRD %s has stored versions %v", ours[i].Name, versions)
			}
		}
		return nil
	})
}
