package backupfile

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"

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
	err = eachItem(source, func(object *unstructured.Unstructured) error {
		visitErr = visit(object)
		return visitErr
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

// eachItem decodes the items of a JSON list, one at a time. It reads to the end of the file, because age detects truncation only there.
func eachItem(source *objectSource, visit func(*unstructured.Unstructured) error) error {
	type item struct{}
	count := 0
	decode := json.UnmarshalFunc(func(encoded []byte, _ *item) error {
		source.read = 0
		if count++; count > input.MaxObjects {
			return errTooManyObjects
		}
		if countNodes(encoded) > maxObjectNodes {
			return errObjectTooLarge
		}
		object := &unstructured.Unstructured{}
		if err := object.UnmarshalJSON(encoded); err != nil {
			return err
		}
		return visit(object)
	})
	var list struct {
		Items []item `json:"items"`
	}
	return json.UnmarshalRead(source, &list, json.WithUnmarshalers(decode), jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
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
