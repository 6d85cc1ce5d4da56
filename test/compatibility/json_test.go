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

// jsonDocument is a struct with JSON tags.
type jsonDocument struct {
	// pkg is the name of the struct's package, without its path.
	pkg, name string
	// inPlugin is false for a struct in a package that the plugins share with the operator.
	inPlugin bool
	// keys have a path and a type, as in ".servers[].node (string)".
	keys []string
}

// jsonDocuments returns the structs with JSON tags in a module, in a stable order.
func jsonDocuments(m *module) []jsonDocument {
	var documents []jsonDocument
	for _, path := range slices.Sorted(maps.Keys(m.checked)) {
		pkg, inPlugin := m.checked[path], slices.Contains(strings.Split(path, "/"), "plugin")
		for _, name := range pkg.Scope().Names() {
			typeName, isType := pkg.Scope().Lookup(name).(*types.TypeName)
			if isType && !typeName.IsAlias() && hasJSONTag(typeName.Type()) {
				documents = append(documents, jsonDocument{pkg: pkg.Name(), name: name, inPlugin: inPlugin, keys: jsonKeys("", typeName.Type(), nil)})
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

// kinship says how a current struct is related to a released one. A lower value is stronger evidence that they are the same.
type kinship int

const (
	samePackageAndName kinship = iota
	moved
	renamed
	unrelated
)

// kinshipOf ignores the case of names, because a move to a different package may export a struct.
func kinshipOf(released, current jsonDocument) kinship {
	sameName := strings.EqualFold(released.name, current.name)
	sharesKey := slices.ContainsFunc(released.keys, func(key string) bool { return slices.Contains(current.keys, key) })
	switch {
	case sameName && released.pkg == current.pkg && current.inPlugin:
		return samePackageAndName
	case sameName && sharesKey:
		return moved
	case sharesKey && current.inPlugin:
		return renamed
	}
	return unrelated
}

// successors maps the index of each released struct of the plugins to the index of the current struct that replaces it, if any.
// A current struct replaces at most one, so the result of one command cannot hide a key that a different result has lost.
func successors(released, current []jsonDocument) map[int]int {
	type pair struct {
		from, to     int
		kinship      kinship
		lost, gained int
	}
	var pairs []pair
	for from, before := range released {
		if !before.inPlugin {
			continue
		}
		for to, after := range current {
			if k := kinshipOf(before, after); k != unrelated {
				pairs = append(pairs, pair{from, to, k, len(without(before.keys, after.keys)), len(without(after.keys, before.keys))})
			}
		}
	}
	slices.SortStableFunc(pairs, func(a, b pair) int {
		return cmp.Or(cmp.Compare(a.kinship, b.kinship), cmp.Compare(a.lost, b.lost), cmp.Compare(a.gained, b.gained))
	})
	successor, taken := map[int]int{}, map[int]bool{}
	for _, p := range pairs {
		if _, found := successor[p.from]; !found && !taken[p.to] {
			successor[p.from], taken[p.to] = p.to, true
		}
	}
	return successor
}

// jsonBreaks returns the keys that each released struct of the plugins loses. The structs are internal, so they may move and be renamed.
func jsonBreaks(released, current []jsonDocument) []string {
	var f findings
	successor := successors(released, current)
	for i, document := range released {
		if !document.inPlugin {
			continue
		}
		var kept []string
		if to, found := successor[i]; found {
			kept = current[to].keys
		}
		for _, key := range without(document.keys, kept) {
			f.add(document.pkg+"."+document.name, "JSON key %s removed or retyped", key)
		}
	}
	return f
}

// documentsOf returns the documents of the given declarations, which have single quotes around their tags.
func documentsOf(t *testing.T, packages map[string]string) []jsonDocument {
	t.Helper()
	sources := map[string]string{}
	for dir, source := range packages {
		sources[dir] = strings.ReplaceAll(source, "'", "`")
	}
	return jsonDocuments(moduleOf(t, sources))
}

func TestJSONBreaks_ComparesKeysAndNotGoNames(t *testing.T) {
	t.Parallel()
	const source = `type result struct { base; Items []*struct{ Count int 'json:"count"' } 'json:"items"' }; type base struct { Name string }`
	released := documentsOf(t, map[string]string{"pkg/plugin/status": source})
	for change, want := range map[[2]string][]string{
		{"result", "renamed"}:         nil,
		{"Count int", "Total int64"}:  nil,
		{"Count int", "Count string"}: {"status.result: JSON key .items[].count (number) removed or retyped"},
		{`"count"`, `"total"`}:        {"status.result: JSON key .items[].count (number) removed or retyped"},
		{"base;", ""}:                 {"status.result: JSON key .Name (string) removed or retyped"},
	} {
		for _, dir := range []string{"pkg/plugin/status", "plugin/command/status", "plugin/different"} {
			current := documentsOf(t, map[string]string{dir: strings.Replace(source, change[0], change[1], 1)})
			assert.Equal(t, want, jsonBreaks(released, current), "%s in %s", change, dir)
		}
	}
}

func TestJSONBreaks_FollowsAStructThatMoves(t *testing.T) {
	t.Parallel()
	const (
		both    = ` struct { A string 'json:"a"'; B string 'json:"b"' };`
		onlyA   = ` struct { A string 'json:"a"' };`
		changed = "up.result: JSON key .b (string) removed or retyped"
	)
	released := documentsOf(t, map[string]string{"plugin/up": "type result" + both, "plugin/down": "type result" + both})
	for name, tc := range map[string]struct {
		dir, source string
		want        []string
	}{
		"exported":                       {"plugin/up/files", "type Result" + both, nil},
		"out of the plugins":             {"shared", "type Result" + both, nil},
		"a namesake has the lost key":    {"plugin/up/files", "type Result" + onlyA, []string{changed}},
		"a new struct has the lost key":  {"plugin/up/files", "type Result" + onlyA + "type added" + both, []string{changed}},
		"renamed, and a key is lost too": {"plugin/up/files", "type Report" + onlyA, []string{changed}},
		"deleted":                        {"plugin/up", "", []string{"up.result: JSON key .a (string) removed or retyped", changed}},
	} {
		current := documentsOf(t, map[string]string{tc.dir: tc.source, "plugin/command/down": "type result" + both})
		assert.Equal(t, tc.want, jsonBreaks(released, current), name)
	}
}
