//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/test/environment"
)

// database is a StatefulSet with a volume of K3s' default StorageClass. It runs on a server, and takes the image as its argument.
const database = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      terminationGracePeriodSeconds: 1
      nodeSelector: {node-role.kubernetes.io/control-plane: "true"}
      containers:
      - name: main
        image: %s
        command: [sh, -c, 'cat /proc/sys/kernel/random/uuid >>/data/starts; exec sleep inf']
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
`

// testLocalVolumes follows a StatefulSet through everything that deletes its server, with default settings.
func (s *dockerSuite) testLocalVolumes(t *testing.T) {
	requireInputs(t, environment.LocalPathVariable)
	c, want := s.prepare(t, "volumes"), clusterSpec{Servers: 3, Version: s.current}
	c.applyTemplate("docker", want)
	c.awaitSpec(want)
	kept := c.keepsakes().secrets

	c.scenario(t, "a rolling restart waits for consent", func() {
		previous := c.serverNames()
		holder, data := c.runDatabase()
		output := c.runAsUser("clusterctl rollout restart my-cluster 2>&1")
		assert.Regexp(c.t, "(?s)Machine "+holder+" will wait.*default/data-db-0.*InPlaceUpdates", output)

		c.awaitMessage(controlplanev1.WaitingForConsentCondition, "Machine "+holder+" would lose the local volumes of the claims default/data-db-0")
		c.reconnect()
		remaining := slices.DeleteFunc(c.serverNames(), func(name string) bool { return !slices.Contains(previous, name) })
		assert.Equal(c.t, []string{holder}, remaining, "the servers without volumes are replaced first")
		assert.Contains(c.t, c.runAsUser("clusterctl rollout status my-cluster --watch=false"), "kubectl annotate machine "+holder)
		assert.Equal(c.t, data, c.databaseData(holder), "the Pod has not restarted")

		c.consent(holder)
		c.rollout("status --timeout 20m", c.name)
		c.awaitSpec(want)
		c.requireConsistent(kept)
	})
	c.scenario(t, "a remediation keeps the disk", func() {
		holder, data := c.runDatabase()
		c.setNodeTimeout(30)
		c.runOn(holder, "systemctl stop k3s")
		c.awaitSuccessor(holder, want)
		c.setNodeTimeout(300)
		assert.Equal(c.t, data, c.databaseData(holder))

		// K3s rejoins only after it has written this file. If it learns of its removal while it starts, it can hang without doing so.
		c.runOn(holder, `until test -e /var/lib/rancher/k3s/server/db/etcd/tombstone; do
  systemctl kill --kill-who=main -s KILL k3s || true; systemctl start --no-block k3s; sleep 15
done`)
		c.runOn(holder, "until journalctl --unit=k3s | grep -q 'Control process exited'; do sleep 1; done")
		require.NoError(c.t, c.checkMembers(c.t.Context()), "the server has not rejoined")

		c.consent(holder)
		c.awaitSpec(want)
		c.requireConsistent(kept)
	})
	c.scenario(t, "a deleted server keeps its disk", func() {
		c.requireDeletedServerKeepsDisk(want, func(holder string) {
			// Servers of cluster-api-k3s have neither unit.
			c.runOn(holder, "cd /etc/systemd/system; rm k3s.service.d/10-no-rejoin.conf capk3s-removed.*; systemctl daemon-reload")
		})
		c.requireConsistent(kept)
	})
	c.scenario(t, "the deletion of the Cluster does not wait", func() {
		c.runDatabase()
		c.remove()
	})
}

// requireDeletedServerKeepsDisk deletes the server of a new volume. Its K3s must stop for good, and its data must stay until the consent.
func (c *dockerCluster) requireDeletedServerKeepsDisk(want clusterSpec, prepare func(holder string)) {
	c.t.Helper()
	holder, data := c.runDatabase()
	prepare(holder)
	c.runAsUser("kubectl delete machine --wait=false " + holder)
	c.awaitSuccessor(holder, want)
	c.runOn(holder, "while systemctl is-enabled --quiet k3s || systemctl is-active --quiet k3s; do sleep 1; done")
	assert.Equal(c.t, data, c.databaseData(holder))

	c.consent(holder)
	c.awaitSpec(want)
}

// runDatabase creates [database] with a new volume. It returns the volume's Machine and data, once the operator has recorded the claim.
func (c *dockerCluster) runDatabase() (machine, data string) {
	c.t.Helper()
	c.reconnect()
	c.inWorkload("delete statefulset/db pvc/data-db-0 --ignore-not-found")
	c.inWorkload("apply -f - <<'END'\n" + fmt.Sprintf(database, c.sleepingPod("", "").Spec.Containers[0].Image) + "END")
	c.inWorkload("rollout status statefulset/db --timeout=5m")
	machine = strings.TrimSpace(c.inWorkload("get pod db-0 --output=jsonpath={.spec.nodeName}"))
	c.eventually("the record of the claim", func(context.Context) error {
		if claims := localvolume.Recorded(getNamed(c.cluster, machine, &clusterv1.Machine{})); claims != "default/data-db-0" {
			return fmt.Errorf("the record is %q", claims)
		}
		return nil
	})
	return machine, c.databaseData(machine)
}

func (c *dockerCluster) databaseData(machine string) string {
	c.t.Helper()
	return c.runOn(machine, "until cat /var/lib/rancher/k3s/storage/*_default_data-db-0/starts 2>/dev/null; do sleep 1; done")
}

// awaitSuccessor waits until the control plane has all its servers again, while it keeps the disk of a retired server.
func (c *dockerCluster) awaitSuccessor(retired string, want clusterSpec) {
	c.t.Helper()
	c.eventually("the retirement of Machine "+retired, func(context.Context) error {
		if machine := getNamed(c.cluster, retired, &clusterv1.Machine{}); !localvolume.IsRetired(machine) {
			return fmt.Errorf("it has the annotations %v", machine.Annotations)
		}
		return nil
	})
	c.rollout("status --timeout 20m", c.name)
	c.reconnect()
	assert.Len(c.t, c.servers(), want.Servers)
	assert.Contains(c.t, c.runAsUser("clusterctl rollout status my-cluster"), "kubectl annotate machine "+retired)
	if !c.external {
		c.eventually("an etcd member for each server", c.checkMembers)
	}
}

// consent runs the manual's command for a Machine, and waits for its deletion.
func (c *dockerCluster) consent(machine string) {
	c.t.Helper()
	c.runAsUser(readSection(c.t, "upgrades.md", "Protect local volumes").sh[0], "my-cluster-md-0-abcde", machine)
	c.awaitMachineGone(machine)
}

// testLocalVolumesOnDatastore deletes a server that has a volume, and no etcd member whose removal would end its K3s.
func (s *dockerSuite) testLocalVolumesOnDatastore(t *testing.T) {
	requireInputs(t, environment.LocalPathVariable)
	store, err := s.engine.StartExternalEtcd(t.Context())
	require.NoError(t, err)
	c := s.createOnDatastore(t, "volumes-datastore", store)
	c.requireDeletedServerKeepsDisk(clusterSpec{Servers: 2, Workers: 1, Version: s.current}, func(string) {})
}
