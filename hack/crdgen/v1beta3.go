package main

import (
	"fmt"
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/capk3s/capk3s/internal/legacy/v1beta3"
)

// v1beta3Of returns the deprecated version v1beta3 of a kind: a copy of the storage version with the validation of v0.1.0.
func v1beta3Of(group, kind string, storage map[string]any) (map[string]any, error) {
	version := &apiextensionsv1.CustomResourceDefinitionVersion{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(storage, version); err != nil {
		return nil, err
	}
	version.DeprecationWarning = new(fmt.Sprintf("%s/%s %s is deprecated; use %s", group, v1beta3.Version, kind, version.Name))
	schema := version.Schema.OpenAPIV3Schema
	relax("", "", schema)
	dropFieldDescriptions(schema)
	schema.Description = fmt.Sprintf("%s in the API of v0.1.0. Deprecated: use %s, which describes the fields.", kind, version.Name)
	for _, field := range v1beta3.ForeignFields(kind) {
		if err := declareForeign(schema, field.Path, field.Type); err != nil {
			return nil, fmt.Errorf("declaring %s: %w", strings.Join(field.Path, "."), err)
		}
	}
	version.Name, version.Storage, version.Deprecated = v1beta3.Version, false, true
	return runtime.DefaultUnstructuredConverter.ToUnstructured(version)
}

// relax restores the validation of v0.1.0 in the schema of a field and below it.
func relax(parent, name string, schema *apiextensionsv1.JSONSchemaProps) {
	// Rules that read the validation field are dropped. The conversion sets that field to Relaxed if a value requires it.
	schema.XValidations = slices.DeleteFunc(schema.XValidations, func(rule apiextensionsv1.ValidationRule) bool {
		return strings.Contains(rule.Rule, "self.validation")
	})
	switch {
	case name == "files":
		// The list type replaces the rule against duplicate paths. Several field managers can share these lists.
		schema.XListType, schema.XListMapKeys, schema.XValidations = new("map"), []string{"path"}, nil
	case name == "tlsSan" || name == "disableComponents":
		schema.XListType = new("set")
	case name == "extraConfig" && parent == "agentConfig":
		for _, key := range v1beta3.LaterServerKeys {
			delete(schema.Properties, key)
		}
	}
	for child, property := range schema.Properties {
		relax(name, child, &property)
		schema.Properties[child] = property
	}
	if schema.Items != nil {
		relax(name, "", schema.Items.Schema)
	}
	if schema.AdditionalProperties != nil && schema.AdditionalProperties.Schema != nil {
		relax(name, "", schema.AdditionalProperties.Schema)
	}
}

// declareForeign adds a field from the v1beta3 of cluster-api-k3s to the schema, with a rule that rejects it. Otherwise the API
// server would prune the field from stored objects before conversion. A field that exists in both APIs needs no change, because a
// value of the wrong type is rejected rather than pruned.
func declareForeign(schema *apiextensionsv1.JSONSchemaProps, path []string, openAPIType string) error {
	property, exists := schema.Properties[path[0]]
	switch {
	case len(path) > 1 && !exists:
		return fmt.Errorf("there is no field %s", path[0])
	case len(path) > 1:
		return declareForeign(&property, path[1:], openAPIType)
	case exists && property.Type == openAPIType:
		return fmt.Errorf("the current version has a %s of that name, so the field no longer identifies cluster-api-k3s", openAPIType)
	case exists:
		return nil
	}
	property.Type = openAPIType
	if openAPIType == "object" {
		property.XPreserveUnknownFields = new(true)
	}
	property.XValidations = apiextensionsv1.ValidationRules{{Rule: "false", Message: v1beta3.ForeignAdvice}}
	schema.Properties[path[0]] = property
	return nil
}
