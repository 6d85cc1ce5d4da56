//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// TestHosted_AnEmptiedDatabaseNeverBecomesATrustedCluster empties PostgreSQL under a running server while the operator is stopped.
func TestHosted_AnEmptiedDatabaseNeverBecomesATrustedCluster(t *testing.T) {
	parallel(t, 5)
	h := prepareHosted(t, startManagement(t, 16, "hosted-database", withHostedOperator), "hosted-database")
	database, dump := startPostgres(t, 5441), filepath.Join(t.TempDir(), "dump.sql")
	h.start(1, h.onDatabase(database))
	h.awaitSettled(1, 1)
	keys, uid := h.keys(), h.clusterUID()
	database.run(t, "pg_dump", "--clean", "--file="+dump)

	h.at.ControlPlane.Stop()
	database.run(t, "psql", "--command=TRUNCATE kine")
	emptied := time.Now()
	h.awaitRefusal()
	stopped := h.serverPods()[0].Status.ContainerStatuses[0].LastTerminationState.Terminated.FinishedAt
	t.Logf("the server was stopped %s after its database was emptied", stopped.Sub(emptied).Round(time.Second))
	// K3s has started again, and has filled the database with a new cluster. Whoever trusts the cluster's CAs refuses it.
	h.eventually("a server with different CAs", func(ctx context.Context) error {
		pod := h.serverPods()[0]
		err := h.callThrough(ctx, pod.Status.PodIP, func(ctx context.Context, clientset *kubernetes.Clientset) error {
			return clientset.RESTClient().Get().AbsPath("/version").Do(ctx).Error()
		})
		require.Error(t, err, "the server is trusted")
		if !strings.Contains(err.Error(), "certificate signed by unknown authority") {
			return err
		}
		return nil
	})
	assert.False(t, podReady(&h.serverPods()[0]))
	h.restartOperator()
	h.awaitCondition(controlplanev1.AvailableCondition, controlplanev1.DataLostReason)

	h.scaleServers(0)
	database.run(t, "psql", "--set=ON_ERROR_STOP=1", "--file="+dump)
	h.scaleServers(1)
	h.awaitSettled(1, 1)
	assert.Equal(t, uid, h.clusterUID())
	h.awaitHeartbeats()

	h.scaleServers(0)
	database.run(t, "psql", "--command=DROP TABLE kine")
	h.scaleServers(1)
	h.awaitCondition(controlplanev1.AvailableCondition, controlplanev1.DataLostReason)
	h.scaleServers(0)
	database.run(t, "psql", "--command=DROP TABLE kine")
	h.annotate(controlplanev1.AllowInitAnnotation)
	h.eventually("the annotation to be used", func(context.Context) error {
		if h.controlPlane().Annotations[controlplanev1.AllowInitAnnotation] != "" {
			return errors.New("it is still set")
		}
		return nil
	})
	h.scaleServers(1)
	h.awaitNewCluster()
	assert.NotEqual(t, uid, h.clusterUID())
	h.awaitKeys(keys)
}

// run runs one of PostgreSQL's client programs on the database.
func (p postgres) run(t *testing.T, program string, args ...string) {
	t.Helper()
	found, err := filepath.Glob("/usr/lib/postgresql/*/bin/" + program)
	require.NoError(t, err)
	require.NotEmpty(t, found)
	out, err := exec.Command(found[0], append(args, "--dbname="+p.Endpoint)...).CombinedOutput()
	require.NoError(t, err, string(out))
}

func (h *hostedCluster) restartOperator() {
	h.t.Helper()
	require.NoError(h.t, h.at.ControlPlane.Start())
}

// awaitRefusal waits until a server's container has ended because the cluster's data is missing.
func (h *hostedCluster) awaitRefusal() {
	h.t.Helper()
	h.eventually("a Pod that refuses its datastore", func(context.Context) error {
		pods := h.serverPods()
		if len(pods) == 0 || !slices.ContainsFunc(pods[0].Status.ContainerStatuses, func(s corev1.ContainerStatus) bool {
			return s.LastTerminationState.Terminated != nil && strings.Contains(s.LastTerminationState.Terminated.Message, controlplanev1.DataLostReason)
		}) {
			return fmt.Errorf("none of %d Pods has", len(pods))
		}
		return nil
	})
}

// awaitNewCluster waits for the initialization that the user has allowed, and checks that the permission is used up.
func (h *hostedCluster) awaitNewCluster() {
	h.t.Helper()
	h.awaitCondition(controlplanev1.AvailableCondition, "Available")
	assert.NotContains(h.t, h.controlPlane().Annotations, controlplanev1.AllowInitAnnotation)
	assert.NotContains(h.t, h.kubectl("get", "statefulset,pods", "--output=jsonpath={..volumes}"), "seed")
}
