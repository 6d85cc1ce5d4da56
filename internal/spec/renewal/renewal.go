// Package renewal describes which machines restart K3s by themselves to renew their certificates.
package renewal

import (
	"slices"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

const (
	// Annotation is "true" on a KThreesConfig whose bootstrap data enables the renewal. It has an effect only with systemd.
	Annotation = "bootstrap.cluster.x-k8s.io/k3s-renews-certificates"

	// DisablingFile disables the renewal on a host while it exists.
	DisablingFile = "/etc/rancher/k3s/no-renewal"
)

// These are the files of the renewal. No unit begins with "k3s", because K3s' uninstall script would take it for a second installation.
const (
	Timer       = "capk3s-renew.timer"
	TimerPath   = "/etc/systemd/system/" + Timer
	ServicePath = "/etc/systemd/system/capk3s-renew.service"
	ScriptPath  = "/etc/rancher/k3s/renew-capk3s.sh"
)

// EnabledBy reports whether a new machine with this spec renews its certificates.
func EnabledBy(spec *bootstrapv1.KThreesConfigSpec) bool {
	return !slices.ContainsFunc(spec.Files, func(file bootstrapv1.File) bool { return file.Path == DisablingFile })
}
