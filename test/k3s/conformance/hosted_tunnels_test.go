//go:build conformance

package conformance

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/test/k3scases/basis"
)

const (
	// sharedAddress is the load balancer in front of all servers.
	sharedAddress = "10.99.0.120"
	// workloadIP belongs to a Pod on the worker. The worker's loopback interface stands in for that Pod's network.
	workloadIP = "10.42.0.5"
)

// TestPodTunnels runs three servers in pods, and a worker that has no route to them. The worker is always the emulator,
// because a real agent needs a container runtime. Each case depends on the preceding ones.
func TestPodTunnels(t *testing.T) {
	besideOthers(t)
	worker := newMachine(t, "w", 110)
	worker.binary = emulatorBinary()
	config := settings{"datastore-endpoint": startEtcd(t, 2479), "tls-san": sharedAddress}
	var pods []*pod
	var servers []*process
	for i := range 3 {
		p := newPod(t, 111+i, t.TempDir(), fmt.Sprintf("10.99.0.%d", 121+i))
		p.block(t, worker.ip)
		p.block(t, "10.42.0.0/16")
		worker.block(t, p.ip)
		startLoadBalancer(t, p.address, p)
		pods, servers = append(pods, p), append(servers, p.replace(t, config))
	}
	startLoadBalancer(t, sharedAddress, pods...)
	first := pods[0]
	fullToken := strings.TrimSpace(first.read(t, first.server("token")))
	worker.writeConfig(t, settings{"server": fmt.Sprintf("https://%s:%d", sharedAddress, advertisedPort), "token": fullToken})
	agent := worker.start(t, "agent")
	agent.waitLog(t, "k3s agent is up and running")
	require.NoError(t, runCommand("ip", "-n", worker.name, "address", "add", workloadIP+"/32", "dev", "lo"))
	createWorkload(t, first, "app", worker.name, workloadIP)

	basis.Run(t, "advertised addresses",
		basis.Derived("Hosted control planes", "pkg/daemons/control/server.go", "kubernetes/pkg/controlplane/reconcilers/lease.go"),
		func(t *testing.T) {
			waitEndpoints(t, first, advertisedPort, first.address, pods[1].address, pods[2].address)
		})
	basis.Run(t, "logs",
		basis.Derived("Hosted control planes", "pkg/agent/tunnel/tunnel.go", "pkg/daemons/control/tunnel.go", "pkg/daemons/control/deps/deps.go"),
		func(t *testing.T) {
			for _, p := range pods {
				eventually(t, func() error { return readLogs(t, p, worker) })
				for range 10 {
					assert.NoError(t, readLogs(t, p, worker), p.name)
				}
			}
		})
	basis.Run(t, "webhooks",
		basis.Derived("Hosted control planes", "pkg/daemons/control/server.go", "pkg/daemons/control/tunnel.go", "pkg/nodeconfig/nodeconfig.go"),
		func(t *testing.T) {
			basis.Row(t, "node address", func(t *testing.T) { webhookIsReachable(t, pods, worker, "on-node", worker.ip) })
			basis.Row(t, "pod address", func(t *testing.T) { webhookIsReachable(t, pods, worker, "on-pod", workloadIP) })
		})
	basis.Run(t, "unknown address", basis.Observed(basis.SuiteRun, "the server dials an address of no Pod directly"), func(t *testing.T) {
		_, _, got := connect(t, first.machine, first.admin(t), "", "10.42.0.6:443")
		assert.Equal(t, 502, got.Code)
		assert.Contains(t, got.Body, "no route to host", "the server dials an address of no Pod directly")
	})
	basis.Run(t, "pod outside the cluster CIDR", basis.Derived("Hosted control planes", "pkg/agent/tunnel/tunnel.go"), func(t *testing.T) {
		const outside = "10.98.0.5"
		first.block(t, outside)
		createWorkload(t, first, "outside", worker.name, outside)
		eventually(t, func() error {
			_, reader, got := connect(t, first.machine, first.admin(t), "", outside+":443")
			if got.Code != 200 {
				return fmt.Errorf("the server did not use the tunnel: %s", got.Body)
			}
			_, err := reader.ReadByte()
			assert.ErrorIs(t, err, io.EOF)
			return nil
		})
		agent.waitLog(t, "connect not allowed")
	})
	basis.Run(t, "stopped server",
		basis.Derived("Hosted control planes", "pkg/cli/server/server.go", "pkg/daemons/control/server.go", "pkg/agent/loadbalancer/servers.go"),
		func(t *testing.T) {
			// The worker prefers the first server, whose load balancer keeps accepting connections.
			servers[0].stop(t)
			assert.NoError(t, checkEndpoints(t, pods[1], advertisedPort, first.address, pods[1].address, pods[2].address), "the address stays until its lease expires")
			waitEndpoints(t, pods[1], advertisedPort, pods[1].address, pods[2].address)
			agent.waitLog(t, fmt.Sprintf("Stopped tunnel to %s:%d", first.address, advertisedPort))
			waitHeartbeat(t, pods[1], worker)
		})
	basis.Run(t, "shared address", basis.Derived("Hosted control planes", "pkg/agent/tunnel/tunnel.go", "pkg/daemons/control/tunnel.go"), func(t *testing.T) {
		for i := 1; i <= 2; i++ {
			servers[i].stop(t)
			pods[i].address = sharedAddress
			servers[i] = pods[i].replace(t, config)
		}
		oneServerHasTheTunnel(t, agent, worker, pods[1], pods[2])
	})
	only := pods[1]
	basis.Run(t, "restart of the only server",
		basis.Derived("Hosted control planes", "pkg/agent/tunnel/tunnel.go", "pkg/nodepassword/validate.go"),
		func(t *testing.T) {
			servers[2].stop(t)
			servers[1].stop(t)
			servers[1] = only.replace(t, config)
			eventually(t, func() error { return readLogs(t, only, worker) })
			waitHeartbeat(t, only, worker)
			assert.True(t, agent.running())
		})
	basis.Run(t, "other CAs",
		basis.Derived("Hosted control planes", "pkg/agent/run.go", "pkg/agent/tunnel/tunnel.go", "pkg/clientaccess/token.go"),
		func(t *testing.T) {
			// Without datastore-endpoint, the server creates a new cluster with the same token in its empty volume.
			servers[1].stop(t)
			only.replace(t)
			agent.waitLog(t, "certificate signed by unknown authority")
			assert.True(t, agent.running())
			agent.stop(t)
			worker.start(t, "agent").waitLog(t, "token CA hash does not match the Cluster CA certificate hash")
			nodes, err := only.kube(t).CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
			require.NoError(t, err)
			assert.Empty(t, nodes.Items)
		})
}

