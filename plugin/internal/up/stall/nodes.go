package stall

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// maxNodes and maxPods limit the findings of one examination.
const (
	maxNodes = 5
	maxPods  = 8
)

func readiness(node corev1.Node) corev1.NodeCondition {
	for _, condition := range node.Status.Conditions {
		if condition.Type == corev1.NodeReady {
			return condition
		}
	}
	return corev1.NodeCondition{Message: "its kubelet has not reported yet"}
}

func isNodeReady(node corev1.Node) bool { return readiness(node).Status == corev1.ConditionTrue }

func (r *Report) judgeNodes(e Evidence) {
	unready := slices.DeleteFunc(slices.Clone(e.Nodes), isNodeReady)
	for _, node := range unready[:min(len(unready), maxNodes)] {
		condition := readiness(node)
		f := Finding{Subject: e.Cluster, ID: "node " + node.Name, State: "Node " + node.Name + " is not ready", Quote: cmp.Or(condition.Message, condition.Reason)}
		lacksPlugin := strings.Contains(condition.Message, "NetworkPluginNotReady") && !e.HasFlannel
		if lacksPlugin && e.HasAllPods && !slices.ContainsFunc(e.Pods, mayInstallNetwork) {
			f.State, f.Quote = "Node "+node.Name+" has no network plugin, because Flannel is disabled and no Pod installs a different one", ""
			f.Remedy = "Install a network plugin with kubectl or Helm. A HelmChart for it needs bootstrap: true"
			f.Final, f.InSpec = e.Stage == Providers && e.IsAlone && len(unready) == len(e.Nodes), true
		}
		r.add(f)
	}
	if more := len(unready) - maxNodes; more > 0 {
		r.add(Finding{Subject: e.Cluster, ID: "more nodes", State: fmt.Sprintf("%d more Nodes are not ready", more)})
	}
}

// mayInstallNetwork reports whether a Pod can run without a network plugin, which any installer of a plugin must.
func mayInstallNetwork(pod corev1.Pod) bool { return pod.Spec.HostNetwork && !isKubeVIP(pod) }

// hasTemporaryTaint reports whether a Node has a taint that Kubernetes, a network plugin or "up" removes.
func hasTemporaryTaint(node corev1.Node) bool {
	return slices.ContainsFunc(node.Spec.Taints, func(taint corev1.Taint) bool {
		return slices.ContainsFunc([]string{"node.kubernetes.io/", "not-ready", "uninitialized", "k3s-recovering"}, func(part string) bool {
			return strings.Contains(taint.Key, part)
		})
	})
}
