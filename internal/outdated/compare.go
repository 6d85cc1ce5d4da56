package outdated

import (
	"time"

	"k8s.io/utils/ptr"

	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// These are the fields that [Compare] reports. ConfigField is followed by a dot and a path.
const (
	ConfigField         = "spec.kthreesConfigSpec"
	VersionField        = "spec.version"
	InfrastructureField = "spec.machineTemplate.spec.infrastructureRef"
	AfterField          = "spec.rollout.after"
	RenewalField        = "spec.rollout.before.certificatesExpiryDays"
	CARotationField     = "spec.rollout.rotateCAsAfter"
)

// Compare returns the fields of the control plane for which a server is outdated, divided into those that an in-place update can
// apply and those that require a new Machine. A requested restart and a CA rotation are applied in place only if the strategy
// replaces no Machines. The result is empty exactly if [Reasons] is.
func Compare(spec *controlplanev1.KThreesControlPlaneSpec, server Server, now time.Time) rendered.Difference {
	var d rendered.Difference
	switch {
	case server.Machine.Spec.Version == spec.Version:
	case ptr.Deref(spec.KThreesConfigSpec.Install.AirGapped, false):
		// An air-gapped machine takes K3s from its image. After an in-place upgrade, no new machine could start from that image.
		d.Replace = append(d.Replace, VersionField+" (with install.airGapped)")
	default:
		d.Restart = append(d.Restart, VersionField)
	}
	if !infrastructureMatches(spec, server.Infrastructure) {
		d.Replace = append(d.Replace, InfrastructureField)
	}
	if server.Config != nil {
		current, desired := effectiveSpecs(spec, server.Config)
		config := rendered.Compare(current, desired, spec.Version)
		for _, field := range config.Restart {
			d.Restart = append(d.Restart, ConfigField+"."+field)
		}
		for _, field := range config.Replace {
			d.Replace = append(d.Replace, ConfigField+"."+field)
		}
	}
	requests := &d.Restart
	if spec.Rollout.Strategy.ReplacesMachines() {
		requests = &d.Replace
	}
	if rolloutIsDue(spec, server.Machine, now) {
		*requests = append(*requests, AfterField)
	}
	if renewalIsDue(spec, server, now) {
		d.Restart = append(d.Restart, RenewalField)
	}
	if server.PreviousCAs {
		*requests = append(*requests, CARotationField)
	}
	return d
}
