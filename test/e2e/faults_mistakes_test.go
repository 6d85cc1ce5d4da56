//go:build e2e && docker

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/faults"
)

// maxWriteOutage is how long a new server that cannot start may interrupt the writes.
const maxWriteOutage = time.Minute

// badFlag is a flag with which K3s joins etcd and then exits. No validation can detect it.
type badFlag struct {
	section, field, flag string

	// logs is a regular expression for the cause in K3s' log.
	logs string
}

var (
	badAPIServerFlag = badFlag{"serverConfig", "kubeAPIServerArg", "audit-policy-file=/etc/missing.yaml", "exited.*missing.yaml: no such file"}

	// The kubelet starts after K3s has notified systemd, so the bootstrap may succeed.
	badKubeletFlag = badFlag{"agentConfig", "kubeletArgs", "image-credential-provider-config=/etc/missing.yaml", "Failed to register CRI auth plugins"}
)

// makeMistake makes a mistake, and returns the function that corrects it. Only some mistakes affect the given server.
func (c *faultCluster) makeMistake(mistake faults.Mistake, server string) (correct func()) {
	c.t.Helper()
	c.t.Logf("%s making the mistake %s (server %s)", time.Now().Format(time.TimeOnly), mistake, server)
	switch mistake {
	case faults.BadSetting:
		return c.addFlag(badAPIServerFlag)
	case faults.ManualTokenRotation:
		container := c.containerOfNode(server)
		c.runOn(container, `k3s token rotate --token "$(sed 's/.*::server://' /var/lib/rancher/k3s/server/token)" --new-token "$(cat /proc/sys/kernel/random/uuid)"`)
		return func() { c.followPage("join-token.md", "Undo a manual rotation", container) }
	case faults.DeletedNode:
		c.inWorkload("delete node --wait=false " + server)
		// The status has the remedy.
		return func() {}
	case faults.DeletedSecret:
		if !c.existingHosts {
			// The operator restores it.
			c.runAsUser("kubectl delete secret my-cluster-token")
			return func() {}
		}
		c.runAsUser("kubectl delete secrets --wait=false --field-selector=type=" + infrav1.SecretType)
		return func() {
			c.runAsUser(`for secret in $(kubectl get secrets --output=name --field-selector=type=` + infrav1.SecretType + `); do
kubectl patch $secret --type=merge --patch='{"metadata":{"finalizers":null}}'; done`)
			c.addHosts()
		}
	case faults.DeletedHosts:
		if !c.existingHosts {
			return c.deleteTemplate()
		}
		c.runAsUser("kubectl delete kthreessshhosts --all --wait=false")
		return func() {
			for _, n := range []int{1, 2, 3, faultHosts} {
				c.runAsUser("if kubectl get kthreessshhost pi1; then\n"+readSection(c.t, "ssh.md", "Keep a deleted host").sh[0]+"\nfi", "pi1", fmt.Sprint("pi", n))
			}
			c.addHosts()
		}
	}
	c.t.Fatalf("unknown mistake %s", mistake)
	return nil
}

// addFlag appends a flag to the control plane's spec, and returns the function that reverts that.
func (c *faultCluster) addFlag(bad badFlag) (revert func()) {
	spec := c.controlPlane().Spec.KThreesConfigSpec
	before := map[string][]string{"kubeAPIServerArg": spec.ServerConfig.KubeAPIServerArg, "kubeletArgs": spec.AgentConfig.KubeletArgs}[bad.field]
	set := func(flags ...string) {
		list, err := json.Marshal(flags)
		require.NoError(c.t, err)
		c.patchSpec(fmt.Sprintf("{kthreesConfigSpec: {%s: {%s: %s}}}", bad.section, bad.field, list))
	}
	set(append(before, bad.flag)...)
	return func() { set(before...) }
}

// deleteTemplate deletes the docker provider's counterpart of the hosts, and returns the function that creates it again.
func (c *faultCluster) deleteTemplate() (restore func()) {
	c.runAsUser("kubectl delete devmachinetemplate " + c.controlPlane().Spec.MachineTemplate.Spec.InfrastructureRef.Name)
	return func() {
		c.runAsUser("kubectl kustomize . | kubectl create -f - 2>&1 | grep 'devmachinetemplate.* created'")
	}
}

// testBadSetting rolls out a flag with which new servers cannot start, and then reverts it. replicas is set together with the flag.
func (c *faultCluster) testBadSetting(bad badFlag, replicas, maxSurge int) {
	c.setMaxSurge(maxSurge)
	defer c.setMaxSurge(1)
	working := c.serverNames()
	c.patch(get(c.cluster, &clusterv1.Cluster{}), `{"spec":{"paused":true}}`)
	revert := c.addFlag(bad)
	c.setReplicas(replicas)
	c.patch(get(c.cluster, &clusterv1.Cluster{}), `{"spec":{"paused":false}}`)
	c.awaitMessage(controlplanev1.EtcdClusterHealthyCondition, "which runs only etcd to keep the quorum. For the cause, run journalctl -u k3s")
	c.awaitMessage(controlplanev1.RollingOutCondition, "K3s keeps exiting on Machine ")
	var failed *clusterv1.Machine
	for _, server := range c.servers() {
		if !conditions.IsTrue(&server, controlplanev1.MachineEtcdMemberHealthyCondition) {
			failed = &server
		}
	}
	require.NotNil(c.t, failed)
	assert.Regexp(c.t, bad.logs, c.runOn(c.containerOf(failed), "journalctl -u k3s | grep -v '\"level\"'"))
	c.eventually("an available control plane", func(context.Context) error {
		if !conditions.IsTrue(c.controlPlane(), controlplanev1.AvailableCondition) {
			return errors.New(summary(c.controlPlane()))
		}
		return nil
	})

	// With maxSurge 0, the rollout has already deleted one server.
	kept := len(working) - 1 + maxSurge
	revert()
	c.awaitMachineGone(failed.Name)
	c.converge(c.checkSettled)
	assert.Len(c.t, intersection(working, c.serverNames()), kept)
	c.maxOutage = maxWriteOutage
}