// createWorkload creates a Pod on the Node, and reports its address as a kubelet would.
func createWorkload(t *testing.T, server *pod, name, node, ip string) {
	t.Helper()
	pods := server.kube(t).CoreV1().Pods("default")
	var created *corev1.Pod
	// A real K3s rejects Pods until it has created the default ServiceAccount.
	eventually(t, func() (err error) {
		created, err = pods.Create(t.Context(), &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Name: name},
			Spec:       corev1.PodSpec{NodeName: node, Containers: []corev1.Container{{Name: "main", Image: "app"}}},
		}, metav1.CreateOptions{})
		return err
	})
	created.ResourceVersion, created.Status.PodIP, created.Status.PodIPs = "", ip, []corev1.PodIP{{IP: ip}}
	_, err := pods.UpdateStatus(t.Context(), created, metav1.UpdateOptions{})
	require.NoError(t, err)
}

// readLogs returns an error unless the server returns the worker's logs of the Pod "app".
func readLogs(t *testing.T, server *pod, worker *machine) error {
	t.Helper()
	logs, err := server.kube(t).CoreV1().Pods("default").GetLogs("app", &corev1.PodLogOptions{}).Do(t.Context()).Raw()
	if err != nil {
		return fmt.Errorf("%w: %s", err, logs)
	}
	if string(logs) != "default/app/main on "+worker.name+"\n" {
		return fmt.Errorf("unexpected logs: %q", logs)
	}
	return nil
}

// oneServerHasTheTunnel checks that only one of two servers with the same address reaches the worker's kubelet.
func oneServerHasTheTunnel(t *testing.T, agent *process, worker *machine, a, b *pod) {
	waitEndpoints(t, a, advertisedPort, sharedAddress)
	eventually(t, func() error {
		if log := agent.output(); strings.Count(log, "Started tunnel")-strings.Count(log, "Stopped tunnel") != 1 {
			return errors.New("the worker still has several tunnels")
		}
		if readLogs(t, a, worker) != nil {
			a, b = b, a
		}
		return readLogs(t, a, worker)
	})
	assert.ErrorContains(t, readLogs(t, b, worker), "502 Bad Gateway")
}

// waitHeartbeat waits for the worker's next renewal of its Lease.
func waitHeartbeat(t *testing.T, server *pod, worker *machine) {
	t.Helper()
	since := time.Now()
	eventually(t, func() error {
		lease, err := server.kube(t).CoordinationV1().Leases(corev1.NamespaceNodeLease).Get(t.Context(), worker.name, metav1.GetOptions{})
		if err == nil && lease.Spec.RenewTime.Time.Before(since) {
			return fmt.Errorf("the last heartbeat was at %s", lease.Spec.RenewTime)
		}
		return err
	})
}
