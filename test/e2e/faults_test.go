//go:build e2e && docker

package e2e

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/faults"
	"github.com/capk3s/capk3s/test/totals"
)

var (
	faultRounds    = flag.Uint("faults.rounds", 0, "The number of random rounds.")
	faultFlavor    = flag.String("faults.flavor", "docker", "The flavor of the cluster: docker or existing-hosts.")
	faultRoundTrip = flag.Duration("faults.round-trip", 0, "The delay that is added to every round trip between the management cluster and the servers.")
	faultSeed      = flag.Uint64("faults.seed", 0, "The seed of the rounds. 0 selects a random one.")
)

// The status should be wrong for at most these times.
const (
	wrongInOperation = 30 * time.Second
	wrongAtRest      = 90 * time.Second
	wrongOnAlarm     = token.CheckInterval + wrongInOperation
)

// TestFaults runs the fixed scenarios and then the random rounds with a real K3s. Each subtest can run alone.
func TestFaults(t *testing.T) {
	seed := *faultSeed
	if seed == 0 {
		seed = rand.Uint64() //nolint:gosec // The seed is printed.
	}
	t.Logf("SEED=%d OPS=%d", seed, *faultRounds)
	c := newRealSuite(t).newFaultCluster(t)
	defer func() { totals.Print("faults", "SEED=%d\n%s", seed, strings.Join(c.results, "\n")) }()

	// These scenarios need the load balancer and the spare machines of the docker provider.
	if !c.existingHosts {
		c.observed(t, "full-database", wrongOnAlarm, c.testFullDatabase)
		c.observed(t, "corruption-alarm", wrongOnAlarm, c.testCorruptionAlarm)
		c.observed(t, "lost-quorum", wrongAtRest, c.testLostQuorum)
		c.observed(t, "cut-off-operator", wrongAtRest, func() { c.testCutOffServer(false) })
		c.observed(t, "cut-off-cluster-api", wrongAtRest, func() { c.testCutOffServer(true) })
		c.observed(t, "failing-member", wrongInOperation, c.testFailingMemberInRollout)
		c.observed(t, "leftover-node", wrongInOperation, c.testLeftoverNode)
		c.observed(t, "orphaned-learner", wrongAtRest, c.testOrphanedLearner)
		c.observed(t, "firewall", wrongInOperation, c.testFirewall)
	}
	c.testMistakes(t)
	for i, round := range faults.Rounds(seed, int(*faultRounds)) { //nolint:gosec // The number is small.
		c.observedWith(t, fmt.Sprintf("round-%d %s", i+1, round), round.Servers, wrongInOperation, func() { c.play(round) })
	}
}

// testMistakes runs the fixed scenarios in which the user makes a mistake.
func (c *faultCluster) testMistakes(t *testing.T) {
	// Existing hosts have no spare one by default.
	maxSurge := 1
	if c.existingHosts {
		maxSurge = 0
		c.observed(t, "mistake-deleted-secret", wrongInOperation, func() {
			c.testUnusableHosts(faults.DeletedSecret, infrav1.SecretInvalidReason, "is being deleted, and is kept only for the cleanup of its hosts")
		})
		c.observed(t, "mistake-deleted-hosts", wrongInOperation, func() {
			c.testUnusableHosts(faults.DeletedHosts, clusterv1.DeletingReason, "is being deleted. To keep the host")
		})
		c.observed(t, "mistake-revoked-login", wrongInOperation, c.testRevokedLogin)
	}
	c.observed(t, "mistake-token-rotation", wrongInOperation, c.testManualTokenRotation)
	c.observed(t, "mistake-deleted-node", wrongInOperation, c.testDeletedNode)
	c.observed(t, "mistake-flag-three", wrongInOperation, func() { c.testBadSetting(badAPIServerFlag, 3, maxSurge) })
	c.observedWith(t, "mistake-flag-one", 1, wrongInOperation, func() { c.testBadSetting(badAPIServerFlag, 1, 1) })
	c.observedWith(t, "mistake-flag-scaling", 1, wrongInOperation, func() { c.testBadSetting(badKubeletFlag, 3, 1) })
}

