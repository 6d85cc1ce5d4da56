package backupfile

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/capk3s/capk3s/internal/input"
)

// These limits apply to each object in a backup. They are high enough for any object that the API server can store, even after
// JSON escaping.
const (
	maxObjectBytes = 10 << 20
	maxObjectNodes = 300_000
)

var (
	errNoList         = errors.New("the file does not contain a list of objects")
	errObjectTooLarge = fmt.Errorf("an object exceeds the limit of %d MiB or %d values", maxObjectBytes>>20, maxObjectNodes)
	errTooManyObjects = fmt.Errorf("the backup exceeds the limit of %d objects", input.MaxObjects)
)

// Each calls visit for each object in the backup, and stops at the first error. The backup must be unlocked first.
//
// Each may visit some objects before it detects that the file is damaged. If visit has side effects, verify the file first by
// calling Each with a function that has none.
func (f *File) Each(visit func(*unstructured.Unstructured) error) error {
	plain, err := f.decrypted()
	if err != nil {
		return err
	}
	source := &objectSource{from: plain}
	var visitErr error
	err = eachItem(source, func(object *unstructured.Unstructured) bool {
		visitErr = visit(object)
		return visitErr == nil
	})
	switch {
	case visitErr != nil:
		return visitErr
	case plain.damaged:
		return f.damaged()
	case errors.Is(err, errObjectTooLarge), errors.Is(err, errTooManyObjects):
		return fmt.Errorf("%s cannot be restored: %w", f.name, err)
	case err != nil:
		return fmt.Errorf("%s is not a cluster backup: %w", f.name, errNoList)
	}
	return nil
}

// eachItem decodes the items of a JSON list, one at a time.
func eachItem(source *objectSource, visit func(*unstructured.Unstructured) bool) error {
	decoder := json.NewDecoder(source)
	if token, err := decoder.Token(); err != nil || token != json.Delim('{') {
		return errNoList
	}
	for count := 0; decoder.More(); {
		key, err := decoder.Token()
		if err != nil {
			return err
		}
		if key != "items" {
			if err := decoder.Decode(&json.RawMessage{}); err != nil {
				return err
			}
			continue
		}
		if token, err := decoder.Token(); err != nil || token != json.Delim('[') {
			return errNoList
		}
		for ; decoder.More(); count++ {
			if count == input.MaxObjects {
				return errTooManyObjects
			}
			source.read = 0
			object, err := decodeItem(decoder)
			if err != nil || !visit(object) {
				return err
			}
		}
		if _, err := decoder.Token(); err != nil {
			return err
		}
	}
	if _, err := decoder.Token(); err != nil {
		return err
	}
	// Read to the end of the file, because age detects truncation only there.
	if _, err := decoder.Token(); !errors.Is(err, io.EOF) {
		return errNoList
	}
	return nil
}

func decodeItem(decoder *json.Decoder) (*unstructured.Unstructured, error) {
	var encoded json.RawMessage
	if err := decoder.Decode(&encoded); err != nil {
		return nil, err
	}
	if countNodes(encoded) > maxObjectNodes {
		return nil, errObjectTooLarge
	}
	object := &unstructured.Unstructured{}
	return object, object.UnmarshalJSON(encoded)
}

// countNodes counts the values in a JSON document. Unlike [input.CountValues], it ignores punctuation inside strings. Otherwise a
// ConfigMap that contains a large JSON or YAML file could exceed the limit.
func countNodes(encoded []byte) int {
	count, inString := 0, false
	for i := 0; i < len(encoded); i++ {
		switch b := encoded[i]; {
		case b == '\\':
			i++
		case b == '"':
			inString = !inString
		case !inString && (b == ',' || b == '[' || b == '{'):
			count++
		}
	}
	return count
}

// objectSource limits the size of each object, and records decryption failures to distinguish them from malformed JSON.
type objectSource struct {
	from *plainReader
	read int
}

func (s *objectSource) Read(p []byte) (int, error) {
	if s.read > maxObjectBytes {
		return 0, errObjectTooLarge
	}
	n, err := s.from.Read(p)
	s.read += n
	return n, err
}
