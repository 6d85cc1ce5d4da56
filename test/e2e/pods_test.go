//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"fmt"
	"strings"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/scheme"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/remotecommand"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/programs"
)

// withPods is an option of newCluster, newClusterAt and newOlderCluster: all machines of the cluster run a real kubelet.
// A test that builds its cluster by hand sets the field pods instead.
func withPods(c *cluster) {
	c.pods = true
	c.requirePodBinaries()
}

// requirePodBinaries ends the test unless machines can run pods.
func (c *cluster) requirePodBinaries() {
	c.t.Helper()
	if realK3s() {
		c.t.Skip("real K3s servers run with --disable-agent, so they have no kubelet")
	}
	programs.Skip(c.t, environment.CheckPods())
}

// sleepingPod returns a Pod for a Node. Its image is the only one that the machines have, and contains only BusyBox.
func (c *cluster) sleepingPod(name, node string) *corev1.Pod {
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name},
		Spec: corev1.PodSpec{
			NodeName:                      node,
			TerminationGracePeriodSeconds: ptr.To[int64](1),
			Containers: []corev1.Container{{
				Name:    "main",
				Image:   "rancher/k3s-upgrade:" + strings.ReplaceAll(c.version, "+", "-"),
				Command: []string{"sleep", "inf"},
			}},
		},
	}
}

// runPod creates a Pod in the workload cluster, and waits until it is ready.
func (c *cluster) runPod(pod *corev1.Pod) {
	c.t.Helper()
	require.NoError(c.t, c.workload.Client.Create(c.t.Context(), pod))
	c.eventually("Pod "+pod.Name, func(ctx context.Context) error { return c.checkPodReady(ctx, pod) })
}

// checkPodReady reads the Pod again, and returns nil if it is ready.
func (c *cluster) checkPodReady(ctx context.Context, pod *corev1.Pod) error {
	if err := c.workload.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod); err != nil {
		return err
	}
	for _, condition := range pod.Status.Conditions {
		if condition.Type == corev1.PodReady && condition.Status == corev1.ConditionTrue {
			return nil
		}
	}
	return fmt.Errorf("Pod %s is not ready: %s", pod.Name, &pod.Status)
}

// execProtocol is a protocol of "kubectl exec".
type execProtocol string

const (
	webSocket execProtocol = "WebSocket"
	spdy      execProtocol = "SPDY"
)

// execInPod runs a command in a Pod through the cluster's endpoint, and returns its standard output.
func (c *cluster) execInPod(ctx context.Context, protocol execProtocol, pod *corev1.Pod, stdin string, command ...string) (string, error) {
	core, err := typedcorev1.NewForConfig(c.workload.Config)
	if err != nil {
		return "", err
	}
	url := core.RESTClient().Post().Namespace(pod.Namespace).Resource("pods").Name(pod.Name).SubResource("exec").
		VersionedParams(&corev1.PodExecOptions{Command: command, Stdin: true, Stdout: true, Stderr: true}, scheme.ParameterCodec).URL()
	var executor remotecommand.Executor
	if protocol == spdy {
		executor, err = remotecommand.NewSPDYExecutor(c.workload.Config, "POST", url)
	} else {
		executor, err = remotecommand.NewWebSocketExecutor(c.workload.Config, "GET", url.String())
	}
	if err != nil {
		return "", err
	}
	var stdout, stderr bytes.Buffer
	err = executor.StreamWithContext(ctx, remotecommand.StreamOptions{Stdin: strings.NewReader(stdin), Stdout: &stdout, Stderr: &stderr})
	if err != nil {
		return "", fmt.Errorf("running %q in Pod %s: %w: %s", command, pod.Name, err, &stderr)
	}
	return stdout.String(), nil
}
