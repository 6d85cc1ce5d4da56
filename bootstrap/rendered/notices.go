package rendered

import (
	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
)

// Notices returns warnings about fields that probably lack the intended effect, such as Jinja that is not rendered. Each warning
// starts with a field path relative to the spec, and never quotes the value. Warnings do not block Machine creation.
func Notices(spec *bootstrapv1.KThreesConfigSpec) []string {
	return cloudconfig.Notices(spec)
}
