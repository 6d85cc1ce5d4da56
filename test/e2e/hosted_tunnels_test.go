//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/util/cert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// tunnelCalls is the number of calls of each kind. A load balancer spreads them evenly over the servers.
const tunnelCalls = 30

// TestHosted_ThreeServersAllReachTheWorkers runs on PostgreSQL. Workers and Pods have no route to each other, so only a server
// to which the worker has opened a tunnel can read its logs or call its webhook.
func TestHosted_ThreeServersAllReachTheWorkers(t *testing.T) {
	parallelHeavy(t, 7)
	h := prepareHosted(t, management, "hosted-three")
	h.start(1, h.onDatabase(startPostgres(t, 5440)))
	h.awaitSettled(1, 1)
	uid, worker := h.clusterUID(), &h.machines()[0]
	h.awaitMovable()
	calls := []tunnelCall{h.logsOf(getNamed(h.cluster, worker.Name, &clusterv1.Machine{})), h.webhookOn(worker)}

	h.scaleServers(3)
	h.awaitSettled(3, 1)
	h.awaitNoTunnelToEndpoint(worker)
	h.awaitAdvertised(3)
	for _, call := range calls {
		h.requireEveryServerReaches(call)
	}

	h.restartOneAtATime()
	h.awaitSettled(3, 1)
	assert.Equal(t, uid, h.clusterUID())

	// The control: with one address for all servers, the worker has one tunnel, and the same calls fail on the other servers.
	h.rollout("pause", h.name)
	h.awaitCondition(clusterv1.PausedCondition, clusterv1.PausedReason)
	h.kubectl("set", "env", "statefulset/"+h.name, "ADDRESSES="+strings.Repeat(h.controlPlane().Spec.ControlPlaneEndpoint.Host+" ", 3))
	h.eventually("the StatefulSet controller", func(context.Context) error {
		generations := strings.Fields(h.kubectl("get", "statefulset", h.name, "--output=jsonpath={.metadata.generation} {.status.observedGeneration}"))
		if generations[0] != generations[1] {
			return fmt.Errorf("generations %v", generations)
		}
		return nil
	})
	h.kubectl("delete", "pods", "--all")
	h.eventually("three ready Pods", func(context.Context) error {
		if ready := slices.DeleteFunc(h.serverPods(), func(pod corev1.Pod) bool { return !podReady(&pod) }); len(ready) != 3 {
			return fmt.Errorf("%d are ready", len(ready))
		}
		return nil
	})
	h.awaitAdvertised(1)
	h.eventually("a single tunnel", func(ctx context.Context) error {
		reaching := slices.DeleteFunc(h.serverPods(), func(pod corev1.Pod) bool { return h.callThrough(ctx, pod.Status.PodIP, calls[0]) != nil })
		if len(reaching) != 1 {
			return fmt.Errorf("%d servers reach the worker", len(reaching))
		}
		return nil
	})
	assert.Positive(t, h.countFailures(calls[0]))

	// The operator undoes the change, and removes the Services of the servers that are scaled away.
	h.scaleServers(1)
	h.rollout("resume", h.name)
	h.awaitSettled(1, 1)
	h.eventually("two Services", func(context.Context) error {
		services := strings.Fields(h.kubectl("get", "services", "--output=name"))
		if !slices.Equal(services, []string{"service/" + h.name, "service/" + h.name + "-0"}) {
			return fmt.Errorf("Services: %v", services)
		}
		return nil
	})
	h.awaitHeartbeats()
}

// restartOneAtATime restarts three servers, of which two must always be ready.
func (h *hostedCluster) restartOneAtATime() {
	h.t.Helper()
	before := h.podUIDs()
	h.rollout("restart", h.name)
	h.await("a restart of one server at a time", 200*time.Millisecond, func(context.Context) error {
		pods := h.serverPods()
		require.GreaterOrEqual(h.t, len(slices.DeleteFunc(slices.Clone(pods), func(pod corev1.Pod) bool { return !podReady(&pod) })), 2)
		if i := slices.IndexFunc(pods, func(pod corev1.Pod) bool { return slices.Contains(before, pod.UID) }); i >= 0 {
			return fmt.Errorf("Pod %s has not been restarted", pods[i].Name)
		}
		return nil
	})
}

// tunnelCall is a request that a server can answer only by connecting to a worker.
type tunnelCall func(context.Context, *kubernetes.Clientset) error

// requireEveryServerReaches makes a call through each server, and then through the endpoint.
func (h *hostedCluster) requireEveryServerReaches(call tunnelCall) {
	h.t.Helper()
	// A worker opens its tunnel some seconds after a server has advertised its address.
	for _, pod := range h.serverPods() {
		h.eventually("a tunnel to "+pod.Name, func(ctx context.Context) error { return h.callThrough(ctx, pod.Status.PodIP, call) })
	}
	assert.Zero(h.t, h.countFailures(call))
}

// callThrough makes a call on a new connection to the given server, or to the endpoint if host is empty.
func (h *hostedCluster) callThrough(ctx context.Context, host string, call tunnelCall) error {
	clientset, closeConnection := h.newConnection(host)
	defer closeConnection()
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	return call(ctx, clientset)
}

func (h *hostedCluster) countFailures(call tunnelCall) (failures int) {
	for range tunnelCalls {
		if err := h.callThrough(h.t.Context(), "", call); err != nil {
			if failures++; failures == 1 {
				h.t.Log("the first failure:", err)
			}
		}
	}
	h.t.Logf("%d of %d calls failed", failures, tunnelCalls)
	return failures
}

