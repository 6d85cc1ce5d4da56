package conversion

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"net/http"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/internal/webhooklimit"
)

// Path is the URL path of the conversion webhook.
const Path = "/convert"

// minObject is less than the size of any object with an apiVersion and a kind. Smaller items would cost more memory than they count.
const minObject = 64

// Webhook returns the conversion webhook handler for all kinds and versions. Unlike controller-runtime's, it decodes one object of
// a list at a time, so its memory does not grow with the decoded size of the list.
func Webhook() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		logger := log.Log.WithName("conversion-webhook")
		r := &review{}
		if err := r.read(request.Body); err != nil {
			logger.Error(err, "Failed to read a conversion request")
			http.Error(w, "Cannot read the ConversionReview: "+err.Error(), http.StatusBadRequest)
			return
		}
		result := metav1.Status{Status: metav1.StatusSuccess}
		if err := isolation.Recover(log.IntoContext(request.Context(), logger), func() error { return r.convert(request) }); err != nil {
			result = metav1.Status{Status: metav1.StatusFailure, Message: fmt.Sprintf("%.2000s", err.Error())}
			r.objects = nil
			logger.Error(nil, "Failed to convert an object", "cause", result.Message)
		}
		w.Header().Set("Content-Type", "application/json")
		if err := r.write(w, result); err != nil {
			logger.Error(err, "Failed to write a conversion response")
		}
	})
}

// review is a ConversionReview whose objects are converted in place.
type review struct {
	apiVersion, uid, desiredAPIVersion string
	objects                            []encodedObject
}

// encodedObject is an item of request.objects.
type encodedObject []byte

// UnmarshalJSON keeps a copy of the object.
func (o *encodedObject) UnmarshalJSON(data []byte) error {
	if len(data) < minObject {
		return errors.New("an item of request.objects is not a Kubernetes object")
	}
	*o = bytes.Clone(data)
	return nil
}

func (r *review) read(body io.Reader) error {
	var sent struct {
		APIVersion string `json:"apiVersion"`
		Request    struct {
			UID               string          `json:"uid"`
			DesiredAPIVersion string          `json:"desiredAPIVersion"`
			Objects           []encodedObject `json:"objects"`
		} `json:"request"`
	}
	if err := jsonv2.UnmarshalDecode(webhooklimit.NewDecoder(body), &sent); err != nil {
		return err
	}
	if sent.Request.DesiredAPIVersion == "" {
		return errors.New("request.desiredAPIVersion is missing")
	}
	*r = review{apiVersion: sent.APIVersion, uid: sent.Request.UID, desiredAPIVersion: sent.Request.DesiredAPIVersion, objects: sent.Request.Objects}
	return nil
}

func (r *review) convert(request *http.Request) error {
	desired, err := schema.ParseGroupVersion(r.desiredAPIVersion)
	if err != nil {
		return err
	}
	for i, object := range r.objects {
		if r.objects[i], err = convertJSON(request.Context(), object, desired); err != nil {
			return err
		}
		if err := webhooklimit.Grow(request, len(r.objects[i])-len(object)); err != nil {
			return err
		}
	}
	return nil
}

func convertJSON(ctx context.Context, data []byte, desired schema.GroupVersion) ([]byte, error) {
	done, err := webhooklimit.Admit(ctx, data)
	if err != nil {
		return nil, err
	}
	defer done()
	object := &unstructured.Unstructured{}
	if err := utiljson.Unmarshal(data, &object.Object); err != nil {
		return nil, err
	}
	if kind := object.GroupVersionKind().GroupKind(); kinds[kind] == nil || kind.Group != desired.Group {
		return nil, fmt.Errorf("%s cannot be converted to %s", kind, desired)
	}
	if object, err = Convert(object, desired.Version); err != nil {
		return nil, err
	}
	return json.Marshal(object.Object)
}

// write sends the response in parts, because an encoder would copy all objects.
func (r *review) write(w io.Writer, result metav1.Status) error {
	apiVersion, apiVersionErr := json.Marshal(r.apiVersion)
	uid, uidErr := json.Marshal(r.uid)
	status, statusErr := json.Marshal(result)
	if err := errors.Join(apiVersionErr, uidErr, statusErr); err != nil {
		return err
	}
	// Flush returns the first error of any write.
	out := bufio.NewWriter(w)
	_, _ = fmt.Fprintf(out, `{"apiVersion":%s,"kind":"ConversionReview","response":{"uid":%s,"result":%s,"convertedObjects":[`, apiVersion, uid, status)
	for i, object := range r.objects {
		if i > 0 {
			_ = out.WriteByte(',')
		}
		_, _ = out.Write(object)
	}
	_, _ = out.WriteString("]}}\n")
	return out.Flush()
}
