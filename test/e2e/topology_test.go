//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/quickstart"
	infrav1 "github.com/capk3s/capk3s/test/sandbox/api/v1beta1"
)

const capacityAnnotation = "capacity.cluster-autoscaler.kubernetes.io/cpu"

// TestTopology_RunsTheReleasedClusterClass has Cluster API's topology controller run a cluster of the ClusterClass.
func TestTopology_RunsTheReleasedClusterClass(t *testing.T) {
	parallel(t, 5)
	c := newTopology(t, "topology", version134)
	c.awaitSpec(clusterSpec{Servers: 1, Workers: 1, Version: version134})
	token, templates := c.tokenSecret().Data["value"], c.templates()
	c.requireVariables()
	// The cluster autoscaler reads there how big a machine will be that it hasn't seen yet.
	require.Equal(t, "4", get(c, &clusterv1.MachineDeployment{}).Annotations[capacityAnnotation])

	first := c.serverNames()
	c.patchTopology(`{"controlPlane":{"metadata":{"labels":{"test":"topology"}}}}`)
	c.awaitLabel("topology")
	assert.Equal(t, first, c.serverNames(), "a label replaces no server")

	c.clusterctl("upgrade", "--selector", "env=staging", "--version", version135, "--timeout", patience.String())
	c.awaitSpec(clusterSpec{Servers: 1, Workers: 1, Version: version135})
	c.takeBackVersion("v1.35.99+k3s1")
	c.patchTopology(`{"workers":{"machineDeployments":[{"class":"worker","name":"md-0","replicas":2}]}}`)
	c.awaitSpec(clusterSpec{Servers: 1, Workers: 2, Version: version135})

	upgraded, workers := c.servers()[0].Name, c.workers()
	c.rollout("restart", c.name)
	c.rollout("status --timeout 30m", c.name)
	require.NotContains(t, c.serverNames(), upgraded)
	c.awaitSpec(clusterSpec{Servers: 1, Workers: 2, Version: version135})
	assert.Equal(t, workers, c.workers(), "the rollout was of servers")

	deployment := "machinedeployment/" + get(c, &clusterv1.MachineDeployment{}).Name
	c.rollout("restart", deployment)
	c.rollout("status --timeout 30m", deployment)
	require.Len(t, c.workers(), 2)
	for name := range workers {
		require.NotContains(t, c.workers(), name)
	}

	c.requireVariables()
	c.requireSecretsKept(token)
	// The topology controller makes a new template whenever it finds that one isn't as it applied it.
	assert.Equal(t, templates, c.templates())
}

// newTopology creates the ClusterClass, and a cluster of one server and one worker with a value for each variable.
func newTopology(t testing.TB, name, version string, before ...func(*cluster)) *cluster {
	t.Helper()
	ctx := context.Background()
	c := &cluster{t: t, at: management, namespace: "e2e-" + name, name: name, version: version}
	c.create(ctx, &corev1.Namespace{Name: c.namespace})
	for _, do := range before {
		do(c)
	}
	c.create(ctx, &corev1.Secret{
		Namespace: c.namespace, Name: "mirrors",
		StringData: map[string]string{"registries.yaml": "mirrors: {docker.io: {endpoint: [\"https://mirror.test\"]}}\n"},
	})
	for _, object := range clusterClass(t, c.namespace) {
		c.create(ctx, object)
	}
	variable := func(name, value string) clusterv1.ClusterVariable {
		return clusterv1.ClusterVariable{Name: name, Value: apiextensionsv1.JSON{Raw: []byte(value)}}
	}
	c.create(ctx, &clusterv1.Cluster{
		Namespace: c.namespace, Name: c.name, Labels: map[string]string{"env": "staging"},
		Spec: clusterv1.ClusterSpec{ClusterNetwork: clusterv1.ClusterNetwork{
			Pods: clusterv1.NetworkRanges{CIDRBlocks: []string{"10.52.0.0/16"}}, Services: clusterv1.NetworkRanges{CIDRBlocks: []string{"10.53.0.0/16"}},
		}, Topology: clusterv1.Topology{
			ClassRef:     clusterv1.ClusterClassRef{Name: "k3s-docker"},
			Version:      version,
			ControlPlane: clusterv1.ControlPlaneTopology{Replicas: new(int32(1))},
			Workers: clusterv1.WorkersTopology{MachineDeployments: []clusterv1.MachineDeploymentTopology{
				{
					Class: "worker", Name: "md-0", Replicas: new(int32(1)),
					Metadata: clusterv1.ObjectMeta{Annotations: map[string]string{capacityAnnotation: "4"}},
				},
			}},
			Variables: []clusterv1.ClusterVariable{
				variable("failureDomains", `["rack-1"]`),
				variable("extraServerConfig", `{"helm-job-image":"mirror.test/job:1"}`),
				variable("extraAgentConfig", `{"pause-image":"mirror.test/pause:1"}`),
				variable("registries", `{"secretName":"mirrors"}`),
			},
		}},
	})
	t.Cleanup(c.remove)
	c.eventually("a control plane", func(ctx context.Context) error {
		return c.at.Client.Get(ctx, client.ObjectKey{Namespace: c.namespace, Name: c.name}, &controlplanev1.KThreesControlPlane{})
	})
	return c
}

