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
	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/quickstart"
)

// testClusterClass creates a cluster from the released ClusterClass, and runs the scenarios that need a single server, and then
// the given ones.
func (s *dockerSuite) testClusterClass(t *testing.T, more ...func(*testing.T, *dockerCluster)) {
	c := s.prepare(t, "class")
	store, err := here.StartS3(t.Context(), 9000, true)
	require.NoError(t, err)
	t.Cleanup(store.Stop)
	want := clusterSpec{Servers: 1, Workers: 1, Version: s.previous}
	c.createFromClass(t, store, want)
	c.awaitSpec(want)
	kept := c.keepsakes().secrets

	c.scenario(t, "upgrade", func() {
		want.Version = s.current
		c.patch(get(c.cluster, &clusterv1.Cluster{}), fmt.Sprintf(`{"spec":{"topology":{"version":%q}}}`, s.current))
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
		late := &corev1.ConfigMap{Namespace: metav1.NamespaceDefault, Name: "after-the-snapshot"}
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
	for _, run := range more {
		run(t, c)
	}
}

// createFromClass applies the release's ClusterClass and its cluster template. The class also gets a bucket.
func (c *dockerCluster) createFromClass(t *testing.T, store *environment.S3, want clusterSpec) {
	t.Helper()
	c.user.Run(t, "kubectl apply --namespace "+c.namespace+" -f "+quickstart.Downloads+"/clusterclass-k3s-docker.yaml")
	template := getNamed(c.cluster, "k3s-docker", &controlplanev1.KThreesControlPlaneTemplate{})
	patch := client.MergeFrom(template.DeepCopy())
	template.Spec.Template.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3 = c.createBucketSecret(t.Context(), store)
	require.NoError(t, c.at.Client.Patch(t.Context(), template, patch))

	c.applyTemplate("docker-topology", want)
	c.eventually("the control plane", func(context.Context) error {
		if c.controlPlaneName = get(c.cluster, &clusterv1.Cluster{}).Spec.ControlPlaneRef.Name; c.controlPlaneName == "" {
			return errors.New("the Cluster has no controlPlaneRef")
		}
		return nil
	})
}
