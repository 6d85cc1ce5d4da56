package compatibility

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"
)

type schema = apiextensionsv1.JSONSchemaProps

// compareSchemas reports each change of a schema that is not known to be harmless.
func (f *findings) compareSchemas(path string, old, now schema) {
	if old.Type != now.Type {
		f.same(path, "type", old.Type, now.Type)
		return
	}
	f.compareValidation(path, old, now)
	f.same(path, "default", old.Default, now.Default)
	f.same(path, "list type", ptr.Deref(old.XListType, "atomic"), ptr.Deref(now.XListType, "atomic"))
	f.same(path, "map type", ptr.Deref(old.XMapType, "granular"), ptr.Deref(now.XMapType, "granular"))
	f.same(path, "other keywords", otherKeywords(old), otherKeywords(now))
	if preserves(old) && !preserves(now) {
		f.add(path, "unknown fields are now pruned")
	}

	for name, property := range old.Properties {
		if current, kept := now.Properties[name]; kept {
			f.compareSchemas(path+"."+name, property, current)
		} else {
			f.add(path+"."+name, "removed")
		}
	}
	for name, property := range now.Properties {
		switch _, known := old.Properties[name]; {
		case known:
		case preserves(old) || old.AdditionalProperties != nil:
			f.add(path+"."+name, "was free-form, now has schema %s", digest(withoutText(property)))
		case property.Default != nil:
			f.add(path+"."+name, "new field with default %s", property.Default.Raw)
		}
	}
	f.compareElements(path+"[]", itemsOf(old), itemsOf(now))
	f.compareElements(path+".*", valuesOf(old), valuesOf(now))
}

func (f *findings) compareElements(path string, old, now *schema) {
	switch {
	case old != nil && now != nil:
		f.compareSchemas(path, *old, *now)
	case old != nil:
		f.add(path, "removed")
	case now != nil:
		f.add(path, "was free-form, now has schema %s", digest(withoutText(*now)))
	}
}

func (f *findings) compareValidation(path string, old, now schema) {
	for _, name := range without(now.Required, old.Required) {
		f.add(path+"."+name, "now required")
	}
	// No release could decode a value outside its format. TestCRDs_AcceptExactlyTheValuesThatGoDecodes checks the pattern of times.
	switch old.Format {
	case "int32":
		if ptr.Deref(now.Minimum, 0) == math.MinInt32 {
			now.Minimum = nil
		}
		if ptr.Deref(now.Maximum, 0) == math.MaxInt32 {
			now.Maximum = nil
		}
	case "date-time":
		now.Pattern = ""
	}
	compareLimit(f, path, "maximum", old.Maximum, now.Maximum, -1)
	compareLimit(f, path, "minimum", old.Minimum, now.Minimum, +1)
	compareLimit(f, path, "maxLength", old.MaxLength, now.MaxLength, -1)
	compareLimit(f, path, "minLength", old.MinLength, now.MinLength, +1)
	compareLimit(f, path, "maxItems", old.MaxItems, now.MaxItems, -1)
	compareLimit(f, path, "minItems", old.MinItems, now.MinItems, +1)
	compareLimit(f, path, "maxProperties", old.MaxProperties, now.MaxProperties, -1)
	compareLimit(f, path, "minProperties", old.MinProperties, now.MinProperties, +1)
	if now.Pattern != "" {
		f.same(path, "pattern", old.Pattern, now.Pattern)
	}
	if now.Format != "" {
		f.same(path, "format", old.Format, now.Format)
	}
	if len(old.Enum) == 0 && len(now.Enum) > 0 {
		f.add(path, "new enum %s", encode(now.Enum))
	}
	for _, value := range old.Enum {
		if len(now.Enum) > 0 && !slices.ContainsFunc(now.Enum, func(v apiextensionsv1.JSON) bool { return string(v.Raw) == string(value.Raw) }) {
			f.add(path, "enum value %s removed", value.Raw)
		}
	}
	// Whether a rule is stricter cannot be computed. The digest ties a review to the exact text.
	for _, rule := range without(rulesOf(now), rulesOf(old)) {
		f.add(path, "new or changed CEL rule %s: %s", digest(rule), strings.TrimSpace(rule[:min(len(rule), 60)]))
	}
}

// compareLimit reports a limit that is new, or that moved in the stricter direction.
func compareLimit[T int64 | float64](f *findings, path, name string, old, now *T, stricter int) {
	if now != nil && (old == nil || cmp.Compare(*now, *old) == stricter) {
		f.same(path, name, old, now)
	}
}

// same reports a value whose JSON form changed.
func (f *findings) same(where, name string, old, now any) {
	if before, after := encode(old), encode(now); before != after {
		f.add(where, "%s changed from %s to %s", name, before, after)
	}
}

func rulesOf(s schema) []string {
	rules := make([]string, len(s.XValidations))
	for i, rule := range s.XValidations {
		rules[i] = strings.ReplaceAll(rule.Rule, "\n", " ")
		if ptr.Deref(rule.OptionalOldSelf, false) {
			rules[i] += " (optionalOldSelf)"
		}
	}
	return rules
}

