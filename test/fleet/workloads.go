package main

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"fmt"
	"io"
	"log"
	"math/big"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	inmemoryruntime "sigs.k8s.io/cluster-api/test/infrastructure/inmemory/pkg/runtime"
	"sigs.k8s.io/cluster-api/test/infrastructure/inmemory/pkg/server/api"
	"sigs.k8s.io/cluster-api/test/infrastructure/inmemory/pkg/server/etcd"

	"github.com/capk3s/capk3s/test/fakek3s"
)

// workloads are the endpoints of many clusters, each at a port of its own. Their Kubernetes APIs are those of Cluster API's
// in-memory provider.
type workloads struct {
	memory    inmemoryruntime.Manager
	api, etcd http.Handler
	server    *http.Server

	mu     sync.RWMutex
	byPort map[string]*workload

	// requests are those of the provider, and connections the ones that it made for them.
	requests, connections atomic.Int64
}

// firstRequest is the key of what a connection does on the first request of the provider.
type firstRequest struct{}

// apiServer is a name that every API server has.
const apiServer = "kubernetes"

type workload struct {
	name     string
	link     *link
	client   inmemoryruntime.Client
	provider provider
	endpoint http.Handler
	// k3s serves the endpoint of a K3s cluster. It is nil for kubeadm, which uses certificates.
	k3s *fakek3s.Cluster

	mu sync.Mutex
	// certificates are by the name that clients ask for. Who asks for none gets the API server's.
	certificates map[string]*tls.Certificate
}

func startWorkloads(ctx context.Context) (*workloads, error) {
	scheme := runtime.NewScheme()
	if err := clientgoscheme.AddToScheme(scheme); err != nil {
		return nil, fmt.Errorf("registering types: %w", err)
	}
	w := &workloads{memory: inmemoryruntime.NewManager(scheme), byPort: map[string]*workload{}}
	if err := w.memory.Start(ctx); err != nil {
		return nil, fmt.Errorf("starting the in-memory API: %w", err)
	}
	resourceGroup := func(address string) (string, error) {
		found, err := w.at(address)
		if err != nil {
			return "", err
		}
		return found.name, nil
	}
	w.api = api.NewAPIServerHandler(w.memory, logr.Discard(), resourceGroup)
	w.etcd = etcd.NewEtcdServerHandler(w.memory, logr.Discard(), resourceGroup)
	w.server = &http.Server{
		Handler: w, ReadHeaderTimeout: time.Minute, ErrorLog: log.New(io.Discard, "", 0),
		ConnContext: func(ctx context.Context, _ net.Conn) context.Context {
			return context.WithValue(ctx, firstRequest{}, &sync.Once{})
		},
		TLSConfig: &tls.Config{
			MinVersion:     tls.VersionTLS12,
			ClientAuth:     tls.RequestClientCert,
			GetCertificate: w.certificate,
		},
	}
	context.AfterFunc(ctx, func() { _ = w.server.Close() })
	return w, nil
}

// add reserves the port of a cluster, where nobody answers before it has a certificate.
func (w *workloads) add(name string, p provider) (port int32, err error) {
	l, err := newLink()
	if err != nil {
		return 0, fmt.Errorf("making the link of cluster %s: %w", name, err)
	}
	address := l.Addr().(*net.TCPAddr)
	w.memory.AddResourceGroup(name)
	added := &workload{
		name: name, link: l, client: w.memory.GetResourceGroup(name).GetClient(), provider: p, certificates: map[string]*tls.Certificate{},
	}
	added.endpoint = p.endpoint(added, w.apiOf(added))
	w.mu.Lock()
	defer w.mu.Unlock()
	w.byPort[portOf(address.String())] = added
	go func() { _ = w.server.ServeTLS(l, "", "") }()
	return int32(address.Port), nil //nolint:gosec // a port
}

// apiOf returns the Kubernetes API of a cluster, which tells the provider about changed Nodes.
func (w *workloads) apiOf(cluster *workload) http.Handler {
	return http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		w.api.ServeHTTP(rw, r)
		if node, ok := strings.CutPrefix(r.URL.Path, "/api/v1/nodes/"); ok && r.Method != http.MethodGet {
			cluster.provider.nodeWritten(r.Context(), cluster, node)
		}
	})
}

func portOf(address string) string { return address[strings.LastIndexByte(address, ':')+1:] }

// at finds a cluster by its address.
func (w *workloads) at(address string) (*workload, error) {
	w.mu.RLock()
	defer w.mu.RUnlock()
	found := w.byPort[portOf(address)]
	if found == nil {
		return nil, fmt.Errorf("no cluster is at %s", address)
	}
	return found, nil
}

func (w *workloads) named(name string) *workload {
	w.mu.RLock()
	defer w.mu.RUnlock()
	for _, found := range w.byPort {
		if found.name == name {
			return found
		}
	}
	return nil
}

func (w *workloads) certificate(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
	found, err := w.at(hello.Conn.LocalAddr().String())
	if err != nil {
		return nil, err
	}
	if found.k3s != nil {
		return found.k3s.Certificate(hello)
	}
	found.mu.Lock()
	defer found.mu.Unlock()
	for _, name := range []string{hello.ServerName, apiServer} {
		if certificate := found.certificates[name]; certificate != nil {
			return certificate, nil
		}
	}
	return nil, errors.New("no server runs")
}

// ServeHTTP counts the requests but for those of Cluster API's own manager.
func (w *workloads) ServeHTTP(rw http.ResponseWriter, r *http.Request) {
	if !strings.HasPrefix(r.UserAgent(), coreProgram) {
		w.requests.Add(1)
		r.Context().Value(firstRequest{}).(*sync.Once).Do(func() { w.connections.Add(1) })
	}
	address, _ := r.Context().Value(http.LocalAddrContextKey).(net.Addr)
	found, err := w.at(address.String())
	switch {
	case err != nil:
		http.Error(rw, err.Error(), http.StatusNotFound)
	case strings.HasPrefix(r.Header.Get("Content-Type"), "application/grpc"):
		w.etcd.ServeHTTP(rw, r)
	default:
		found.endpoint.ServeHTTP(rw, r)
	}
}

// answerAs has the cluster answer with a certificate of the CA in the Secret to clients that ask for the name.
func (w *workload) answerAs(name string, ca *corev1.Secret) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.certificates[name] != nil {
		return nil
	}
	issuer, err := tls.X509KeyPair(ca.Data[corev1.TLSCertKey], ca.Data[corev1.TLSPrivateKeyKey])
	if err != nil {
		return fmt.Errorf("reading the CA in Secret %s: %w", ca.Name, err)
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return fmt.Errorf("making a key: %w", err)
	}
	der, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{
		SerialNumber: big.NewInt(time.Now().UnixNano()), Subject: pkix.Name{CommonName: "kube-apiserver", Organization: []string{"k3s"}},
		NotBefore: time.Now().Add(-time.Minute), NotAfter: time.Now().AddDate(1, 0, 0),
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, DNSNames: []string{name},
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}, issuer.Leaf, key.Public(), issuer.PrivateKey)
	if err != nil {
		return fmt.Errorf("making a certificate: %w", err)
	}
	w.certificates[name] = &tls.Certificate{Certificate: append([][]byte{der}, issuer.Certificate...), PrivateKey: key}
	return nil
}
