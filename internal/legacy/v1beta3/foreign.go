package v1beta3

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// ForeignAdvice is the message for a v1beta3 object written by cluster-api-k3s. It explains why the object is rejected and what
// to do.
const ForeignAdvice = "cluster-api-k3s defines its own, incompatible v1beta3 API, which this operator cannot convert. " +
	"Keep or reinstall cluster-api-k3s; see https://github.com/capk3s/capk3s/blob/main/docs/coming-from-cluster-api-k3s.md#its-api-version-v1beta3"

// ForeignField is a field that exists only in the v1beta3 API of cluster-api-k3s, or that has a different type there.
type ForeignField struct {
	// Path lists the field names that lead from the root of the object to the field.
	Path []string

	// Type is the field's OpenAPI type in cluster-api-k3s: string, boolean or object.
	Type string
}

// ForeignFields returns the fields that identify a v1beta3 object of the given kind as written by cluster-api-k3s.
// cluster-api-k3s has not released v1beta3, so the list is based on its Go types at commits 9ecec49, 32764bc and 5a11b85.
func ForeignFields(kind string) []ForeignField {
	var fields []ForeignField
	add := func(parent, openAPIType string, names ...string) {
		for _, name := range names {
			fields = append(fields, ForeignField{Path: strings.Split(parent+"."+name, "."), Type: openAPIType})
		}
	}
	config := kinds[kind].config
	add(config, "string", "version")
	add(config+".serverConfig", "string",
		"cloudProviderName", "etcdProxyImage", "httpsListenPort", "advertisePort", "clusterCidr", "serviceCidr", "clusterDNS")
	add(config+".agentConfig", "boolean", "airGapped")
	add(config+".agentConfig", "string", "airGappedInstallScriptPath")
	if controlPlane := kinds[kind].controlPlane; controlPlane != "" {
		add(controlPlane, "object", "remediationStrategy")
	}
	switch kind {
	case "KThreesConfig":
		add("status", "object", "deprecated")
	case "KThreesControlPlane":
		add("status", "object", "deprecated")
		add("status.lastRemediation", "string", "timestamp")
	case "KThreesControlPlaneTemplate":
		add("spec.template.spec.machineTemplate.spec", "object", "infrastructureRef")
	}
	return fields
}

// ForeignError reports that a v1beta3 object was written by cluster-api-k3s. The error names fields, but never their values.
type ForeignError struct {
	// Fields lists the paths of the fields that identify the object as written by cluster-api-k3s.
	Fields []string
}

// Error names the fields and appends [ForeignAdvice].
func (e *ForeignError) Error() string {
	return fmt.Sprintf("the object has cluster-api-k3s fields (%s): %s", strings.Join(e.Fields, ", "), ForeignAdvice)
}

// CheckOwn returns a [*ForeignError] if a v1beta3 object has a field that identifies it as written by cluster-api-k3s. A nil
// result does not prove that this project wrote the object, because those fields are optional.
func CheckOwn(kind string, object map[string]any) error {
	var found []string
	for _, field := range ForeignFields(kind) {
		value, _, _ := unstructured.NestedFieldNoCopy(object, field.Path...)
		if typeOf(value) == field.Type {
			found = append(found, strings.Join(field.Path, "."))
		}
	}
	if len(found) == 0 {
		return nil
	}
	return &ForeignError{Fields: found}
}

// typeOf returns the OpenAPI type of a JSON value: string, boolean or object. It returns "" for any other type.
func typeOf(value any) string {
	switch value.(type) {
	case string:
		return "string"
	case bool:
		return "boolean"
	case map[string]any:
		return "object"
	}
	return ""
}
