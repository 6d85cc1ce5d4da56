package controllers

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/nodeconfig"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// settingsIgnoredEvent is the event reason for warnings about settings that will not work as intended.
const settingsIgnoredEvent = "SettingsIgnored"

// warnAboutSettings records one Warning event that lists the problems in a machine's effective configuration. The bootstrap data
// is still generated, because earlier releases accepted such specs and existing workers may be using them.
func (r *Reconciler) warnAboutSettings(ctx context.Context, s *scope, node *nodeconfig.Node) {
	spec := node.EffectiveSpec()
	var warnings []string
	if node.Role == bootdata.Worker {
		warnings = speccheck.Worker(spec, nil, s.owner.version, r.serverSpec(ctx, s)).All()
	} else {
		// A KThreesControlPlane reports most server configuration problems in its SpecValid condition. Check them here anyway,
		// because not every server belongs to a KThreesControlPlane.
		for _, problem := range k3s.CheckServer(spec, k3s.EndpointOf(s.cluster), s.owner.version) {
			warnings = append(warnings, problem.Message)
		}
		warnings = append(warnings, cloudconfig.Notices(spec)...)
	}
	for _, warning := range bootdata.SkippedRegistryKeys(node.Content.Registries) {
		if !slices.Contains(warnings, warning) {
			warnings = append(warnings, warning)
		}
	}
	if len(warnings) > 0 {
		r.event(s.config, corev1.EventTypeWarning, settingsIgnoredEvent, "spec.%s", strings.Join(warnings, ". spec."))
	}
}

// serverSpec returns the spec of one of the cluster's servers, or else a spec with only the Cluster's network. It returns nil if
// neither is known. It ignores errors, because the result is used only for warnings.
func (r *Reconciler) serverSpec(ctx context.Context, s *scope) *bootstrapv1.KThreesConfigSpec {
	servers, err := r.listServers(ctx, s.cluster)
	if err != nil {
		return nil
	}
	for i := range servers.Items {
		config, key := &bootstrapv1.KThreesConfig{}, client.ObjectKey{Namespace: s.cluster.Namespace, Name: configNameOf(servers.Items[i].Spec.Bootstrap)}
		if r.Client.Get(ctx, key, config) == nil {
			network, _ := clusternetwork.OfConfig(config)
			return clusternetwork.Apply(network, &config.Spec)
		}
	}
	if network := clusternetwork.OfCluster(s.cluster); len(network.ClusterCidr) > 0 {
		return clusternetwork.Apply(network, &bootstrapv1.KThreesConfigSpec{})
	}
	return nil
}
