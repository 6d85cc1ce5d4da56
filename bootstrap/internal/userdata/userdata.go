// Package userdata encodes bootstrap data as a cloud-config or an Ignition config, depending on the spec. Both the bootstrap
// controller and spec validation use it, so they always encode a spec the same way.
package userdata

import (
	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/existinghost"
	"github.com/capk3s/capk3s/bootstrap/internal/ignition"
)

// Render returns the bootstrap data in the format that the spec selects. Error messages start with the path of the invalid field.
func Render(spec *bootstrapv1.KThreesConfigSpec, m bootdata.Machine) ([]byte, error) {
	switch {
	case m.ExistingHost != nil:
		return existinghost.Render(spec, m)
	case spec.Format == bootstrapv1.Ignition:
		return ignition.Render(m, spec.Ignition.AdditionalConfig)
	case spec.Compression == bootstrapv1.CompressionGzip:
		return cloudconfig.RenderCompressed(m, spec.CloudConfig.AdditionalConfig)
	}
	return cloudconfig.Render(m, spec.CloudConfig.AdditionalConfig)
}
