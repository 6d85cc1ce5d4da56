//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// The control plane is renamed as a GitOps tool would do it, and then recovered with the commands in docs/gitops.md.
func TestRename_NewControlPlaneAdoptsTheServers(t *testing.T) {
	parallel(t, 2)
	c, ctx := newCluster(t, "renamed", 1, 1), t.Context()
	c.awaitSpec(clusterSpec{Servers: 1, Workers: 1, Version: version})
	before, old := c.keepsakes(), c.controlPlane()
	another := &controlplanev1.KThreesControlPlane{ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: "another"}, Spec: old.Spec}
	c.create(ctx, another)
	c.patch(get(c, &clusterv1.Cluster{}), `{"spec":{"controlPlaneRef":{"name":"another"}}}`)
	require.NoError(t, c.at.Client.Delete(ctx, old))
	c.eventually("the previous control plane to wait for the workers", func(context.Context) error {
		cp := c.controlPlane()
		if deleting := conditions.Get(cp, controlplanev1.DeletingCondition); deleting == nil || !strings.Contains(deleting.Message, "Do not remove the finalizer") {
			return fmt.Errorf("conditions: %s", summary(cp))
		}
		return nil
	})

	commands := strings.Join(readSection(t, "gitops.md", "Recover from a renamed control plane").sh, "")
	_, err := c.at.Shell(ctx, strings.NewReplacer("kubectl", "kubectl --namespace="+c.namespace, "my-cluster", c.name, "OLD", c.name).Replace(commands))
	require.NoError(t, err)

	c.patch(get(c, &clusterv1.MachineDeployment{}), `{"spec":{"replicas":2}}`)
	c.awaitGrown(1, 2)
	after := c.keepsakes()
	assert.True(t, assert.ObjectsAreEqual(before.secrets, after.secrets), "the token and the CAs")
	assert.Subset(t, after.machines, before.machines)
	assert.Subset(t, after.nodes, before.nodes)
	for _, server := range c.servers() {
		assert.Equal(t, "another", metav1.GetControllerOf(&server).Name)
	}
}
