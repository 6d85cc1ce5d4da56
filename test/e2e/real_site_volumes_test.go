//go:build e2e && docker

package e2e

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/environment"
)

// prepareSiteWithVolumes is prepareSite for a group that needs the real local-path provisioner.
func (s *dockerSuite) prepareSiteWithVolumes(t *testing.T, name string, hosts int) *siteCluster {
	t.Helper()
	requireInputs(t, environment.LocalPathVariable)
	c := s.prepareSite(t, name, hosts)
	require.NoError(t, c.site.AddRoute(t.Context()))
	return c
}

// runWriters starts a Pod with a new volume on each host, with the host's name. Each start of its container appends a line to a file.
func (c *siteCluster) runWriters(hosts ...string) {
	c.t.Helper()
	for _, host := range hosts {
		pod := c.sleepingPod(host, "")
		require.NoError(c.t, c.workload.Client.Create(c.t.Context(), &corev1.PersistentVolumeClaim{
			ObjectMeta: pod.ObjectMeta,
			Spec: corev1.PersistentVolumeClaimSpec{
				AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
				Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Mi")}},
			},
		}))
		pod.Spec.NodeSelector = map[string]string{infrav1.HostLabel: host}
		pod.Spec.Volumes = []corev1.Volume{{
			Name:                  "data",
			PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: host},
		}}
		main := &pod.Spec.Containers[0]
		main.VolumeMounts = []corev1.VolumeMount{{Name: "data", MountPath: "/data"}}
		main.Command = []string{"sh", "-c", "cat /proc/sys/kernel/random/uuid >>/data/starts; exec sleep inf"}
		c.runPod(pod)
	}
}

// volumeData returns the file of a host's writer, from the host's disk.
func (c *siteCluster) volumeData(host string) string {
	c.t.Helper()
	return c.runOn(strings.Replace(host, "pi", "host-", 1), "until cat /var/lib/rancher/k3s/storage/*_default_"+host+"/starts 2>/dev/null; do sleep 1; done")
}

// writers returns the container ID and the data of each writer.
func (c *siteCluster) writers() map[string]string {
	c.t.Helper()
	state := map[string]string{}
	const listContainers = `get pods --output='jsonpath={range .items[*]}{.metadata.name} {.status.containerStatuses[0].containerID}{"\n"}{end}'`
	for line := range strings.Lines(c.inWorkload(listContainers)) {
		host, container, _ := strings.Cut(strings.TrimSpace(line), " ")
		state[host] = container + " " + c.volumeData(host)
	}
	return state
}

// updateUndisturbed makes a change, and waits until it has restarted K3s on each server. The Machines, the writers and their data must
// stay.
func (c *siteCluster) updateUndisturbed(change func()) {
	c.t.Helper()
	machines, runs, writers := c.machineUIDs(), c.k3sRuns(), c.writers()
	change()
	c.rollout("status --timeout 30m", c.name)
	c.reconnect()
	c.awaitUpdated(c.version)
	c.awaitAvailable()
	assert.Equal(c.t, machines, c.machineUIDs())
	assert.Equal(c.t, writers, c.writers())
	restarted := c.k3sRuns()
	for _, server := range c.serverNames() {
		assert.NotEqual(c.t, runs[server], restarted[server], "K3s on %s", server)
	}
}
