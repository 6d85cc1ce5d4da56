//go:build e2e && docker

package e2e

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/test/releases"
)

// deadWebhook rejects what a restored server, its kubelet and the recovery need first. It has no Pod.
const deadWebhook = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: policy}
webhooks:
- name: policy.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {namespace: policy, name: policy}}
  rules:
  - {operations: [CREATE, DELETE], apiGroups: [""], apiVersions: [v1], resources: [nodes, pods, secrets]}
  - {operations: [CREATE], apiGroups: [coordination.k8s.io], apiVersions: [v1], resources: [leases]}
`

// testScheduledBackup runs the manual's script without an SSH agent, and with more old files than it keeps.
func (c *upCluster) testScheduledBackup() {
	scale := func(replicas string) {
		c.run(`for namespace in $(kubectl get namespaces --output=name | grep -o 'capi-.*'); ` +
			`do kubectl scale deployments --all --namespace $namespace --replicas=` + replicas + "; done")
	}
	scale("0")
	c.run("kubectl wait pods --all-namespaces --selector=cluster.x-k8s.io/provider --for=delete --timeout=5m")
	script := readSection(c.t, "self-management.md", "Back up the cluster").sh[1]
	output := c.user.Run(c.t.(*testing.T), `mkdir lab; cp lab-*.age lab.kubeconfig passphrase lab