// takeBackVersion sets a version as if by mistake, and then follows the documentation.
func (c *cluster) takeBackVersion(mistaken string) {
	c.t.Helper()
	before, servers := c.controlPlane().Spec.Version, c.serverNames()
	c.patchTopology(fmt.Sprintf(`{"version":%q}`, mistaken))
	c.eventually("the control plane has the version", func(context.Context) error {
		if version := c.controlPlane().Spec.Version; version != mistaken {
			return fmt.Errorf("version %s", version)
		}
		return nil
	})
	commands := documentedCommands(c.t, "upgrades.md")
	i := slices.IndexFunc(commands, func(block string) bool {
		return strings.Contains(block, clusterv1.ClusterTopologyUnsafeUpdateVersionAnnotation)
	})
	require.GreaterOrEqual(c.t, i, 0)
	replace := strings.NewReplacer("kubectl", "kubectl --namespace="+c.namespace, "my-cluster", c.name, quickstart.FirstK3s, before)
	_, err := c.at.Shell(context.Background(), replace.Replace(commands[i]))
	require.NoError(c.t, err)
	c.awaitSpec(clusterSpec{Servers: 1, Workers: 1, Version: before})
	assert.Equal(c.t, servers, c.serverNames(), "no server is replaced")
}

func (c *cluster) patchTopology(topology string) {
	c.t.Helper()
	c.patch(get(c, &clusterv1.Cluster{}), `{"spec":{"topology":`+topology+`}}`)
}

// requireVariables checks that the values of the variables are where the machines boot from.
func (c *cluster) requireVariables() {
	c.t.Helper()
	for _, server := range c.servers() {
		require.Equal(c.t, "rack-1", server.Spec.FailureDomain)
	}
	configs := &bootstrapv1.KThreesConfigList{}
	require.NoError(c.t, c.at.Client.List(context.Background(), configs, client.InNamespace(c.namespace)))
	require.Len(c.t, configs.Items, len(c.machines()))
	for _, config := range configs.Items {
		_, server := config.Labels[clusterv1.MachineControlPlaneLabel]
		if server {
			require.JSONEq(c.t, `"mirror.test/job:1"`, string(config.Spec.ServerConfig.ExtraConfig["helm-job-image"].Raw))
			require.Equal(c.t, []string{"10.52.0.0/16"}, config.Spec.ServerConfig.ClusterCidr)
			require.Equal(c.t, []string{"10.53.0.0/16"}, config.Spec.ServerConfig.ServiceCidr)
		}
		require.JSONEq(c.t, `"mirror.test/pause:1"`, string(config.Spec.AgentConfig.ExtraConfig["pause-image"].Raw))
		require.Equal(c.t, "mirrors", config.Spec.AgentConfig.Registries.ContentFrom.Secret.Name)
	}
}

// templates are the names of the templates that Machines are made from.
func (c *cluster) templates() []string {
	c.t.Helper()
	var names []string
	for _, list := range []client.ObjectList{&bootstrapv1.KThreesConfigTemplateList{}, &infrav1.SandboxMachineTemplateList{}} {
		require.NoError(c.t, c.at.Client.List(context.Background(), list, client.InNamespace(c.namespace)))
		require.NoError(c.t, meta.EachListItem(list, func(object runtime.Object) error {
			names = append(names, fmt.Sprintf("%T %s", object, object.(client.Object).GetName()))
			return nil
		}))
	}
	slices.Sort(names)
	return names
}

// awaitLabel waits until the servers' Machines have the label "test".
func (c *cluster) awaitLabel(value string) {
	c.t.Helper()
	c.await("label "+value, 50*time.Millisecond, func(context.Context) error {
		for _, machine := range c.servers() {
			if machine.Labels["test"] != value {
				return fmt.Errorf("Machine %s has no label yet", machine.Name)
			}
		}
		return nil
	})
}

// awaitTopologyReconciled waits until the topology controller has applied the Cluster's latest spec without an error.
func (c *cluster) awaitTopologyReconciled() {
	c.t.Helper()
	c.eventually("a reconciled topology", func(context.Context) error {
		object := get(c, &clusterv1.Cluster{})
		condition := conditions.Get(object, clusterv1.ClusterTopologyReconciledCondition)
		if condition == nil || condition.Status != metav1.ConditionTrue || condition.ObservedGeneration != object.Generation {
			return fmt.Errorf("generation %d has condition %v", object.Generation, condition)
		}
		return nil
	})
}
