package fakek3s

import (
	"encoding/json"
	"errors"
	"net/http"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// sendError sends an error of the supervisor, which has no apiVersion. It follows pkg/util/apierrors.go.
func sendError(w http.ResponseWriter, r *http.Request, code int, message string) {
	sendJSON(w, code, newStatus(r, code, message))
}

// sendErrorID sends an error whose cause K3s writes only to its log.
func sendErrorID(w http.ResponseWriter, r *http.Request, code int, component string) {
	sendError(w, r, code, component+" error ID 00001")
}

// sendAPIError sends an error of kube-apiserver.
func sendAPIError(w http.ResponseWriter, r *http.Request, code int, message string) {
	status := newStatus(r, code, message)
	status.APIVersion = "v1"
	sendJSON(w, code, status)
}

func newStatus(r *http.Request, code int, message string) metav1.Status {
	var status metav1.Status
	switch code {
	case http.StatusBadRequest:
		status = apierrors.NewBadRequest(message).ErrStatus
	case http.StatusUnauthorized:
		status = apierrors.NewUnauthorized(message).ErrStatus
	case http.StatusForbidden:
		status = metav1.Status{Status: metav1.StatusFailure, Code: http.StatusForbidden, Reason: metav1.StatusReasonForbidden, Message: message}
	case http.StatusInternalServerError:
		status = apierrors.NewInternalError(errors.New(message)).ErrStatus
	case http.StatusServiceUnavailable:
		status = apierrors.NewServiceUnavailable(message).ErrStatus
	default:
		status = apierrors.NewGenericServerResponse(code, r.Method, schema.GroupResource{}, r.URL.Path, message, 0, true).ErrStatus
	}
	status.Kind = "Status"
	return status
}

func sendJSON[T any](w http.ResponseWriter, code int, body T) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	_ = json.NewEncoder(w).Encode(body)
}

func sendText(w http.ResponseWriter, text string) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	_, _ = w.Write([]byte(text))
}
