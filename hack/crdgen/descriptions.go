package main

import apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

// dropFieldDescriptions removes all descriptions below a schema, and keeps its own. Only the current API version describes its
// fields, so that a CRD fits the annotation in which client-side apply stores it.
func dropFieldDescriptions(schema *apiextensionsv1.JSONSchemaProps) {
	drop := func(child *apiextensionsv1.JSONSchemaProps) {
		child.Description = ""
		dropFieldDescriptions(child)
	}
	for name, property := range schema.Properties {
		drop(&property)
		schema.Properties[name] = property
	}
	if schema.Items != nil {
		drop(schema.Items.Schema)
	}
	if schema.AdditionalProperties != nil && schema.AdditionalProperties.Schema != nil {
		drop(schema.AdditionalProperties.Schema)
	}
}
