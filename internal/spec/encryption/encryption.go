// Package encryption reads from a spec whether K3s encrypts Secrets in its datastore.
package encryption

import (
	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Enabled reports whether servers with the spec encrypt Secrets, because of the field, the profile or a drop-in file. It returns false
// for an invalid spec, and ignores a file whose content is in a Secret.
func Enabled(spec *bootstrapv1.KThreesConfigSpec) bool {
	config, err := k3s.ServerConfig(k3s.Server{}, spec)
	return err == nil && config.WithDropIns(spec).Canonical().Effective("secrets-encryption") == "true"
}
