//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// testPodAndScaleDown continues the quick start.
func testPodAndScaleDown(t *testing.T, c *dockerCluster) {
	kept := c.keepsakes().secrets
	c.scenario(t, "a pod outlives the drain of its Node", func() {
		labels := map[string]string{"app": "drained"}
		template := c.greetingPod("", "")
		template.Spec.NodeSelector = map[string]string{"example.com/first": ""}
		first := c.serverNames()[0]
		c.inWorkload("label node " + first + " example.com/first=")
		require.NoError(c.t, c.workload.Client.Create(c.t.Context(), &appsv1.Deployment{
			Namespace: metav1.NamespaceDefault, Name: "drained",
			Spec: appsv1.DeploymentSpec{
				Selector: &metav1.LabelSelector{MatchLabels: labels},
				Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: labels}, Spec: template.Spec},
			},
		}))
		assert.Equal(c.t, first, c.awaitOnlyPod(labels).Spec.NodeName)
		c.inWorkload("label nodes --all --overwrite example.com/first=")
		c.patch(&c.servers()[0], `{"metadata":{"annotations":{"cluster.x-k8s.io/delete-machine":""}}}`)

		c.withoutAdvice(func() {
			c.scale(1, 2)
			c.awaitSpec(clusterSpec{Servers: 1, Workers: 2, Version: c.version})
		})
		pod := c.awaitOnlyPod(labels)
		assert.NotEqual(c.t, first, pod.Spec.NodeName)
		c.requireLogsAndExec(pod)
		c.requireConsistent(kept)
	})
}

// greetingPod returns a Pod in the pod network that logs one line. With an empty node, the scheduler selects the Node.
func (c *cluster) greetingPod(name, node string) *corev1.Pod {
	pod := c.sleepingPod(name, node)
	pod.Spec.Containers[0].Command = []string{"sh", "-c", "echo hello; exec sleep inf"}
	return pod
}

// awaitOnlyPod waits until exactly one Pod has the labels, and is ready.
func (c *cluster) awaitOnlyPod(labels client.MatchingLabels) *corev1.Pod {
	c.t.Helper()
	pods := &corev1.PodList{}
	c.eventually("one ready Pod", func(ctx context.Context) error {
		if err := c.workload.Client.List(ctx, pods, labels); err != nil {
			return err
		}
		if len(pods.Items) != 1 {
			return fmt.Errorf("%d Pods exist", len(pods.Items))
		}
		return c.checkPodReady(ctx, &pods.Items[0])
	})
	return &pods.Items[0]
}

// requireLogsAndExec reaches a greetingPod through K3s' tunnel. It retries, because an agent reconnects after each server restart.
func (c *cluster) requireLogsAndExec(pod *corev1.Pod) {
	c.t.Helper()
	for command, want := range map[string]string{"logs " + pod.Name: "hello", "exec " + pod.Name + " -- hostname": pod.Name} {
		c.eventually("kubectl "+command, func(ctx context.Context) error {
			out, err := c.tryInWorkload(ctx, command)
			if err == nil {
				require.Equal(c.t, want, out)
			}
			return err
		})
	}
}

// inWorkload runs kubectl with shell words against the workload cluster. It must succeed.
func (c *cluster) inWorkload(words string) string {
	c.t.Helper()
	out, err := c.tryInWorkload(c.t.Context(), words)
	require.NoError(c.t, err)
	return out
}

func (c *cluster) tryInWorkload(ctx context.Context, words string) (string, error) {
	workload, err := c.connect(ctx)
	if err != nil {
		return "", err
	}
	out, err := c.at.Shell(ctx, "kubectl --kubeconfig="+workload.Kubeconfig+" "+words)
	return strings.TrimSpace(out), err
}

// reconnect replaces the connection to the workload cluster. The new one uses the current CAs and reaches a current server.
func (c *cluster) reconnect() {
	c.t.Helper()
	c.workload.Close()
	c.workload = nil
	_, err := c.connect(c.t.Context())
	require.NoError(c.t, err)
}
