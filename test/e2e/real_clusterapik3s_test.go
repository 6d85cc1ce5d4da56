//go:build e2e && docker

package e2e

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/plugin"
	"github.com/capk3s/capk3s/test/environment"
)

// olderTaintKey is the key of the servers' taint. The etcd proxy of cluster-api-k3s tolerates no other.
const olderTaintKey = "node-role.kubernetes.io/control-plane"

// olderTaints is a line of a v1beta2 machineTemplate.
const olderTaints = "spec: {taints: [{key: " + olderTaintKey + ", effect: NoSchedule, propagation: Always}]}"

// olderClassManifests are a ClusterClass in v1beta2, and its Cluster with one server.
const olderClassManifests = `
apiVersion: PROVIDER_API
kind: PROVIDERClusterTemplate
metadata: {name: NAME, namespace: NAMESPACE}
spec: {template: {spec: CLUSTER_SPEC}}
---
apiVersion: PROVIDER_API
kind: PROVIDERMachineTemplate
metadata: {name: NAME, namespace: NAMESPACE}
spec: {template: {spec: MACHINE_SPEC}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KThreesControlPlaneTemplate
metadata: {name: NAME, namespace: NAMESPACE}
spec:
  template:
    spec:
      machineTemplate:
        infrastructureRef: {}
        ` + olderTaints + `
      kthreesConfigSpec:
        agentConfig:
          kubeletArgs: KUBELET_ARGS
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: NAME, namespace: NAMESPACE}
spec:
  infrastructure:
    templateRef: {apiVersion: PROVIDER_API, kind: PROVIDERClusterTemplate, name: NAME}
    naming: {template: "{{ .cluster.name }}"}
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KThreesControlPlaneTemplate, name: NAME}
    machineInfrastructure:
      templateRef: {apiVersion: PROVIDER_API, kind: PROVIDERMachineTemplate, name: NAME}
    naming: {template: "{{ .cluster.name }}"}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: NAME, namespace: NAMESPACE}
spec:
  topology:
    classRef: {name: NAME}
    version: VERSION
    controlPlane: {replicas: 1}
`

// testRealClusterAPIK3s takes over two clusters with taints from the real cluster-api-k3s: a plain one, and one of a ClusterClass. Only
// Cluster API has the feature gate for taints, because cluster-api-k3s needs none.
func (s *dockerSuite) testRealClusterAPIK3s(t *testing.T) {
	requireInputs(t, "CLUSTER_API_K3S_DIR")
	t.Setenv("CLUSTER_TOPOLOGY", "true") // clusterctl enables the docker provider's feature gate from this variable.
	// The name becomes a directory, which the documented sed command must not match.
	at := startManagement(t, 7, "real-takeover", func(o *environment.ManagementOptions) {
		o.ClusterAPIK3s, o.ClusterAPIK3sDir, o.Docker = true, os.Getenv("CLUSTER_API_K3S_DIR"), s.engine
		o.CoreArgs = []string{"--feature-gates=MachineTaintPropagation=true"}
	})
	require.NoError(t, at.StartClusterAPIK3s(t.Context()))
	plain := s.createWithClusterAPIK3s(t, at, "plain", 1, strings.Replace(olderManifests, "metadata: {}", olderTaints, 1))
	class := s.createWithClusterAPIK3s(t, at, "classy", 0, olderClassManifests)
	before, classBefore := plain.keepsakesWith("token", "ca", "cca", "etcd"), class.keepsakesWith("token", "ca", "cca", "etcd")
	settings := plain.serverSettings()
	var plan bytes.Buffer
	code := plugin.Run(t.Context(), []string{"takeover", "plan", "-A", "--kubeconfig", at.Kubeconfig}, &plan, &plan)
	t.Log(plan.String())
	assert.Zero(t, code, "the plan has no findings")

	// clusterctl scales the Deployments down before it replaces them.
	for _, pod := range at.Operator() {
		pod.Stop()
	}
	plain.takeOver(documentedCommands(t, "coming-from-cluster-api-k3s.md")[0], before)
	plain.awaitServerTaints(olderTaintKey)
	class.awaitSpec(clusterSpec{Servers: 1, Version: s.current})
	class.awaitOwned(classBefore)
	class.awaitTopologyReconciled()
	class.awaitServerTaints(olderTaintKey)
	assert.Equal(t, classBefore.machines, class.keepsakesWith().machines)

	plain.scenario(t, "rolling restart", func() {
		plain.history = at.FollowEtcd(plain.t.Context(), plain.namespace, plain.name)
		plain.deleteTokenAndRestart(clusterSpec{Servers: 1, Workers: 1, Version: s.current})
		plain.awaitOwned(before)
		plain.awaitServerTaints(olderTaintKey)
		isDocumentedChange := func(setting string) bool {
			return strings.HasPrefix(setting, "kube-apiserver-arg: tls-cipher-suites=") || setting == "kube-controller-manager-arg: cloud-provider=external"
		}
		assert.Subset(plain.t, plain.serverSettings(), slices.DeleteFunc(settings, isDocumentedChange))
	})
	class.scenario(t, "taints of the topology", func() {
		class.patchTopology(`{"controlPlane":{"readinessGates":[{"conditionType":"NodeReady"}],
			"taints":[{"key":"dedicated","value":"servers","effect":"PreferNoSchedule","propagation":"Always"}]}}`)
		class.awaitServerTaints("dedicated")
		assert.Contains(class.t, class.servers()[0].Spec.ReadinessGates, clusterv1.MachineReadinessGate{ConditionType: "NodeReady"})
		class.patchTopology(`{"controlPlane":{"readinessGates":null,"taints":null}}`)
		class.awaitServerTaints(olderTaintKey)
	})
	class.scenario(t, "rolling restart through the topology", func() {
		previous := class.servers()[0].Name
		class.rollout("restart", class.name)
		assert.NotZero(class.t, get(class.cluster, &clusterv1.Cluster{}).Spec.Topology.ControlPlane.Rollout.After)
		class.rollout("status --timeout 30m", class.name)
		assert.NotContains(class.t, class.serverNames(), previous)
		class.awaitTopologyReconciled()
		class.awaitOwned(classBefore)
		class.awaitServerTaints(olderTaintKey)
	})
}

