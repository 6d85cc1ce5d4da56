// Package documents checks the configuration files of K3s' components, by decoding them as the components do.
package documents

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	kjson "sigs.k8s.io/json"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/internal/input/nesting"
)

// Document is a configuration file in a spec.
type Document struct {
	// Source begins each message, for example "files[0]: /etc/auth.yaml".
	Source  string
	Content []byte

	// Secret is true if messages must not quote even the names in the content.
	Secret bool
}

// Finding is a mistake in a document or a flag. Its message quotes no value.
type Finding struct {
	Message string

	// Fatal is true if the component would not start.
	Fatal bool
}

// Flag is a flag of a component. Source names its place in the spec.
type Flag struct{ Source, Name, Value string }

type findings []Finding

func (f *findings) fail(message string) { *f = append(*f, Finding{Message: message, Fatal: true}) }

func (f *findings) warn(message string) { *f = append(*f, Finding{Message: message}) }

var (
	lineNumber = regexp.MustCompile(`line [0-9]+`)
	fieldPath  = regexp.MustCompile(`^[A-Za-z0-9_.\[\]-]{1,100}$`)

	// replaced matches expressions, and the placeholders of infrastructure providers. The names of ciphers only look like them.
	replaced = regexp.MustCompile(`\{[{%]|\[\[\[|\$[{(A-Z]|[A-Z0-9]_[A-Z0-9]`)
	cipher   = regexp.MustCompile(`TLS_\w+`)

	// hugeExponent matches a quantity that would take hours to parse.
	hugeExponent = regexp.MustCompile(`[eE][+-]?0*[1-9][0-9]{4}`)
)

// lineOf returns only the line of a YAML error, because the rest may quote a password.
func lineOf(err error) string { return cmp.Or(lineNumber.FindString(err.Error()), "the file") }

// checkable reports whether a value is final, and safe to parse.
func checkable(value string) bool {
	return !replaced.MatchString(cipher.ReplaceAllString(value, "")) && !hugeExponent.MatchString(value)
}

// object holds the top-level fields of a document.
type object map[string]json.RawMessage

func (o object) text(name string) string { return strings.Trim(string(o[name]), `"`) }

// parse returns nil after it has recorded why the document cannot be read.
func (f *findings) parse(d Document, component string) object {
	if err := nesting.Check(d.Content); err != nil {
		f.warn(fmt.Sprintf("%s %v, so it was not checked. Simplify it", d.Source, err))
		return nil
	}
	var err error
	encoded := d.Content
	if !json.Valid(encoded) {
		encoded, err = yaml.YAMLToJSON(encoded)
	}
	var fields object
	if err = cmp.Or(err, json.Unmarshal(encoded, &fields)); err != nil {
		f.fail(fmt.Sprintf("%s: %s is not valid as a YAML map, so %s will not start. Correct it", d.Source, lineOf(err), component))
		return nil
	}
	if fields == nil {
		return object{}
	}
	return fields
}

// decodeField decodes one top-level field, so that a mistake does not hide those in other fields.
func (f *findings) decodeField(d Document, component, name string, value json.RawMessage, into runtime.Object) {
	encoded, _ := json.Marshal(object{name: value}) // The value is valid JSON.
	if !checkable(string(value)) {
		return
	}
	unknown, err := kjson.UnmarshalStrict(encoded, into, kjson.DisallowUnknownFields)
	if err != nil {
		wanted := "Correct it"
		if mismatch, found := errors.AsType[*json.UnmarshalTypeError](err); found {
			name = cmp.Or(mismatch.Field, name)
			wanted = "Write " + describe(mismatch.Type)
		}
		f.fail(fmt.Sprintf("%s has an invalid value in %s, so %s will not start. %s", d.Source, name, component, wanted))
	}
	for _, err := range unknown {
		field := "a field"
		if at, found := errors.AsType[kjson.FieldError](err); found && !d.Secret && fieldPath.MatchString(at.FieldPath()) {
			field = "the field " + at.FieldPath()
		}
		f.warn(fmt.Sprintf("%s has %s, which %s is not known to support. Check its spelling and indentation", d.Source, field, component))
	}
}

func describe(wanted reflect.Type) string {
	switch wanted.Kind() {
	case reflect.String:
		return "a string in quotes"
	case reflect.Bool:
		return "true or false, without quotes"
	case reflect.Slice:
		return "a list"
	case reflect.Map, reflect.Struct:
		return "a map"
	}
	return "a number of type " + wanted.Kind().String() + ", without quotes"
}
