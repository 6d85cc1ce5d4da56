package main

import (
	"maps"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

// forbiddenKey describes a key that is forbidden in extraConfig. The message gives the reason and the alternative.
type forbiddenKey struct {
	// schema is the usual type of the key's value, so that users get the message instead of a type error.
	schema  apiextensionsv1.JSONSchemaProps
	message string
}

// forbidKeys declares the forbidden keys in each extraConfig of the schema. Other keys stay undeclared and are preserved.
func forbidKeys(schema *apiextensionsv1.JSONSchemaProps) {
	for name, property := range schema.Properties {
		forbidKeys(&property)
		if extra, ok := property.Properties["extraConfig"]; ok {
			property.Properties["extraConfig"] = withForbiddenKeys(extra, name)
		}
		schema.Properties[name] = property
	}
}

// withForbiddenKeys returns the extraConfig schema for serverConfig or agentConfig. Each forbidden key gets a rule that is always
// false, which the API server evaluates only if the key is present.
func withForbiddenKeys(extra apiextensionsv1.JSONSchemaProps, parent string) apiextensionsv1.JSONSchemaProps {
	extra.AdditionalProperties = nil
	extra.XPreserveUnknownFields = new(true)
	extra.Properties = map[string]apiextensionsv1.JSONSchemaProps{}
	maps.Copy(extra.Properties, visibleKeys(parent))
	for key, refused := range forbiddenKeys(parent) {
		property := refused.schema
		property.XValidations = apiextensionsv1.ValidationRules{{Rule: "false", Message: refused.message}}
		extra.Properties[key] = property
	}
	return extra
}
