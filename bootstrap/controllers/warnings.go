package controllers

import (
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/nodeconfig"
	"github.com/capk3s/capk3s/internal/speccheck"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// settingsIgnoredEvent warns that a setting of the KThreesConfig lacks the intended effect.
const settingsIgnoredEvent = "SettingsIgnored"

// warnAboutSettings records one event with the problems of a machine's effective configuration. None of them withholds the
// bootstrap data: earlier releases accepted these specs, and this controller cannot tell whether workers run with them.
func (r *Reconciler) warnAboutSettings(s *scope, node *nodeconfig.Node) {
	spec := node.EffectiveSpec()
	var warnings []string
	if node.Role == bootdata.Worker {
		warnings = speccheck.Worker(spec, s.owner.version)
	} else {
		// SpecValid has most of these, but a server need not belong to a KThreesControlPlane.
		for _, problem := range k3s.CheckServer(spec, k3s.EndpointOf(s.cluster), s.owner.version) {
			warnings = append(warnings, problem.Message)
		}
		warnings = append(warnings, cloudconfig.Notices(spec)...)
	}
	warnings = append(warnings, bootdata.SkippedRegistryKeys(node.Content.Registries)...)
	if len(warnings) > 0 {
		r.event(s.config, corev1.EventTypeWarning, settingsIgnoredEvent, "spec.%s", strings.Join(warnings, ". spec."))
	}
}
