package legacy

import (
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// WorkerConfig returns the config.yaml that v0.1.0 and v0.6.0 rendered for a worker, so that [SameWorker] can compare bootstrap
// data from those releases. They differed from the current release in these ways:
//   - They ignored drop-in files and the KubeletConfiguration.
//   - They did not split comma-separated labels and taints.
//   - They did not add the kubelet's node-ip flag.
//   - They did not recognize flags with leading dashes.
func WorkerConfig(agent k3s.Agent, spec bootstrapv1.KThreesConfigSpec) (k3s.Config, error) {
	spec.Files, spec.AgentConfig.KubeletConfiguration = nil, apiextensionsv1.JSON{}
	config, err := k3s.AgentConfig(agent, &spec)
	if err != nil {
		return nil, err
	}
	profile, err := k3s.AgentConfig(agent, &bootstrapv1.KThreesConfigSpec{Profile: spec.Profile})
	if err != nil {
		return nil, err
	}
	node := &spec.AgentConfig
	args := slices.Clone(node.KubeletArgs)
	if node.ProviderID != "" {
		args = append(args, "provider-id="+node.ProviderID)
	}
	if node.CloudProvider != "" {
		args = append(args, "cloud-provider="+node.CloudProvider)
	}
	for _, flag := range profile.Strings("kubelet-arg") {
		name, _, _ := strings.Cut(flag, "=")
		if !slices.ContainsFunc(args, func(arg string) bool { return arg == name || strings.HasPrefix(arg, name+"=") }) {
			args = append(args, flag)
		}
	}
	taints := slices.Clone(node.NodeTaints)
	for _, taint := range agent.Taints {
		if !slices.Contains(taints, taint) {
			taints = append(taints, taint)
		}
	}
	for name, list := range map[string][]string{"kubelet-arg": args, "node-label": node.NodeLabels, "node-taint": taints} {
		delete(config, name)
		if len(list) > 0 {
			config[name] = list
		}
	}
	return config, nil
}
