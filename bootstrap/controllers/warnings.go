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

// settingsIgnoredEvent is the event reason for warnings about settings that will not work as intended.
const settingsIgnoredEvent = "SettingsIgnored"

// warnAboutSettings records one Warning event that lists the problems in a machine's effective configuration. The bootstrap data
// is still generated, because earlier releases accepted such specs and existing workers may be using them.
func (r *Reconciler) warnAboutSettings(s *scope, node *nodeconfig.Node) {
	spec := node.EffectiveSpec()
	var warnings []string
	if node.Role == bootdata.Worker {
		warnings = speccheck.Worker(spec, s.owner.version)
	} else {
		// A KThreesControlPlane reports most server configuration problems in its SpecValid condition. Check them here anyway,
		// because not every server belongs to a KThreesControlPlane.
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
