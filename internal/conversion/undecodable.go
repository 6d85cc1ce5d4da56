package conversion

import "errors"

// errUndecodable marks a value that the Go types of an API version cannot decode.
var errUndecodable = errors.New("a value cannot be decoded")

// dropUndecodable deletes each field for which decodes returns false, or only the offending fields below it. An earlier release may
// have stored such a value, and one object that fails to convert would break every list request.
func dropUndecodable(fields map[string]any, decodes func(map[string]any) bool) {
	for name, value := range fields {
		if decodes(map[string]any{name: value}) {
			continue
		}
		childrenDecode := func(children map[string]any) bool { return decodes(map[string]any{name: children}) }
		if children, isObject := value.(map[string]any); isObject && childrenDecode(map[string]any{}) {
			dropUndecodable(children, childrenDecode)
		} else {
			delete(fields, name)
		}
	}
}
