package speccheck

import (
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Worker validates a worker's spec and returns a warning for each problem. It checks the effective K3s configuration, and the
// Jinja expressions and placeholders in the spec.
func Worker(spec *bootstrapv1.KThreesConfigSpec, version string) []string {
	var warnings []string
	for _, problem := range k3s.CheckAgent(k3s.Agent{Taints: WorkerTaints()}, spec, version) {
		warnings = append(warnings, problem.Message)
	}
	return append(warnings, rendered.Notices(spec)...)
}

// WorkerTaints returns the taints with which every worker registers.
func WorkerTaints() []string {
	taint := clusterv1.NodeUninitializedTaint
	return []string{taint.Key + ":" + string(taint.Effect)}
}
