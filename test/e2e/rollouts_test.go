//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest/authority"
)

// The versions that a cluster is taken through: a build that semantic versioning can't tell from the first, the next
// minor, and another build.
const (
	version134      = "v1.34.2+k3s1"
	version134Build = "v1.34.2+k3s2"
	version135      = "v1.35.1+k3s1"
	version135Build = "v1.35.1+k3s2"
)

// TestRollouts_UpgradeAndRotateCAsUnderWrites takes one cluster through several upgrades and a
// CA rotation. A client writes through the endpoint all the time. The CAs start under one root, as in earlier releases.
func TestRollouts_UpgradeAndRotateCAsUnderWrites(t *testing.T) {
	parallel(t, 9)
	c := newClusterAt(t, management, "years", version134, 1, 1, func(c *cluster) {
		created := time.Now().Add(-time.Hour)
		for _, secret := range authority.SharedRootSecrets(t, c.namespace, c.name, created, created) {
			c.create(context.Background(), secret)
		}
	})
	now := clusterSpec{Servers: 1, Workers: 1, Version: version134}
	c.awaitSpec(now)
	token := c.tokenSecret().Data["value"]

	t.Run("the only server is upgraded to a build that semver can't see", func(t *testing.T) {
		c.t = t
		most, fewest := c.throughout(token, func() { c.upgradeServers(version134Build) })
		assert.Equal(t, 2, most, "servers at most")
		assert.Equal(t, 1, fewest)
	})
	t.Run("three servers are upgraded to the next minor, one more at a time, and the workers after", func(t *testing.T) {
		c.t = t
		c.scale(3, 1)
		c.awaitSettled(3, 1)
		now = clusterSpec{Servers: 3, Workers: 1, Version: version135}
		most, fewest := c.throughout(token, func() {
			c.upgradeServers(version135)
			c.upgradeWorkers(version135)
			c.awaitSpec(now)
		})
		assert.Equal(t, 4, most, "servers at most, with maxSurge 1")
		assert.Equal(t, 3, fewest)
	})
	t.Run("three servers are upgraded to the next build, one less at a time", func(t *testing.T) {
		c.t = t
		c.patch(c.controlPlane(), `{"spec":{"rollout":{"strategy":{"rollingUpdate":{"maxSurge":0}}}}}`)
		most, fewest := c.throughout(token, func() { c.upgradeServers(version135Build) })
		assert.Equal(t, 3, most, "servers at most, with maxSurge 0")
		assert.Equal(t, 2, fewest)
	})
	t.Run("the certificate authorities are replaced, and servers with new and former ones are one cluster", func(t *testing.T) {
		c.t = t
		workers := c.workers()
		require.True(t, conditions.IsFalse(c.controlPlane(), controlplanev1.CertificatesIsolatedCondition))
		c.throughout(token, c.rotateCAs)
		c.eventually("isolated CAs", func(context.Context) error {
			if cp := c.controlPlane(); !conditions.IsTrue(cp, controlplanev1.CertificatesIsolatedCondition) {
				return fmt.Errorf("conditions: %s", summary(cp))
			}
			return nil
		})
		require.Equal(t, workers, c.workers())
		c.awaitSettled(3, 1)
	})
}

// rotateCAs has all CAs replaced, and waits until every server uses the new ones.
func (c *cluster) rotateCAs() {
	c.t.Helper()
	root, former, servers := c.secret(c.name+"-root").Data, c.secret(c.name+"-ca").Data, map[string]bool{}
	for _, machine := range c.machines() {
		servers[machine.Name] = isServer(&machine)
	}
	c.patch(c.controlPlane(), fmt.Sprintf(`{"spec":{"rollout":{"rotateCAsAfter":%q}}}`, time.Now().UTC().Format(time.RFC3339)))
	c.eventually("new certificate authorities", func(ctx context.Context) error {
		cp, stored := c.controlPlane(), c.secret(c.name+"-ca").Data
		if len(stored) != len(former) || conditions.GetReason(cp, controlplanev1.CertificatesAvailableCondition) != clusterv1.AvailableReason {
			return fmt.Errorf("conditions: %s", summary(cp))
		}
		served, err := k3s.FetchCACerts(ctx, k3s.EndpointOf(get(c, &clusterv1.Cluster{})))
		if err == nil && (!bytes.Equal(served, stored["tls.crt"]) || bytes.Equal(served, former["tls.crt"])) {
			return errors.New("the server that answers has others")
		}
		return err
	})
	require.True(c.t, bytes.Equal(root["tls.key"], c.secret(c.name + "-root").Data["tls.key"]), "the server CA's root is the same")
	for _, machine := range c.machines() {
		require.Falsef(c.t, servers[machine.Name], "Machine %s has the former ones", machine.Name)
	}
}

// throughout does something while a client writes and a watcher looks on. Afterwards no acknowledged write may be
// lost, no server may have lost the quorum, etcd may never have had two changes at once, and the token is the same.
func (c *cluster) throughout(token []byte, do func()) (most, fewest int) {
	c.t.Helper()
	stopWriter, stopWitness := c.startWriter(), c.startWitness(token)
	from := len(c.etcdEvents())
	do()
	most, fewest = stopWitness()
	c.requireWritten(stopWriter())
	c.requireQuorumAllAlong()
	c.requireOneMemberAtATime(c.etcdEvents()[from:])
	c.requireSecretsKept(token)
	return most, fewest
}

// upgradeServers changes the version of the control plane and waits until all servers have it. The workers aren't
// touched meanwhile.
func (c *cluster) upgradeServers(to string) {
	c.t.Helper()
	before := c.workers()
	c.patch(c.controlPlane(), fmt.Sprintf(`{"spec":{"version":%q}}`, to))
	c.awaitServers(clusterSpec{Servers: int(*c.controlPlane().Spec.Replicas), Version: to})
	require.Equal(c.t, before, c.workers())
}

// awaitServers waits until the status has the servers that are wanted.
func (c *cluster) awaitServers(want clusterSpec) {
	c.t.Helper()
	c.eventually("servers of "+want.Version, func(ctx context.Context) error { return c.checkStatus(ctx, want) })
}

func (c *cluster) upgradeWorkers(to string) {
	c.t.Helper()
	c.patch(get(c, &clusterv1.MachineDeployment{}), fmt.Sprintf(`{"spec":{"template":{"spec":{"version":%q}}}}`, to))
}

// workers are the names and versions of the workers' Machines.
func (c *cluster) workers() map[string]string {
	c.t.Helper()
	found := map[string]string{}
	for _, machine := range c.machines() {
		if !isServer(&machine) {
			found[machine.Name] = machine.Spec.Version
		}
	}
	return found
}
