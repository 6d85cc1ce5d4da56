//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
)

// testRestoreKeepsVolumes restores one server beside a spare host. The restored server takes the spare, and then yields to the host with
// the volumes.
func (s *dockerSuite) testRestoreKeepsVolumes(t *testing.T) {
	c, want := s.prepareSiteWithVolumes(t, "ssh-volumes", 2), clusterSpec{Servers: 1, Version: s.current}
	c.addHosts("servers", 1)
	c.createFrom("ssh.md", "", "192.0.2.10", "192.0.2.10 CONTROL_PLANE_MAX_SURGE=1", "count 3", "count 1")
	c.awaitSpec(want)
	c.addHosts("servers", 2)
	c.runLedger()
	before := c.awaitLedger("")
	c.runOn("host-1", "k3s etcd-snapshot save --name=manual; cp /var/lib/rancher/k3s/server/db/snapshots/manual-* /srv/snapshot")
	snapshot := filepath.Join(t.TempDir(), "snapshot")
	c.docker("cp", "host-1:/srv/snapshot", snapshot)
	c.docker("cp", snapshot, "host-2:/srv/snapshot")
	c.runWriters("pi1")
	newer := c.volumeData("pi1")

	c.runOn("host-1", "k3s-killall.sh")
	c.requestRestore("/srv/snapshot", true)
	c.awaitRestored()
	c.eventually("the return of the volume", func(context.Context) error {
		available := conditions.Get(c.controlPlane(), controlplanev1.LocalVolumesAvailableCondition)
		if available == nil || available.Reason != controlplanev1.UnusedDirectoriesReason {
			return fmt.Errorf("the condition is %+v", available)
		}
		assert.Equal(t, infrav1.HostClaimed, getNamed(c.cluster, "pi1", &infrav1.KThreesSSHHost{}).Status.State, "the volume has no Node yet")
		assert.Regexp(t, `^\* Host pi1 keeps the directory "[^"]*_default_pi1"[^\n]*$`, available.Message)
		return nil
	})
	c.eventually("the deletion of the server on the spare host", func(context.Context) error {
		if state := getNamed(c.cluster, "pi2", &infrav1.KThreesSSHHost{}).Status.State; state != infrav1.HostAvailable {
			return fmt.Errorf("the host is %s", state)
		}
		return nil
	})
	c.reconnect()
	c.awaitSpec(want)
	assert.True(t, strings.HasPrefix(c.awaitLedger(before), before), "the Pod has its files")
	assert.Equal(t, "Bound Delete", c.inWorkload(`get pv --output='jsonpath={.items[*].status.phase} {.items[*].spec.persistentVolumeReclaimPolicy}'`))
	assert.Equal(t, newer, c.volumeData("pi1"))
	assert.Len(t, getNamed(c.cluster, "pi1", &infrav1.KThreesSSHHost{}).Status.KeptVolumes.Directories, 1)

	c.runAsUser("kubectl delete cluster my-cluster --timeout=10m")
	c.requirePristine("host-1")
}

// runLedger starts a StatefulSet that appends a line to its volume at each start.
func (c *siteCluster) runLedger() {
	c.t.Helper()
	pod, labels := c.sleepingPod("ledger", ""), map[string]string{"app": "ledger"}
	pod.Spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "data", MountPath: "/data"}}
	pod.Spec.Containers[0].Command = []string{"sh", "-c", "cat /proc/sys/kernel/random/uuid >>/data/starts; exec sleep inf"}
	require.NoError(c.t, c.workload.Client.Create(c.t.Context(), &appsv1.StatefulSet{ObjectMeta: pod.ObjectMeta, Spec: appsv1.StatefulSetSpec{
		Selector: &metav1.LabelSelector{MatchLabels: labels},
		Template: corev1.PodTemplateSpec{Labels: labels, Spec: pod.Spec},
		VolumeClaimTemplates: []corev1.PersistentVolumeClaim{{Name: "data", Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Mi")}},
		}}},
	}}))
}

// awaitLedger returns the file of [siteCluster.runLedger] as its Pod reads it, once that differs from previous.
func (c *siteCluster) awaitLedger(previous string) (starts string) {
	c.t.Helper()
	c.eventually("a start of Pod ledger-0", func(ctx context.Context) (err error) {
		if starts, err = c.tryInWorkload(ctx, "exec ledger-0 -- cat /data/starts"); err == nil && starts == previous {
			return fmt.Errorf("its file is still %q", starts)
		}
		return err
	})
	return starts
}
