package manifest

import (
	"cmp"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

const (
	redacted = "[redacted]"

	// minBareLength is the minimum length of a value that is redacted even when unquoted. Shorter values occur inside ordinary words.
	minBareLength = 8
)

// valuePrefix precedes the value in the API server's field errors.
var valuePrefix = regexp.MustCompile(`(Invalid value|Unsupported value|Duplicate value|Not found): `)

// supportedValues matches the choices that a schema lists, which are public even if they contain the rejected value.
var supportedValues = regexp.MustCompile(`supported values: "[^"]*"(, "[^"]*")*`)

// Redact removes an object's values from the error of the request that sent the object. The API server and admission webhooks quote the
// values that they reject, which may be secret. Field paths and rules are kept. The result still wraps err.
func Redact(err error, sent *unstructured.Unstructured) error {
	if err == nil {
		return nil
	}
	message := dropFieldValues(err.Error())
	values := map[string]bool{}
	for key, value := range sent.Object {
		switch key {
		case "apiVersion", "kind":
		case "metadata":
			annotations, _, _ := unstructured.NestedFieldNoCopy(sent.Object, "metadata", "annotations")
			collectStrings(annotations, values)
		default:
			collectStrings(value, values)
		}
	}
	for _, public := range []string{"", sent.GetName(), sent.GetNamespace(), sent.GetKind(), sent.GroupVersionKind().Group} {
		delete(values, public)
	}
	// Replace longer values first, because they may contain shorter ones.
	sorted := slices.SortedFunc(maps.Keys(values), func(a, b string) int { return cmp.Or(len(b)-len(a), strings.Compare(a, b)) })
	var result strings.Builder
	start := 0
	for _, choices := range supportedValues.FindAllStringIndex(message, -1) {
		result.WriteString(replaceValues(message[start:choices[0]], sorted) + message[choices[0]:choices[1]])
		start = choices[1]
	}
	return &redactedError{message: result.String() + replaceValues(message[start:], sorted), cause: err}
}

func replaceValues(message string, values []string) string {
	for _, value := range values {
		quoted := strconv.Quote(value)
		message = strings.ReplaceAll(message, quoted, redacted)
		message = strings.ReplaceAll(message, "'"+value+"'", redacted)
		if len(value) >= minBareLength {
			message = strings.ReplaceAll(strings.ReplaceAll(message, value, redacted), quoted[1:len(quoted)-1], redacted)
		}
	}
	return message
}

// dropFieldValues turns `Invalid value: "x": rule` into `Invalid value: rule`.
func dropFieldValues(message string) string {
	var result strings.Builder
	for {
		match := valuePrefix.FindStringIndex(message)
		if match == nil {
			return result.String() + message
		}
		length := valueLength(message[match[1]:])
		if length > 0 {
			result.WriteString(message[:match[1]-len(": ")])
		} else {
			result.WriteString(message[:match[1]])
		}
		message = message[match[1]+length:]
	}
}

// valueLength returns the length of the quoted Go string or JSON value at the start of text. It returns 0 if there is neither.
func valueLength(text string) int {
	if quoted, err := strconv.QuotedPrefix(text); err == nil {
		return len(quoted)
	}
	var value json.RawMessage
	if json.NewDecoder(strings.NewReader(text)).Decode(&value) != nil {
		return 0
	}
	return len(value)
}

// collectStrings adds every string in a decoded JSON value to the given set. It also adds each line of a multi-line string.
func collectStrings(value any, into map[string]bool) {
	switch value := value.(type) {
	case string:
		into[value] = true
		for line := range strings.Lines(value) {
			into[strings.TrimSpace(line)] = true
		}
	case []any:
		for _, item := range value {
			collectStrings(item, into)
		}
	case map[string]any:
		for _, item := range value {
			collectStrings(item, into)
		}
	}
}

type redactedError struct {
	message string
	cause   error
}

func (e *redactedError) Error() string { return e.message }
func (e *redactedError) Unwrap() error { return e.cause }
