// Package kstatus judges an object with the library on which "helm --wait" and Flux's health checks are built.
package kstatus

import (
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Status is a result of kstatus.
type Status = status.Status

// These are the results for an object that is not being deleted.
const (
	Current    = status.CurrentStatus
	InProgress = status.InProgressStatus
	Failed     = status.FailedStatus
)

// Of returns the status of an object, and the message that Helm prints for it.
func Of(t testing.TB, object client.Object) (Status, string) {
	t.Helper()
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	require.NoError(t, err)
	result, err := status.Compute(&unstructured.Unstructured{Object: content})
	require.NoError(t, err)
	return result.Status, result.Message
}

// Require checks the status of an object, and that its message contains the given text.
func Require(t testing.TB, object client.Object, want Status, text string) {
	t.Helper()
	got, message := Of(t, object)
	require.Equal(t, want, got, message)
	require.Contains(t, message, text)
}
