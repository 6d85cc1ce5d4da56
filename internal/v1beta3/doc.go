// Package v1beta3 describes how API version v1beta3 differs from the current one.
//
// v1beta3 is the API of release v0.1.0. It is served with the current fields, but keeps that release's meaning and validation
// (convert.go). cluster-api-k3s has a different API version with the same name, whose objects are recognized and left unchanged
// (foreign.go, stored.go).
package v1beta3

// Version is the name of the API version.
const Version = "v1beta3"

// paths locate the parts of a kind, as dot-separated field names. A kind that lacks a part has an empty path.
type paths struct {
	// config is the path of the KThreesConfigSpec.
	config string

	// controlPlane is the path of the fields that a control plane shares with its template.
	controlPlane string
}

var kinds = map[string]paths{
	"KThreesConfig":               {config: "spec"},
	"KThreesConfigTemplate":       {config: "spec.template.spec"},
	"KThreesControlPlane":         {config: "spec.kthreesConfigSpec", controlPlane: "spec"},
	"KThreesControlPlaneTemplate": {config: "spec.template.spec.kthreesConfigSpec", controlPlane: "spec.template.spec"},
}