for day in $(seq 10 29); do touch lab/lab-202001$day-000000.age lab/lab-202001$day-000000.snapshot.age lab/lab-test-202001$day-000000.snapshot.age; done
unset SSH_AUTH_SOCK
`+script)
	assert.Contains(c.t, output, "has no ready Pod")
	assert.Contains(c.t, output, "enough to recover it")
	assert.Equal(c.t, "14\n29\n20\n", c.run("ls lab/lab-2*.snapshot.age | wc -l; ls lab/lab-2*.age | wc -l; ls lab/lab-test-* | wc -l"))
	assert.Equal(c.t, "1", c.runOn("host-1", "ls /var/lib/rancher/k3s/server/db/snapshots | grep -c capk3s-up"))
	scale("1")
	c.run("kubectl wait deployments --all-namespaces --selector=cluster.x-k8s.io/provider --for=condition=Available --timeout=5m")
}

// testCanceledRecovery damages the copy of the snapshot on the only server, after its data was set aside.
func (c *upCluster) testCanceledRecovery(want clusterSpec) {
	const (
		volume = "/var/lib/rancher/k3s/storage/pvc-1/file"
		files  = "cd /var/lib/rancher/k3s; sha256sum " + volume + " server/token server/tls/*-ca.* server/db/snapshots/* /usr/local/bin/k3s " +
			"/etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.d/* /etc/rancher/node/password " +
			"/etc/systemd/system/k3s.service* /var/lib/cluster-api-k3s/machine 2>/dev/null || true"
	)
	snapshot := strings.TrimSpace(c.run("ls lab-*.snapshot.age | tail -n 1"))
	c.mark("newer")
	c.runOn("host-1", "mkdir -p $(dirname "+volume+"); echo the only copy >"+volume+"; systemctl stop k3s")
	before, backups := c.runOn("host-1", files), c.run("ls lab-*.age")

	recovery := "clusterctl k3s up lab --erase-hosts --snapshot " + snapshot
	c.interrupt(recovery, "Setting the previous")
	c.runOn("host-1", "truncate --size=-1 /var/lib/cluster-api-k3s-up/snapshot-*")
	c.interrupt(recovery, "The restore failed")
	assert.NotContains(c.t, c.run("cat up.log"), "k3s down")
	c.runOn("host-1", "test -e "+volume+" && test -d /var/lib/rancher/k3s/.capk3s-previous/server")
	// The cancellation meets a running restore.
	c.runOn("host-1", `until pkill -STOP -f '^k3s server'; do sleep 0.1; done`)

	c.run(readSection(c.t, "self-management.md", "Cancel a recovery").sh[0])
	require.Empty(c.t, c.runOn("host-1", `pgrep -af '^(k3s server|tee /run/k3s-restore)' || true`), "the processes of the restore")
	assert.Equal(c.t, before, c.runOn("host-1", files))
	assert.Equal(c.t, backups, c.run("ls lab-*.age"))
	c.run("timeout 600 sh -c 'until kubectl get --raw /readyz; do sleep 1; done'")
	c.reconnect()
	c.awaitSpec(want)
	assert.Equal(c.t, []string{"newer"}, c.marks())
	c.run("kubectl delete configmap newer; kubectl wait pods --all-namespaces --selector=cluster.x-k8s.io/provider --for=condition=Ready --timeout=5m")
	assert.Contains(c.t, c.run(readSection(c.t, "self-management.md", "Cancel a recovery").sh[1]), "enough to recover it")
}

// testUpAfterPreviousRelease continues a cluster, a backup and an unfinished recovery of v0.9.0, whose cluster has no secrets encryption.
// It then enables that, and recovers across the change in both directions.
func (s *dockerSuite) testUpAfterPreviousRelease(t *testing.T) {
	c, want := s.prepareUp(t, 1), clusterSpec{Servers: 1, Version: s.previous}
	const up, warning = "clusterctl k3s up lab --servers pi1", "as secret as its keys"
	const released = `PATH="$PWD/released/out/bin:$PATH"` + "\n"
	newest := func(pattern string) string { return strings.TrimSpace(c.run("ls " + pattern + " | tail -n 1")) }
	images := func() string { return c.run("kubectl get deployments --all-namespaces --output=jsonpath={..image}") }
	var token []byte
	var unencrypted string

	c.scenario(t, "the cluster of the release", func() {
		release, _ := releases.Get("v0.9.0")
		c.run("git clone --quiet " + hostscript.Words(checkout.Root()) + " released; git -C released checkout --quiet " + release.Commit + "; make -C released up")
		c.writeManifest(released+up, "", "")
		c.run(released + up + " -f lab.yaml")
		c.attach()
		c.awaitSpec(want)
		token = c.tokenSecret().Data["value"]
		assert.Contains(c.t, c.run("clusterctl k3s status lab"), warning)
		require.NotEmpty(c.t, c.keysIn(c.snapshotOf("host-1")))

		c.mark("kept")
		c.run("mkdir new; cp lab-*.age lab.kubeconfig passphrase new")
		assert.Contains(c.t, c.run("cd new; clusterctl k3s up lab"), warning)
		assert.Contains(c.t, images(), "capk3s:v0.9.0")
		unencrypted = newest("new/lab-*.snapshot.age")
	})
	c.scenario(t, "its unfinished recovery", func() {
		c.runOn("host-1", "k3s etcd-snapshot save --name=manual; systemctl stop k3s")
		c.run("docker exec host-1 sh -c 'cat /var/lib/rancher/k3s/server/db/snapshots/manual-*' >snapshot")
		const recovery = up + " --snapshot snapshot --erase-hosts"
		c.interrupt("env "+strings.TrimSpace(released)+" "+recovery, "Installing K3s")
		assert.NotContains(c.t, c.run(recovery), "Wrote the cluster's keys")
		c.requireRecovered(want, token)
		assert.NotContains(c.t, images(), "capk3s:v0.9.0")
	})
	recoverFrom := func(snapshot, backup string) string {
		c.runOn("host-1", "systemctl stop k3s")
		output := c.run("clusterctl k3s up lab --erase-hosts --snapshot " + snapshot + " --backup " + backup)
		c.requireRecovered(want, token)
		return output
	}
	c.scenario(t, "an encrypted snapshot with a backup from before the encryption", func() {
		before, machines := newest("lab-*[0-9].age"), c.machineUIDs()
		c.encryptSecrets("host-1")
		c.awaitSpec(want)
		assert.Equal(c.t, machines, c.machineUIDs())
		assert.Empty(c.t, c.keysIn(c.snapshotOf("host-1")))
		assert.NotContains(c.t, c.run("clusterctl k3s up lab"), warning)
		assert.Contains(c.t, recoverFrom(newest("lab-*.snapshot.age"), before), "secretsEncryption: true")
		assert.Empty(c.t, c.keysIn(c.snapshotOf("host-1")))
	})
	c.scenario(t, "an unencrypted snapshot with a later backup", func() {
		output := recoverFrom(unencrypted, newest("lab-*[0-9].age"))
		assert.Contains(c.t, output, "secretsEncryption: false")
		assert.Contains(c.t, output, warning)
	})
	c.scenario(t, "down", func() { c.requireRemoved("host-1") })
	requireNoRequestForbidden(t, s.engine)
}
