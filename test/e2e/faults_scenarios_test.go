//go:build e2e && docker

package e2e

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/faults"
)

// testFullDatabase fills etcd at rest, first to its warning and then to its quota.
func (c *faultCluster) testFullDatabase() {
	c.eventually("a warning", func(context.Context) error {
		if conditions.GetReason(c.controlPlane(), controlplanev1.EtcdClusterHealthyCondition) == controlplanev1.EtcdAlmostFullReason {
			return nil
		}
		c.etcd.fill(1 << 20)
		c.triggerCheck()
		return errors.New(summary(c.controlPlane()))
	})
	assert.Regexp(c.t, `etcd leader: +faults-.*\netcd database: +\d+ MiB of \d+ MiB \([89]\d%\)`, c.clusterctl("status", c.name))

	c.inject(faults.Quota, "")
	c.awaitMessage(controlplanev1.EtcdClusterHealthyCondition, "alarm NOSPACE")
	assert.True(c.t, conditions.IsFalse(c.controlPlane(), controlplanev1.AvailableCondition))
	c.clusterctl("status", c.name)
}

// testCorruptionAlarm raises the alarm through etcd's API, and clears it before K3s loses its Leases.
func (c *faultCluster) testCorruptionAlarm() {
	maintenance := etcdserverpb.NewMaintenanceClient(c.etcd.member(c.serverNames()[0]))
	setAlarm := func(action etcdserverpb.AlarmRequest_AlarmAction) {
		_, err := maintenance.Alarm(c.t.Context(), &etcdserverpb.AlarmRequest{Action: action, Alarm: etcdserverpb.AlarmType_CORRUPT})
		require.NoError(c.t, err)
	}
	setAlarm(etcdserverpb.AlarmRequest_ACTIVATE)
	c.triggerCheck()
	c.awaitMessage(controlplanev1.EtcdClusterHealthyCondition, "alarm CORRUPT")
	setAlarm(etcdserverpb.AlarmRequest_DEACTIVATE)
}

// testLostQuorum stops two servers at rest, when no operation makes the operator poll.
func (c *faultCluster) testLostQuorum() {
	stopped := c.serverHosts()[1:]
	start := time.Now()
	for _, server := range stopped {
		c.etcd.excuseStops()
		c.runOn(server.Name(), "systemctl stop k3s")
	}
	c.awaitMessage(controlplanev1.AvailableCondition, "disaster-recovery.md#the-api-is-down")
	assert.False(c.t, conditions.IsTrue(c.controlPlane(), controlplanev1.AvailableCondition))
	assert.LessOrEqual(c.t, time.Since(start), wrongAtRest)
	for _, server := range stopped {
		c.runOn(server.Name(), "systemctl start --no-block k3s")
	}
}

// testCutOffServer partitions the server at which the operator's connection ends, and lets a health check replace it.
func (c *faultCluster) testCutOffServer(withClusterAPI bool) {
	// K3s exits when it loses a Lease, which would close the connections.
	var victim, other host
	c.eventually("a server without a Lease", func(context.Context) error {
		hosts := c.serverHosts()
		holders := c.inWorkload("get leases --namespace=kube-system --output=jsonpath={.items[*].spec.holderIdentity}")
		if i := slices.IndexFunc(hosts, func(h host) bool { return !strings.Contains(holders, h.Name()) }); i >= 0 {
			victim, other = hosts[i], hosts[(i+1)%len(hosts)]
			return nil
		}
		c.etcd.excuseStops()
		c.runOn(hosts[0].Name(), "systemctl restart k3s")
		return errors.New("the holders are " + holders)
	})
	if withClusterAPI {
		other = victim
	}
	c.connectTo(victim, other)
	reconnects := c.countReconnects()
	c.setNodeTimeout(10)
	defer c.setNodeTimeout(300)

	c.inject(faults.Partition, victim.Name())
	c.awaitMessage(controlplanev1.EtcdClusterHealthyCondition, victim.Name()+": The etcd member is not healthy: it responds, but cannot reach a quorum")
	if withClusterAPI {
		c.awaitMessage(controlplanev1.EtcdClusterHealthyCondition, "Stop K3s on Machine "+victim.Name())
		c.etcd.excuseStops()
		c.runOn(victim.Name(), readSection(c.t, "etcd.md", "Stop a server that is cut off").sh[0])
	}
	c.awaitMachineGone(victim.Name())
	assert.LessOrEqual(c.t, c.etcd.history().WronglyHealthy(), wrongAtRest)
	assert.Greater(c.t, c.countReconnects(), reconnects)
}

// connectTo moves the connections of the operator and of Cluster API to the given servers.
func (c *faultCluster) connectTo(forOperator, forClusterAPI host) {
	var operatorConnected atomic.Bool
	defer c.link.Reroute(func(client netip.Addr) string {
		if client == c.at.ControlPlane.Address {
			operatorConnected.Store(true)
			return forOperator.Address().String() + ":6443"
		}
		return forClusterAPI.Address().String() + ":6443"
	})()
	c.eventually("a connection of the operator", func(context.Context) error {
		if !operatorConnected.Load() {
			return errors.New("it has not connected")
		}
		return nil
	})
	// Cluster API has reconnected once it has copied a label to the Node.
	label := fmt.Sprintf("%s/reconnected-%d", clusterv1.ManagedNodeLabelDomain, time.Now().Unix())
	c.patch(&c.servers()[0], `{"metadata":{"labels":{"`+label+`":"true"}}}`)
	c.eventually("a connection of Cluster API", func(context.Context) error {
		if c.inWorkload("get nodes --output=name --selector="+label) == "" {
			return errors.New("no Node has the label")
		}
		return nil
	})
}

