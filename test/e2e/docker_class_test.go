//go:build e2e && docker

package e2e

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/chaos"
	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/quickstart"
)

// testClusterClass creates a cluster from the released ClusterClass, and runs the scenarios that need a single server.
func testClusterClass(t *testing.T, engine *environment.Engine, user *quickstart.User) {
	c := &dockerCluster{engine: engine, cluster: &cluster{t: t, at: user.At, namespace: "e2e-class", name: "class"}}
	c.dumpOnFailure(t)
	store, err := here.StartS3(t.Context(), 9000, true)
	require.NoError(t, err)
	t.Cleanup(store.Stop)
	want := chaos.Cluster{Servers: 1, Workers: 1, Version: "v1.35.1+k3s1"}
	c.createFromClass(t, user, store, want)
	c.awaitSpec(want)
	kept := c.keepsakes().secrets

	c.scenario(t, "upgrade", func() {
		want.Version = version
		c.patch(get(c.cluster, &clusterv1.Cluster{}), fmt.Sprintf(`{"spec":{"topology":{"version":%q}}}`, version))
		c.awaitSpec(want)
		c.requireConsistent(kept)
	})
	c.scenario(t, "deleting the only server keeps the data", func() {
		c.deleteOnlyServer(want.Workers)
		c.awaitSpec(want)
		c.requireConsistent(kept)
	})
	c.scenario(t, "restore from S3", func() {
		stop := c.startWriter()
		c.awaitWrites()
		written, lost, workers := stop(), c.serverNames()[0], c.workers()
		c.saveSnapshot()
		late := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "after-the-snapshot"}}
		require.NoError(c.t, c.workload.Client.Create(c.t.Context(), late))
		c.docker("rm", "--force", "--volumes", lost)

		c.clusterctl("restore", c.name, "--from", "latest", "--yes")
		c.awaitSpec(want)
		c.requireWritten(written)
		err := c.workload.Client.Get(c.t.Context(), client.ObjectKeyFromObject(late), late)
		assert.True(c.t, apierrors.IsNotFound(err), "the data must be the snapshot's: %v", err)
		assert.True(c.t, conditions.IsTrue(c.controlPlane(), controlplanev1.RestoredCondition))
		assert.Equal(c.t, workers, c.workers())
		c.requireConsistent(kept)
	})

	c.remove()
	assert.Empty(t, c.containers())
}

// createFromClass applies the release's ClusterClass and its cluster template. The only change to the class is the bucket.
func (c *dockerCluster) createFromClass(t *testing.T, user *quickstart.User, store *environment.S3, want chaos.Cluster) {
	t.Helper()
	c.create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: c.namespace}})
	user.Run(t, "kubectl apply --namespace "+c.namespace+" -f "+quickstart.Downloads+"/clusterclass-k3s-docker.yaml")
	template := getNamed(c.cluster, "k3s-docker", &controlplanev1.KThreesControlPlaneTemplate{})
	patch := client.MergeFrom(template.DeepCopy())
	template.Spec.Template.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3 = c.createBucketSecret(t.Context(), store)
	require.NoError(t, c.at.Client.Patch(t.Context(), template, patch))

	user.Run(t, fmt.Sprintf(`curl -fsSLO %s/cluster-template-docker-topology.yaml
clusterctl generate cluster %s --target-namespace %s --from cluster-template-docker-topology.yaml \
  --kubernetes-version %s --control-plane-machine-count %d --worker-machine-count %d >cluster.yaml
kubectl apply -f cluster.yaml`, quickstart.Downloads, c.name, c.namespace, want.Version, want.Servers, want.Workers))
	c.eventually("the control plane", func(context.Context) error {
		if c.controlPlaneName = get(c.cluster, &clusterv1.Cluster{}).Spec.ControlPlaneRef.Name; c.controlPlaneName == "" {
			return errors.New("the Cluster has no controlPlaneRef")
		}
		return nil
	})
}
