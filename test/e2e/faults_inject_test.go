//go:build e2e && docker

package e2e

import (
	"fmt"
	"os/exec"
	"slices"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/faults"
)

// inject begins a fault, and returns the function that ends it. Only some faults affect the given server.
func (c *faultCluster) inject(fault faults.Fault, server string) (end func()) {
	c.t.Helper()
	c.t.Logf("%s injecting %s (server %s)", time.Now().Format(time.TimeOnly), fault, server)
	switch fault {
	case faults.Kill:
		// A stopped container would break the docker provider's load balancer, and lose the disk of etcd.
		c.etcd.excuseStops()
		return c.onServerUntil(server, signalK3s("KILL")+"; systemctl stop k3s", "systemctl start --no-block k3s")
	case faults.Freeze:
		return c.onServerUntil(server, signalK3s("STOP"), signalK3s("CONT"))
	case faults.Partition:
		return c.dropPort(server, 2380)
	case faults.FullDisk:
		end := c.onServerUntil(server, fmt.Sprintf("mount -o remount,size=$(($(df --output=used %[1]s | tail -n 1) + 512))k %[1]s", etcdDisk),
			"mount -o remount,"+etcdDiskSize+" "+etcdDisk)
		// etcd preallocates its log, so it fails only when its database grows.
		c.etcd.fill(8 << 20)
		return end
	case faults.Quota:
		c.etcd.fill(c.quota)
		return func() {}
	case faults.EndpointOutage:
		if c.existingHosts {
			return c.dropAtVirtualIP()
		}
		return c.dropAtEndpoint()
	case faults.SlowLink:
		c.link.SetRoundTrip(700 * time.Millisecond)
		return func() { c.link.SetRoundTrip(*faultRoundTrip) }
	case faults.OperatorRestart:
		c.etcd.operatorDown.Store(true)
		pods := slices.DeleteFunc(c.at.Operator(), func(pod *environment.Pod) bool { return pod == c.at.Bootstrap })
		for _, pod := range pods {
			c.docker("kill", pod.Container)
			pod.Stop()
		}
		return func() {
			for _, pod := range pods {
				require.NoError(c.t, pod.Start())
				require.NoError(c.t, pod.AwaitReady(c.t.Context()))
			}
			c.etcd.operatorDown.Store(false)
		}
	}
	c.t.Fatalf("unknown fault %s", fault)
	return nil
}

// signalK3s returns a command that signals K3s, unless an operation has just stopped it.
func signalK3s(signal string) string {
	return `pid=$(systemctl show --property=MainPID --value k3s); [ "$pid" = 0 ] || kill -` + signal + ` "$pid"`
}

// dropPort drops a server's traffic with other hosts from and to a port.
func (c *faultCluster) dropPort(server string, port int) (end func()) {
	rule := fmt.Sprintf("INPUT ! -i lo -p tcp -m multiport --ports %d -j DROP", port)
	return c.onServerUntil(server, "iptables -w -I "+rule, "iptables -w -D "+rule)
}

// onServerUntil runs a command on a server, and returns a function that runs the second one. A command may fail only if the operator
// is deleting the server.
func (c *faultCluster) onServerUntil(server, begin, end string) func() {
	run := func(command string) {
		_, err := c.engine.Docker(c.t.Context(), "exec", c.containerOfNode(server), "sh", "-ec", command)
		if err != nil {
			require.NotContains(c.t, c.serverNodes(), server, "%v", err)
			c.t.Log(err)
		}
	}
	run(begin)
	return func() { run(end) }
}

// dropAtEndpoint drops the packets for the load balancer. It enters only that container's network, because the container may lack
// the capability.
func (c *faultCluster) dropAtEndpoint() (end func()) {
	pid := c.docker("inspect", "--format={{.State.Pid}}", c.name+"-lb")
	iptables := func(action string) {
		out, err := exec.CommandContext(c.t.Context(), "nsenter", "--target="+pid, "--net",
			"iptables", "-w", action, "INPUT", "-p", "tcp", "--dport", "6443", "-j", "DROP").CombinedOutput()
		require.NoError(c.t, err, "%s", out)
	}
	iptables("-I")
	return func() { iptables("-D") }
}

// dropAtVirtualIP drops the packets for the endpoint on every host, because any of them may get its address.
func (c *faultCluster) dropAtVirtualIP() (end func()) {
	iptables := func(action string) {
		for n := range faultHosts {
			c.runOn(fmt.Sprint("host-", n+1), "iptables -w "+action+" INPUT -d 192.0.2.10 -j DROP")
		}
	}
	iptables("-I")
	return func() { iptables("-D") }
}
