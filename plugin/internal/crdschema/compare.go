package crdschema

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
)

// Unknown describes each API version, field, type and enum value that a CRD has and the embedded CRD of the same kind lacks. It
// ignores versions that are neither served nor stored.
func Unknown(installed *apiextensionsv1.CustomResourceDefinition) ([]string, error) {
	kind := schema.GroupKind{Group: installed.Spec.Group, Kind: installed.Spec.Names.Kind}
	embedded, err := readDefinition(kind)
	if err != nil {
		return nil, err
	}
	known := map[string]*apiextensionsv1.JSONSchemaProps{}
	for _, version := range embedded.Spec.Versions {
		known[version.Name] = version.Schema.OpenAPIV3Schema
	}
	var unknown []string
	for _, version := range installed.Spec.Versions {
		if !version.Served && !slices.Contains(installed.Status.StoredVersions, version.Name) {
			continue
		}
		if known[version.Name] == nil {
			unknown = append(unknown, kind.Kind+": API version "+version.Name)
			continue
		}
		// The API server requires a schema for each version.
		for _, difference := range compare("", version.Schema.OpenAPIV3Schema, known[version.Name]) {
			unknown = append(unknown, kind.Kind+" "+version.Name+": "+difference)
		}
	}
	return unknown, nil
}

// compare describes the parts of the installed schema of a field that the known schema lacks. A nil schema means no such field.
func compare(path string, installed, known *apiextensionsv1.JSONSchemaProps) []string {
	field := "field " + strings.TrimPrefix(path, ".")
	switch {
	case installed == nil:
		return nil
	case known == nil:
		return []string{field}
	case keepsUnknownFields(known):
		return nil
	case installed.Type != known.Type:
		return []string{fmt.Sprintf("%s with the type %q", field, installed.Type)}
	case keepsUnknownFields(installed):
		return []string{field + " with arbitrary content"}
	}
	var unknown []string
	for _, value := range installed.Enum {
		isListed := slices.ContainsFunc(known.Enum, func(listed apiextensionsv1.JSON) bool { return bytes.Equal(listed.Raw, value.Raw) })
		if len(known.Enum) > 0 && !isListed {
			unknown = append(unknown, fmt.Sprintf("%s with the value %s", field, value.Raw))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(installed.Properties)) {
		unknown = append(unknown, compare(path+"."+name, property(installed, name), property(known, name))...)
	}
	return slices.Concat(unknown, compare(path+"[]", items(installed), items(known)), compare(path+".*", values(installed), values(known)))
}

func keepsUnknownFields(s *apiextensionsv1.JSONSchemaProps) bool {
	return ptr.Deref(s.XPreserveUnknownFields, false)
}

// property returns the schema of an object's field or of a map's entry, or nil.
func property(s *apiextensionsv1.JSONSchemaProps, name string) *apiextensionsv1.JSONSchemaProps {
	if found, ok := s.Properties[name]; ok {
		return &found
	}
	return values(s)
}

// items returns the schema of a list's items, or nil.
func items(s *apiextensionsv1.JSONSchemaProps) *apiextensionsv1.JSONSchemaProps {
	if s.Items == nil {
		return nil
	}
	return s.Items.Schema
}

// values returns the schema of a map's values, or nil.
func values(s *apiextensionsv1.JSONSchemaProps) *apiextensionsv1.JSONSchemaProps {
	if s.AdditionalProperties == nil {
		return nil
	}
	return s.AdditionalProperties.Schema
}
