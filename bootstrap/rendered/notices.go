package rendered

import (
	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
)

// Notices returns warnings about fields that will probably not have the effect that their author meant, such as Jinja that is
// not rendered. Each starts with the path of the field below the spec, and never quotes its value. Machines can still be created.
func Notices(spec *bootstrapv1.KThreesConfigSpec) []string {
	return cloudconfig.Notices(spec)
}
