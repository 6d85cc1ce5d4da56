// Package encryption determines whether K3s encrypts a cluster's Secrets in its datastore.
//
// The setting must match the data, and K3s does not check that. Without it, a server cannot read encrypted Secrets. With it, a server
// that finds unencrypted data generates a key that it never stores in the datastore, so the Secrets that it writes are lost with
// that server. The setting is therefore chosen once and kept in a [Record].
package encryption

import (
	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Key is the name of the K3s setting.
const Key = "secrets-encryption"

// Enabled reports whether servers with the spec encrypt Secrets, because of the field, the profile or a drop-in file. It returns false
// for an invalid spec, and ignores a file whose content is in a Secret. For a control plane's spec, call [Record.Apply] first.
func Enabled(spec *bootstrapv1.KThreesConfigSpec) bool {
	config, err := k3s.ServerConfig(k3s.Server{}, spec)
	return err == nil && config.WithDropIns(spec).Canonical().Effective(Key) == "true"
}

// Setting returns the value that a drop-in file, the field or the profile sets, or nil if the spec leaves the choice to the operator.
func Setting(spec *bootstrapv1.KThreesConfigSpec) *bool {
	switch dropIns := (k3s.Config{}).WithDropIns(spec); {
	case dropIns[Key] != nil:
		return new(dropIns.Canonical().Effective(Key) == "true")
	case spec.ServerConfig.SecretsEncryption == nil && spec.Profile != "":
		return new(true)
	}
	return spec.ServerConfig.SecretsEncryption
}

// OfServer returns the setting of an existing server, from the spec of its KThreesConfig, as a record that can be applied.
func OfServer(spec *bootstrapv1.KThreesConfigSpec) Record {
	setting := Setting(spec)
	return Record{Enabled: setting != nil && *setting}
}
