//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/environment"
)

// TestHosted_KeepsItsKeysAndDataThroughDayTwo follows a control plane that has only a version in its spec.
func TestHosted_KeepsItsKeysAndDataThroughDayTwo(t *testing.T) {
	parallel(t, 7)
	h := prepareHosted(t, management, "hosted").start(1)
	h.awaitSettled(1, 1)
	keys, uid, volume := h.keys(), h.clusterUID(), h.volumeDir()
	assert.NotContains(t, h.kubectl("get", "pods", "--output=jsonpath={..volumes}"), "seed", "the CAs are no longer mounted")

	// A worker with its own token joins. Cluster API deletes the Node of a removed worker, although no server has a Node.
	h.patch(&h.machines()[0], `{"metadata":{"annotations":{"`+clusterv1.DeleteMachineAnnotation+`":""}}}`)
	h.scaleWorkers(2)
	h.awaitSettled(1, 2)
	h.scaleWorkers(1)
	h.awaitSettled(1, 1)
	h.eventually("one Machine", func(context.Context) error {
		if machines := h.machines(); len(machines) > 1 {
			return fmt.Errorf("%d Machines", len(machines))
		}
		return nil
	})
	h.awaitJoinToken(&h.machines()[0], bootstrapv1.JoinTokenRevokedReason)

	before := h.serverPods()[0]
	h.kubectl("delete", "secret", h.name+"-token", h.name+"-ca", h.name+"-cca", h.name+"-etcd", h.name+"-etcd-peer", h.name+"-proxy", h.name+"-sa")
	h.awaitKeys(keys)
	h.awaitSettled(1, 1)
	assert.Equal(t, before.UID, h.serverPods()[0].UID, "the repair restarts nothing")

	h.rollout("restart", h.name)
	h.rollout("status --timeout 15m", h.name)
	assert.NotEqual(t, before.Status.PodIP, h.serverPods()[0].Status.PodIP)
	assert.Equal(t, uid, h.clusterUID())
	h.awaitHeartbeats()

	h.patchSpec(`{"serverConfig":{"kubeAPIServerArg":["no-such-flag=1"]}}`)
	h.eventually("a report that K3s exits", func(context.Context) error {
		if cp := h.controlPlane(); !strings.Contains(conditions.GetMessage(cp, controlplanev1.AvailableCondition), "K3s exited") {
			return errors.New(hostedSummary(cp))
		}
		return nil
	})
	require.NoError(t, h.hosting.Publish(patchRelease))
	h.patchSpec(`{"version":"` + patchRelease + `","storage":{"size":"6Gi"},
		"files":[{"name":"audit.yaml","content":"apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata, verbs: [create]}]"}],
		"serverConfig":{"kubeAPIServerArg":["audit-policy-file=/config/files/audit.yaml","audit-log-path=/tmp/audit.log"]}}`)
	h.awaitSettled(1, 1)
	assert.Equal(t, patchRelease, h.controlPlane().Status.Version)
	assert.Equal(t, "6Gi", h.kubectl("get", "pvc", h.claimName(), "--output=jsonpath={.spec.resources.requests.storage}"))
	h.kubectl("exec", h.name+"-0", "--", "test", "-s", "/tmp/audit.log")
	h.awaitKeys(keys)

	h.clusterctl("certificates", "rotate", h.name)
	h.awaitCondition(controlplanev1.CertificatesAvailableCondition, controlplanev1.CertificatesRotatingReason)
	h.workload.Close()
	h.workload = nil
	h.awaitCondition(controlplanev1.CertificatesAvailableCondition, clusterv1.AvailableReason)
	h.scaleWorkers(2)
	h.awaitSettled(1, 2)
	h.awaitHeartbeats()
	rotated := h.keys()
	assert.NotEqual(t, keys[h.name+"-ca"]["tls.crt"], rotated[h.name+"-ca"]["tls.crt"])
	assert.Equal(t, string(rotated[h.name+"-ca"]["tls.crt"]), h.kubectl("exec", h.name+"-0", "--", "cat", "/var/lib/rancher/k3s/server/tls/server-ca.crt"))
	h.kubectl("delete", "secret", h.name+"-ca", h.name+"-cca")
	h.awaitKeys(rotated)
	assert.Equal(t, uid, h.clusterUID())

	h.requireNothingLeft(volume)
}

