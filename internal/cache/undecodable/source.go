package undecodable

import (
	"context"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"net/http"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metainternalversion "k8s.io/apimachinery/pkg/apis/meta/internalversion"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
)

// lenient accepts the JSON that client-go accepts, so that one object cannot fail the response that contains it.
var lenient = jsonv2.JoinOptions(jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))

// Source lists and watches one kind of custom resource. An undecodable object is absent until it is corrected. An uncached read
// of it still fails, so a caller that confirms an absence never takes the object for deleted.
type Source struct {
	// Client sends the requests. It may belong to any API group.
	Client rest.Interface

	// Empty is an empty object of Kind.
	Kind  schema.GroupVersionKind
	Empty runtime.Object

	// Namespace restricts the objects. Empty means all namespaces.
	Namespace string

	// Report is called whenever an object is omitted. The object has only its metadata.
	Report func(object runtime.Object, cause error)
}

// ListWatch returns the source for an informer.
func (s Source) ListWatch() *toolscache.ListWatch {
	return &toolscache.ListWatch{ListWithContextFunc: s.list, WatchFuncWithContext: s.watch}
}

func (s Source) open(ctx context.Context, options metav1.ListOptions) (io.ReadCloser, error) {
	resource, _ := meta.UnsafeGuessKindToResource(s.Kind)
	return s.Client.Get().AbsPath("apis", resource.Group, resource.Version).Namespace(s.Namespace).Resource(resource.Resource).
		SpecificallyVersionedParams(&options, metav1.ParameterCodec, metav1.SchemeGroupVersion).
		SetHeader("Accept", runtime.ContentTypeJSON).Stream(ctx)
}

func (s Source) list(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
	body, err := s.open(ctx, options)
	if err != nil {
		return nil, err
	}
	defer body.Close()
	list := &metainternalversion.List{}
	// Each item is decoded as it arrives, so the response is never in memory as a whole.
	type item struct{}
	add := jsonv2.UnmarshalFunc(func(data []byte, _ *item) error {
		object, complete, err := s.decode(data)
		if complete {
			list.Items = append(list.Items, object)
		}
		return err
	})
	var response struct {
		Metadata metav1.ListMeta `json:"metadata"`
		Items    []item          `json:"items"`
	}
	if err := jsonv2.UnmarshalRead(body, &response, lenient, jsonv2.WithUnmarshalers(add)); err != nil {
		return nil, fmt.Errorf("reading the list of %s objects: %w", s.Kind.Kind, err)
	}
	list.ListMeta = response.Metadata
	return list, nil
}

func (s Source) watch(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
	options.Watch = true
	body, err := s.open(ctx, options)
	if err != nil {
		return nil, err
	}
	reporter := apierrors.NewClientErrorReporter(http.StatusInternalServerError, http.MethodGet, "ClientWatchDecoding")
	return watch.NewStreamWatcher(events{source: s, body: body, decoder: jsontext.NewDecoder(body, lenient)}, reporter), nil
}

// decode returns an object with only its metadata if the rest is undecodable.
func (s Source) decode(data []byte) (object runtime.Object, complete bool, err error) {
	object = s.Empty.DeepCopyObject()
	cause := Decode(data, object)
	if cause == nil {
		return object, true, nil
	}
	partial := &metav1.PartialObjectMetadata{}
	if err := Decode(data, partial); err != nil {
		return nil, false, err
	}
	if data, err = json.Marshal(partial); err != nil {
		return nil, false, err
	}
	object = s.Empty.DeepCopyObject()
	if err := Decode(data, object); err != nil {
		return nil, false, err
	}
	s.Report(object, cause)
	return object, false, nil
}

// events decodes the response of a watch.
type events struct {
	source  Source
	body    io.Closer
	decoder *jsontext.Decoder
}

// Decode implements [watch.Decoder]. An undecodable object causes a deletion, because its cached version is outdated.
func (e events) Decode() (watch.EventType, runtime.Object, error) {
	var event struct {
		Type   watch.EventType `json:"type"`
		Object jsontext.Value  `json:"object"`
	}
	err := jsonv2.UnmarshalDecode(e.decoder, &event)
	if errors.Is(err, io.ErrUnexpectedEOF) {
		err = io.ErrUnexpectedEOF // The watcher recognizes a closed connection only by the unwrapped error.
	}
	if err != nil {
		return "", nil, err
	}
	if event.Type == watch.Error {
		status := &metav1.Status{}
		return event.Type, status, Decode(event.Object, status)
	}
	object, complete, err := e.source.decode(event.Object)
	if !complete {
		event.Type = watch.Deleted
	}
	return event.Type, object, err
}

// Close implements [watch.Decoder].
func (e events) Close() { _ = e.body.Close() }
