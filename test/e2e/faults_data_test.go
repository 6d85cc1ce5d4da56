//go:build e2e && docker

package e2e

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"k8s.io/apimachinery/pkg/util/sets"
)

// The prefixes of the keys that the suite writes.
const (
	fillerKeys    = "/filler/"
	configMapKeys = "/registry/configmaps/kube-system/"
	writerKeys    = configMapKeys + "write-"
)

// fill writes the given number of bytes, or until etcd is full or the writes have cost the quorum.
func (o *etcdObserver) fill(size int) {
	o.t.Helper()
	value, left := make([]byte, 512<<10), size
	o.cluster.await("a larger database", 10*time.Millisecond, func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
		defer cancel()
		for server, works := range o.latest().Voters {
			if !works {
				continue
			}
			_, err := etcdserverpb.NewKVClient(o.member(server)).Put(ctx, &etcdserverpb.PutRequest{Key: []byte(fillerKeys + rand.Text()), Value: value})
			if err == nil {
				left -= len(value)
			}
			if left <= 0 || errors.Is(err, rpctypes.ErrGRPCNoSpace) {
				return nil
			}
			return errors.Join(fmt.Errorf("%d bytes are left", left), err)
		}
		return nil
	})
}

// keys returns the keys that one member stores below a prefix, without the prefix.
func (o *etcdObserver) keys(server, prefix string) (keys []string) {
	o.t.Helper()
	stored, err := etcdserverpb.NewKVClient(o.member(server)).Range(o.t.Context(),
		&etcdserverpb.RangeRequest{Key: []byte(prefix), RangeEnd: []byte(prefix + "\xff"), KeysOnly: true})
	require.NoError(o.t, err)
	for _, pair := range stored.Kvs {
		keys = append(keys, strings.TrimPrefix(string(pair.Key), prefix))
	}
	return keys
}

// requireOnEveryMember checks that no member lacks an acknowledged write of [cluster.startWriter].
func (o *etcdObserver) requireOnEveryMember(written []string) {
	o.t.Helper()
	require.NotEmpty(o.t, written)
	for server := range o.latest().Voters {
		assert.Empty(o.t, sets.New(written...).Delete(o.keys(server, configMapKeys)...), "acknowledged writes that %s lacks", server)
	}
}

// shrink deletes the suite's keys and frees their space, so that every round begins with a small database.
func (o *etcdObserver) shrink() {
	o.t.Helper()
	ctx, servers := o.t.Context(), slices.Sorted(maps.Keys(o.latest().Voters))
	kv, revision := etcdserverpb.NewKVClient(o.member(servers[0])), int64(0)
	for _, prefix := range []string{fillerKeys, writerKeys} {
		deleted, err := kv.DeleteRange(ctx, &etcdserverpb.DeleteRangeRequest{Key: []byte(prefix), RangeEnd: []byte(prefix + "\xff")})
		require.NoError(o.t, err)
		revision = deleted.Header.Revision
	}
	_, err := kv.Compact(ctx, &etcdserverpb.CompactionRequest{Revision: revision, Physical: true})
	require.NoError(o.t, err)
	for _, server := range servers {
		_, err := etcdserverpb.NewMaintenanceClient(o.member(server)).Defragment(ctx, &etcdserverpb.DefragmentRequest{})
		require.NoError(o.t, err)
	}
}
