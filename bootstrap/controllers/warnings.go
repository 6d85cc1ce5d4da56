package controllers

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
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
	spec := withFileContent(node)
	var warnings []string
	if node.Role == bootdata.Worker {
		group := speccheck.Group{Endpoint: k3s.EndpointOf(s.cluster)}
		if len(k3s.CheckShared(spec, group.Endpoint, false)) > 0 {
			group.Replicas = r.groupSize(ctx, s)
		}
		warnings = group.Check(spec, nil, s.owner.version, r.serverSpec(ctx, s)).All()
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

// withFileContent returns the node's spec with the content of all files that come from Secrets. Never store or log it.
func withFileContent(node *nodeconfig.Node) *bootstrapv1.KThreesConfigSpec {
	spec := node.EffectiveSpec().DeepCopy()
	for i, decoded := range node.Content.Files {
		if file := &spec.Files[i]; file.Content == "" && !decoded.Gzipped {
			file.Content, file.Encoding = string(decoded.Content), ""
		}
	}
	return spec
}

// groupSize returns the number of workers in the owner's MachinePool or MachineSet, or zero if it is unknown. It reads from the API
// server, because the cache omits the labels and replicas of workers.
func (r *Reconciler) groupSize(ctx context.Context, s *scope) int32 {
	owner, _ := findOwner(ctx, r.APIReader, s.config) // The result is used only for a warning.
	if owner == nil {
		return 0
	}
	if pool, found := owner.Object.(*clusterv1.MachinePool); found {
		return ptr.Deref(pool.Spec.Replicas, 0)
	}
	set := owner.GetLabels()[clusterv1.MachineSetNameLabel]
	machines := &clusterv1.MachineList{}
	if set == "" || r.APIReader.List(ctx, machines, client.InNamespace(s.cluster.Namespace),
		client.MatchingLabels{clusterv1.ClusterNameLabel: s.cluster.Name, clusterv1.MachineSetNameLabel: set}) != nil {
		return 0
	}
	return int32(len(collections.FromMachineList(machines).Filter(collections.ActiveMachines)))
}

// serverSpec returns the spec of one of the cluster's servers, or else a spec with only the Cluster's network. It returns nil if
// neither is known. It ignores errors, because the result is used only for warnings.
func (r *Reconciler) serverSpec(ctx context.Context, s *scope) *bootstrapv1.KThreesConfigSpec {
	configs, err := r.serverConfigs(ctx, s.cluster)
	if err != nil {
		return nil
	}
	if len(configs) > 0 {
		network, _ := clusternetwork.OfConfig(configs[0])
		return clusternetwork.Apply(network, &configs[0].Spec)
	}
	if network := clusternetwork.OfCluster(s.cluster); len(network.ClusterCidr) > 0 {
		return clusternetwork.Apply(network, &bootstrapv1.KThreesConfigSpec{})
	}
	return nil
}
