package main

import (
	"cmp"
	"slices"
	"strconv"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/apimachinery/pkg/watch"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// watchBuffer is the number of events that a watch may fall behind. The store then ends the watch, as kube-apiserver does.
const watchBuffer = 100

// store holds the Kubernetes objects of one workload cluster. Stored objects are immutable, so readers need no copies.
//
// It replaces the store of Cluster API's in-memory provider, whose watches ignore selectors after the initial list and
// receive the events of all clusters.
type store struct {
	mu       sync.Mutex
	revision uint64
	// deleted is the revision of the last deletion.
	deleted  uint64
	objects  map[objectID]client.Object
	watchers map[*watcher]struct{}
}

type objectID struct {
	kind            schema.GroupVersionKind
	namespace, name string
}

// query selects objects of one kind. An empty namespace matches all namespaces.
type query struct {
	kind      schema.GroupVersionKind
	namespace string
	labels    labels.Selector
	fields    fields.Selector
}

type watcher struct {
	query  query
	events chan watch.Event
}

func newStore() *store {
	return &store{objects: map[objectID]client.Object{}, watchers: map[*watcher]struct{}{}}
}

func everything(kind schema.GroupVersionKind) query {
	return query{kind: kind, labels: labels.Everything(), fields: fields.Everything()}
}

// matches returns false for a nil object.
func (q query) matches(object client.Object) bool {
	if object == nil || object.GetObjectKind().GroupVersionKind() != q.kind || q.namespace != "" && q.namespace != object.GetNamespace() {
		return false
	}
	values := fields.Set{"metadata.name": object.GetName(), "metadata.namespace": object.GetNamespace()}
	if pod, ok := object.(*corev1.Pod); ok {
		values["spec.nodeName"] = pod.Spec.NodeName
	}
	return q.labels.Matches(labels.Set(object.GetLabels())) && q.fields.Matches(values)
}

func (id objectID) resource() schema.GroupResource {
	return schema.GroupResource{Group: id.kind.Group, Resource: id.kind.Kind}
}

// create stores a new object. The caller must not change the object afterwards.
func (s *store) create(object client.Object) error {
	kind, err := apiutil.GVKForObject(object, clientgoscheme.Scheme)
	if err != nil {
		return apierrors.NewBadRequest(err.Error())
	}
	id := objectID{kind, object.GetNamespace(), object.GetName()}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.objects[id] != nil {
		return apierrors.NewAlreadyExists(id.resource(), id.name)
	}
	object.SetUID(cmp.Or(object.GetUID(), uuid.NewUUID()))
	if object.GetCreationTimestamp().Time.IsZero() {
		object.SetCreationTimestamp(metav1.Now())
	}
	s.commit(id, object)
	return nil
}

// update passes a copy of an object to change, then stores and returns the result.
func (s *store) update(id objectID, change func(client.Object) (client.Object, error)) (client.Object, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.objects[id] == nil {
		return nil, apierrors.NewNotFound(id.resource(), id.name)
	}
	object, err := change(s.objects[id].DeepCopyObject().(client.Object))
	if err != nil {
		return nil, err
	}
	s.commit(id, object)
	return object, nil
}

// delete removes an object at once, whatever its finalizers, and returns it.
func (s *store) delete(id objectID) (client.Object, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.objects[id] == nil {
		return nil, apierrors.NewNotFound(id.resource(), id.name)
	}
	object := s.objects[id].DeepCopyObject().(client.Object)
	s.revision++
	s.deleted = s.revision
	object.SetResourceVersion(s.version())
	delete(s.objects, id)
	for w := range s.watchers {
		if w.query.matches(object) {
			s.send(w, watch.Event{Type: watch.Deleted, Object: object})
		}
	}
	return object, nil
}

// expired reports whether a watch that resumes at a resource version could miss a deletion.
func (s *store) expired(version string) bool {
	since, _ := strconv.ParseUint(version, 10, 64)
	s.mu.Lock()
	defer s.mu.Unlock()
	return since > 0 && since < s.deleted
}

// commit stores an object and notifies the watchers. An object that enters or leaves a watch's selection is reported as
// added or deleted. The caller holds the lock.
func (s *store) commit(id objectID, object client.Object) {
	s.revision++
	object.GetObjectKind().SetGroupVersionKind(id.kind)
	object.SetResourceVersion(s.version())
	previous := s.objects[id]
	s.objects[id] = object
	for w := range s.watchers {
		switch before, after := w.query.matches(previous), w.query.matches(object); {
		case before && after:
			s.send(w, watch.Event{Type: watch.Modified, Object: object})
		case after:
			s.send(w, watch.Event{Type: watch.Added, Object: object})
		case before:
			s.send(w, watch.Event{Type: watch.Deleted, Object: object})
		}
	}
}

func (s *store) version() string { return strconv.FormatUint(s.revision, 10) }

func (s *store) send(w *watcher, event watch.Event) {
	select {
	case w.events <- event:
	default:
		delete(s.watchers, w)
		close(w.events)
	}
}

func (s *store) get(id objectID) (client.Object, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.objects[id] == nil {
		return nil, apierrors.NewNotFound(id.resource(), id.name)
	}
	return s.objects[id], nil
}

// list returns the matching objects, sorted by name, and the current resource version.
func (s *store) list(q query) (objects []client.Object, version string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.filter(q.matches), s.version()
}

// all returns the objects of all kinds.
func (s *store) all() []client.Object {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.filter(func(client.Object) bool { return true })
}

func (s *store) filter(matches func(client.Object) bool) []client.Object {
	var objects []client.Object
	for _, object := range s.objects {
		if matches(object) {
			objects = append(objects, object)
		}
	}
	slices.SortFunc(objects, func(a, b client.Object) int { return cmp.Compare(a.GetName(), b.GetName()) })
	return objects
}

// watch is like list, and also returns a watcher for all later changes. The caller must call unwatch.
func (s *store) watch(q query) (objects []client.Object, version string, w *watcher) {
	w = &watcher{query: q, events: make(chan watch.Event, watchBuffer)}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.watchers[w] = struct{}{}
	return s.filter(q.matches), s.version(), w
}

func (s *store) unwatch(w *watcher) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.watchers, w)
}

// bookmark queues a bookmark behind the watcher's pending events.
func (s *store) bookmark(w *watcher) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, open := s.watchers[w]; open {
		object := newObject(w.query.kind)
		object.SetResourceVersion(s.version())
		s.send(w, watch.Event{Type: watch.Bookmark, Object: object})
	}
}