// awaitNoTunnelToEndpoint waits until a worker has closed its tunnel to the endpoint, which a single server advertises. That address
// stays in the EndpointSlice until its lease expires, and closing the tunnel cuts the calls that are using it.
func (h *hostedCluster) awaitNoTunnelToEndpoint(worker *clusterv1.Machine) {
	h.t.Helper()
	endpoint := h.controlPlane().Spec.ControlPlaneEndpoint.String()
	h.eventually("the tunnel to the endpoint to close", func(context.Context) error {
		log, err := h.sandboxOf(worker).ReadFile(agentLogPath)
		if err == nil && strings.LastIndex(string(log), "Stopped tunnel to "+endpoint) <= strings.LastIndex(string(log), "Started tunnel to "+endpoint) {
			return fmt.Errorf("the worker has a tunnel to %s", endpoint)
		}
		return err
	})
}

func (h *hostedCluster) awaitAdvertised(addresses int) {
	h.t.Helper()
	h.eventually(fmt.Sprint(addresses, " advertised addresses"), func(ctx context.Context) error {
		slice := &discoveryv1.EndpointSlice{}
		err := h.workload.Client.Get(ctx, client.ObjectKey{Namespace: metav1.NamespaceDefault, Name: "kubernetes"}, slice)
		if err == nil && len(slice.Endpoints) != addresses {
			return fmt.Errorf("endpoints: %v", slice.Endpoints)
		}
		return err
	})
}

// logsOf creates a Pod on a worker, and returns the call that reads its logs.
func (h *hostedCluster) logsOf(worker *clusterv1.Machine) tunnelCall {
	pod := h.sleepingPod("logs", h.nodeOf(worker))
	require.NoError(h.t, h.workload.Client.Create(h.t.Context(), pod))
	return func(ctx context.Context, clientset *kubernetes.Clientset) error {
		logs, err := clientset.CoreV1().Pods(pod.Namespace).GetLogs(pod.Name, &corev1.PodLogOptions{}).DoRaw(ctx)
		if err == nil && !strings.Contains(string(logs), pod.Spec.NodeName) {
			return fmt.Errorf("the logs are not from the worker: %q", logs)
		}
		return err
	}
}

// denyingWebhook is an admission webhook that denies every request. It closes each connection, so that every call needs a tunnel.
const denyingWebhook = `
import http.server, json, ssl
class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        review["response"] = {"uid": review.pop("request")["uid"], "allowed": False, "status": {"message": "denied on the worker"}}
        body = json.dumps(review).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)
server, tls = http.server.ThreadingHTTPServer(("", 9443), Handler), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("/etc/webhook.pem")
server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
server.serve_forever()
`

// webhookOn runs an admission webhook on a worker, and returns a call that reaches it.
func (h *hostedCluster) webhookOn(worker *clusterv1.Machine) tunnelCall {
	host, labels := h.sandboxOf(worker), map[string]string{"test": "webhook"}
	certificate, key, err := cert.GenerateSelfSignedCertKey("webhook.default.svc", []net.IP{}, nil)
	require.NoError(h.t, err)
	require.NoError(h.t, os.WriteFile(host.Path("/etc/webhook.pem"), slices.Concat(certificate, key), 0o600))
	server, err := host.Command(h.t.Context(), "python3", "-c", denyingWebhook)
	require.NoError(h.t, err)
	require.NoError(h.t, server.Start())
	go func() { _ = server.Wait() }()

	meta := metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "webhook", Labels: map[string]string{discoveryv1.LabelServiceName: "webhook"}}
	for _, object := range []client.Object{
		&corev1.Service{ObjectMeta: meta, Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Name: "https", Port: 443}}}},
		&discoveryv1.EndpointSlice{
			ObjectMeta: meta, AddressType: discoveryv1.AddressTypeIPv4, Ports: []discoveryv1.EndpointPort{{Name: new("https"), Port: new(int32(9443))}},
			Endpoints: []discoveryv1.Endpoint{{Addresses: []string{host.Address().String()}}},
		},
		&admissionv1.ValidatingWebhookConfiguration{Name: meta.Name, Webhooks: []admissionv1.ValidatingWebhook{{
			Name: "webhook.example.com", AdmissionReviewVersions: []string{"v1"}, SideEffects: new(admissionv1.SideEffectClassNone),
			ObjectSelector: &metav1.LabelSelector{MatchLabels: labels},
			ClientConfig: admissionv1.WebhookClientConfig{
				CABundle: certificate, Service: &admissionv1.ServiceReference{Namespace: meta.Namespace, Name: meta.Name},
			},
			Rules: []admissionv1.RuleWithOperations{{
				Operations: []admissionv1.OperationType{admissionv1.Create},
				APIGroups:  []string{""}, APIVersions: []string{"v1"}, Resources: []string{"configmaps"},
			}},
		}}},
	} {
		require.NoError(h.t, h.workload.Client.Create(h.t.Context(), object))
	}
	return func(ctx context.Context, clientset *kubernetes.Clientset) error {
		_, err := clientset.CoreV1().ConfigMaps(meta.Namespace).Create(ctx, &corev1.ConfigMap{Name: "call", Labels: labels},
			metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
		if err != nil && strings.Contains(err.Error(), "denied on the worker") {
			return nil
		}
		return fmt.Errorf("the webhook did not respond: %w", err)
	}
}
