// Package snapshotfile saves snapshots of a real etcd that has the keys of a K3s cluster. The groups up-* of "make test-real" read
// the snapshots of a real K3s.
package snapshotfile

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/pbkdf2"
	"crypto/sha1"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials/insecure"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/programs"
)

// Entry is one write. A nil value deletes the key.
type Entry struct {
	Key   string
	Value []byte
}

// Deleted returns the deletion of the entry's key.
func (e Entry) Deleted() Entry { return Entry{Key: e.Key} }

// Bootstrap returns K3s' bootstrap data. files maps names such as ServerCA and EncryptionConfig to their content.
func Bootstrap(t testing.TB, password string, files map[string][]byte) Entry {
	t.Helper()
	type file struct {
		Timestamp time.Time
		Content   []byte
	}
	data := map[string]file{}
	for name, content := range files {
		data[name] = file{time.Now(), content}
	}
	plain, err := json.Marshal(data)
	require.NoError(t, err)
	const salt = "0123456789abcdef"
	key, err := pbkdf2.Key(sha1.New, password, []byte(salt), 4096, 32)
	require.NoError(t, err)
	block, err := aes.NewCipher(key)
	require.NoError(t, err)
	gcm, err := cipher.NewGCM(block)
	require.NoError(t, err)
	nonce := make([]byte, gcm.NonceSize())
	return Entry{"/bootstrap/" + k3s.TokenHash(password), []byte(salt + ":" + base64.StdEncoding.EncodeToString(gcm.Seal(nonce, nonce, plain, nil)))}
}

// Node returns a Node as kube-apiserver stores it.
func Node(t testing.TB, name, version string, server bool) Entry {
	t.Helper()
	node := corev1.Node{Name: name, Status: corev1.NodeStatus{NodeInfo: corev1.NodeSystemInfo{KubeletVersion: version}}}
	if server {
		node.Labels = map[string]string{"node-role.kubernetes.io/control-plane": "true", "node-role.kubernetes.io/etcd": "true"}
	}
	raw, err := node.Marshal()
	require.NoError(t, err)
	envelope, err := (&runtime.Unknown{APIVersion: "v1", Kind: "Node", Raw: raw}).Marshal()
	require.NoError(t, err)
	return Entry{"/registry/minions/" + name, append([]byte("k8s\x00"), envelope...)}
}

// Save applies the entries in order, and returns a snapshot. With compact, etcd first drops all earlier revisions.
func Save(t testing.TB, compact bool, entries ...Entry) string {
	t.Helper()
	// The path of a socket must be short.
	directory, err := os.MkdirTemp("", "etcd-")
	require.NoError(t, err)
	defer os.RemoveAll(directory)
	ctx := t.Context()
	etcd := exec.CommandContext(ctx, programs.Require(t, "etcd"), "--listen-client-urls=unix://client:0", "--advertise-client-urls=unix://client:0",
		"--listen-peer-urls=unix://peer:0", "--initial-advertise-peer-urls=unix://peer:0", "--initial-cluster=default=unix://peer:0")
	etcd.Dir = directory
	require.NoError(t, etcd.Start())
	defer func() {
		_ = etcd.Process.Kill()
		_ = etcd.Wait()
	}()
	connection, err := grpc.NewClient("unix://"+directory+"/client:0", grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.WaitForReady(true)),
		grpc.WithConnectParams(grpc.ConnectParams{
			Backoff:           backoff.Config{BaseDelay: 20 * time.Millisecond, Multiplier: 1, MaxDelay: time.Second},
			MinConnectTimeout: time.Minute,
		}))
	require.NoError(t, err)
	defer connection.Close()

	kv := etcdserverpb.NewKVClient(connection)
	for _, entry := range entries {
		if entry.Value == nil {
			_, err = kv.DeleteRange(ctx, &etcdserverpb.DeleteRangeRequest{Key: []byte(entry.Key)})
		} else {
			_, err = kv.Put(ctx, &etcdserverpb.PutRequest{Key: []byte(entry.Key), Value: entry.Value})
		}
		require.NoError(t, err)
	}
	last, err := kv.Put(ctx, &etcdserverpb.PutRequest{Key: []byte("compact_rev_key")})
	require.NoError(t, err)
	if compact {
		_, err = kv.Compact(ctx, &etcdserverpb.CompactionRequest{Revision: last.Header.Revision, Physical: true})
		require.NoError(t, err)
	}
	stream, err := etcdserverpb.NewMaintenanceClient(connection).Snapshot(ctx, &etcdserverpb.SnapshotRequest{})
	require.NoError(t, err)
	var content strings.Builder
	for {
		part, err := stream.Recv()
		if errors.Is(err, io.EOF) {
			return content.String()
		}
		require.NoError(t, err)
		content.Write(part.Blob)
	}
}
