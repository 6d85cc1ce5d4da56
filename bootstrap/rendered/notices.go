package rendered

import (
	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
)

// Notices returns warnings about spec fields that are unlikely to work as intended, such as Jinja that will not be rendered. Each
// warning starts with the field's path relative to the spec, and never includes the field's value. Warnings do not block Machine
// creation.
func Notices(spec *bootstrapv1.KThreesConfigSpec) []string {
	return cloudconfig.Notices(spec)
}
