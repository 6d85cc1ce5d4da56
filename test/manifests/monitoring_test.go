package manifests

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	k8slabels "k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/test/programs"
)

// podMonitor is what of a PodMonitor decides from where Prometheus reads.
type podMonitor struct {
	Spec struct {
		Selector            metav1.LabelSelector
		JobLabel            string
		NamespaceSelector   struct{ MatchNames []string }
		PodMetricsEndpoints []struct{ Port string }
	}
}

func TestMonitoring_ReadsTheMetricsOfBothProviders(t *testing.T) {
	monitor, namespace := podMonitor{}, env.Namespace(t)
	strict := client.WithFieldValidation(env.Client, "Strict")
	kubectl := exec.Command(programs.Require(t, "kubectl"), "kustomize", "../../config/monitoring")
	for _, obj := range decode(t, outputOf(t, kubectl)) {
		switch {
		case obj.GetKind() == "PodMonitor":
			content, err := yaml.Marshal(obj.Object)
			require.NoError(t, err)
			require.NoError(t, yaml.Unmarshal(content, &monitor))
		case obj.GetKind() != "PrometheusRule":
			if obj.GetNamespace() != "" {
				obj.SetNamespace(namespace)
			}
			require.NoError(t, strict.Create(t.Context(), obj, client.DryRunAll), "%s %s", obj.GetKind(), obj.GetName())
		}
	}
	selector, err := metav1.LabelSelectorAsSelector(&monitor.Spec.Selector)
	require.NoError(t, err)
	for _, provider := range providers {
		pod := deploymentOf(t, components(t, provider.file, nil)).Spec.Template
		assert.Contains(t, monitor.Spec.NamespaceSelector.MatchNames, provider.namespace)
		assert.True(t, selector.Matches(k8slabels.Set(pod.Labels)), provider.label)
		assert.Equal(t, provider.label, pod.Labels[monitor.Spec.JobLabel], "alerts and dashboard know the job by this name")
		var ports []string
		for _, port := range pod.Spec.Containers[0].Ports {
			ports = append(ports, port.Name)
		}
		assert.Contains(t, ports, monitor.Spec.PodMetricsEndpoints[0].Port)
	}
}
