//go:build e2e && docker

package e2e

import (
	"bytes"
	"context"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/quickstart"
)

// prepareHosted prepares a cluster for the template docker-hosted.
func (s *dockerSuite) prepareHosted(t *testing.T, name string) (*dockerCluster, *hostedCluster) {
	t.Helper()
	c := s.prepare(t, name)
	c.hosted, c.external, c.version = true, true, s.previous
	h := &hostedCluster{cluster: c.cluster}
	h.hostAt(c.at)
	h.kubectl("label", "namespace", c.namespace, "pod-security.kubernetes.io/enforce=restricted")
	h.forwardNodePort(net.JoinHostPort(c.managementNode(), "30443"))
	return c, h
}

// testHosted runs the released template for a hosted control plane, with a real agent.
func (s *dockerSuite) testHosted(t *testing.T) {
	c, h := s.prepareHosted(t, "hosted")
	c.applyTemplate("docker-hosted", clusterSpec{Servers: 1, Workers: 1, Version: s.previous})
	h.awaitSettled(1, 1)
	keys, uid, pod := h.keys(), h.clusterUID(), c.greetingPod("greeting", "")

	c.scenario(t, "logs and exec", func() {
		c.runPod(pod)
		c.requireLogsAndExec(pod)
	})
	c.scenario(t, "disabled component", func() {
		c.awaitMetricsServer(true)
		c.patch(h.controlPlane(), `{"spec":{`+withoutMetricsServer+`}}`)
		c.awaitMetricsServer(false)
		h.awaitSettled(1, 1)
	})
	s.upgradeScenario(t, c, "upgrade", func() {
		require.NoError(c.t, h.hosting.Publish(s.current))
		c.clusterctl("upgrade", c.name, "--version", s.current, "--timeout", patience.String())
		h.awaitSettled(1, 1)
		assert.Equal(c.t, s.current, h.controlPlane().Status.Version)
		h.awaitKeys(keys)
		// The worker was replaced.
		pod = c.greetingPod("upgraded", "")
		c.runPod(pod)
		c.requireLogsAndExec(pod)
	})
	c.scenario(t, "CA rotation", func() {
		c.clusterctl("certificates", "rotate", c.name)
		h.awaitCondition(controlplanev1.CertificatesAvailableCondition, controlplanev1.CertificatesRotatingReason)
		h.awaitCondition(controlplanev1.CertificatesAvailableCondition, clusterv1.AvailableReason)
		c.reconnect()
		h.scaleWorkers(2)
		h.awaitSettled(1, 2)
		h.awaitHeartbeats()
		c.requireLogsAndExec(pod)
		assert.NotEqual(c.t, keys[c.name+"-ca"]["tls.crt"], h.keys()[c.name+"-ca"]["tls.crt"])
	})
	c.scenario(t, "backup and restore without volume snapshots", func() {
		require.NoError(c.t, h.hosting.Publish(s.current))
		doc := readSection(c.t, "hosted.md", "Copy the SQLite database")
		follow := func(step string) {
			script := saveAs("data.yaml", doc.yaml[0]) + doc.sh[0] + step + doc.sh[3]
			c.runAsUser(script, "my-cluster", h.ownerName(), strings.ReplaceAll(quickstart.SecondK3s, "+", "-"), strings.ReplaceAll(s.current, "+", "-"))
			h.awaitSettled(1, 2)
		}
		c.mark("saved")
		c.createSecretValue()
		follow(doc.sh[1])
		files, err := filepath.Glob(filepath.Join(h.volumeDir(), "state.db*"))
		require.NoError(c.t, err)
		var database []byte
		for _, file := range files {
			content, err := os.ReadFile(file)
			require.NoError(c.t, err)
			database = append(database, content...)
		}
		assert.True(c.t, bytes.Contains(database, []byte("/registry/secrets/default/"+probeSecret)), "the database has the Secret")
		assert.False(c.t, bytes.Contains(database, []byte(probeValue)), "the database has the Secret's value")
		c.mark("later")
		follow(doc.sh[2])
		for _, worker := range c.workerNames() {
			c.runOn(worker, "systemctl restart k3s-agent")
		}
		h.awaitHeartbeats()
		assert.Equal(c.t, []string{"saved"}, c.marks())
		c.requireSecretValue()
		c.requireLogsAndExec(pod)
	})
	c.scenario(t, "deleted claim", func() {
		c.mark("retained")
		h.kubectl("delete", "pvc", h.claimName(), "--wait=false")
		h.awaitCondition(controlplanev1.ResourcesReadyCondition, controlplanev1.ClaimDeletingReason)
		c.followPage("hosted.md", "Keep the volume of a deleted claim", "", "my-cluster", h.ownerName())
		h.awaitSettled(1, 2)
		assert.Contains(c.t, c.marks(), "retained")
		h.kubectl("patch", "pv", h.kubectl("get", "pvc", h.claimName(), "--output=jsonpath={.spec.volumeName}"),
			`--patch={"spec":{"persistentVolumeReclaimPolicy":"Delete"}}`)
	})
	c.scenario(t, "lost volume", func() {
		keys, backup, volume := h.keys(), c.t.TempDir(), h.volumeDir()
		h.scaleServers(0)
		h.copyFiles(volume, backup)
		files, err := filepath.Glob(filepath.Join(volume, "*"))
		require.NoError(c.t, err)
		require.NotEmpty(c.t, files)
		for _, file := range files {
			require.NoError(c.t, os.RemoveAll(file))
		}
		h.scaleServers(1)
		h.awaitRefusal()
		h.awaitCondition(controlplanev1.AvailableCondition, controlplanev1.DataLostReason)

		h.scaleServers(0)
		h.kubectl("delete", "pvc", h.claimName())
		h.createClaim()
		h.copyFiles(backup, h.volumeDir())
		h.scaleServers(1)
		h.awaitSettled(1, 2)
		h.awaitHeartbeats()
		h.awaitKeys(keys)
		assert.Equal(c.t, uid, h.clusterUID())
		c.requireLogsAndExec(pod)
		require.NoError(c.t, c.checkPodReady(c.t.Context(), pod))
		assert.Zero(c.t, pod.Status.ContainerStatuses[0].RestartCount, "the workers keep their Pods")
	})
}

