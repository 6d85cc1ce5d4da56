package conversion

import (
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// change records a field whose value is lost or altered when an object is converted to a different API version and back.
type change struct {
	// Path lists the field names that lead to the field. A list item is written as index:checksum, so that it can still be found
	// by its checksum if the list is reordered. The checksum is computed from the item after conversion.
	Path []string `json:"path"`

	// Converted is a checksum of the value at Path after the object was converted to the other API version and back. It is empty
	// if the conversion dropped the value.
	Converted string `json:"converted,omitempty"`

	// Original is the value at Path before the object was converted. It is nil if the field was absent.
	Original any `json:"original,omitempty"`
}

const (
	// maxChanges limits the changes below one field. More would not fit into an object's annotations.
	maxChanges = 5000

	// maxPathLength limits the depth at which changes are recorded, and maxPathBytes the names, because each change repeats its path.
	maxPathLength = 16
	maxPathBytes  = 512
)

// changes compares an original value with the result of converting it to a different API version and back. It returns the fields
// that differ.
func changes(original, returned any, path ...string) []change {
	if reflect.DeepEqual(original, returned) {
		return nil
	}
	if len(path) < maxPathLength && len(strings.Join(path, "")) < maxPathBytes {
		if found, ok := changesBelow(original, returned, path); ok {
			return found
		}
	}
	return []change{{Path: path, Converted: checksum(returned), Original: original}}
}

// changesBelow compares the fields or items of a value. It returns false if the value must be recorded as a whole.
func changesBelow(original, returned any, path []string) (found []change, ok bool) {
	add := func(before, after any, name string) bool {
		found = append(found, changes(before, after, append(slices.Clone(path), name)...)...)
		return len(found) <= maxChanges || len(path) == 0
	}
	switch before := original.(type) {
	case map[string]any:
		after, same := returned.(map[string]any)
		if !same && (returned != nil || len(before) == 0) {
			break
		}
		names := maps.Clone(before)
		maps.Copy(names, after)
		for _, name := range slices.Sorted(maps.Keys(names)) {
			if !add(before[name], after[name], name) {
				return nil, false
			}
		}
		return found, true
	case []any:
		after, same := returned.([]any)
		if !same || len(before) != len(after) {
			break
		}
		for i := range before {
			if !add(before[i], after[i], itemName(i, after[i])) {
				return nil, false
			}
		}
		return found, true
	}
	return nil, false
}

// undo restores the original values of the fields that an earlier conversion changed. It skips fields that were modified after
// that conversion.
//
// It locates all fields before it writes any. List items are located by checksum, and a write would change the checksum.
func undo(fields map[string]any, changes []change) {
	var writes []func()
	for _, c := range changes {
		if write := c.find(fields); write != nil {
			writes = append(writes, write)
		}
	}
	for _, write := range writes {
		write()
	}
}

// find looks up c.Path in an object's fields, and returns a function that writes c.Original there. It returns nil if the current
// value no longer matches c.Converted, because a client has edited the field since the conversion.
func (c change) find(fields any) func() {
	value, write := fields, func() {}
	for i, name := range c.Path {
		switch parent := value.(type) {
		case map[string]any:
			if _, found := parent[name]; !found && i < len(c.Path)-1 {
				if c.Converted != "" || c.Original == nil {
					return nil
				}
				// An object along c.Path is missing, because it contained only the field that the conversion dropped. Recreate
				// that object along with the field.
				return func() { _ = unstructured.SetNestedField(parent, c.Original, c.Path[i:]...) }
			}
			value = parent[name]
			write = func() {
				if c.Original == nil {
					delete(parent, name)
					return
				}
				parent[name] = c.Original
			}
		case []any:
			i := findItem(parent, name)
			if i < 0 {
				return nil
			}
			value = parent[i]
			write = func() { parent[i] = c.Original }
		default:
			return nil
		}
	}
	if checksum(value) != c.Converted {
		return nil
	}
	return write
}

func itemName(index int, item any) string { return strconv.Itoa(index) + ":" + checksum(item) }

// findItem returns the index of a list item, or -1 if it is not found. The item's name has the form index:checksum. findItem
// tries that index first, and then searches the whole list for the checksum in case the item has moved.
func findItem(list []any, name string) int {
	index, sum, _ := strings.Cut(name, ":")
	if i, err := strconv.Atoi(index); err == nil && i >= 0 && i < len(list) && checksum(list[i]) == sum {
		return i
	}
	return slices.IndexFunc(list, func(item any) bool { return checksum(item) == sum })
}

// checksum returns a short hash of a value, or "" for nil. A short hash is enough, because it is only compared with other values
// of the same field.
func checksum(value any) string {
	if value == nil {
		return ""
	}
	data, _ := json.Marshal(value) // The value was decoded from JSON, so encoding cannot fail.
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:6])
}

// readChanges returns the changes in the object's conversion annotation, keyed by the API version in which to undo them. A malformed
// annotation is ignored, because one object that fails to convert would break every list request.
func readChanges(object *unstructured.Unstructured) map[string][]change {
	lost := map[string][]change{}
	if err := json.Unmarshal([]byte(object.GetAnnotations()[bootstrapv1.ConversionAnnotation]), &lost); err != nil || lost == nil {
		return map[string][]change{}
	}
	return lost
}

func writeChanges(object *unstructured.Unstructured, lost map[string][]change) error {
	annotations := object.GetAnnotations()
	delete(annotations, bootstrapv1.ConversionAnnotation)
	maps.DeleteFunc(lost, func(_ string, changes []change) bool { return len(changes) == 0 })
	if len(lost) > 0 {
		text, err := json.Marshal(lost)
		if err != nil {
			return err
		}
		if annotations == nil {
			annotations = map[string]string{}
		}
		annotations[bootstrapv1.ConversionAnnotation] = string(text)
	}
	if len(annotations) == 0 {
		annotations = nil
	}
	object.SetAnnotations(annotations)
	return nil
}