// TestHosted_RunsTheReleasedClusterClass uses the class for docker, whose workers reach the server through a node port.
func TestHosted_RunsTheReleasedClusterClass(t *testing.T) {
	parallel(t, 3)
	// The API server may assign the class's default port to another test's Service. It assigns this one only on request.
	const nodePort = 30043
	h := prepareHosted(t, management, "hosted-class")
	nodeIP := environment.ManagementAddress(1)
	h.forwardNodePort(net.JoinHostPort(nodeIP, strconv.Itoa(nodePort)))
	for _, object := range sandboxClass(t, h.namespace, "k3s-docker-hosted") {
		h.create(t.Context(), object)
	}
	h.create(t.Context(), &clusterv1.Cluster{
		Namespace: h.namespace, Name: h.name,
		Spec: clusterv1.ClusterSpec{Topology: clusterv1.Topology{
			ClassRef: clusterv1.ClusterClassRef{Name: "k3s-docker-hosted"}, Version: version,
			ControlPlane: clusterv1.ControlPlaneTopology{Replicas: new(int32(1))},
			Workers: clusterv1.WorkersTopology{MachineDeployments: []clusterv1.MachineDeploymentTopology{
				{Class: "worker", Name: "md-0", Replicas: new(int32(1))},
			}},
			Variables: []clusterv1.ClusterVariable{
				{Name: "managementNodeIP", Value: apiextensionsv1.JSON{Raw: []byte(strconv.Quote(nodeIP))}},
				{Name: "controlPlaneNodePort", Value: apiextensionsv1.JSON{Raw: []byte(strconv.Itoa(nodePort))}},
			},
		}},
	})
	t.Cleanup(h.remove)
	h.eventually("a control plane", func(ctx context.Context) error {
		return h.at.Client.Get(ctx, client.ObjectKey{Namespace: h.namespace, Name: h.name}, &controlplanev1.KThreesHostedControlPlane{})
	})
	h.awaitSettled(1, 1)
	assert.EqualValues(t, nodePort, get(h.cluster, &corev1.Service{}).Spec.Ports[0].NodePort)
	keys := h.keys()

	// Cluster API upgrades the workers only when the control plane's status reports the version.
	require.NoError(t, h.hosting.Publish(patchRelease))
	h.patchTopology(`{"version":"` + patchRelease + `"}`)
	h.eventually("upgraded workers", func(context.Context) error {
		for name, version := range h.workers() {
			if version != patchRelease {
				return fmt.Errorf("Machine %s has %s", name, version)
			}
		}
		return nil
	})
	h.awaitSettled(1, 1)
	assert.Equal(t, patchRelease+"\n", h.kubectl("exec", h.name+"-0", "--", "cat", "/usr/local/share/k3s/version"))

	before := h.podUIDs()
	h.rollout("restart", h.name)
	h.rollout("status --timeout 15m", h.name)
	assert.NotEqual(t, before, h.podUIDs())
	h.awaitKeys(keys)
}

// forwardNodePort stands in for kube-proxy until the test ends. It forwards each connection to a ready Pod.
func (h *hostedCluster) forwardNodePort(address string) {
	listener, err := net.Listen("tcp", address)
	require.NoError(h.t, err)
	h.t.Cleanup(func() { _ = listener.Close() })
	forward := func(from net.Conn) {
		defer from.Close()
		pod := &corev1.Pod{}
		if h.at.Client.Get(context.Background(), client.ObjectKey{Namespace: h.namespace, Name: h.ownerName() + "-0"}, pod) != nil || !podReady(pod) {
			return
		}
		if to, err := net.Dial("tcp", net.JoinHostPort(pod.Status.PodIP, "6443")); err == nil {
			go func() {
				_, _ = io.Copy(to, from)
				_ = to.Close()
			}()
			_, _ = io.Copy(from, to)
		}
	}
	go func() {
		for {
			from, err := listener.Accept()
			if err != nil {
				return
			}
			go forward(from)
		}
	}()
}
