// Package userdata selects the encoder of bootstrap data, so that the checks of a spec encode it as the bootstrap provider does.
package userdata

import (
	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/ignition"
)

// Render returns the bootstrap data in the format of the spec. An error begins with the path of a field.
func Render(spec *bootstrapv1.KThreesConfigSpec, m bootdata.Machine) ([]byte, error) {
	switch {
	case spec.Format == bootstrapv1.Ignition:
		return ignition.Render(m, spec.Ignition.AdditionalConfig)
	case spec.Compression == bootstrapv1.CompressionGzip:
		return cloudconfig.RenderCompressed(m, spec.CloudConfig.AdditionalConfig)
	}
	return cloudconfig.Render(m, spec.CloudConfig.AdditionalConfig)
}
