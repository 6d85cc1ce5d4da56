// Package jsonstream reads the envelope of a list, a watch event or a review without decoding the objects in it together. Each
// object can then fail, or be limited, on its own.
package jsonstream

import (
	"encoding/json"
	"fmt"
)

// Fields maps the fields of a JSON object to functions that each read one value from the decoder.
type Fields map[string]func(*json.Decoder) error

// Read reads one object, and skips its other fields. It returns [io.EOF] if the stream has ended.
func (f Fields) Read(decoder *json.Decoder) error {
	return each(decoder, '{', func() error {
		token, err := decoder.Token()
		if err != nil {
			return err
		}
		if name, _ := token.(string); f[name] != nil {
			return f[name](decoder)
		}
		return decoder.Decode(&json.RawMessage{})
	})
}

// Into returns a function that decodes a value into target.
func Into[T any](target *T) func(*json.Decoder) error {
	return func(decoder *json.Decoder) error { return decoder.Decode(target) }
}

// Items returns a function that reads an array, and calls visit with each element.
func Items(visit func(json.RawMessage) error) func(*json.Decoder) error {
	return func(decoder *json.Decoder) error {
		return each(decoder, '[', func() error {
			var item json.RawMessage
			if err := decoder.Decode(&item); err != nil {
				return err
			}
			return visit(item)
		})
	}
}

// each calls next for each entry of an object or array. A null has no entries.
func each(decoder *json.Decoder, opening json.Delim, next func() error) error {
	token, err := decoder.Token()
	if err != nil || token == nil {
		return err
	}
	if token != opening {
		return fmt.Errorf("expected %q at byte %d of the JSON", opening, decoder.InputOffset())
	}
	for decoder.More() {
		if err := next(); err != nil {
			return err
		}
	}
	_, err = decoder.Token()
	return err
}
