package manifest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"io"
	"regexp"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	kjson "k8s.io/apimachinery/pkg/util/json"

	"github.com/capk3s/capk3s/internal/input"
)

// maxListDepth limits how deeply lists may be nested, because the content is decoded again at each level.
const maxListDepth = 4

// identifier matches an API version, a kind or a namespace. These values appear in output, so they must not be arbitrary text.
var identifier = regexp.MustCompile(`^[\w./${}-]*$`)

// Object is an object of a manifest. It stays encoded until it is needed, because decoded objects are many times larger.
type Object struct {
	metav1.TypeMeta
	Namespace, Name string

	// Source is the line at which the object starts. For an item of a list, it is the start of the list.
	Source Position

	encoded []byte
}

// Decode returns a new copy of the object.
func (o Object) Decode() (*unstructured.Unstructured, error) {
	object := &unstructured.Unstructured{}
	if err := kjson.Unmarshal(o.encoded, &object.Object); err != nil {
		return nil, o.Source.errorf("the object has a number that is out of range")
	}
	withIntegers(object.Object)
	object.SetGroupVersionKind(o.GroupVersionKind())
	return object, nil
}

// withIntegers replaces numbers such as 3.0 in decoded JSON with integers, as kubectl does by encoding the object again.
func withIntegers(value any) any {
	switch value := value.(type) {
	case map[string]any:
		for key := range value {
			value[key] = withIntegers(value[key])
		}
	case []any:
		for i := range value {
			value[i] = withIntegers(value[i])
		}
	case float64:
		if whole := int64(value); float64(whole) == value {
			return whole
		}
	}
	return value
}

// parser accumulates the Kubernetes objects that it finds in YAML and JSON documents.
type parser struct {
	objects []Object
	size    int
}

func (p *parser) parse(d document) error {
	if trimmed := bytes.TrimSpace(d.text); trimmed[0] == '{' || trimmed[0] == '[' {
		return p.parseJSON(d)
	}
	return p.parseYAML(d)
}

func (p *parser) parseYAML(d document) error {
	encoded, at, err := yamlToJSON(d)
	if err != nil {
		return err
	}
	return p.add(encoded, at, metav1.TypeMeta{}, 0)
}

// parseJSON parses a document that consists of one or more JSON values. Like kubectl, it falls back to YAML if that fails,
// because a YAML document can also start with a brace or a bracket.
func (p *parser) parseJSON(d document) error {
	decoder := jsontext.NewDecoder(bytes.NewReader(d.text), json.DefaultOptionsV1())
	at, counted := d.start, 0
	for first := true; ; first = false {
		value, err := decoder.ReadValue()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return p.recoverJSON(d, first, int(decoder.InputOffset()), err)
		}
		start := int(decoder.InputOffset()) - len(value)
		at.Line, counted = at.Line+bytes.Count(d.text[counted:start], []byte("\n")), start
		if err := p.add(value.Clone(), at, metav1.TypeMeta{}, 0); err != nil {
			return err
		}
	}
}

// recoverJSON is called when the text at offset is not valid JSON. It tries to parse the text as YAML, and otherwise returns an
// error with the line of the JSON syntax error.
func (p *parser) recoverJSON(d document, first bool, offset int, cause error) error {
	rest := document{start: d.atOffset(offset), text: d.text[offset:]}
	if first || bytes.HasPrefix(bytes.TrimSpace(rest.text), []byte("#")) {
		if encoded, at, err := yamlToJSON(rest); err == nil {
			return p.add(encoded, at, metav1.TypeMeta{}, 0)
		}
	}
	// Use only the offset of the syntax error, because its message quotes the input.
	end := len(bytes.TrimRight(d.text, " \t\n"))
	if syntax, found := errors.AsType[*jsontext.SyntacticError](cause); found {
		end = min(end, int(syntax.ByteOffset))
	}
	return d.atOffset(end).errorf("invalid JSON. Look for a missing comma, quote or bracket")
}

// header is the part of an object that identifies it.
type header struct {
	metav1.TypeMeta `json:",inline"`
	Metadata        struct {
		Namespace string `json:"namespace"`
		Name      string `json:"name"`
	} `json:"metadata"`
	Items json.RawMessage `json:"items"`
}

// add appends the encoded object to p.objects. If the object is a list or a JSON array, it appends each item instead. itemType is
// the default apiVersion and kind, because the items of a typed list such as PodList may omit them.
func (p *parser) add(encoded []byte, at Position, itemType metav1.TypeMeta, depth int) error {
	switch {
	case string(encoded) == "null":
		return nil
	case encoded[0] == '[':
		return p.addItems(encoded, at, itemType, depth)
	}
	h := header{}
	err := kjson.Unmarshal(encoded, &h)
	h.APIVersion, h.Kind = cmp.Or(h.APIVersion, itemType.APIVersion), cmp.Or(h.Kind, itemType.Kind)
	switch {
	case err != nil || !identifier.MatchString(h.APIVersion+h.Kind+h.Metadata.Namespace) || strings.ContainsAny(h.Metadata.Name, "\n\r\x1b"):
		return notAnObjectError{at.errorf("not a Kubernetes object: apiVersion, kind, metadata.name and metadata.namespace must be plain strings"), encoded}
	case h.APIVersion == "" || h.Kind == "":
		return notAnObjectError{at.errorf("not a Kubernetes object: apiVersion or kind is missing"), encoded}
	case strings.HasSuffix(h.Kind, "List") && h.Items != nil:
		return p.addItems(h.Items, at, metav1.TypeMeta{APIVersion: h.APIVersion, Kind: strings.TrimSuffix(h.Kind, "List")}, depth)
	case len(p.objects) == input.MaxObjects:
		return tooManyObjects(at)
	}
	// Allow twice the size limit of the input files, because quotes and escapes make an object larger in JSON than in YAML.
	if p.size += len(encoded); p.size > 2*input.MaxManifests {
		return limitError{at.errorf("the input is larger than the limit of %d MiB after its YAML aliases are expanded and it is converted to JSON",
			2*input.MaxManifests>>20)}
	}
	p.objects = append(p.objects, Object{TypeMeta: h.TypeMeta, Namespace: h.Metadata.Namespace, Name: h.Metadata.Name, Source: at, encoded: encoded})
	return nil
}

func (p *parser) addItems(encoded []byte, at Position, itemType metav1.TypeMeta, depth int) error {
	var items []json.RawMessage
	if depth == maxListDepth || json.Unmarshal(encoded, &items) != nil {
		return at.errorf("not a list of Kubernetes objects")
	}
	for _, item := range items {
		if err := p.add(item, at, itemType, depth+1); err != nil {
			return err
		}
	}
	return nil
}
