// Package v1beta3 describes how API version v1beta3 differs from the current API version.
//
// v1beta3 is the API of release v0.1.0. It now has the same fields as the current version, but keeps the behavior and the
// validation rules of v0.1.0. convert.go converts between the two versions.
//
// cluster-api-k3s defines an incompatible API version that is also named v1beta3. foreign.go and stored.go detect its objects, so
// that the operator leaves them unchanged.
package v1beta3

// Version is the name of the API version.
const Version = "v1beta3"

// paths holds the dot-separated field paths at which a kind embeds the bootstrap spec and the control plane spec. A path is empty
// if the kind does not embed that spec.
type paths struct {
	// config is the field path of the embedded KThreesConfigSpec, such as spec.kthreesConfigSpec.
	config string

	// controlPlane is the field path of the control plane spec: spec in a KThreesControlPlane, and spec.template.spec in a
	// KThreesControlPlaneTemplate.
	controlPlane string
}

var kinds = map[string]paths{
	"KThreesConfig":               {config: "spec"},
	"KThreesConfigTemplate":       {config: "spec.template.spec"},
	"KThreesControlPlane":         {config: "spec.kthreesConfigSpec", controlPlane: "spec"},
	"KThreesControlPlaneTemplate": {config: "spec.template.spec.kthreesConfigSpec", controlPlane: "spec.template.spec"},
}
