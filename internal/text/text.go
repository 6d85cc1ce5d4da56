// Package text formats the parts that condition and event messages have in common.
package text

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/cluster-api/util/collections"
)

// Bullets formats messages as a list, in the style of Cluster API's conditions.
func Bullets(messages []string) string { return "* " + strings.Join(messages, "\n* ") }

// MaxConditionMessage is the API's limit for a condition message. Messages can contain a server's response of any length.
const MaxConditionMessage = 32 << 10

// Truncate shortens a message to at most limit bytes, without splitting a character.
func Truncate(message string, limit int) string {
	return strings.ToValidUTF8(message[:min(len(message), limit)], "")
}

// Time formats a time in UTC. Messages name a time instead of a countdown, which would change in every reconcile.
func Time(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// Machines returns "Machine a" or "Machines a, b", with the names sorted.
func Machines(machines collections.Machines) string {
	noun := "Machine "
	if len(machines) > 1 {
		noun = "Machines "
	}
	return noun + strings.Join(slices.Sorted(maps.Keys(machines)), ", ")
}

// apiError is an error with a response of the API server.
type apiError interface {
	error
	apierrors.APIStatus
}

// APIError returns the API server's own message for a failed request, or the text of any other error.
func APIError(err error) string {
	if status, ok := errors.AsType[apiError](err); ok {
		return status.Status().Message
	}
	return err.Error()
}
