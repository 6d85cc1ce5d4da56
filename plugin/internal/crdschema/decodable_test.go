package crdschema

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"k8s.io/kube-openapi/pkg/validation/strfmt"
	"k8s.io/kube-openapi/pkg/validation/validate"
	"sigs.k8s.io/yaml"

	bootstrapv1beta1 "github.com/capk3s/capk3s/bootstrap/api/v1beta1"
	bootstrapv1beta2 "github.com/capk3s/capk3s/bootstrap/api/v1beta2"
	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/config/crd"
	controlplanev1beta1 "github.com/capk3s/capk3s/controlplane/api/v1beta1"
	controlplanev1beta2 "github.com/capk3s/capk3s/controlplane/api/v1beta2"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
)

// awkwardValues lists JSON values on which a schema and a Go type may disagree.
var awkwardValues = strings.Fields(`
	"2026-12-17T21:00:00Z" "2026-12-17T21:00:00z" "2026-12-17t21:00:00Z" "2026-12-17T21:00:00,5+24:60" "2026-12-17T21:00:00.123-01:00"
	"2026-12-17T21:00:00x5Z" "2026-12-17T21:00:00+25:00" "2026-12-17T21:00:00+01:61" "2026-12-17T21:00:00ZT" "2026-02-30T21:00:00Z"
	"1e9" "1e9.5" "1e.5" "1e99999999999999999999" "1.5Gi" "YQ" "YQ==" "" "a"
	1 1.5 2147483647 2147483648 -2147483649 9223372036854775808 1e30 true`)

// leaf is a field with a scalar value.
type leaf struct {
	kind   schema.GroupVersionKind
	schema *structural.Structural

	// before and after surround the value in an object that has no other field.
	before, after string
}

func (l leaf) below(s *structural.Structural, opening, closing string) []leaf {
	l = leaf{kind: l.kind, schema: s, before: l.before + opening, after: closing + l.after}
	switch {
	case s.Items != nil:
		return l.below(s.Items, "[", "]")
	case s.AdditionalProperties != nil && s.AdditionalProperties.Structural != nil:
		return l.below(s.AdditionalProperties.Structural, `{"key":`, "}")
	case s.Type != "object":
		return []leaf{l}
	}
	var leaves []leaf
	for name, property := range s.Properties {
		leaves = append(leaves, l.below(&property, `{"`+name+`":`, "}")...)
	}
	return leaves
}

// goTypes holds the type into which the operator decodes each version and kind. The conversion copies v1beta3 to v1beta4.
var goTypes = func() map[string]reflect.Type {
	types := map[string]reflect.Type{}
	for _, object := range []any{
		bootstrapv1beta1.KThreesConfig{},
		bootstrapv1beta1.KThreesConfigTemplate{},
		controlplanev1beta1.KThreesControlPlane{},
		bootstrapv1beta2.KThreesConfig{},
		bootstrapv1beta2.KThreesConfigTemplate{},
		controlplanev1beta2.KThreesControlPlane{},
		controlplanev1beta2.KThreesControlPlaneTemplate{},
		bootstrapv1.KThreesConfig{},
		bootstrapv1.KThreesConfigTemplate{},
		controlplanev1.KThreesControlPlane{},
		controlplanev1.KThreesControlPlaneTemplate{},
		controlplanev1.KThreesHostedControlPlane{},
		controlplanev1.KThreesHostedControlPlaneTemplate{},
		infrav1.KThreesSSHCluster{},
		infrav1.KThreesSSHClusterTemplate{},
		infrav1.KThreesSSHHost{},
		infrav1.KThreesSSHMachine{},
		infrav1.KThreesSSHMachineTemplate{},
	} {
		t := reflect.TypeOf(object)
		types[t.String()] = t
		types[strings.Replace(t.String(), "v1beta4", "v1beta3", 1)] = t
	}
	return types
}()

// servedLeaves returns the scalar fields of all served versions.
func servedLeaves(t testing.TB) (leaves []leaf) {
	t.Helper()
	files, err := crd.Bases.ReadDir("bases")
	require.NoError(t, err)
	for _, file := range files {
		content, err := crd.Bases.ReadFile("bases/" + file.Name())
		require.NoError(t, err)
		definition := &apiextensionsv1.CustomResourceDefinition{}
		require.NoError(t, yaml.Unmarshal(content, definition))
		for _, version := range definition.Spec.Versions {
			kind := schema.GroupVersionKind{Group: definition.Spec.Group, Version: version.Name, Kind: definition.Spec.Names.Kind}
			properties, err := readSchema(kind)
			require.NoError(t, err)
			root, err := structural.NewStructural(properties)
			require.NoError(t, err)
			leaves = append(leaves, leaf{kind: kind}.below(root, "", "")...)
		}
	}
	require.NotEmpty(t, leaves)
	return leaves
}

// check compares the schema with the Go type for one JSON value.
func (l leaf) check(t *testing.T, text string) {
	t.Helper()
	var value any
	if utiljson.Unmarshal([]byte(text), &value) != nil || value == nil {
		return
	}
	rules := l.schema.ToKubeOpenAPI()
	if l.schema.XIntOrString {
		rules.Type = []string{"integer", "string"}
	}
	if rules.Format == "int32" {
		rules.Format = "" // Older API servers do not enforce it.
	}
	accepted := validate.NewSchemaValidator(rules, nil, "", strfmt.Default).Validate(value).IsValid()
	moment, _ := value.(string)
	if isTime := rules.Format == "date-time" && strfmt.IsDateTime(moment); !accepted && !isTime {
		return
	}
	goType := goTypes[l.kind.Version+"."+l.kind.Kind]
	require.NotNil(t, goType, l.kind)
	stored, err := json.Marshal(value)
	require.NoError(t, err)
	content := l.before + string(stored) + l.after
	err = utiljson.Unmarshal([]byte(content), reflect.New(goType).Interface())
	if accepted && err != nil {
		broken, _ := cel.NewValidator(l.schema, false, celconfig.PerCallLimit).Validate(t.Context(), nil, l.schema, value, nil, celconfig.RuntimeCELCostBudget)
		accepted = len(broken) == 0
	}
	assert.Equal(t, err == nil, accepted, "%s %s: %v", l.kind, content, err)
}

func TestCRDs_AcceptExactlyTheValuesThatGoDecodes(t *testing.T) {
	leaves := servedLeaves(t)
	for _, l := range leaves {
		for _, value := range awkwardValues {
			l.check(t, value)
		}
	}
}

func FuzzCRDs_Value(f *testing.F) {
	leaves := servedLeaves(f)
	// One field of each format is enough, because the test above covers all fields.
	formats := map[string]leaf{}
	for _, l := range leaves {
		if rules := l.schema.ToKubeOpenAPI(); rules.Format != "" || l.schema.XIntOrString {
			formats[rules.Format+rules.Pattern] = l
		}
	}
	for _, value := range awkwardValues {
		f.Add(value)
	}
	f.Fuzz(func(t *testing.T, value string) {
		for _, l := range formats {
			l.check(t, value)
		}
	})
}
