package main

import (
	"math"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

const (
	// timePattern narrows the format date-time to the times that Go parses. The format also accepts lower case, any character
	// before the fraction, any offset, and trailing text.
	timePattern = `^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$`

	// quantityPattern differs from controller-gen's in the exponent. Go rejects a fraction there, and needs hours for a huge one.
	quantityPattern = `^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?0*[0-9]{1,5})?$`
)

// requireDecodable makes the schema of a field, and those below it, refuse the values that their Go types cannot decode.
func requireDecodable(name string, schema *apiextensionsv1.JSONSchemaProps) {
	// These fields of cluster-api-k3s are strings in Go, and the conversion ignores an invalid time.
	isText := name == "upgradeAfter" || name == "rolloutAfter"
	switch {
	case schema.Format == "date-time" && !isText:
		schema.Pattern = timePattern
	case schema.XIntOrString && strings.Contains(schema.Pattern, "KMGTPE"):
		schema.Pattern = quantityPattern
	case schema.Format == "int32":
		// Older API servers do not enforce this format.
		if schema.Minimum == nil {
			schema.Minimum = new(float64(math.MinInt32))
		}
		if schema.Maximum == nil {
			schema.Maximum = new(float64(math.MaxInt32))
		}
	}
	for child, property := range schema.Properties {
		requireDecodable(child, &property)
		schema.Properties[child] = property
	}
	if schema.Items != nil {
		requireDecodable("", schema.Items.Schema)
	}
	if schema.AdditionalProperties != nil && schema.AdditionalProperties.Schema != nil {
		requireDecodable("", schema.AdditionalProperties.Schema)
	}
}