// testManualTokenRotation requests a rollout after "k3s token rotate", without the restarts that must follow it.
func (c *faultCluster) testManualTokenRotation() {
	c.setMaxSurge(0)
	defer c.setMaxSurge(1)
	working := c.serverNames()
	undo := c.makeMistake(faults.ManualTokenRotation, c.serverNodes()[0])
	c.requestRollout()
	const cause = "The datastore is encrypted with a different token"
	c.awaitMessage(controlplanev1.RollingOutCondition, cause)
	c.awaitMessage(controlplanev1.TokenAvailableCondition, cause)
	assert.Contains(c.t, c.runAsUser("! clusterctl k3s token verify my-cluster"), "TokenDrifted: "+cause)
	require.Equal(c.t, working, c.serverNames())

	undo()
	c.requireOneReplacement(working)
	// The servers that were not replaced must be able to restart.
	for _, node := range c.serverNodes() {
		c.etcd.excuseStops()
		c.runOn(c.containerOfNode(node), "systemctl restart k3s")
		c.converge(c.checkSettled)
	}
}

// testUnusableHosts requests a rollout without a spare machine after a mistake that leaves no usable host.
func (c *faultCluster) testUnusableHosts(mistake faults.Mistake, reason, cause string) {
	c.setMaxSurge(0)
	defer c.setMaxSurge(1)
	working := c.serverNames()
	correct := c.makeMistake(mistake, "")
	c.site.awaitHost(int(c.containerOf(&c.servers()[0])[len("host-")]-'0'), reason)
	c.requestRollout()
	c.awaitMessage(controlplanev1.RollingOutCondition, cause)
	require.Equal(c.t, working, c.serverNames())

	correct()
	c.requireOneReplacement(working)
}

// testRevokedLogin is like testUnusableHosts for a mistake on the hosts, which only a login can reveal.
func (c *faultCluster) testRevokedLogin() {
	c.setMaxSurge(0)
	defer c.setMaxSurge(1)
	working := c.serverNames()
	onHosts := func(command string) {
		for n := range faultHosts {
			c.runOn(fmt.Sprint("host-", n+1), command)
		}
	}
	onHosts("mv /home/admin/.ssh /home/admin/revoked")
	c.requestRollout()
	c.awaitMessage(controlplanev1.RollingOutCondition, "has no usable host for the next server")
	require.Equal(c.t, working, c.serverNames())

	onHosts("mv /home/admin/revoked /home/admin/.ssh")
	c.requireOneReplacement(working)
}

// requireOneReplacement waits until a rolling restart has begun to replace a server, and then withdraws the request.
func (c *faultCluster) requireOneReplacement(previous []string) {
	c.eventually("the deletion of a server", func(context.Context) error {
		if len(intersection(previous, c.serverNames())) == len(previous) {
			return errors.New(summary(c.controlPlane()))
		}
		return nil
	})
	c.patchSpec(`{rollout: {after: null}}`)
	c.converge(c.checkSettled)
}

// testDeletedNode deletes the Node of the youngest server, which the operator must not mistake for one that is starting.
func (c *faultCluster) testDeletedNode() {
	youngest := c.servers()[0]
	for _, server := range c.servers() {
		if youngest.CreationTimestamp.Before(&server.CreationTimestamp) {
			youngest = server
		}
	}
	c.makeMistake(faults.DeletedNode, youngest.Status.NodeRef.Name)
	c.awaitMessage(controlplanev1.EtcdClusterHealthyCondition, "kubectl delete machine -n "+c.namespace+" "+youngest.Name)
	assert.True(c.t, conditions.IsFalse(c.controlPlane(), controlplanev1.EtcdClusterHealthyCondition))
}

// deleteMachineAdvice matches the remedy for a server whose Node was deleted.
var deleteMachineAdvice = regexp.MustCompile(`To replace it, run: (kubectl delete machine .*)`)

func (c *faultCluster) requestRollout() {
	c.patchSpec(`{rollout: {after: "` + time.Now().UTC().Format(time.RFC3339) + `"}}`)
}

func (c *faultCluster) addHosts() { c.site.addHosts("servers", 1, 2, 3, faultHosts) }

func (c *faultCluster) setMaxSurge(surge int) {
	c.patchSpec(fmt.Sprintf(`{rollout: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: %d}}}}`, surge))
}

func (c *faultCluster) setReplicas(replicas int) {
	c.want.Servers = replicas
	c.patchSpec(fmt.Sprintf(`{replicas: %d}`, replicas))
}

func intersection(a, b []string) []string {
	return sets.List(sets.New(a...).Intersection(sets.New(b...)))
}
