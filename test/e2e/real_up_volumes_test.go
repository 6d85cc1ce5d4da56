//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/environment"
)

const (
	clusterIsIncomplete = "Cluster lab is recovered, but is NOT complete"
	storageDirectory    = "/var/lib/rancher/k3s/storage"
)

// volumeCluster is a cluster from "up" with StatefulSets. ids has the random text in the volume of each.
type volumeCluster struct {
	*runbookCluster
	ids map[string]string
}

// testUpKeepsVolumes recovers a cluster that has a StatefulSet on each host, while it loses ever more hosts.
func (s *dockerSuite) testUpKeepsVolumes(t *testing.T) {
	requireInputs(t, environment.LocalPathVariable)
	c := &volumeCluster{ids: map[string]string{}, runbookCluster: &runbookCluster{
		upCluster: s.prepareUp(t, 5), want: clusterSpec{Servers: 3, Workers: 1, Version: s.previous},
	}}
	c.stage(t, "creation", func() {
		const up = "clusterctl k3s up lab --servers pi1,pi2,pi3 --workers pi4"
		c.writeManifest(up+" --endpoint 192.0.2.10", "", "")
		c.run("sed -i '/- local-storage$/d' lab.yaml; " + up + " -f lab.yaml")
		c.attach()
		c.awaitSpec(c.want)
		c.mark("kept")
		for _, host := range []string{"pi1", "pi2", "pi3", "pi4"} {
			c.runStatefulSet(host, host)
		}
	})
	c.stage(t, "a rollback across a token rotation", c.rollBackWithVolumes)
	c.stage(t, "the loss of a host during a recovery", c.loseHostDuringRecovery)
	c.stage(t, "the loss of all hosts", c.loseAllHosts)
	c.stage(t, "a reinstalled system whose disk has survived", c.reinstallSystem)
	requireNoRequestForbidden(t, s.engine)
}

// runStatefulSet starts a Pod that writes a random text into its volume, unless that has one.
func (c *volumeCluster) runStatefulSet(name, host string) {
	c.t.Helper()
	pod, labels := c.sleepingPod(name, ""), map[string]string{"app": name}
	pod.Spec.NodeSelector = map[string]string{infrav1.HostLabel: host}
	main := &pod.Spec.Containers[0]
	main.VolumeMounts = []corev1.VolumeMount{{Name: "data", MountPath: "/data"}}
	main.Command = []string{"sh", "-c", "[ -s /data/id ] || cat /proc/sys/kernel/random/uuid >/data/id; exec sleep inf"}
	require.NoError(c.t, c.workload.Client.Create(c.t.Context(), &appsv1.StatefulSet{ObjectMeta: pod.ObjectMeta, Spec: appsv1.StatefulSetSpec{
		Selector: &metav1.LabelSelector{MatchLabels: labels},
		Template: corev1.PodTemplateSpec{Labels: labels, Spec: pod.Spec},
		VolumeClaimTemplates: []corev1.PersistentVolumeClaim{{Name: "data", Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Mi")}},
		}}},
	}}))
	c.ids[name] = c.readID(name)
}

// readID returns the text that the Pod of a StatefulSet finds in its volume.
func (c *volumeCluster) readID(name string) (id string) {
	c.t.Helper()
	c.eventually("the file of Pod "+name+"-0", func(context.Context) error {
		if id = c.run("kubectl exec " + name + "-0 --namespace default -- cat /data/id 2>/dev/null || true"); id == "" {
			return fmt.Errorf("the Pods are: %s", c.run("kubectl get pods --namespace default --output wide 2>&1 || true"))
		}
		return nil
	})
	return id
}

func (c *volumeCluster) assertFiles(names ...string) {
	c.t.Helper()
	for _, name := range names {
		assert.Equal(c.t, c.ids[name], c.readID(name), name)
	}
}

func exitsWithOne(command string) string {
	return "status=0; " + strings.TrimSpace(command) + " || status=$?; test $status = 1"
}

// assertLost checks that both the recovery and "status" name the claims of these StatefulSets.
func (c *volumeCluster) assertLost(output string, names ...string) {
	c.t.Helper()
	assert.Contains(c.t, output, clusterIsIncomplete)
	assert.NotContains(c.t, output, clusterIsReady)
	status := c.follow("clusterctl k3s status lab || true")
	for _, name := range names {
		lost := "claim default/data-" + name + "-0 is lost"
		assert.Contains(c.t, output, lost)
		assert.Contains(c.t, status, lost)
	}
}

// deleteStatefulSet also waits until the provisioner has deleted the volume, if its Node exists.
func (c *volumeCluster) deleteStatefulSet(name string) {
	c.t.Helper()
	c.run(fmt.Sprintf(`volume=$(kubectl get pvc data-%[1]s-0 --namespace default --output jsonpath={.spec.volumeName})
kubectl delete statefulset/%[1]s pvc/data-%[1]s-0 --namespace default; kubectl wait pv/$volume --for=delete --timeout=5m`, name))
}

