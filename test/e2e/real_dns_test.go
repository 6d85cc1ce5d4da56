//go:build e2e && docker

package e2e

import (
	"context"
	"os"
	"strings"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/totals"
)

// withDNS follows "Cluster DNS" in docs/high-availability.md, and resolves a name from a worker's Pod while do runs. No lookup may fail,
// and a Service from after that must get a name. Without the real CoreDNS, it only calls do.
func (c *dockerCluster) withDNS(do func()) {
	c.t.Helper()
	if os.Getenv(environment.CoreDNSVariable) == "" {
		do()
		return
	}
	c.runAsUser("export KUBECONFIG=" + c.workload.Kubeconfig + "\n" + readSection(c.t, "high-availability.md", "Cluster DNS").sh[0])
	pod := c.sleepingPod("resolver", c.workerNames()[0])
	pod.Spec.Containers[0].Command = []string{"sh", "-c", `lookup() { nslookup -type=a kubernetes.default.svc.cluster.local >/dev/null; }
until lookup; do sleep 1; done
while sleep 0.5; do lookup && echo resolved || echo "failed at $(date +%T)"; done`}
	c.runPod(pod)
	c.runAsUser("until kubectl --kubeconfig=" + c.workload.Kubeconfig + " logs resolver | grep -q resolved; do sleep 1; done")

	do()

	c.inWorkload("create service clusterip later --tcp=80")
	c.eventually("the name of a new Service", func(ctx context.Context) error {
		_, err := c.tryInWorkload(ctx, "exec resolver -- nslookup -type=a later.default.svc.cluster.local")
		return err
	})
	assert.Equal(c.t, "2 5", c.inWorkload("get deployment coredns --namespace=kube-system --output=jsonpath='{.spec.replicas} {.spec..preStop.sleep.seconds}'"))
	log := c.inWorkload("logs resolver")
	totals.Print("cluster DNS", "%d lookups succeeded, and %d failed", strings.Count(log, "resolved"), strings.Count(log, "failed"))
	assert.Empty(c.t, strings.Fields(strings.ReplaceAll(log, "resolved", "")))
}
