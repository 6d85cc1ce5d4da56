//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/util/cert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/environment"
)

const (
	kubeletCertificate = "/var/lib/rancher/k3s/agent/client-kubelet.crt"

	// virtualIPProcesses are the arguments with which pkill selects kube-vip or its stand-in.
	virtualIPProcesses = `-f '^/kube-vip|^sh -c # Stands'`
)

// testVirtualIP follows three servers with a virtual IP through a renewal of certificates and the loss of their quorum.
func (s *dockerSuite) testVirtualIP(t *testing.T) {
	c, want := s.prepareSite(t, "virtual-ip", 5), clusterSpec{Servers: 3, Workers: 1, Version: s.current}
	require.NoError(t, c.site.AddRoute(t.Context()))
	c.addHosts("servers", 1, 2, 3)
	c.addHosts("workers", 4)
	c.createFrom("ssh.md", "", "count 3", "count 3 --worker-machine-count 1")
	c.awaitSpec(want)
	c.awaitMovable()

	c.scenario(t, "node-ip", func() {
		c.requireNodeIPAfterRotation()
		c.requireRestartWithVirtualIPFirst()
		c.awaitSpec(want)
	})
	c.scenario(t, "renewal after a token rotation and a reboot", func() {
		c.rotateTokens()
		c.reboot("host-4")
		c.runOn("host-4", "until systemctl is-active k3s-agent; do sleep 1; done")
		file := c.hostOf(c.onlyWorker()).Path(kubeletCertificate)
		c.setExpiry(file, time.Now().AddDate(0, 0, 30), c.authoritiesOf(&c.servers()[0]))
		c.awaitRenewal("host-4", "k3s-agent")
		renewed, err := cert.CertsFromFile(file)
		require.NoError(c.t, err)
		assert.WithinDuration(c.t, time.Now().AddDate(0, 0, 365), renewed[0].NotAfter, 2*time.Hour)

		c.requireRenewalOfFollower()
		c.awaitSpec(want)
	})
	c.scenario(t, "handover in a renewal", c.requireHandoverInRenewal)
	c.scenario(t, "restore beside a server without a quorum", c.requireRestoreKeepsSurvivor)
}

// requireRenewalOfFollower lets the previous certificate of a kube-vip expire, and then makes it take over. It uses a follower,
// because the leader exits when K3s restarts.
func (c *siteCluster) requireRenewalOfFollower() {
	c.t.Helper()
	servers := c.servers()
	server := &servers[slices.IndexFunc(servers, func(m clusterv1.Machine) bool {
		return !c.holdsEndpoint(c.hostOf(&m))
	})]
	host := c.hostOf(server).Name()
	expiry := c.ageCertificates(server, 2*time.Minute)
	c.runOn(host, "! pkill -x kube-vip || until sleep 1 && pgrep -x kube-vip; do :; done")
	c.patch(getNamed(c.cluster, server.Name, &bootstrapv1.KThreesConfig{}),
		fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, clusterv1.MachineCertificatesExpiryDateAnnotation, expiry.Format(time.RFC3339)))
	c.awaitMessage(controlplanev1.CertificatesAvailableCondition, server.Name)

	c.awaitRenewal(host, "k3s")
	renewed := c.certificatesExpiry(server)
	assert.WithinDuration(c.t, time.Now().AddDate(0, 0, 365), renewed, 2*time.Hour)
	// The periodic check would reach this member only within 15 minutes.
	c.patch(c.controlPlane(), `{"metadata":{"annotations":{"example.com/reconcile":"now"}}}`)
	c.eventually("the new date in the Machine's status, and the expiry of the previous certificates", func(context.Context) error {
		got := getNamed(c.cluster, server.Name, &clusterv1.Machine{}).Status.CertificatesExpiryDate
		if got.Sub(renewed).Abs() > time.Minute || time.Now().Before(expiry) {
			return fmt.Errorf("the status has %s, and the previous certificates expire at %s", got, expiry)
		}
		return nil
	})
	c.moveEndpointTo(host)
}

// requireHandoverInRenewal renews the certificates of the server with the virtual IP. A different server must hold kube-vip's Lease
// before K3s stops.
func (c *siteCluster) requireHandoverInRenewal() {
	c.t.Helper()
	requireInputs(c.t, environment.KubeVIPVariable)
	const getHolder = "k3s kubectl get lease plndr-cp-lock --namespace=kube-system --output=jsonpath={.spec.holderIdentity}"
	servers := c.serverHosts()
	for _, server := range servers {
		c.runOn(server.Name(), "until pgrep -x kube-vip; do sleep 1; done")
	}
	leader := servers[slices.IndexFunc(servers, c.holdsEndpoint)]
	previous := c.runOn(leader.Name(), getHolder)

	// systemd runs the ExecStop of the last drop-in after the handover, and before it stops K3s.
	const dropIn = "/etc/systemd/system/k3s.service.d/zz-test.conf"
	c.runOn(leader.Name(), `printf '[Service]\nExecStop=/bin/sh -c "`+getHolder+` >/run/holder"\n' >`+dropIn+`; systemctl daemon-reload`)
	defer c.runOn(leader.Name(), "rm "+dropIn+"; systemctl daemon-reload")
	c.setExpiry(leader.Path(kubeletCertificate), time.Now().AddDate(0, 0, 30), c.authoritiesOf(&c.servers()[0]))
	c.awaitRenewal(leader.Name(), "k3s")

	successor := c.runOn(leader.Name(), "cat /run/holder")
	require.NotEmpty(c.t, successor)
	require.NotEqual(c.t, previous, successor)
	assert.False(c.t, c.holdsEndpoint(leader))
	c.reconnect()
}

// moveEndpointTo suspends kube-vip on the other servers until the host has the virtual IP. It then kills them, because a
// previous leader that resumes announces the address again until its Lease renewal times out.
func (c *siteCluster) moveEndpointTo(host string) {
	c.t.Helper()
	for _, other := range c.serverHosts() {
		if other.Name() != host {
			c.runOn(other.Name(), "pkill -STOP "+virtualIPProcesses+"; ip address flush to 192.0.2.10/32")
			defer c.runOn(other.Name(), "pkill -KILL "+virtualIPProcesses)
		}
	}
	c.runOn(host, "until ip address | grep -q 192.0.2.10/; do sleep 1; done")
	c.reconnect()
}

// awaitRenewal shortens the interval of the running timer, and waits until it has restarted a K3s that seems to run for a month.
func (c *siteCluster) awaitRenewal(host, unit string) {
	c.t.Helper()
	c.runOn(host, `run() { systemctl show --value --property=InvocationID `+unit+`; }
before=$(run)
touch -d '1 month ago' `+kubeletCertificate+`
mkdir -p /run/systemd/system/capk3s-renew.timer.d
printf '[Timer]\nOnCalendar=*:*:0/5\nRandomizedDelaySec=0\nAccuracySec=1\n' >/run/systemd/system/capk3s-renew.timer.d/test.conf
systemctl daemon-reload
systemctl is-active capk3s-renew.timer
until [ "$(run)" != "$before" ] && systemctl is-active `+unit+`; do sleep 1; done
systemctl is-active capk3s-renew.timer`)
}
