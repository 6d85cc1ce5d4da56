//go:build e2e && docker

package e2e

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/test/programs"
)

const learnerName = "lost-0a1b2c3d"

// testOrphanedLearner leaves the member of a server that was deleted before it had caught up. It would block every later join.
func (c *faultCluster) testOrphanedLearner() {
	server := c.serverNames()[0]
	c.patch(get(c.cluster, &clusterv1.Cluster{}), `{"spec":{"paused":true}}`)
	c.addDeadLearner(server)

	// K3s evicts only a learner without progress.
	c.eventually("K3s to record progress for the dead learner", func(ctx context.Context) error {
		stored, err := etcdserverpb.NewKVClient(c.etcd.member(server)).Range(ctx, &etcdserverpb.RangeRequest{Key: []byte("k3s/etcd/learnerProgress")})
		if progress := stored.String(); !strings.Contains(progress, learnerName) || !strings.Contains(progress, "raftAppliedIndex") {
			return errors.Join(errors.New(progress), err)
		}
		return nil
	})
	c.patch(get(c.cluster, &clusterv1.Cluster{}), `{"spec":{"paused":false}}`)
	c.awaitLearner(server, false)
}

// addDeadLearner runs a second etcd on a server until it has published its name. It needs a snapshot to catch up, and cannot receive
// one, because nothing listens at its advertised address.
func (c *faultCluster) addDeadLearner(server string) {
	const entriesUntilCompaction = 10000
	ctx, conn := c.t.Context(), c.etcd.member(server)
	for range entriesUntilCompaction {
		_, err := etcdserverpb.NewKVClient(conn).DeleteRange(ctx, &etcdserverpb.DeleteRangeRequest{Key: []byte(fillerKeys)})
		require.NoError(c.t, err)
	}
	advertised := "https://" + c.managementNode() + ":1"
	added, err := etcdserverpb.NewClusterClient(conn).MemberAdd(ctx, &etcdserverpb.MemberAddRequest{PeerURLs: []string{advertised}, IsLearner: true})
	require.NoError(c.t, err)
	peers := []string{learnerName + "=" + advertised}
	for _, member := range added.Members {
		if !member.IsLearner {
			peers = append(peers, member.Name+"="+member.PeerURLs[0])
		}
	}

	binary, err := programs.Find("etcd")
	require.NoError(c.t, err)
	c.docker("cp", "--follow-link", binary, server+":/usr/local/bin/etcd")
	c.docker("exec", server, "systemd-run", "--unit=learner", "--property=KillSignal=SIGKILL", "--working-directory=/var/lib/rancher/k3s/server/tls/etcd",
		"/usr/local/bin/etcd", "--name="+learnerName, "--data-dir=/var/lib/learner",
		"--initial-cluster-state=existing", "--initial-cluster="+strings.Join(peers, ","),
		"--initial-advertise-peer-urls="+advertised, "--listen-peer-urls=https://127.0.0.1:2390",
		"--advertise-client-urls="+advertised, "--listen-client-urls=http://127.0.0.1:2389",
		"--peer-cert-file=peer-server-client.crt", "--peer-key-file=peer-server-client.key", "--peer-trusted-ca-file=peer-ca.crt")
	c.awaitLearner(server, true)
	c.runOn(server, "systemctl stop learner")
}

func (c *faultCluster) awaitLearner(server string, listed bool) {
	c.t.Helper()
	c.eventually(fmt.Sprint("etcd to list the learner: ", listed), func(ctx context.Context) error {
		members := c.etcd.read(ctx, server).members
		if members == nil || slices.ContainsFunc(members, func(m *etcdserverpb.Member) bool { return m.Name == learnerName }) != listed {
			return fmt.Errorf("the members are %v%s", members, summary(c.controlPlane()))
		}
		return nil
	})
}
