//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestRename_NewControlPlaneAdoptsTheServers(t *testing.T) {
	parallel(t, 2)
	c := newCluster(t, "renamed", 1, 1)
	c.awaitSpec(clusterSpec{Servers: 1, Workers: 1, Version: version})
	before := c.keepsakes()
	c.renameControlPlane("another")
	c.undoControlPlaneDeletion()

	c.patch(get(c, &clusterv1.MachineDeployment{}), `{"spec":{"replicas":2}}`)
	c.awaitGrown(1, 2)
	after := c.keepsakes()
	assert.True(t, assert.ObjectsAreEqual(before.secrets, after.secrets), "the token and the CAs")
	assert.Subset(t, after.machines, before.machines)
	assert.Subset(t, after.nodes, before.nodes)
}

func TestTopology_KeepsTheServersOfADeletedControlPlane(t *testing.T) {
	parallel(t, 2)
	c, want := newTopology(t, "undone", version), clusterSpec{Servers: 1, Workers: 1, Version: version}
	c.awaitSpec(want)
	before := c.keepsakes()
	c.undoControlPlaneDeletion()

	c.patchTopology(`{"controlPlane":{"metadata":{"labels":{"test":"undone"}}}}`)
	c.awaitLabel("undone")
	c.awaitSpec(want)
	after := c.keepsakes()
	assert.True(t, assert.ObjectsAreEqual(before.secrets, after.secrets), "the token and the CAs")
	assert.Equal(t, before.machines, after.machines)

	require.NoError(t, c.at.Client.Delete(t.Context(), c.controlPlane()))
	c.remove()
	c.eventually("the deletion of the Machines and the keys", func(context.Context) error {
		left := slices.DeleteFunc(c.objectsLeft(), func(name string) bool {
			return !strings.HasPrefix(name, "machine.") && !strings.HasPrefix(name, "secret/"+c.name)
		})
		if len(left) > 0 {
			return fmt.Errorf("there are %v", left)
		}
		return nil
	})
}

// renameControlPlane follows docs/deletion.md, with the foreground propagation of Argo CD.
func (c *cluster) renameControlPlane(name string) {
	c.t.Helper()
	c.create(c.t.Context(), &controlplanev1.KThreesControlPlane{Namespace: c.namespace, Name: name, Spec: c.controlPlane().Spec})
	c.followDeletionPage("Use a different name", "NEW", name, "--timeout=10m", "--timeout=10m --cascade=foreground")
	c.controlPlaneName = name
	c.awaitAdoption()
}

// undoControlPlaneDeletion deletes only the control plane, and creates it again as docs/deletion.md describes.
func (c *cluster) undoControlPlaneDeletion() {
	c.t.Helper()
	require.NoError(c.t, c.at.Client.Delete(c.t.Context(), c.controlPlane(), client.PropagationPolicy(metav1.DeletePropagationBackground)))
	c.followDeletionPage("Undo the deletion of a control plane")
	c.awaitAdoption()
}

func (c *cluster) followDeletionPage(heading string, replacements ...string) {
	c.t.Helper()
	replacements = append(replacements, "kubectl", "kubectl --namespace="+c.namespace, "my-cluster-control-plane", c.controlPlane().Name, "my-cluster", c.name)
	commands := strings.NewReplacer(replacements...).Replace(strings.Join(readSection(c.t, "deletion.md", heading).sh, ""))
	_, err := c.at.Shell(c.t.Context(), "cd "+c.t.TempDir()+"\n"+commands)
	require.NoError(c.t, err)
}

func (c *cluster) awaitAdoption() {
	c.t.Helper()
	c.eventually("the new control plane to be available", func(context.Context) error { return checkConditions(c.controlPlane()) })
	for _, server := range c.servers() {
		assert.True(c.t, metav1.IsControlledBy(&server, c.controlPlane()), server.Name)
	}
}
