// Package nesting refuses JSON and YAML whose structure would need far more memory than its size. Check free-form text before
// decoding or rendering it. An error continues a sentence that begins with the field's name, and never quotes the text.
package nesting

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"fmt"

	"go.yaml.in/yaml/v3"
)

const (
	// maxDepth limits the levels of objects and lists, because indentation multiplies the size by the depth. The deepest field of
	// a KubeletConfiguration or an Ignition config has fewer than ten.
	maxDepth = 32

	// maxExpanded limits the size that YAML aliases add. Each value counts as valueSize bytes, plus its text.
	maxExpanded = 1 << 20
	valueSize   = 16

	// maxRepeatedKeys limits the repeated keys of YAML mappings, because the library creates an error for each pair of them.
	maxRepeatedKeys = 100

	// maxKeySize limits a key, because libraries repeat it for each value below it.
	maxKeySize = 1024
)

var (
	errDepth    = fmt.Errorf("has more than %d levels of nesting", maxDepth)
	errExpanded = fmt.Errorf("has aliases that expand to more than %d MiB", maxExpanded>>20)
	errRepeated = fmt.Errorf("has more than %d repeated keys", maxRepeatedKeys)
	errKeySize  = fmt.Errorf("has a key of more than %d bytes", maxKeySize)
)

// CheckJSON returns an error if data is nested too deeply. It does not report syntax errors.
func CheckJSON(data []byte) error {
	decoder := jsontext.NewDecoder(bytes.NewReader(data), json.DefaultOptionsV1())
	for decoder.StackDepth() <= maxDepth {
		if _, err := decoder.ReadToken(); err != nil {
			return nil //nolint:nilerr // The caller's decoder stops at the same byte.
		}
	}
	return errDepth
}

// Check returns an error if the first document of YAML or JSON exceeds a limit. It does not report syntax errors.
func Check(data []byte) error {
	var document yaml.Node
	switch {
	case yaml.Unmarshal(data, &document) == nil:
		return (&usage{}).add(&document, 0, false)
	case json.Valid(data):
		// The YAML library rejects some valid JSON.
		return CheckJSON(data)
	}
	return nil
}

type usage struct{ expanded, repeatedKeys int }

// add counts a node and its descendants. The limit of the depth also ends an alias that contains itself.
func (u *usage) add(node *yaml.Node, depth int, aliased bool) error {
	if node.Alias != nil {
		node, aliased = node.Alias, true
	}
	if aliased {
		u.expanded += valueSize + len(node.Value)
	}
	switch {
	case depth > maxDepth && node.Kind != yaml.ScalarNode:
		return errDepth
	case u.expanded > maxExpanded:
		return errExpanded
	case node.Kind == yaml.MappingNode:
		if err := u.addKeys(node); err != nil {
			return err
		}
	}
	for _, child := range node.Content {
		if err := u.add(child, depth+1, aliased); err != nil {
			return err
		}
	}
	return nil
}

func (u *usage) addKeys(mapping *yaml.Node) error {
	keys := map[string]bool{}
	for i := 0; i < len(mapping.Content); i += 2 {
		key := mapping.Content[i].Value
		if len(key) > maxKeySize {
			return errKeySize
		}
		keys[key] = true
	}
	if u.repeatedKeys += len(mapping.Content)/2 - len(keys); u.repeatedKeys > maxRepeatedKeys {
		return errRepeated
	}
	return nil
}
