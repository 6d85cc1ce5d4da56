package machines

import (
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// A tenant can reference a cluster-scoped object in a Machine, and that object must not get the cluster's labels. The test uses a
// real client, because the fake client does not ignore the namespace of a cluster-scoped kind.
func TestReadInfraObject_IgnoresAClusterScopedObject(t *testing.T) {
	kind := schema.GroupVersionKind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1", Kind: "SharedIdentity"}
	for name, tc := range map[string]struct {
		scope          meta.RESTScope
		path, metadata string
		found          bool
	}{
		"cluster-scoped": {scope: meta.RESTScopeRoot, metadata: `{"name":"shared"}`},
		"namespaced":     {scope: meta.RESTScopeNamespace, path: "/namespaces/ns", metadata: `{"name":"shared","namespace":"ns"}`, found: true},
	} {
		t.Run(name, func(t *testing.T) {
			responses := map[string]string{
				"/apis/apiextensions.k8s.io/v1/customresourcedefinitions/sharedidentities." + kind.Group: `{"apiVersion":"meta.k8s.io/v1",` +
					`"kind":"PartialObjectMetadata","metadata":{"labels":{"cluster.x-k8s.io/v1beta2":"v1"}}}`,
				"/apis/" + kind.Group + "/v1" + tc.path + "/sharedidentities/shared": `{"apiVersion":"` + kind.Group + `/v1",` +
					`"kind":"SharedIdentity","metadata":` + tc.metadata + `}`,
			}
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				assert.Contains(t, responses, r.URL.Path)
				w.Header().Set("Content-Type", "application/json")
				_, _ = io.WriteString(w, responses[r.URL.Path])
			}))
			defer server.Close()
			mapper := meta.NewDefaultRESTMapper(nil)
			mapper.Add(schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"}, meta.RESTScopeRoot)
			mapper.Add(kind, tc.scope)
			c, err := client.New(&rest.Config{Host: server.URL}, client.Options{Mapper: mapper})
			require.NoError(t, err)

			ref := clusterv1.ContractVersionedObjectReference{APIGroup: kind.Group, Kind: kind.Kind, Name: "shared"}
			object, err := ReadInfraObject(t.Context(), c, c, ref, "ns")
			require.NoError(t, err)
			assert.Equal(t, tc.found, object != nil)
		})
	}
}
