//go:build e2e

package e2e

import (
	"context"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/environment"
)

// createWithDatabase creates a cluster whose servers use the given database. The cluster is deleted when the test ends.
func (c *cluster) createWithDatabase(database postgres, servers, workers int32) {
	c.t.Helper()
	ctx := context.Background()
	c.create(ctx, &corev1.Namespace{Name: c.namespace})
	datastore := c.createDatabaseSecret(database.Datastore)
	for _, object := range c.objects(servers, workers) {
		if cp, is := object.(*controlplanev1.KThreesControlPlane); is {
			cp.Spec.KThreesConfigSpec.ServerConfig.Datastore = datastore
		}
		c.create(ctx, object)
	}
	c.t.Cleanup(c.remove)
}

// createDatabaseSecret stores the endpoint and the TLS files of a database in a Secret, and returns the settings that use it.
func (c *cluster) createDatabaseSecret(database environment.Datastore) bootstrapv1.DatastoreSpec {
	c.t.Helper()
	const name = "database"
	c.create(context.Background(), &corev1.Secret{
		Namespace: c.namespace, Name: name, Labels: map[string]string{clusterv1.ClusterNameLabel: c.name},
		Data: database.TLSFiles, StringData: map[string]string{"endpoint": database.Endpoint},
	})
	return bootstrapv1.DatastoreSpec{
		EndpointFrom: bootstrapv1.FileSource{Secret: bootstrapv1.SecretFileSource{Name: name, Key: "endpoint"}},
		TLSSecret:    bootstrapv1.SecretReference{Name: name},
	}
}

// requireNoEtcd checks that the cluster has no embedded etcd, and that no Machine has an etcd hook or condition.
func (c *cluster) requireNoEtcd() {
	c.t.Helper()
	_, err := c.workload.Members(context.Background())
	require.ErrorContains(c.t, err, "400 Bad Request", "K3s lists no members")
	nodes, err := c.workload.Nodes(context.Background())
	require.NoError(c.t, err)
	for _, node := range nodes {
		require.NotContains(c.t, node.Labels, "node-role.kubernetes.io/etcd", node.Name)
		for key := range node.Annotations {
			require.NotContains(c.t, key, "etcd.k3s.cattle.io", node.Name)
		}
	}
	healthy := conditions.Get(c.controlPlane(), controlplanev1.EtcdClusterHealthyCondition)
	require.Equal(c.t, controlplanev1.EtcdHealthyReason, healthy.Reason)
	require.Contains(c.t, healthy.Message, "external datastore")
	for _, machine := range c.machines() {
		require.Nil(c.t, conditions.Get(&machine, controlplanev1.MachineEtcdMemberHealthyCondition), machine.Name)
		delete(machine.Annotations, controlplanev1.DiskHookAnnotation) // Local volumes are protected with every datastore.
		for key := range machine.Annotations {
			require.NotContains(c.t, key, clusterv1.PreTerminateDeleteHookAnnotationPrefix, machine.Name)
		}
	}
}
