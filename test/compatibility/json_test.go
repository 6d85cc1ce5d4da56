package compatibility

import (
	"cmp"
	"go/types"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/releases"
)

func TestPlugin_KeepsTheJSONKeysOfTheLatestRelease(t *testing.T) {
	t.Parallel()
	current := jsonDocuments(loadModule(t, root))
	release := releases.Latest()
	released := jsonDocuments(loadModule(t, sourceOf(t, release)))
	require.NotEmpty(t, released)
	assertAccepted(t, release, "json", jsonBreaks(released, current))
}

// jsonDocuments returns the keys of each struct with JSON tags in the plugin's packages, by the name of the struct. A key
// has its path and type, as in ".servers[].node (string)".
func jsonDocuments(m *module) map[string][]string {
	documents := map[string][]string{}
	for path, pkg := range m.checked {
		if !slices.Contains(strings.Split(path, "/"), "plugin") {
			continue
		}
		for _, name := range pkg.Scope().Names() {
			typeName, isType := pkg.Scope().Lookup(name).(*types.TypeName)
			if isType && hasJSONTag(typeName.Type()) {
				documents[strings.TrimPrefix(path, modulePrefix)+"."+name] = jsonKeys("", typeName.Type(), nil)
			}
		}
	}
	return documents
}

func hasJSONTag(t types.Type) bool {
	fields, isStruct := t.Underlying().(*types.Struct)
	for i := 0; isStruct && i < fields.NumFields(); i++ {
		if reflect.StructTag(fields.Tag(i)).Get("json") != "" {
			return true
		}
	}
	return false
}

// jsonKeys follows the rules of encoding/json. Parents holds the enclosing types, to end recursive ones.
func jsonKeys(path string, t types.Type, parents []types.Type) []string {
	marshaler, _, _ := types.LookupFieldOrMethod(t, true, nil, "MarshalJSON")
	if marshaler != nil || slices.Contains(parents, t) {
		return []string{path}
	}
	parents = slices.Concat(parents, []types.Type{t})
	switch t := t.Underlying().(type) {
	case *types.Pointer:
		return jsonKeys(path, t.Elem(), parents)
	case *types.Slice:
		return jsonKeys(path+"[]", t.Elem(), parents)
	case *types.Map:
		return jsonKeys(path+".*", t.Elem(), parents)
	case *types.Struct:
		var keys []string
		for i, field := range slices.Collect(t.Fields()) {
			switch name, _, _ := strings.Cut(reflect.StructTag(t.Tag(i)).Get("json"), ","); {
			case field.Embedded() && name == "":
				keys = append(keys, jsonKeys(path, field.Type(), parents)...)
			case field.Exported() && name != "-":
				keys = append(keys, jsonKeys(path+"."+cmp.Or(name, field.Name()), field.Type(), parents)...)
			}
		}
		return keys
	case *types.Basic:
		if t.Info()&types.IsNumeric != 0 {
			return []string{path + " (number)"}
		}
		return []string{path + " (" + t.Name() + ")"}
	}
	return []string{path}
}

// jsonBreaks returns the keys that each released struct loses. The structs are not exported and may be renamed, so one
// without a namesake is compared with the current struct that has most of its keys.
func jsonBreaks(released, current map[string][]string) []string {
	var f findings
	for name, keys := range released {
		missing := without(keys, current[name])
		if _, kept := current[name]; !kept {
			for _, other := range slices.Sorted(maps.Keys(current)) {
				if lost := without(keys, current[other]); len(lost) < len(missing) {
					missing = lost
				}
			}
		}
		for _, key := range missing {
			f.add(name, "JSON key %s removed or retyped", key)
		}
	}
	return f
}

func TestJSONBreaks_ComparesKeysAndNotGoNames(t *testing.T) {
	t.Parallel()
	documents := func(source string) map[string][]string {
		return jsonDocuments(moduleOf(t, map[string]string{"pkg/plugin": strings.ReplaceAll(source, "'", "`")}))
	}
	const source = `type result struct { base; Items []*struct{ Count int 'json:"count"' } 'json:"items"' }; type base struct { Name string }`
	for change, want := range map[[2]string][]string{
		{"result", "renamed"}:         nil,
		{"Count int", "Total int64"}:  nil,
		{"Count int", "Count string"}: {"pkg/plugin.result: JSON key .items[].count (number) removed or retyped"},
		{`"count"`, `"total"`}:        {"pkg/plugin.result: JSON key .items[].count (number) removed or retyped"},
		{"base;", ""}:                 {"pkg/plugin.result: JSON key .Name (string) removed or retyped"},
	} {
		assert.Equal(t, want, jsonBreaks(documents(source), documents(strings.Replace(source, change[0], change[1], 1))), change)
	}
}
