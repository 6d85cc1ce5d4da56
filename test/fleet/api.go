package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer/streaming"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/apiserver/pkg/endpoints/request"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// bookmarkInterval is how often kube-apiserver sends a bookmark to a watch that allows them.
	bookmarkInterval = time.Minute

	// defaultWatchTimeout applies to watches without timeoutSeconds.
	defaultWatchTimeout = 30 * time.Minute
)

var requestParser = request.RequestInfoFactory{APIPrefixes: sets.NewString("api", "apis"), GrouplessAPIPrefixes: sets.NewString("api")}

// kubernetesAPI is the Kubernetes API of one workload cluster. It supports get, list, watch, create, update, delete and merge
// patches. Like kube-apiserver, it encodes built-in kinds as protobuf on request, which costs a client far less than JSON.
type kubernetesAPI struct {
	discovery *discovery
	store     *store
}

func (a kubernetesAPI) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if a.discovery.serve(w, r) {
		return
	}
	err := a.serveResource(w, r)
	if err == nil {
		return
	}
	failure, ok := errors.AsType[*apierrors.StatusError](err)
	if !ok {
		failure = apierrors.NewBadRequest(err.Error())
	}
	status := failure.Status()
	status.APIVersion, status.Kind = "v1", "Status"
	w.Header().Set("Content-Type", runtime.ContentTypeJSON)
	w.WriteHeader(int(status.Code))
	_ = json.NewEncoder(w).Encode(status) // The client has disconnected.
}

func (a kubernetesAPI) serveResource(w http.ResponseWriter, r *http.Request) error {
	info, err := requestParser.NewRequestInfo(r)
	if err != nil {
		return err
	}
	resource := schema.GroupVersionResource{Group: info.APIGroup, Version: info.APIVersion, Resource: info.Resource}
	kind, found := a.discovery.kinds[resource]
	if !found || info.Subresource != "" {
		return apierrors.NewNotFound(resource.GroupResource(), info.Name)
	}
	id := objectID{kind, info.Namespace, info.Name}
	if info.Resource == "namespaces" {
		id.namespace = "" // The parser reports a Namespace as its own namespace.
	}
	format := negotiate(r, kind)
	var result runtime.Object
	switch info.Verb {
	case "get":
		result, err = a.store.get(id)
	case "list":
		result, err = a.list(r, id)
	case "watch":
		return a.serveWatch(w, r, id, format)
	case "create", "update", "patch":
		result, err = a.write(r, id)
	case "delete":
		result, err = a.store.delete(id)
	default:
		err = apierrors.NewMethodNotSupported(resource.GroupResource(), info.Verb)
	}
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", format.MediaType)
	return format.Serializer.Encode(result, w)
}

// negotiate returns protobuf if the client prefers it for a built-in kind, and otherwise JSON.
func negotiate(r *http.Request, kind schema.GroupVersionKind) runtime.SerializerInfo {
	mediaType := runtime.ContentTypeJSON
	if preferred, _, _ := strings.Cut(r.Header.Get("Accept"), ","); preferred == runtime.ContentTypeProtobuf && clientgoscheme.Scheme.Recognizes(kind) {
		mediaType = runtime.ContentTypeProtobuf
	}
	return serializerFor(mediaType)
}

func serializerFor(mediaType string) runtime.SerializerInfo {
	info, _ := runtime.SerializerInfoForMediaType(clientgoscheme.Codecs.SupportedMediaTypes(), mediaType)
	return info
}

// newObject returns an empty object, which is typed for a built-in kind and unstructured for a custom resource.
func newObject(kind schema.GroupVersionKind) client.Object {
	var object client.Object = &unstructured.Unstructured{}
	if typed, err := clientgoscheme.Scheme.New(kind); err == nil {
		object = typed.(client.Object)
	}
	object.GetObjectKind().SetGroupVersionKind(kind)
	return object
}

func decodeObject(kind schema.GroupVersionKind, data []byte) (client.Object, error) {
	object := newObject(kind)
	if err := runtime.DecodeInto(clientgoscheme.Codecs.UniversalDeserializer(), data, object); err != nil {
		return nil, fmt.Errorf("decoding a %s: %w", kind.Kind, err)
	}
	return object, nil
}

func parseQuery(r *http.Request, id objectID) (query, error) {
	byLabel, labelErr := labels.Parse(r.URL.Query().Get("labelSelector"))
	byField, fieldErr := fields.ParseSelector(r.URL.Query().Get("fieldSelector"))
	return query{kind: id.kind, namespace: id.namespace, labels: byLabel, fields: byField}, errors.Join(labelErr, fieldErr)
}

