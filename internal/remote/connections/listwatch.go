package connections

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"

	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// serverNodes lists and watches the servers' Nodes. It returns only trimmed Nodes, and an error for any other response.
func serverNodes(core rest.Interface) toolscache.ListerWatcher {
	request := func(options metav1.ListOptions) *rest.Request {
		options.LabelSelector = k3s.ControlPlaneLabel
		return core.Get().Resource("nodes").SpecificallyVersionedParams(&options, metav1.ParameterCodec, metav1.SchemeGroupVersion)
	}
	return withoutWatchList{&toolscache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, _ metav1.ListOptions) (runtime.Object, error) {
			// Always request the latest state. The endpoint may route to a server that lags behind, and a restore from a
			// snapshot rolls resourceVersion back.
			body, err := request(metav1.ListOptions{}).Timeout(time.Minute).DoRaw(ctx)
			if err != nil {
				return nil, err
			}
			return decodeNodeList(body)
		},
		WatchFuncWithContext: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			options.Watch = true
			body, err := request(options).Stream(ctx)
			if err != nil {
				return nil, err
			}
			reporter := apierrors.NewClientErrorReporter(http.StatusInternalServerError, http.MethodGet, "ClientWatchDecoding")
			return watch.NewStreamWatcher(nodeEvents{ctx: ctx, body: body, decoder: json.NewDecoder(body)}, reporter), nil
		},
	}}
}

// withoutWatchList makes a reflector use a plain list. With a streaming list, it would ignore its context during a backoff, and
// outlive a closed connection by up to a minute.
type withoutWatchList struct{ *toolscache.ListWatch }

// IsWatchListSemanticsUnSupported is the method that the reflector checks.
func (withoutWatchList) IsWatchListSemanticsUnSupported() bool { return true }

func decodeNodeList(body []byte) (*corev1.NodeList, error) {
	var response struct {
		Kind     string             `json:"kind"`
		Metadata metav1.ListMeta    `json:"metadata"`
		Items    []cachedNodeFields `json:"items"`
	}
	if err := json.Unmarshal(body, &response); err != nil {
		return nil, fmt.Errorf("decoding the list of server Nodes: %.200s", err.Error())
	}
	// The request has no limit. The reflector would follow a continue token forever.
	if response.Kind != "NodeList" || response.Metadata.Continue != "" {
		return nil, errors.New("the response is not a complete list of Nodes")
	}
	list := &corev1.NodeList{ListMeta: response.Metadata}
	for i := range response.Items {
		list.Items = append(list.Items, *response.Items[i].node())
	}
	return list, nil
}

// maxMessage limits the text of a watch's error, which is logged.
const maxMessage = 1000

// nodeEvents is the [watch.Decoder] for a watch of Nodes.
type nodeEvents struct {
	ctx     context.Context
	body    io.Closer
	decoder *json.Decoder
}

// Decode runs in a goroutine of client-go, where a panic would end the process.
func (e nodeEvents) Decode() (eventType watch.EventType, object runtime.Object, err error) {
	err = isolation.Recover(e.ctx, func() error {
		eventType, object, err = e.decode()
		return err
	})
	return eventType, object, err
}

func (e nodeEvents) decode() (watch.EventType, runtime.Object, error) {
	// The object has the fields of both a Node and a Status, so that each event is decoded only once.
	var event struct {
		Type   watch.EventType `json:"type"`
		Object struct {
			cachedNodeFields
			Code    int32               `json:"code"`
			Reason  metav1.StatusReason `json:"reason"`
			Message string              `json:"message"`
		} `json:"object"`
	}
	err, object := e.decoder.Decode(&event), &event.Object
	switch event.Type {
	case "":
		// The watcher must recognize the end of the stream. A long error quotes the event instead.
		if err != nil && len(err.Error()) <= maxMessage {
			return "", nil, err
		}
	case watch.Error:
		// Ignore err: the field status of a Status is a string, which the decoder reports and skips.
		return event.Type, &metav1.Status{
			Status: metav1.StatusFailure, Code: object.Code, Reason: object.Reason,
			Message: text.Truncate(object.Message, maxMessage),
		}, nil
	case watch.Added, watch.Modified, watch.Deleted, watch.Bookmark:
		if err == nil && object.Kind == "Node" {
			return event.Type, object.node(), nil
		}
	}
	return "", nil, errors.New("the event is not about a Node")
}

// Close implements [watch.Decoder].
func (e nodeEvents) Close() { _ = e.body.Close() }
