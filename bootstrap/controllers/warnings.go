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

// settingsIgnoredEvent is the reason of the event that warns about settings without the intended effect.
const settingsIgnoredEvent = "SettingsIgnored"

// warnAboutSettings records one event that lists the problems in a machine's effective configuration. These problems do not block
// the bootstrap data, because earlier releases accepted such specs and workers may be running with them.
func (r *Reconciler) warnAboutSettings(s *scope, node *nodeconfig.Node) {
	spec := node.EffectiveSpec()
	var warnings []string
	if node.Role == bootdata.Worker {
		warnings = speccheck.Worker(spec, s.owner.version)
	} else {
		// The SpecValid condition reports most of these problems, but a server may not belong to a KThreesControlPlane.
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