// createWithClusterAPIK3s applies the manifests of a cluster with one server, and waits for its Nodes and the server's taint.
func (s *dockerSuite) createWithClusterAPIK3s(t *testing.T, at *environment.Management, name string, workers int, manifests string) *dockerCluster {
	t.Helper()
	older := &olderCluster{provider: olderDocker, cluster: &cluster{t: t, at: at, namespace: "e2e-" + name, name: name, version: s.current}}
	older.create(t.Context(), &corev1.Namespace{Name: older.namespace})
	c := &dockerCluster{engine: s.engine, cluster: older.cluster}
	c.eventually("accepted manifests", func(ctx context.Context) error { return at.Apply(ctx, older.expand(manifests)) })
	c.removeAfter(t)
	c.eventually("the Nodes", func(ctx context.Context) error { return c.checkWorkload(ctx, 1, workers) })
	c.awaitMovable()
	c.awaitServerTaints(olderTaintKey)
	return c
}

// awaitServerTaints waits until the only server's Machine and Node both have exactly the taints with the given keys.
func (c *dockerCluster) awaitServerTaints(keys ...string) {
	c.t.Helper()
	c.eventually(fmt.Sprintf("the taints %v", keys), func(ctx context.Context) error {
		server, node := c.servers()[0], &corev1.Node{}
		if err := c.workload.Client.Get(ctx, client.ObjectKey{Name: server.Status.NodeRef.Name}, node); err != nil {
			return err
		}
		var ofMachine, ofNode []string
		for _, taint := range server.Spec.Taints {
			ofMachine = append(ofMachine, taint.Key)
		}
		for _, taint := range node.Spec.Taints {
			ofNode = append(ofNode, taint.Key)
		}
		if !slices.Equal(keys, ofMachine) || !slices.Equal(keys, ofNode) {
			return fmt.Errorf("the Machine has %v, and the Node has %v", ofMachine, ofNode)
		}
		return nil
	})
}

// serverSettings returns "key: value" for each value in the only server's config.yaml, except for the settings with which it joins.
func (c *dockerCluster) serverSettings() []string {
	c.t.Helper()
	config := map[string]any{}
	require.NoError(c.t, yaml.Unmarshal([]byte(c.onHost(&c.servers()[0], "cat", "/etc/rancher/k3s/config.yaml")), &config))
	var settings []string
	for key, value := range config {
		if strings.HasSuffix(key, "token") || key == "server" || key == "cluster-init" {
			continue
		}
		values, isList := value.([]any)
		if !isList {
			values = []any{value}
		}
		for _, item := range values {
			settings = append(settings, fmt.Sprintf("%s: %v", key, item))
		}
	}
	require.NotEmpty(c.t, settings)
	return settings
}
