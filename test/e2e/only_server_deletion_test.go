//go:build e2e

package e2e

import (
	"bytes"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// The sandbox's load balancer has no backend from the deletion until the replacement has joined.
func TestDeleteOnlyServer_KeepsTheData(t *testing.T) {
	parallel(t, 2)
	c := newCluster(t, "held", 1, 0)
	c.awaitSettled(1, 0)
	c.deleteOnlyServer(0)

	server, err := c.at.Host.Open(c.namespace, c.serverNames()[0])
	require.NoError(t, err)
	config, err := os.ReadFile(server.Path(k3s.ConfigPath))
	require.NoError(t, err)
	assert.True(t, bytes.Contains(config, []byte(k3s.EndpointOf(get(c, &clusterv1.Cluster{})).URL())), "config.yaml names the endpoint")
	assert.NoFileExists(t, server.Path(k3s.ConfigPath+".d/80-peer.yaml"))
}

// deleteOnlyServer deletes the Machine of the only server, and checks that its replacement has the data and the token.
func (c *cluster) deleteOnlyServer(workers int) {
	c.t.Helper()
	token, old := c.tokenSecret().Data["value"], c.servers()[0]
	data := &corev1.ConfigMap{Namespace: metav1.NamespaceDefault, Name: "kept"}
	require.NoError(c.t, c.workload.Client.Create(c.t.Context(), data))

	require.NoError(c.t, c.at.Client.Delete(c.t.Context(), &old))
	c.awaitMachineGone(old.Name)
	c.awaitSettled(1, workers)

	require.NoError(c.t, c.workload.Client.Get(c.t.Context(), client.ObjectKeyFromObject(data), data))
	c.requireSecretsKept(token)
	assert.True(c.t, conditions.IsFalse(c.controlPlane(), controlplanev1.RollingOutCondition))
}
