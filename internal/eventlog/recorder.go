// Package eventlog copies events to the log, because the API server deletes events after an hour.
package eventlog

import (
	"fmt"
	"strings"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	"k8s.io/klog/v2"
)

// maxNote is the API server's limit for the note field of an Event, in bytes. That field holds the event's message.
const maxNote = 1024

// Recorder wraps recorder so that each event is also logged. Long notes are truncated in the event, but not in the log.
func Recorder(recorder events.EventRecorder, log logr.Logger) events.EventRecorder {
	return &logging{EventRecorder: recorder, log: log}
}

type logging struct {
	events.EventRecorder
	log logr.Logger
}

// Eventf records an event, and logs its note, reason and object.
func (l *logging) Eventf(regarding, related runtime.Object, eventType, reason, action, note string, args ...any) {
	note = fmt.Sprintf(note, args...)
	l.EventRecorder.Eventf(regarding, related, eventType, reason, action, "%s", truncate(note))
	values := []any{"reason", reason, "object", reference(regarding)}
	if eventType == corev1.EventTypeWarning {
		values = append(values, "warning", true)
	}
	l.log.Info(note, values...)
}

func truncate(note string) string {
	const ellipsis = "..."
	if len(note) <= maxNote {
		return note
	}
	return strings.ToValidUTF8(note[:maxNote-len(ellipsis)], "") + ellipsis
}

func reference(object runtime.Object) klog.ObjectRef {
	accessor, err := meta.Accessor(object)
	if err != nil {
		return klog.ObjectRef{}
	}
	return klog.KRef(accessor.GetNamespace(), accessor.GetName())
}
