package datastore_test

import (
	"context"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/capk3s/capk3s/test/k3s/internal/config"
	"github.com/capk3s/capk3s/test/k3s/internal/datastore"
	"github.com/capk3s/capk3s/test/programs"
)

// kube-apiserver cannot start without watches, and kine checks their settings only when the first one begins.
func TestOpen_ServesWatchesFromSQLite(t *testing.T) {
	t.Setenv("PATH", filepath.Dir(programs.Require(t, "kine")))
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	store, err := datastore.Open(ctx, &config.Server{}, t.TempDir())
	require.NoError(t, err)
	t.Cleanup(func() { store.Wait(time.Minute) })

	create := func(key string) int64 {
		response, err := store.Client.Txn(ctx).If(clientv3.Compare(clientv3.ModRevision(key), "=", 0)).Then(clientv3.OpPut(key, "value")).Commit()
		require.NoError(t, err)
		return response.Header.Revision
	}
	watch := store.Client.Watch(ctx, "/registry/", clientv3.WithPrefix(), clientv3.WithRev(create("/registry/before")))
	next := func() string {
		response := <-watch
		require.NoError(t, response.Err())
		require.Len(t, response.Events, 1)
		return string(response.Events[0].Kv.Key)
	}

	// kine reads past events with one query, and polls for later ones.
	assert.Equal(t, "/registry/before", next())
	create("/registry/after")
	assert.Equal(t, "/registry/after", next())
}
