//go:build e2e && upgrade

package e2e

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/test/releases"
)

// TestUpgradeFromRelease_KeepsAClusterClassThatNamesV1beta3 upgrades v0.1.0 under a cluster of its ClusterClass. The
// topology controller keeps applying v1beta3 objects, and would roll the Machines if conversion changed a template.
func TestUpgradeFromRelease_KeepsAClusterClassThatNamesV1beta3(t *testing.T) {
	release, found := releases.Get("v0.1.0")
	require.True(t, found)
	// "make test-upgrade RELEASE=" selects subtests by this name.
	t.Run(release.Version, func(t *testing.T) { installRelease(t, 3, release, "e2e-upgrade-class").upgradeClusterClass() })
}

func (c *releasedCluster) upgradeClusterClass() {
	c.apply(c.clusterClass(), "--server-side")
	c.create(c.t.Context(), &clusterv1.Cluster{
		Namespace: c.namespace, Name: c.name,
		Spec: clusterv1.ClusterSpec{Topology: clusterv1.Topology{
			ClassRef:     clusterv1.ClusterClassRef{Name: "k3s"},
			Version:      version,
			ControlPlane: clusterv1.ControlPlaneTopology{Replicas: new(int32(1))},
			Workers: clusterv1.WorkersTopology{MachineDeployments: []clusterv1.MachineDeploymentTopology{
				{Class: "worker", Name: "md-0", Replicas: new(int32(1))},
			}},
			Variables: []clusterv1.ClusterVariable{
				{Name: "extraAgentConfig", Value: apiextensionsv1.JSON{Raw: []byte(`{"pause-image":"mirror.test/pause:1"}`)}},
			},
		}},
	})
	c.awaitAtRest(1, 1)
	before := c.record()

	started := c.upgrade(byProvider)
	c.apply(c.clusterClass(), "--server-side")
	// The label proves that the topology controller has applied the control plane since the upgrade.
	c.patchTopology(`{"controlPlane":{"metadata":{"labels":{"test":"upgraded"}}}}`)
	c.awaitLabel("upgraded")
	c.awaitTopologyReconciled()
	c.requireUnchanged(before)

	c.patchTopology(`{"controlPlane":{"replicas":3},"workers":{"machineDeployments":[{"class":"worker","name":"md-0","replicas":2}]}}`)
	c.awaitSpec(clusterSpec{Servers: 3, Workers: 2, Version: version})
	c.requireGrown(before.keepsakes)
	assert.Equal(c.t, before.machineSets, c.record().machineSets)
	c.requireSharedShell()
	c.requireNoRefusedRequest(started)
}

// clusterClass returns the ClusterClass of v0.1.0 and its templates, with the sandbox provider in place of docker.
func (c *releasedCluster) clusterClass() []*unstructured.Unstructured {
	c.t.Helper()
	objects := c.read(filepath.Join(c.release.FilesDir, "clusterclass-k3s.yaml"),
		"Docker", "Sandbox", "infrastructure.cluster.x-k8s.io/v1beta2", "infrastructure.cluster.x-k8s.io/v1beta1")
	for _, object := range objects {
		switch object.GetKind() {
		case "ClusterClass":
			dropNamed(c.t, object, "nodeImage", "spec", "patches")
			dropNamed(c.t, object, "nodeImage", "spec", "variables")
			nameAfterCluster(c.t, object)
		case "SandboxClusterTemplate":
			c.set(object, map[string]any{}, "spec.template.spec")
		case "KThreesControlPlaneTemplate":
			c.completeConfig(object, "spec.template.spec.kthreesConfigSpec")
		case "KThreesConfigTemplate":
			c.completeConfig(object, "spec.template.spec")
		}
	}
	slices.Reverse(objects) // The ClusterClass is created after its templates.
	return objects
}
