//go:build e2e && docker

package e2e

import (
	"encoding/base64"
	"io"
	"slices"
	"strings"
	"testing"

	"filippo.io/age"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const upNamespace = "capk3s-cluster"

// requireOwnNamespace checks that the keys are not in the kubeconfig's namespace, and that the plugins find them without a flag.
func (c *upCluster) requireOwnNamespace() {
	require.Equal(c.t, upNamespace, c.namespace)
	assert.Empty(c.t, c.run("kubectl --kubeconfig lab.kubeconfig get secrets,clusters,machines,kthreessshhosts --output=name"))
	const flags = " --kubeconfig lab.kubeconfig"
	assert.Contains(c.t, c.run("clusterctl k3s status lab"+flags), upNamespace+"/lab")
	assert.Contains(c.t, c.run("clusterctl rollout status machinedeployment/lab-md-0 --timeout 5m"+flags), rolledOut)
}

// testUpNamespace moves a cluster out of "default" with the manual's steps, and recovers it from a snapshot that precedes the move.
func (s *dockerSuite) testUpNamespace(t *testing.T) {
	c := &runbookCluster{upCluster: s.prepareUp(t, 2), want: clusterSpec{Servers: 1, Workers: 1, Version: s.current}}
	c.version = s.current
	const up = "clusterctl k3s up lab --servers pi1 --workers pi2"
	var snapshot string
	c.stage(t, "a manifest with the namespace default", func() {
		c.writeManifest(up+" --namespace default", "", "")
		assert.Contains(c.t, c.run(up+" -f lab.yaml"), "the manifest stores the cluster's keys in the namespace default")
		c.attach()
		require.Equal(c.t, metav1.NamespaceDefault, c.namespace)
		c.awaitSpec(c.want)
		c.mark("kept")
		assert.Contains(c.t, c.run("clusterctl k3s up lab"), "up-namespace.md#move")
		snapshot = c.newestSnapshot()
	})
	c.attempt(t, "an add-on leaves the worker", c.moveAddOn)
	c.stage(t, "the move", func() {
		const nodes = "kubectl get nodes --output=jsonpath={..uid}"
		doc := steps(c.t, "up-namespace.md", "Move a cluster out of default")
		token, runs, before := c.tokens(), c.k3sRunsOn("host-1"), c.run(nodes)
		c.follow(doc[0])
		c.decryptNewestBackup("plain.json")
		output := c.follow(strings.Join(doc[1:], ""), `age --decrypt "$BACKUP"`, "cat plain.json", " backup lab", " backup lab --passphrase-file=passphrase")
		assert.Contains(c.t, output, clusterIsReady)
		c.attach()
		c.awaitSpec(c.want)
		c.requireOwnNamespace()
		assert.Equal(c.t, token, c.tokens())
		assert.Equal(c.t, runs, c.k3sRunsOn("host-1"))
		assert.Equal(c.t, before, c.run(nodes))
		assert.Contains(c.t, c.runAsUser("! kubectl delete cluster lab --dry-run=server"), "manages itself")
	})
	c.stage(t, "recovery from a snapshot before the move", func() {
		token, worker := c.tokenSecret().Data["value"], c.onlyWorker().Spec.ProviderID
		c.runOn("host-1", "systemctl stop k3s")
		c.run("clusterctl k3s up lab --erase-hosts --snapshot " + snapshot + " --backup $(ls lab-*[0-9].age | tail -n 1)")
		c.requireRecovered(c.want, token)
		c.requireOwnNamespace()
		assert.Equal(c.t, worker, c.onlyWorker().Spec.ProviderID)
		assert.Contains(c.t, c.run("kubectl get extensionconfigs --output=jsonpath={..values}"), upNamespace)
	})
	c.stage(t, "down", func() { c.requireRemoved("host-1", "host-2") })
}

// moveAddOn uses a Deployment with Traefik's service account and CoreDNS' image, because the hosts cannot pull Traefik. It first runs on
// the worker, as in a cluster of v0.10.0.
func (c *runbookCluster) moveAddOn() {
	const node = "kubectl get pods --namespace kube-system --selector app=traefik --output=jsonpath={..nodeName}"
	c.follow(`kubectl delete mutatingadmissionpolicybinding k3s-self-management-add-ons || true
until ! kubectl run probe --image=probe --labels=helmcharts.helm.cattle.io/chart=x --dry-run=server --output=yaml | grep -q node-role; do sleep 1; done
kubectl cordon --selector ` + serverLabel + `
kubectl create serviceaccount traefik --namespace kube-system
IMAGE=$(kubectl get deployment coredns --namespace kube-system --output=jsonpath={..image})
kubectl create deployment traefik --namespace kube-system --image "$IMAGE" --dry-run=client --output=yaml |
  kubectl set serviceaccount --local --filename=- --output=yaml traefik | kubectl create --filename=-
until ` + node + ` | grep pi2; do sleep 1; done
kubectl uncordon --selector ` + serverLabel)
	assert.Contains(c.t, c.follow("clusterctl k3s up lab"), "the placement of K3s' add-ons is outdated")
	c.follow("clusterctl k3s up lab --servers pi1\nuntil " + node + " | grep pi1; do sleep 1; done\nkubectl delete deployment traefik --namespace kube-system")
}

// decryptNewestBackup stands in for the program age, which reads a passphrase only from a terminal.
func (c *runbookCluster) decryptNewestBackup(file string) {
	c.t.Helper()
	identity, err := age.NewScryptIdentity(strings.TrimSpace(c.run("cat passphrase")))
	require.NoError(c.t, err)
	encrypted := c.run("base64 $(ls lab-*[0-9].age | tail -n 1)")
	plain, err := age.Decrypt(base64.NewDecoder(base64.StdEncoding, strings.NewReader(encrypted)), identity)
	require.NoError(c.t, err)
	content, err := io.ReadAll(plain)
	require.NoError(c.t, err)
	// The content is too long for one argument.
	c.run(": >" + file + ".base64")
	for part := range slices.Chunk([]byte(base64.StdEncoding.EncodeToString(content)), 64<<10) {
		c.run("printf %s " + string(part) + " >>" + file + ".base64")
	}
	c.run("base64 -d " + file + ".base64 >" + file)
}