// list returns all matching objects in one page.
func (a kubernetesAPI) list(r *http.Request, id objectID) (runtime.Object, error) {
	q, err := parseQuery(r, id)
	if err != nil {
		return nil, err
	}
	kind := id.kind.GroupVersion().WithKind(id.kind.Kind + "List")
	var list client.ObjectList = &unstructured.UnstructuredList{}
	if typed, err := clientgoscheme.Scheme.New(kind); err == nil {
		list = typed.(client.ObjectList)
	}
	objects, version := a.store.list(q)
	items := make([]runtime.Object, len(objects))
	for i, object := range objects {
		items[i] = object
	}
	list.GetObjectKind().SetGroupVersionKind(kind)
	list.SetResourceVersion(version)
	return list, meta.SetList(list, items)
}

func (a kubernetesAPI) write(r *http.Request, id objectID) (client.Object, error) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return nil, fmt.Errorf("reading the request: %w", err)
	}
	if r.Method == http.MethodPatch {
		return a.store.update(id, func(object client.Object) (client.Object, error) {
			return patched(object, types.PatchType(r.Header.Get("Content-Type")), body)
		})
	}
	object, err := decodeObject(id.kind, body)
	if err != nil {
		return nil, err
	}
	if r.Method == http.MethodPost {
		return object, a.store.create(object)
	}
	return a.store.update(id, func(client.Object) (client.Object, error) { return object, nil })
}

func patched(object client.Object, patchType types.PatchType, patch []byte) (client.Object, error) {
	data, err := json.Marshal(object)
	if err != nil {
		return nil, fmt.Errorf("encoding %s: %w", object.GetName(), err)
	}
	switch patchType {
	case types.MergePatchType:
		data, err = jsonpatch.MergePatch(data, patch)
	case types.StrategicMergePatchType:
		data, err = strategicpatch.StrategicMergePatch(data, patch, object)
	default:
		err = fmt.Errorf("the benchmark does not support %s", patchType)
	}
	if err != nil {
		return nil, fmt.Errorf("patching %s: %w", object.GetName(), err)
	}
	return decodeObject(object.GetObjectKind().GroupVersionKind(), data)
}

// serveWatch returns an error only before it has started the response.
func (a kubernetesAPI) serveWatch(w http.ResponseWriter, r *http.Request, id objectID, format runtime.SerializerInfo) error {
	q, err := parseQuery(r, id)
	if err != nil {
		return err
	}
	objects, version, watcher := a.store.watch(q)
	defer a.store.unwatch(watcher)
	if a.store.expired(r.URL.Query().Get("resourceVersion")) {
		return apierrors.NewResourceExpired("too old resource version")
	}

	contentType := format.MediaType
	if contentType == runtime.ContentTypeProtobuf {
		contentType += ";stream=watch"
	}
	w.Header().Set("Content-Type", contentType)
	stream := streaming.NewEncoder(format.StreamSerializer.NewFrameWriter(w), format.StreamSerializer)
	send := func(event watch.Event) {
		var object bytes.Buffer
		if format.Serializer.Encode(event.Object, &object) == nil {
			// A write fails only if the client has disconnected, which also cancels the request.
			_ = stream.Encode(&metav1.WatchEvent{Type: string(event.Type), Object: runtime.RawExtension{Raw: object.Bytes()}})
		}
	}
	for _, event := range initialEvents(r, id.kind, objects, version) {
		send(event)
	}

	seconds, _ := strconv.Atoi(r.URL.Query().Get("timeoutSeconds"))
	timeout := time.After(cmp.Or(time.Duration(seconds)*time.Second, defaultWatchTimeout))
	var bookmarks <-chan time.Time
	if r.URL.Query().Get("allowWatchBookmarks") == "true" {
		bookmarks = time.Tick(bookmarkInterval)
	}
	for {
		_ = http.NewResponseController(w).Flush()
		select {
		case <-r.Context().Done():
			return nil
		case <-timeout:
			return nil
		case <-bookmarks:
			a.store.bookmark(watcher)
		case event, open := <-watcher.events:
			if !open {
				return nil
			}
			send(event)
		}
	}
}

// initialEvents returns all objects for a new watch, and only the objects that changed in the meantime for a resumed watch.
func initialEvents(r *http.Request, kind schema.GroupVersionKind, objects []client.Object, version string) []watch.Event {
	isWatchList := r.URL.Query().Get("sendInitialEvents") == "true"
	since, _ := strconv.ParseUint(r.URL.Query().Get("resourceVersion"), 10, 64)
	var events []watch.Event
	for _, object := range objects {
		switch changed, _ := strconv.ParseUint(object.GetResourceVersion(), 10, 64); {
		case isWatchList || since == 0:
			events = append(events, watch.Event{Type: watch.Added, Object: object})
		case changed > since:
			events = append(events, watch.Event{Type: watch.Modified, Object: object})
		}
	}
	if isWatchList {
		end := newObject(kind)
		end.SetResourceVersion(version)
		end.SetAnnotations(map[string]string{metav1.InitialEventsAnnotationKey: "true"})
		events = append(events, watch.Event{Type: watch.Bookmark, Object: end})
	}
	return events
}