// faultCluster is a cluster whose etcd has a small disk and a small quota, and which the management cluster reaches through link.
type faultCluster struct {
	*dockerCluster
	link  faults.Link
	want  clusterSpec
	quota int

	// site is nil unless the cluster runs on existing hosts.
	site *siteCluster

	// maxOutage is how long writes may fail in the subtest, or zero if there is no limit.
	maxOutage time.Duration

	// etcd observes the cluster during a subtest.
	etcd *etcdObserver

	// followedRunbook is when the runbook for a full database was last followed in the subtest, or zero.
	followedRunbook time.Time

	results []string
}

const (
	etcdDisk     = "/var/lib/rancher/k3s/server/db"
	etcdDiskSize = "size=4g"

	// faultHosts includes a spare host, because the rounds also scale to one server.
	faultHosts = 4

	// roundTripsPerOperation allows for an in-place update, which takes five minutes for each server at 700 ms.
	roundTripsPerOperation = 1000
)

func (s *dockerSuite) newFaultCluster(t *testing.T) *faultCluster {
	t.Helper()
	// The proxy is closed after the cluster is deleted.
	proxy := &http.Server{ReadHeaderTimeout: time.Minute}
	t.Cleanup(func() { assert.NoError(t, proxy.Close()) })
	c := &faultCluster{want: clusterSpec{Servers: 3, Version: s.current}, quota: 48 << 20}
	if *faultFlavor == "existing-hosts" {
		c.site = s.prepareSite(t, "faults", faultHosts)
		c.dockerCluster = c.site.dockerCluster
	} else {
		require.Equal(t, "docker", *faultFlavor)
		c.dockerCluster = s.prepare(t, "faults")
	}
	listener, err := net.Listen("tcp", net.JoinHostPort(c.managementNode(), "0"))
	require.NoError(t, err)
	c.link.SetRoundTrip(*faultRoundTrip)
	c.linkDelay = roundTripsPerOperation * *faultRoundTrip
	proxy.Handler = &c.link
	go func() { _ = proxy.Serve(listener) }()

	c.create(t.Context(), &corev1.Secret{
		Namespace: c.namespace, Name: "link", StringData: map[string]string{"url": "http://" + listener.Addr().String()},
	})
	spec := fmt.Sprintf(`{proxyURLFrom: {secret: {name: link, key: url}}, kthreesConfigSpec: {
		serverConfig: {etcdArgs: [quota-backend-bytes=%d]}, preK3sCommands: ['mount --mkdir -t tmpfs -o %s etcd %s']}}`, c.quota, etcdDiskSize, etcdDisk)
	if site := c.site; site == nil {
		c.applyTemplate("docker", c.want, edit{"KThreesControlPlane", spec})
	} else {
		require.NoError(t, site.site.AddRoute(t.Context()))
		site.proxy = "http://" + listener.Addr().String()
		c.addHosts()
		site.createFrom("ssh.md", "spec: "+strings.Join(strings.Fields(spec), " "), "192.0.2.10", "192.0.2.10 CONTROL_PLANE_MAX_SURGE=1")
		// The flavor has no MachineHealthCheck, without which Cluster API ignores the request for a remediation.
		c.create(t.Context(), &clusterv1.MachineHealthCheck{
			Namespace: c.namespace, Name: c.name,
			Spec: clusterv1.MachineHealthCheckSpec{
				ClusterName: c.name,
				Selector:    metav1.LabelSelector{MatchLabels: map[string]string{clusterv1.MachineControlPlaneLabel: ""}},
				Checks:      clusterv1.MachineHealthCheckChecks{NodeStartupTimeoutSeconds: new(int32(0))},
			},
		})
	}
	c.awaitSpec(c.want)
	return c
}

