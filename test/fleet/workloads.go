package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// workloads serves the endpoints of a fleet's workload clusters, each on its own port.
type workloads struct {
	discovery *discovery
	server    *http.Server
	// simulate returns the endpoint of a new cluster.
	simulate simulator
	// milestones are the requests that show that the provider has connected to a cluster and inspected it.
	milestones []func(*http.Request) bool

	mu       sync.RWMutex
	clusters []*workload
	byPort   map[string]*workload

	// requests counts all requests, and connections the TLS connections that carried them. writes counts the requests that
	// change a Kubernetes object.
	requests, connections, writes atomic.Int64
}

// workload is one simulated cluster.
type workload struct {
	name     string
	port     int
	store    *store
	endpoint endpoint
	link     link
	// reached has bit i set if milestone i was requested since the provider started.
	reached atomic.Uint32
}

// firstRequest is the context key of a connection's sync.Once, which counts the connection.
type firstRequest struct{}

// startWorkloads returns a server without clusters. It stops when ctx ends.
func startWorkloads(ctx context.Context, p provider, d *discovery) (*workloads, error) {
	w := &workloads{discovery: d, milestones: p.milestones, byPort: map[string]*workload{}}
	var err error
	if w.simulate, err = p.newSimulator(ctx, w); err != nil {
		return nil, err
	}
	w.server = &http.Server{
		Handler: w, ReadHeaderTimeout: time.Minute, ErrorLog: log.New(io.Discard, "", 0),
		ConnContext: func(ctx context.Context, _ net.Conn) context.Context {
			return context.WithValue(ctx, firstRequest{}, &sync.Once{})
		},
		TLSConfig: &tls.Config{MinVersion: tls.VersionTLS12, ClientAuth: tls.RequestClientCert, GetCertificate: w.certificate},
	}
	context.AfterFunc(ctx, func() { _ = w.server.Close() })
	return w, nil
}

// add opens the port of a new cluster. TLS handshakes fail until the cluster's first server has started.
func (w *workloads) add(name string) (*workload, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("opening a port for cluster %s: %w", name, err)
	}
	cluster := &workload{name: name, port: listener.Addr().(*net.TCPAddr).Port, store: newStore()}
	api := kubernetesAPI{discovery: w.discovery, store: cluster.store}
	cluster.endpoint = w.simulate(cluster, http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet && r.Method != http.MethodHead {
			w.writes.Add(1)
		}
		api.ServeHTTP(rw, r)
	}))
	w.mu.Lock()
	defer w.mu.Unlock()
	w.clusters, w.byPort[portOf(listener.Addr().String())] = append(w.clusters, cluster), cluster
	go func() { _ = w.server.ServeTLS(linkListener{listener, &cluster.link}, "", "") }() // It returns when the server is closed.
	return cluster, nil
}

// all returns the clusters in the order of their creation.
func (w *workloads) all() []*workload {
	w.mu.RLock()
	defer w.mu.RUnlock()
	return slices.Clone(w.clusters)
}

func portOf(address string) string { return address[strings.LastIndexByte(address, ':')+1:] }

// at returns the cluster that listens on an address.
func (w *workloads) at(address string) (*workload, error) {
	w.mu.RLock()
	defer w.mu.RUnlock()
	cluster := w.byPort[portOf(address)]
	if cluster == nil {
		return nil, fmt.Errorf("no cluster listens on %s", address)
	}
	return cluster, nil
}

func (w *workloads) certificate(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
	cluster, err := w.at(hello.Conn.LocalAddr().String())
	if err != nil {
		return nil, err
	}
	return cluster.endpoint.Certificate(hello)
}

func (w *workloads) ServeHTTP(rw http.ResponseWriter, r *http.Request) {
	w.requests.Add(1)
	r.Context().Value(firstRequest{}).(*sync.Once).Do(func() { w.connections.Add(1) })
	cluster, err := w.at(r.Context().Value(http.LocalAddrContextKey).(net.Addr).String())
	if err != nil {
		http.Error(rw, err.Error(), http.StatusNotFound)
		return
	}
	for i, matches := range w.milestones {
		if matches(r) {
			cluster.reached.Or(1 << i)
		}
	}
	cluster.endpoint.ServeHTTP(rw, r)
}

// resetMilestones must be called before the provider starts.
func (w *workloads) resetMilestones() {
	for _, cluster := range w.all() {
		cluster.reached.Store(0)
	}
}

// uninspected returns the names of the clusters that have not reached all milestones.
func (w *workloads) uninspected() []string {
	var names []string
	for _, cluster := range w.all() {
		if cluster.reached.Load() != 1<<len(w.milestones)-1 {
			names = append(names, cluster.name)
		}
	}
	return names
}