// countReconnects returns how often the operator has left a server that was cut off.
func (c *faultCluster) countReconnects() int {
	log, err := os.ReadFile(c.at.ControlPlane.LogPath)
	require.NoError(c.t, err)
	return strings.Count(string(log), "cannot read from its datastore")
}

// testFailingMemberInRollout fills the disk of one server just before a rollout would remove the member of a different one.
func (c *faultCluster) testFailingMemberInRollout() {
	previous := c.servers()
	setHook := func(value string) {
		for i := range previous {
			c.patch(&previous[i], `{"metadata":{"annotations":{"`+clusterv1.PreTerminateDeleteHookAnnotationPrefix+`/test":`+value+`}}}`)
		}
	}
	setHook(`""`)
	advance := c.begin(faults.Rollout)
	var healthy, failing *clusterv1.Machine
	c.eventually("a drained server", func(context.Context) error {
		for i := range previous {
			machine := getNamed(c.cluster, previous[i].Name, &clusterv1.Machine{})
			if conditions.GetReason(machine, clusterv1.MachineDeletingCondition) == clusterv1.MachineDeletingWaitingForPreTerminateHookReason {
				healthy, failing = machine, &previous[(i+1)%len(previous)]
				return nil
			}
		}
		return errors.New(summary(c.controlPlane()))
	})
	c.inject(faults.FullDisk, failing.Name)
	c.eventually("a failing member", func(context.Context) error {
		if sample := c.etcd.latest(); sample.Voters[failing.Name] {
			return fmt.Errorf("the voters are %v", sample.Voters)
		}
		return nil
	})
	setHook("null")

	c.awaitMessage(controlplanev1.ScalingDownCondition, "Waiting for Machine "+failing.Name+" to recover or be removed")
	c.inWorkload("wait node/" + failing.Name + " --for=condition=Ready=Unknown --timeout=5m")
	assert.Equal(c.t, "True", c.inWorkload("get node "+failing.Name+` --output=jsonpath='{.status.conditions[?(@.type=="EtcdIsVoter")].status}'`),
		"the test doubles assume that K3s reports a dead member as healthy")
	require.Contains(c.t, c.etcd.latest().Voters, healthy.Name)
	assert.LessOrEqual(c.t, c.etcd.history().WronglyHealthy(), wrongInOperation)

	c.runAsUser(readSection(c.t, "etcd.md", "Repair or replace a member").sh[1], "my-cluster-control-plane-abcde", failing.Name)
	c.converge(advance)
}

// testLeftoverNode takes the endpoint down while Cluster API deletes the Node of a server, which it tries only briefly.
func (c *faultCluster) testLeftoverNode() {
	server := c.servers()[0]
	patchInfrastructure := "kubectl patch devmachine " + server.Spec.InfrastructureRef.Name + " --type=json --patch="
	c.runAsUser(patchInfrastructure + `'[{"op":"add","path":"/metadata/finalizers/0","value":"example.com/test"}]'`)
	require.NoError(c.t, c.at.Client.Delete(c.t.Context(), &server))
	c.eventually("the deletion of the host", func(context.Context) error {
		if slices.Contains(c.containers(), server.Name) {
			return errors.New("its container exists")
		}
		return nil
	})
	// Refuse connections, because a dropped request would be retransmitted after the outage.
	end := c.link.Reroute(func(netip.Addr) string { return "127.0.0.1:1" })
	c.runAsUser(patchInfrastructure + `'[{"op":"remove","path":"/metadata/finalizers/0"}]'`)
	c.eventually("the deletion of the Machine", func(context.Context) error { return c.checkReplaced(server.Name) })
	end()
	assert.Equal(c.t, server.Name, c.inWorkload("get node "+server.Name+" --output=jsonpath={.metadata.name}{.metadata.deletionTimestamp}"))
}

// testFirewall blocks etcd's client port between the servers, which must not block an operation that restarts them.
func (c *faultCluster) testFirewall() {
	var servers []string
	for _, host := range c.serverHosts() {
		servers = append(servers, host.Address().String())
	}
	rule := "INPUT ! -i lo -s " + strings.Join(servers, ",") + " -p tcp --dport 2379 -j "
	for i, server := range c.serverNames() {
		target := []string{"DROP", "REJECT"}[i%2]
		defer c.onServerUntil(server, "iptables -w -I "+rule+target, "iptables -w -D "+rule+target)()
	}
	c.triggerCheck()
	c.awaitMessage(controlplanev1.EtcdClusterHealthyCondition, "inferred from the Nodes, because etcd's client port is not reachable")
	assert.True(c.t, conditions.IsTrue(c.controlPlane(), controlplanev1.EtcdClusterHealthyCondition))
	c.converge(c.begin(faults.TokenRotation))
	c.converge(c.checkSettled)
}

// triggerCheck starts a reconcile instead of waiting for the periodic one.
func (c *faultCluster) triggerCheck() {
	c.patch(c.controlPlane(), fmt.Sprintf(`{"metadata":{"annotations":{"example.com/check":%q}}}`, time.Now().Format(time.RFC3339Nano)))
}
