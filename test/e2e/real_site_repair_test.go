//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
)

const hostOperations = "existing-host-operations.md"

// testSiteRepair follows three servers and a worker with volumes through everything that erases a host.
func (s *dockerSuite) testSiteRepair(t *testing.T) {
	c, want := s.prepareSiteWithVolumes(t, "site-repair", 4), clusterSpec{Servers: 3, Workers: 1, Version: s.current}
	c.addHosts("servers", 1, 2, 3)
	c.addHosts("workers", 4)
	c.createWith("ssh.md", kustomizePatch("KThreesControlPlane", ""), "count 3", "count 3 --worker-machine-count 1")
	settle := func() {
		c.awaitSpec(want)
		c.awaitMovable()
		c.awaitAvailable()
	}
	c.awaitAvailable()
	settle()
	c.runWriters("pi1", "pi2", "pi3", "pi4")
	machineOf := func(host string) string { return getNamed(c.cluster, host, &infrav1.KThreesSSHHost{}).Status.Machine }
	replaces := func(host string, cause func()) {
		previous := machineOf(host)
		cause()
		c.awaitMachineGone(previous)
		c.reconnect()
		settle()
		assert.NotContains(c.t, []string{"", previous}, machineOf(host))
	}

	c.scenario(t, "a server waits for the fallback and for consent", func() {
		machines, writers := c.machineUIDs(), c.writers()
		c.patch(c.controlPlane(), `{"spec":{"kthreesConfigSpec":{"postK3sCommands":["true"]}}}`)
		c.awaitUpdate(controlplanev1.ReplacementRequiredReason, "local-path volumes", "kubectl patch kthreescontrolplane "+c.controlPlaneName)
		c.runAsUser(readSection(c.t, "ssh.md", "Replace servers").sh[0])
		c.awaitMessage(controlplanev1.RollingOutCondition, "would lose the local volumes of the claims default/pi")
		c.patch(c.controlPlane(), `{"spec":{"kthreesConfigSpec":{"postK3sCommands":null}}}`)
		settle()
		assert.Equal(c.t, machines, c.machineUIDs())
		assert.Equal(c.t, writers, c.writers())
	})
	c.scenario(t, "a worker waits for consent", func() {
		worker, writers := machineOf("pi4"), c.writers()
		replaces("pi4", func() {
			c.runAsUser(`clusterctl rollout restart machinedeployment/my-cluster-md-0
kubectl wait --for=condition=WaitingForConsent machine ` + worker + ` --timeout=5m`)
			assert.Contains(c.t, c.runAsUser("clusterctl rollout status machinedeployment/my-cluster-md-0 --watch=false"), "claims default/pi4")
			assert.Equal(c.t, writers, c.writers())
			c.runAsUser(readSection(c.t, "upgrades.md", "Protect local volumes").sh[0], "my-cluster-md-0-abcde", worker)
		})
		events := c.runAsUser("kubectl get events --field-selector=involvedObject.name=pi4 --output=custom-columns=:.reason,:.message")
		for _, reason := range []string{"Claimed", "BootstrapStarted", "Bootstrapped", "CleanupStarted", "Cleaned"} {
			assert.Regexp(c.t, "(?m)^"+reason+" .*"+worker, events)
		}
		c.inWorkload("delete pvc pi4")
		c.runWriters("pi4")
	})
	c.scenario(t, "a stopped worker still waits for consent", func() {
		worker, data := machineOf("pi4"), c.volumeData("pi4")
		node := getNamed(c.cluster, worker, &clusterv1.Machine{}).Status.NodeRef.Name
		replaces("pi4", func() {
			c.runAsUser("kubectl delete machine --wait=false " + worker)
			c.awaitNewHold(worker)
			c.runOn("host-4", "systemctl stop k3s-agent")
			c.inWorkload("wait --for=condition=Ready=Unknown node " + node + " --timeout=5m")
			held := c.awaitNewHold(worker)
			assert.Contains(c.t, held.Annotations, controlplanev1.LocalVolumesHookAnnotation)
			assert.Equal(c.t, data, c.volumeData("pi4"))
			_, command, found := strings.Cut(conditions.GetMessage(held, controlplanev1.MachineWaitingForConsentCondition), "accept the loss with: ")
			require.True(c.t, found)
			c.runAsUser(command)
		})
		c.inWorkload("delete pod,pvc pi4 --ignore-not-found")
		c.runWriters("pi4")
	})
	c.scenario(t, "reboot", func() {
		machines, data, steps := c.machineUIDs(), c.volumeData("pi1"), readSection(c.t, hostOperations, "Reboot a host").sh
		c.inWorkload("delete pod pi1") // A drain does not evict a Pod without a controller.
		c.runAsUser("clusterctl get kubeconfig my-cluster >my-cluster.kubeconfig\n" + steps[0] + "echo MACHINE=$MACHINE NODE=$NODE >variables")
		c.reboot("host-1")
		c.runAsUser(". ./variables\n" + steps[1])
		c.reconnect()
		settle()
		assert.Equal(c.t, machines, c.machineUIDs())
		assert.Equal(c.t, data, c.volumeData("pi1"))
	})
	c.scenario(t, "a reinstalled host", func() {
		replaces("pi2", func() {
			c.runOn("host-2", "sh /var/lib/cluster-api-k3s/cleanup.sh --force; rm /etc/ssh/ssh_host_*; ssh-keygen -A; systemctl restart ssh")
			c.trustHost("192.0.2.12")
			c.addHosts("servers", 1, 2, 3)
			c.runAsUser(readSection(c.t, hostOperations, "Replace a reinstalled host").sh[0], "pi1", "pi2")
		})
	})
	c.scenario(t, "a changed address", func() {
		replaces("pi3", func() {
			c.runAsUser(readSection(c.t, hostOperations, "Change the address of a host").sh[0], "pi1", "pi3")
			c.runOn("host-3", "ip address del 192.0.2.13/24 dev eth0; ip address add 192.0.2.19/24 dev eth0; ip route replace default via 192.0.2.2")
			c.trustHost("192.0.2.19")
			c.runAsUser(readSection(c.t, "ssh.md", "Add the hosts").sh[0], "192.0.2.13", "192.0.2.19 --known-hosts=known_hosts")
		})
		wantAddress := clusterv1.MachineAddress{Type: clusterv1.MachineInternalIP, Address: "192.0.2.19"}
		assert.Contains(c.t, getNamed(c.cluster, machineOf("pi3"), &clusterv1.Machine{}).Status.Addresses, wantAddress)
	})
	c.scenario(t, "a MachineHealthCheck erases a server and a worker with volumes after consent", func() {
		check := strings.NewReplacer("300", "30", `cluster.x-k8s.io/control-plane: ""`, "cluster.x-k8s.io/cluster-name: my-cluster").
			Replace(readBlocks(c.t, "remediation.md", "Health checks").yaml[0])
		c.runAsUser(saveAs("check.yaml", check) + "kubectl apply -f check.yaml")
		server, worker, data := machineOf("pi1"), machineOf("pi4"), c.volumeData("pi1")
		replaces("pi1", func() {
			c.runOn("host-1", "systemctl stop k3s")
			c.runOn("host-4", "systemctl stop k3s-agent")
			c.awaitMessage(controlplanev1.WaitingForConsentCondition, "No host is free")
			assert.Equal(c.t, data, c.volumeData("pi1"))
			c.awaitNewHold(worker)
			c.consent(worker)
			c.consent(server)
		})
	})
	c.scenario(t, "the deletion of the Cluster does not wait", func() {
		c.inWorkload("delete pod,pvc pi4 --ignore-not-found")
		c.runWriters("pi4")
		c.remove()
		c.requirePristine("host-1", "host-4")
	})
}