func (c *volumeCluster) rollBackWithVolumes() {
	doc := steps(c.t, "restore.md", "Roll back a cluster from up")
	c.runStatefulSet("deleted", "pi4")
	c.follow(doc[0])
	snapshot, leaked, worker := c.newestSnapshot(), c.tokenSecret().Data["value"], c.onlyWorker().Spec.ProviderID
	c.mark("lost")
	c.runStatefulSet("newer", "pi2")
	c.deleteStatefulSet("deleted")
	c.rotateTokens()
	c.follow(doc[0])
	for _, host := range []string{"host-1", "host-2", "host-3"} {
		c.runOn(host, doc[1])
	}

	// The worker has a different name here than in the cluster.
	output := c.follow(exitsWithOne(doc[2]), "pi1,pi2,pi3", "pi1,pi2,pi3 --workers admin@192.0.2.14", "lab-TIME.snapshot.age", snapshot)
	c.attach()
	c.awaitSpec(c.want)
	assert.Equal(c.t, []string{"kept"}, c.marks())
	assert.NotEqual(c.t, leaked, c.tokenSecret().Data["value"])
	assert.Equal(c.t, worker, c.onlyWorker().Spec.ProviderID)
	c.assertFiles("pi1", "pi2", "pi3", "pi4")
	c.assertLost(output, "deleted")
	assert.Regexp(c.t, "Host pi2 keeps the directory .*_default_data-newer-0", output)
	assert.Equal(c.t, strings.TrimSpace(c.ids["newer"]), c.runOn("host-2", "cat "+storageDirectory+"/*_data-newer-0/id"))
	c.deleteStatefulSet("deleted")
}

// loseHostDuringRecovery switches a previous server off while the command restores the snapshot, and follows the advice.
func (c *volumeCluster) loseHostDuringRecovery() {
	c.follow("clusterctl k3s up lab")
	for _, host := range []string{"host-1", "host-2", "host-3"} {
		c.runOn(host, "systemctl stop k3s")
	}
	c.run(`: >up.log; setsid sh -c 'clusterctl k3s up lab --erase-hosts --snapshot ` + c.newestSnapshot() + ` >up.log 2>&1; echo $? >up.status' >/dev/null 2>&1 &
until grep -q 'Installing K3s' up.log; do kill -0 $! || { cat up.log; exit 1; }; sleep 0.2; done`)
	c.docker("kill", "host-3")
	refusal := c.run("timeout 600 sh -c 'until [ -s up.status ]; do sleep 1; done'; cat up.log; ! grep -qx 0 up.status")
	_, advice, found := strings.Cut(refusal, "keep it off the network, and run: ")
	require.True(c.t, found, refusal)
	command, _, _ := strings.Cut(advice, "\n")

	output := c.follow(exitsWithOne(command))
	c.attach()
	c.assertFiles("pi1", "pi2", "pi4")
	c.assertLost(output, "pi3")
	assert.Contains(c.t, output, "Only 2 of 3 servers have a host")
	assert.Contains(c.t, output, "enough to recover it")
}

func (c *volumeCluster) loseAllHosts() {
	token := c.tokenSecret().Data["value"]
	c.docker("kill", "host-1", "host-2", "host-4")
	output := c.follow(exitsWithOne("clusterctl k3s up lab --servers pi5 --snapshot " + c.newestSnapshot()))
	c.want = clusterSpec{Servers: 1, Version: c.want.Version}
	c.requireRecovered(c.want, token)
	c.assertLost(output, "pi1", "pi2", "pi3", "pi4")
	for _, name := range []string{"pi1", "pi2", "pi3", "pi4"} {
		c.deleteStatefulSet(name)
	}
}

// reinstallSystem removes everything but the data directory.
func (c *volumeCluster) reinstallSystem() {
	c.runStatefulSet("pi5", "pi5")
	c.follow("clusterctl k3s up lab")
	token := c.tokenSecret().Data["value"]
	c.runOn("host-5", `k3s-killall.sh; cp -a /var/lib/rancher/k3s /var/lib/survivor; sh /var/lib/cluster-api-k3s/cleanup.sh --force
rm -rf /var/lib/cluster-api-k3s-* /var/lib/rancher/k3s; mkdir -p /var/lib/rancher; mv /var/lib/survivor /var/lib/rancher/k3s`)
	recovery := "clusterctl k3s up lab --servers pi5 --snapshot " + c.newestSnapshot()
	assert.Contains(c.t, c.follow("! "+recovery+" 2>&1"), "may be newer than the snapshot: pi5.")
	assert.Contains(c.t, c.follow(recovery+" --erase-hosts"), clusterIsReady)
	c.requireRecovered(c.want, token)
	c.assertFiles("pi5")
}
