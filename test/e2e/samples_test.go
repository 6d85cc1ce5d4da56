//go:build e2e

package e2e

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
)

// The samples run on sandboxes here. TestReal applies cluster.yaml unchanged.
func TestSamples_BecomeClusters(t *testing.T) {
	parallel(t, 2)
	const namespace = "e2e-samples"
	first := &cluster{t: t, at: management, namespace: namespace, name: "example", version: version}
	second := &cluster{t: t, at: management, namespace: namespace, name: "settings", version: version}
	first.create(t.Context(), &corev1.Namespace{Name: namespace})
	for _, sample := range []string{"cluster.yaml", "settings.yaml"} {
		for _, object := range onSandboxes(t, namespace, "docs/samples/"+sample) {
			first.create(t.Context(), object)
		}
	}
	t.Cleanup(first.remove)
	t.Cleanup(second.remove)
	first.awaitSettled(3, 2)
	second.awaitSettled(1, 0)
}
