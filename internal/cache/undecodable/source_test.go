package undecodable

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metainternalversion "k8s.io/apimachinery/pkg/apis/meta/internalversion"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest/fake"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

const (
	validObject   = `{"metadata":{"name":"valid"},"a":1,"a":"\ud800"}`
	invalidObject = `{"metadata":{"name":"invalid"},"spec":{"replicas":"three"}}`
)

func sourceOf(response string) Source {
	return Source{
		Client: &fake.RESTClient{
			NegotiatedSerializer: serializer.NewCodecFactory(runtime.NewScheme()),
			Resp:                 &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader(response))},
		},
		Kind:   controlplanev1.GroupVersion.WithKind("KThreesControlPlane"),
		Empty:  &controlplanev1.KThreesControlPlane{},
		Report: func(runtime.Object, error) {},
	}
}

func TestList_OmitsOnlyTheUndecodableObject(t *testing.T) {
	response := `{"items":[` + invalidObject + `,` + validObject + `],"kind":"List","metadata":{"continue":"next","resourceVersion":"7"}}`
	list, err := sourceOf(response).list(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	assert.Equal(t, &metainternalversion.List{
		Continue: "next", ResourceVersion: "7",
		Items: []runtime.Object{&controlplanev1.KThreesControlPlane{Name: "valid"}},
	}, list)
}

func TestWatch_EndsWithoutAnErrorWhenTheConnectionCloses(t *testing.T) {
	for _, end := range []string{"", `{"type":"ADDED","object":{"meta`} {
		response := `{"type":"ADDED","object":` + validObject + "}\n" + `{"type":"MODIFIED","object":` + invalidObject + "}\n" + end
		watcher, err := sourceOf(response).watch(t.Context(), metav1.ListOptions{})
		require.NoError(t, err)
		var types []watch.EventType
		for event := range watcher.ResultChan() {
			types = append(types, event.Type)
		}
		assert.Equal(t, []watch.EventType{watch.Added, watch.Deleted}, types, end)
	}
}
