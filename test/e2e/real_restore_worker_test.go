//go:build e2e && docker

package e2e

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// testWorkerAfterRestore checks that a worker's kubelet sees a new Pod although the restore has rolled resourceVersion back.
// client-go resumes a watch only if its connection is refused. K3s' local load balancer accepts and closes it, so the kubelet lists again.
func (s *dockerSuite) testWorkerAfterRestore(t *testing.T) {
	store, err := here.StartS3(t.Context(), 9011, true)
	require.NoError(t, err)
	t.Cleanup(store.Stop)
	c, want := s.prepare(t, "restore-worker"), clusterSpec{Servers: 1, Workers: 1, Version: s.current}
	c.applyTemplate("docker", want,
		edit{"KThreesControlPlane", `{kthreesConfigSpec: {serverConfig: {etcdSnapshots: {s3: ` + toJSON(t, c.createBucketSecret(t.Context(), store)) + `}}}}`})
	c.awaitSpec(want)
	worker, snapshot := c.onlyWorker(), c.saveSnapshot()
	node := worker.Status.NodeRef.Name

	// An idle cluster needs about an hour for as many writes.
	c.advanceRevision(5000)
	c.runPod(c.sleepingPod("newer", node))
	run := c.k3sRuns()[worker.Name]

	c.clusterctl("restore", c.name, "--from", snapshot, "--discard-current-data", "--yes")
	c.reconnect()
	c.awaitSpec(want)
	pod := c.sleepingPod("restored", node)
	require.NoError(t, c.workload.Client.Create(t.Context(), pod))
	assert.EventuallyWithT(t, func(collect *assert.CollectT) { assert.NoError(collect, c.checkPodReady(t.Context(), pod)) }, 3*time.Minute, time.Second)
	assert.Equal(t, run, c.k3sRuns()[worker.Name], "K3s has restarted on the worker")
}

func (c *cluster) advanceRevision(writes int) {
	c.t.Helper()
	counter := corev1.ConfigMap{Namespace: metav1.NamespaceDefault, Name: "counter"}
	require.NoError(c.t, c.workload.Client.Create(c.t.Context(), counter.DeepCopy()))
	var writers errgroup.Group
	writers.SetLimit(2)
	for i := range writes {
		patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"data":{"count":"%d"}}`, i))
		writers.Go(func() error { return c.workload.Client.Patch(c.t.Context(), counter.DeepCopy(), patch) })
	}
	require.NoError(c.t, writers.Wait())
}