// testThreeHostedServers runs on PostgreSQL, with a load balancer for the endpoint and one for each server.
func (s *dockerSuite) testThreeHostedServers(t *testing.T) {
	database := startPostgres(t, 5434)
	c, h := s.prepareHosted(t, "hosted-three")
	c.applyTemplate("docker-hosted", clusterSpec{Servers: 3, Workers: 1, Version: s.previous},
		edit{"DevCluster", `{controlPlaneEndpoint: null}`},
		edit{"KThreesHostedControlPlane", `{controlPlaneEndpoint: null, service: null, serverConfig: {datastore: ` +
			toJSON(t, c.createDatabaseSecret(database.Datastore)) + `}}`})
	h.awaitSettled(3, 1)
	keys, uid, pod := h.keys(), h.clusterUID(), c.greetingPod("greeting", "")
	c.runPod(pod)
	readLogs := func(ctx context.Context, clientset *kubernetes.Clientset) error {
		return clientset.CoreV1().Pods(pod.Namespace).GetLogs(pod.Name, &corev1.PodLogOptions{}).Do(ctx).Error()
	}

	c.scenario(t, "every server reaches the worker", func() {
		h.awaitAdvertised(3)
		h.requireEveryServerReaches(readLogs)
	})
	c.scenario(t, "rolling restart", func() {
		stop := c.startWriter()
		h.restartOneAtATime()
		h.awaitSettled(3, 1)
		c.requireWritten(stop())
		h.requireEveryServerReaches(readLogs)
		h.awaitKeys(keys)
		assert.Equal(c.t, uid, h.clusterUID())
	})
}