// otherKeywords clears the keywords that have a comparison of their own. The rest must not change at all.
func otherKeywords(s schema) schema {
	s.Description, s.Title, s.Example, s.ExternalDocs = "", "", nil, nil
	s.Type, s.Default, s.XListType, s.XMapType, s.XPreserveUnknownFields = "", nil, nil, nil, nil
	s.Properties, s.Items, s.AdditionalProperties = nil, nil, nil
	s.Required, s.Pattern, s.Format, s.Enum, s.XValidations = nil, "", "", nil, nil
	s.Maximum, s.MaxLength, s.MaxItems, s.MaxProperties = nil, nil, nil, nil
	s.Minimum, s.MinLength, s.MinItems, s.MinProperties = nil, nil, nil, nil
	return s
}

// withoutText encodes a schema without its description.
func withoutText(s schema) string {
	s.Description = ""
	return encode(s)
}

func preserves(s schema) bool { return ptr.Deref(s.XPreserveUnknownFields, false) }

func itemsOf(s schema) *schema {
	return ptr.Deref(s.Items, apiextensionsv1.JSONSchemaPropsOrArray{}).Schema
}

func valuesOf(s schema) *schema {
	return ptr.Deref(s.AdditionalProperties, apiextensionsv1.JSONSchemaPropsOrBool{}).Schema
}

func encode(value any) string {
	encoded, err := json.Marshal(value)
	if err != nil {
		panic(err) // The values were decoded from JSON.
	}
	return string(encoded)
}

func digest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:4])
}

func TestCompareSchemas_ReportsOnlyChangesThatCanBreak(t *testing.T) {
	t.Parallel()
	const free = "x-kubernetes-preserve-unknown-fields: true"
	for _, tc := range []struct{ old, now, want string }{
		{"properties: {a: {}}", "properties: {a: {description: x}, b: {maxLength: 1, required: [c]}}", ""},
		{"maximum: 1, minimum: 1, maxLength: 1, minItems: 2", "maximum: 2, minimum: 0, minItems: 1", ""},
		{"pattern: a, format: date, required: [a], enum: [a], x-kubernetes-validations: [{rule: a}]", "", ""},
		{"enum: [a]", "enum: [b, a]", ""},
		{"x-kubernetes-validations: [{rule: a, message: a}]", "x-kubernetes-validations: [{rule: a, message: b}]", ""},
		{"", "x-kubernetes-list-type: atomic, " + free, ""},

		{"properties: {a: {}}", "", ".a: removed"},
		{"items: {properties: {a: {type: string}}}", "items: {properties: {a: {type: integer}}}", `[].a: type changed from "string" to "integer"`},
		{"additionalProperties: {}", "additionalProperties: {maxLength: 5}", ".*: maxLength changed from null to 5"},
		{"additionalProperties: {type: string}", "", ".*: removed"},
		{"", "required: [a]", ".a: now required"},
		{"maximum: 2", "maximum: 1", ": maximum changed from 2 to 1"},
		{"minimum: 1", "minimum: 2", ": minimum changed from 1 to 2"},
		{"minLength: 1", "minLength: 2", ": minLength changed"},
		{"maxItems: 2", "maxItems: 1", ": maxItems changed"},
		{"minItems: 1", "minItems: 2", ": minItems changed"},
		{"maxProperties: 2", "maxProperties: 1", ": maxProperties changed"},
		{"", "minProperties: 1", ": minProperties changed"},
		{"pattern: a", "pattern: b", ": pattern changed"},
		{"", "format: date", ": format changed"},
		{"enum: [a, b]", "enum: [a]", `: enum value "b" removed`},
		{"", "enum: [a]", `: new enum ["a"]`},
		{"default: 1", "", ": default changed from 1 to null"},
		{"", "properties: {a: {default: 1}}", ".a: new field with default 1"},
		{"", "x-kubernetes-list-type: set", ": list type changed"},
		{"", "x-kubernetes-map-type: atomic", ": map type changed"},
		{"x-kubernetes-list-map-keys: [a]", "x-kubernetes-list-map-keys: [b]", ": other keywords changed"},
		{"nullable: true", "", ": other keywords changed"},
		{free, "", ": unknown fields are now pruned"},
		{free, free + ", properties: {a: {type: string}}", ".a: was free-form"},
		{"x-kubernetes-validations: [{rule: a}]", "x-kubernetes-validations: [{rule: b}]", ": new or changed CEL rule 3e23e816: b"},
		{"x-kubernetes-validations: [{rule: a}]", "x-kubernetes-validations: [{rule: a, optionalOldSelf: true}]", ": new or changed CEL rule"},
	} {
		var old, now schema
		require.NoError(t, yaml.UnmarshalStrict([]byte("{"+tc.old+"}"), &old))
		require.NoError(t, yaml.UnmarshalStrict([]byte("{"+tc.now+"}"), &now))
		var f findings
		f.compareSchemas("", old, now)
		if tc.want == "" {
			assert.Empty(t, f, tc)
		} else if assert.Len(t, f, 1, tc) {
			assert.True(t, strings.HasPrefix(f[0], tc.want), "got %q, want %q", f[0], tc.want)
		}
	}
}
