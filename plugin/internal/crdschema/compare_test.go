package crdschema

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"
)

var configKind = schema.GroupKind{Group: "bootstrap.cluster.x-k8s.io", Kind: "KThreesConfig"}

func TestUnknown_AcceptsTheEmbeddedCRD(t *testing.T) {
	installed, err := readDefinition(configKind)
	require.NoError(t, err)
	require.NotEmpty(t, installed.Spec.Versions)
	unknown, err := Unknown(installed)
	require.NoError(t, err)
	assert.Empty(t, unknown)
}

func TestUnknown_ReportsVersionsThatAreServedOrStored(t *testing.T) {
	installed := &apiextensionsv1.CustomResourceDefinition{}
	installed.Spec.Group, installed.Spec.Names.Kind = configKind.Group, configKind.Kind
	installed.Spec.Versions = []apiextensionsv1.CustomResourceDefinitionVersion{{Name: "v1", Served: true}, {Name: "v2"}, {Name: "v3"}}
	installed.Status.StoredVersions = []string{"v2"}
	unknown, err := Unknown(installed)
	require.NoError(t, err)
	assert.Equal(t, []string{"KThreesConfig: API version v1", "KThreesConfig: API version v2"}, unknown)
}

func TestCompare_ReportsEachUnknownPart(t *testing.T) {
	const known = `{
		name: {type: string}, mode: {type: string, enum: [a, b]}, free: {type: object, x-kubernetes-preserve-unknown-fields: true},
		files: {type: array, items: {type: object, properties: {path: {type: string}}}},
		labels: {type: object, additionalProperties: {type: string}}, agent: {type: object}}`
	for name, tc := range map[string]struct {
		installed string
		want      []string
	}{
		"the same schema":   {known, nil},
		"fewer fields":      {`{name: {type: string, enum: [a]}}`, nil},
		"free-form content": {`{free: {type: object, properties: {a: {type: string}}}}`, nil},
		"an entry of a map": {`{labels: {type: object, properties: {a: {type: string}}}}`, nil},
		"new fields":        {`{b: {type: object, properties: {c: {type: string}}}, a: {type: string}}`, []string{"field a", "field b"}},
		"a field in a list": {`{files: {type: array, items: {type: object, properties: {append: {type: boolean}}}}}`, []string{"field files[].append"}},
		"a different type":  {`{name: {type: array}}`, []string{`field name with the type "array"`}},
		"a new value":       {`{mode: {type: string, enum: [a, c]}}`, []string{`field mode with the value "c"`}},
		"a new map":         {`{agent: {type: object, additionalProperties: {type: string}}}`, []string{"field agent.*"}},
		"arbitrary content": {`{agent: {type: object, x-kubernetes-preserve-unknown-fields: true}}`, []string{"field agent with arbitrary content"}},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, compare("", objectWith(t, tc.installed), objectWith(t, known)))
		})
	}
}

func objectWith(t *testing.T, properties string) *apiextensionsv1.JSONSchemaProps {
	t.Helper()
	object := &apiextensionsv1.JSONSchemaProps{Type: "object"}
	require.NoError(t, yaml.UnmarshalStrict([]byte(properties), &object.Properties))
	return object
}