// observed is like observedWith for three servers.
func (c *faultCluster) observed(t *testing.T, name string, aim time.Duration, run func()) {
	t.Helper()
	c.observedWith(t, name, 3, aim, run)
}

// observedWith runs a subtest while a client writes, and then checks the result against etcd and the hosts.
func (c *faultCluster) observedWith(t *testing.T, name string, servers int, aim time.Duration, run func()) {
	t.Helper()
	c.scenario(t, name, func() {
		c.setReplicas(servers)
		c.awaitSpec(c.want)
		start := time.Now()
		c.reconnect()
		c.etcd = c.observeEtcd()
		c.followedRunbook = time.Time{}
		c.maxOutage = 0
		stopWriter := c.startWriter()
		run()
		c.converge(c.checkSettled)
		written, history := stopWriter(), c.etcd.history()

		assert.Empty(c.t, history.UnsafeSteps())
		if c.maxOutage > 0 {
			assert.LessOrEqual(c.t, c.writeOutage, c.maxOutage)
		}
		c.etcd.requireOnEveryMember(written)
		c.requireStoredTokensWork()
		c.requireConsistent(c.keepsakes().secrets)
		c.etcd.shrink()
		if !c.followedRunbook.IsZero() {
			c.runOnServers(readSection(c.t, "etcd.md", fullDatabaseHeading).sh[2])
		}

		result := fmt.Sprintf("%-56s %6s, %4d writes, longest outage %s; status wrongly healthy for %s, wrongly unhealthy for %s",
			name, time.Since(start).Round(time.Second), len(written), c.writeOutage.Round(time.Second), history.WronglyHealthy(), history.WronglyUnhealthy())
		if max(history.WronglyHealthy(), history.WronglyUnhealthy()) > aim {
			result += fmt.Sprintf(" (the aim is %s)", aim)
		}
		c.t.Log(result)
		c.results = append(c.results, result)
	})
}

// serverNodes returns the Nodes of the servers that are not being deleted.
func (c *faultCluster) serverNodes() (nodes []string) {
	for _, server := range c.servers() {
		if server.Status.NodeRef.IsDefined() {
			nodes = append(nodes, server.Status.NodeRef.Name)
		}
	}
	return nodes
}

// checkSettled returns nil if the cluster matches its spec, according to both its status and etcd.
func (c *faultCluster) checkSettled(ctx context.Context) error {
	if sample := c.etcd.latest(); !sample.Healthy() || len(sample.Voters) != c.want.Servers {
		return fmt.Errorf("etcd has the voters %v, and an alarm: %t%s", sample.Voters, sample.Alarm, summary(c.controlPlane()))
	}
	err := c.checkSpec(ctx, c.want)
	if ctx.Err() != nil {
		c.reconnect()
	}
	return err
}

// checkReplaced returns nil if none of the Machines exists.
func (c *faultCluster) checkReplaced(names ...string) error {
	for _, machine := range c.machines() {
		if slices.Contains(names, machine.Name) {
			return fmt.Errorf("Machine %s exists", machine.Name)
		}
	}
	return nil
}

func (c *faultCluster) requireStoredTokensWork() {
	c.t.Helper()
	stored := c.tokens()
	c.awaitServersReady()
	c.awaitMovable()
	for _, server := range c.servers() {
		host := c.hostOf(&server)
		for _, user := range token.Users {
			require.NoError(c.t, c.onServer(c.t.Context(), host.Address(), func(s *k3s.Supervisor) error {
				accepted, err := s.AcceptsToken(c.t.Context(), user, stored.Of(user))
				assert.True(c.t, accepted, "whether %s accepts the stored token of user %s", host.Name(), user)
				return err
			}))
		}
		// A server that restarts needs the token that encrypts the keys in etcd.
		assert.Equal(c.t, []string{k3s.TokenHash(stored.Server)}, c.etcd.keys(server.Status.NodeRef.Name, "/bootstrap/"))
	}
}
