//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/scheme"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/remotecommand"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/sandbox/release"
)

// withPods is an option of newCluster, newClusterAt and newOlderCluster: all machines of the cluster run a real kubelet.
// A test that builds its cluster by hand sets the field pods instead.
func withPods(c *cluster) {
	c.pods = true
	c.requirePodBinaries()
	c.publish(c.version, release.Good)
}

// requirePodBinaries ends the test unless machines can run pods.
func (c *cluster) requirePodBinaries() {
	c.t.Helper()
	if realK3s() {
		c.t.Skip("real K3s servers run with --disable-agent, so they have no kubelet")
	}
	programs.Skip(c.t, environment.CheckPods())
}

// nodeOf returns the name of a Machine's Node. It waits, because a worker's Node can be ready before its Machine refers to it.
func (c *cluster) nodeOf(m *clusterv1.Machine) (name string) {
	c.t.Helper()
	c.eventually("the Node of "+m.Name, func(context.Context) error {
		if name = getNamed(c, m.Name, &clusterv1.Machine{}).Status.NodeRef.Name; name == "" {
			return fmt.Errorf("Machine %s has no Node reference", m.Name)
		}
		return nil
	})
	return name
}

// sleepingPod returns a Pod for a Node. Its image is the upgrade image of the cluster's first version, which has BusyBox.
func (c *cluster) sleepingPod(name, node string) *corev1.Pod {
	return &corev1.Pod{
		Namespace: metav1.NamespaceDefault, Name: name,
		Spec: corev1.PodSpec{
			NodeName:                      node,
			TerminationGracePeriodSeconds: new(int64(1)),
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

// taskPods returns the Pods of node tasks. Only they run an upgrade image in kube-system, which also has a real K3s' add-ons.
func (c *cluster) taskPods(ctx context.Context) ([]corev1.Pod, error) {
	pods := &corev1.PodList{}
	err := c.workload.Client.List(ctx, pods, client.InNamespace(metav1.NamespaceSystem))
	return slices.DeleteFunc(pods.Items, func(pod corev1.Pod) bool { return !strings.Contains(pod.Spec.Containers[0].Image, "k3s-upgrade") }), err
}

// httpService is a web server in a Pod, which a test can reach without the API server.
type httpService struct {
	url string
	// instance is the first response. The container generates it when it starts.
	instance string
}

// serveHTTP runs a web server on a Machine's own address, and waits for its first response.
func (c *cluster) serveHTTP(m *clusterv1.Machine) *httpService {
	c.t.Helper()
	const port = "8000"
	pod := c.sleepingPod("http-"+m.Name, c.nodeOf(m))
	pod.Spec.HostNetwork = true
	pod.Spec.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists}}
	pod.Spec.Containers[0].Command = []string{"sh", "-ec", "cat /proc/sys/kernel/random/uuid >/tmp/index.html; exec httpd -f -h /tmp -p " + port}
	c.runPod(pod)
	s := &httpService{url: "http://" + net.JoinHostPort(c.hostOf(m).Address().String(), port)}
	c.eventually("a response from Pod "+pod.Name, func(ctx context.Context) (err error) {
		s.instance, err = s.get(ctx)
		return err
	})
	return s
}

// check sends one request. It returns an error if the request fails, or if the container has been restarted.
func (s *httpService) check(ctx context.Context) error {
	instance, err := s.get(ctx)
	if err == nil && instance != s.instance {
		return fmt.Errorf("the container at %s was restarted", s.url)
	}
	return err
}

func (s *httpService) get(ctx context.Context) (string, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, s.url, nil)
	if err != nil {
		return "", err
	}
	direct := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: 30 * time.Second}
	response, err := direct.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return "", fmt.Errorf("GET %s returned %s", s.url, response.Status)
	}
	body, err := io.ReadAll(response.Body)
	return string(body), err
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
