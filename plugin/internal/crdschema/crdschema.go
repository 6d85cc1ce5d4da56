// Package crdschema validates objects against this project's embedded CRDs, with the API server's code but without a cluster. It
// also compares other CRDs with the embedded CRDs.
package crdschema

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/config/crd"
)

// Validator validates the objects of one kind and version.
type Validator struct {
	schema *structural.Structural
	fields validation.SchemaValidator
	rules  *cel.Validator
}

// validators caches the results of [For], because compiling the rules is slow.
var validators sync.Map

// For returns the validator of a kind. It fails if no CRD serves the kind in that version.
func For(kind schema.GroupVersionKind) (*Validator, error) {
	if cached, found := validators.Load(kind); found {
		return cached.(*Validator), nil
	}
	properties, err := readSchema(kind)
	if err != nil {
		return nil, err
	}
	v := &Validator{}
	if v.schema, err = structural.NewStructural(properties); err != nil {
		return nil, fmt.Errorf("reading the schema of %s: %w", kind.Kind, err)
	}
	if v.fields, _, err = validation.NewSchemaValidator(properties); err != nil {
		return nil, fmt.Errorf("reading the schema of %s: %w", kind.Kind, err)
	}
	v.rules = cel.NewValidator(v.schema, true, celconfig.PerCallLimit)
	validators.Store(kind, v)
	return v, nil
}

// readDefinition returns the embedded CRD of a kind. The CRD of an unknown kind has no versions.
func readDefinition(kind schema.GroupKind) (*apiextensionsv1.CustomResourceDefinition, error) {
	content, _ := crd.Bases.ReadFile("bases/" + kind.Group + "_" + strings.ToLower(kind.Kind) + "s.yaml")
	definition := &apiextensionsv1.CustomResourceDefinition{}
	if err := yaml.Unmarshal(content, definition); err != nil {
		return nil, fmt.Errorf("decoding the embedded CRD of %s: %w", kind.Kind, err)
	}
	return definition, nil
}

func readSchema(kind schema.GroupVersionKind) (*apiextensions.JSONSchemaProps, error) {
	definition, err := readDefinition(kind.GroupKind())
	if err != nil {
		return nil, err
	}
	for _, version := range definition.Spec.Versions {
		if version.Served && version.Name == kind.Version && definition.Spec.Names.Kind == kind.Kind {
			properties := &apiextensions.JSONSchemaProps{}
			return properties, apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(version.Schema.OpenAPIV3Schema, properties, nil)
		}
	}
	return nil, fmt.Errorf("%s has no kind %s: correct apiVersion or kind", kind.GroupVersion(), kind.Kind)
}

// Validate returns the errors of creating an object with strict field validation, sorted by field. It does not check the metadata.
// Like the API server, it removes the object's status and unknown fields, and applies the defaults.
func (v *Validator) Validate(ctx context.Context, object *unstructured.Unstructured) (problems field.ErrorList) {
	delete(object.Object, "status")
	for _, path := range pruning.PruneWithOptions(object.Object, v.schema, true, structural.UnknownFieldPathOptions{TrackUnknownFieldPaths: true}) {
		problems = append(problems, field.Forbidden(field.NewPath(path), "unknown field. Check its spelling and indentation"))
	}
	defaulting.PruneNonNullableNullsWithoutDefaults(object.Object, v.schema)
	defaulting.Default(object.Object, v.schema)
	problems = append(problems, validation.ValidateCustomResource(nil, object.Object, v.fields)...)
	problems = append(problems, listtype.ValidateListSetsAndMaps(nil, v.schema, object.Object)...)
	// The rules rely on the types and on the required fields.
	if !slices.ContainsFunc(problems, func(e *field.Error) bool {
		return e.Type == field.ErrorTypeTypeInvalid || e.Type == field.ErrorTypeRequired
	}) {
		broken, _ := v.rules.Validate(ctx, nil, v.schema, object.Object, nil, celconfig.RuntimeCELCostBudget)
		problems = append(problems, broken...)
	}
	slices.SortStableFunc(problems, func(a, b *field.Error) int { return strings.Compare(a.Field, b.Field) })
	return problems
}
