// Package datastore opens every datastore except the embedded etcd: an external etcd, or through kine an external database or
// the server's own SQLite file.
package datastore

import (
	"context"
	"crypto/tls"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/capk3s/capk3s/test/k3s/internal/config"
)

const dialTimeout = 5 * time.Second

// etcdSchemes are those of an endpoint that K3s passes to kube-apiserver without kine.
var etcdSchemes = []string{"http", "https", "unix", "unixs"}

// Access is how kube-apiserver reaches a datastore.
type Access struct {
	// Servers are etcd's URLs; kine's is a socket's.
	Servers []string
	// CAFile, CertFile and KeyFile may be empty.
	CAFile, CertFile, KeyFile string
}

func (a Access) tlsConfig() (*tls.Config, error) {
	if a.CAFile == "" && a.CertFile == "" && a.KeyFile == "" {
		return nil, nil
	}
	return transport.TLSInfo{TrustedCAFile: a.CAFile, CertFile: a.CertFile, KeyFile: a.KeyFile}.ClientConfig()
}

// External is a datastore other than the embedded etcd.
type External struct {
	Access
	// Client talks to it.
	Client *clientv3.Client
	// Shared tells whether several servers may use it.
	Shared bool

	// kine is nil for an external etcd.
	kine *kine
}

// SQLiteFile returns the path of the database that a server uses by default.
func SQLiteFile(serverDir string) string { return filepath.Join(serverDir, "db", "state.db") }

// Open connects to the datastore until the context ends. Without datastore-endpoint, it opens or creates [SQLiteFile].
func Open(ctx context.Context, server *config.Server, serverDir string) (*External, error) {
	scheme, _, _ := strings.Cut(server.DatastoreEndpoint, "://")
	store := &External{Shared: scheme != "" && scheme != "sqlite"}
	if slices.Contains(etcdSchemes, scheme) {
		store.Access = Access{
			Servers: strings.Split(server.DatastoreEndpoint, ","),
			CAFile:  server.DatastoreCAFile, CertFile: server.DatastoreCertFile, KeyFile: server.DatastoreKeyFile,
		}
	} else {
		var err error
		if store.kine, err = startKine(ctx, server, serverDir); err != nil {
			return nil, fmt.Errorf("creating storage endpoint: %w", err)
		}
		store.Servers = []string{"unix://" + store.kine.socket}
	}
	tlsConfig, err := store.tlsConfig()
	if err != nil {
		return nil, fmt.Errorf("reading the datastore's TLS files: %w", err)
	}
	store.Client, err = clientv3.New(clientv3.Config{
		Endpoints: store.Servers, DialTimeout: dialTimeout, TLS: tlsConfig, Logger: zap.NewNop(), Context: ctx,
	})
	if err != nil {
		return nil, fmt.Errorf("connecting to the datastore: %w", err)
	}
	return store, nil
}

// Wait returns when kine has closed the database after the end of Open's context, or after the timeout.
func (e *External) Wait(timeout time.Duration) {
	if e.kine == nil {
		return
	}
	select {
	case <-e.kine.exited:
	case <-time.After(timeout):
	}
}
