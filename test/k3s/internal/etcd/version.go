package etcd

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/sirupsen/logrus"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/storage/mvcc"

	"github.com/capk3s/capk3s/test/k3s/internal/version"
)

// Every emulated release runs the same etcd, so this file repeats the rules of etcd's server/etcdserver/version package for the
// etcd version that the real release contains. The values of the keys are minor versions of etcd 3. Like etcd's own cluster
// version, they are replicated, and are part of every copy and snapshot of the data.
const (
	clusterVersionKey   = "k3s-emulator/etcd/clusterVersion"
	memberVersionPrefix = "k3s-emulator/etcd/memberVersion/"
)

// localVersion reads a key from this member's data, without a quorum. It returns 0 if the key does not exist.
func (s *Server) localVersion(ctx context.Context, key string) (int, error) {
	s.mu.Lock()
	running := s.running
	s.mu.Unlock()
	if running == nil {
		return 0, nil
	}
	result, err := running.Server.KV().Range(ctx, []byte(key), nil, mvcc.RangeOptions{})
	if err != nil || len(result.KVs) == 0 {
		return 0, err
	}
	return strconv.Atoi(string(result.KVs[0].Value))
}

// detectDowngrade panics, as etcd does, if this member is older than the cluster version in its data.
func (s *Server) detectDowngrade(ctx context.Context) error {
	cluster, err := s.localVersion(ctx, clusterVersionKey)
	if own := version.EtcdMinor(); own < cluster {
		logrus.WithFields(logrus.Fields{
			"current-server-version": fmt.Sprintf("3.%d.0", own), "determined-cluster-version": fmt.Sprintf("3.%d", cluster),
		}).Panic("invalid downgrade; server version is lower than determined cluster version")
	}
	return err
}

// PublishVersion records this member's version, and raises the cluster version if possible. The member must be a voter.
func (s *Server) PublishVersion(ctx context.Context) error {
	if !s.Managed() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, testTimeout)
	defer cancel()
	key, own := memberVersionPrefix+s.name, strconv.Itoa(version.EtcdMinor())
	if _, err := s.client.Txn(ctx).If(clientv3.Compare(clientv3.Value(key), "=", own)).Else(clientv3.OpPut(key, own)).Commit(); err != nil {
		return err
	}
	// A member that has just joined did not have the cluster version at its start.
	if err := s.detectDowngrade(ctx); err != nil {
		return err
	}
	return s.raiseClusterVersion(ctx)
}

// decideClusterVersion returns the lowest version of the members if that is the next minor version, or else the current cluster
// version. Zero means that a version is unknown.
func decideClusterVersion(cluster int, members []int) int {
	if lowest := slices.Min(members); cluster == 0 || lowest == cluster+1 {
		return lowest
	}
	return cluster
}

// raiseClusterVersion updates the cluster version. It changes nothing while a member is unreachable.
func (s *Server) raiseClusterVersion(ctx context.Context) error {
	cluster, err := s.localVersion(ctx, clusterVersionKey)
	if err != nil || cluster >= version.EtcdMinor() {
		return err
	}
	list, err := s.client.MemberList(ctx)
	if err != nil {
		return err
	}
	members := make([]int, len(list.Members))
	for i, member := range list.Members {
		if members[i], err = s.localVersion(ctx, memberVersionPrefix+member.Name); err != nil {
			return err
		}
	}
	next := decideClusterVersion(cluster, members)
	if next == cluster {
		return nil
	}
	for _, member := range list.Members {
		if _, err := s.appliedIndex(ctx, member); err != nil {
			return nil //nolint:nilerr // The leader tries again.
		}
	}
	if _, err := s.client.Put(ctx, clusterVersionKey, strconv.Itoa(next)); err != nil {
		return err
	}
	logrus.Infof("Updated etcd cluster version to 3.%d", next)
	return nil
}