// awaitNewHold returns a deleted worker's Machine once the operator has checked its volumes again, and still holds it. It removes the
// condition first, because an unchanged hold causes no write.
func (c *siteCluster) awaitNewHold(worker string) *clusterv1.Machine {
	c.t.Helper()
	const waiting = controlplanev1.MachineWaitingForConsentCondition
	c.eventually("the removal of the condition "+waiting, func(ctx context.Context) error {
		machine := getNamed(c.cluster, worker, &clusterv1.Machine{})
		conditions.Delete(machine, waiting)
		return c.at.Client.Status().Update(ctx, machine)
	})
	var machine *clusterv1.Machine
	c.eventually("the hold on the volumes of "+worker, func(context.Context) error {
		machine = getNamed(c.cluster, worker, &clusterv1.Machine{})
		if reason := conditions.GetReason(machine, waiting); reason != controlplanev1.LocalVolumesReason {
			return fmt.Errorf("the reason is %q", reason)
		}
		return nil
	})
	return machine
}

// trustHost replaces the key of an address in the user's known_hosts.
func (c *siteCluster) trustHost(address string) {
	c.t.Helper()
	key := c.runOn("gateway", "ssh-keyscan -t ed25519 "+address+" 2>/dev/null")
	c.runAsUser("ssh-keygen -f known_hosts -R " + address + "\n" + saveAs("key", key+"\n") + "cat key >>known_hosts")
}
