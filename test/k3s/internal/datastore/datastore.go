// Package datastore opens every datastore except the embedded etcd: an external etcd, or through kine an external database or
// the server's own SQLite file.
package datastore

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/k3s-io/kine/pkg/drivers/sqlite"
	"github.com/k3s-io/kine/pkg/endpoint"
	"github.com/k3s-io/kine/pkg/tls"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/capk3s/capk3s/test/k3s/internal/config"
)

// How kine is set up, with K3s' defaults.
const (
	notifyInterval  = 5 * time.Second
	compactInterval = 5 * time.Minute
	compactTimeout  = 5 * time.Second
	compactRetain   = 1000
	compactBatch    = 1000
	pollBatch       = 500
	pollInterval    = time.Second
	dialTimeout     = 5 * time.Second

	// etcdVersion is what kine calls itself, so that kube-apiserver uses watches as with etcd.
	etcdVersion = "3.6.11"
)

// Access is how kube-apiserver reaches a datastore.
type Access struct {
	// Servers are etcd's URLs; kine's is a socket's.
	Servers []string
	// CAFile, CertFile and KeyFile may be empty.
	CAFile, CertFile, KeyFile string
}

// External is a datastore other than the embedded etcd.
type External struct {
	Access
	// Client talks to it.
	Client *clientv3.Client
	// Shared tells whether several servers may use it.
	Shared bool

	kine *sync.WaitGroup
}

// SQLiteFile returns the path of the database that a server uses by default.
func SQLiteFile(serverDir string) string { return filepath.Join(serverDir, "db", "state.db") }

// Open connects to the datastore until the context ends. Without datastore-endpoint, it opens or creates [SQLiteFile].
func Open(ctx context.Context, server *config.Server, serverDir string) (*External, error) {
	address := server.DatastoreEndpoint
	if address == "" {
		// This is kine's default, which K3s resolves by changing to the server's directory.
		file := SQLiteFile(serverDir)
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			return nil, fmt.Errorf("creating storage endpoint: %w", err)
		}
		address = "sqlite://" + file + "?" + sqlite.DefaultParams
	}
	kine := &sync.WaitGroup{}
	etcd, err := endpoint.Listen(ctx, endpoint.Config{
		WaitGroup:           kine,
		Listener:            "unix://" + filepath.Join(serverDir, "kine.sock"),
		Endpoint:            address,
		BackendTLSConfig:    tls.Config{CAFile: server.DatastoreCAFile, CertFile: server.DatastoreCertFile, KeyFile: server.DatastoreKeyFile},
		NotifyInterval:      notifyInterval,
		EmulatedETCDVersion: etcdVersion,
		CompactInterval:     compactInterval,
		CompactTimeout:      compactTimeout,
		CompactMinRetain:    compactRetain,
		CompactBatchSize:    compactBatch,
		PollBatchSize:       pollBatch,
		PollInterval:        pollInterval,
	})
	if err != nil {
		return nil, fmt.Errorf("creating storage endpoint: %w", err)
	}
	tlsConfig, err := etcd.TLSConfig.ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("reading the datastore's TLS files: %w", err)
	}
	client, err := clientv3.New(clientv3.Config{
		Endpoints: etcd.Endpoints, DialTimeout: dialTimeout, TLS: tlsConfig, Logger: zap.NewNop(), Context: ctx,
	})
	if err != nil {
		return nil, fmt.Errorf("connecting to the datastore: %w", err)
	}
	return &External{
		Access: Access{Servers: etcd.Endpoints, CAFile: etcd.TLSConfig.CAFile, CertFile: etcd.TLSConfig.CertFile, KeyFile: etcd.TLSConfig.KeyFile},
		Client: client,
		Shared: etcd.LeaderElect,
		kine:   kine,
	}, nil
}

// Wait returns when kine has closed the database after the end of Open's context, or after the timeout.
func (e *External) Wait(timeout time.Duration) {
	closed := make(chan struct{})
	go func() {
		e.kine.Wait()
		close(closed)
	}()
	select {
	case <-closed:
	case <-time.After(timeout):
	}
}
