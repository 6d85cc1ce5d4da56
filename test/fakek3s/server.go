package fakek3s

import (
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"slices"
	"sync"
	"time"
)

// server is one running K3s process. Only its token and its partition change after its start.
type server struct {
	name       string
	extraNames []string
	// first is true for a server with cluster-init.
	first         bool
	anonymousAuth bool
	started       time.Time

	// token is the server token in this server's memory and cred/passwd. Only a rotation on this server changes it.
	token string

	files   Files
	serving *tls.Certificate
	clients *x509.CertPool
	etcdTLS func() (*tls.Config, error)

	// partition is nil unless the server is cut off from etcd. It is closed when the server is killed.
	partition chan struct{}
}

func newServer(config Config, data Backup, first bool) (*server, error) {
	files := data.files
	s := &server{
		name: config.Name, extraNames: config.SANs, first: first, anonymousAuth: config.AnonymousAuth, started: time.Now(),
		token: data.passwords.server, files: files, clients: x509.NewCertPool(),
	}
	s.etcdTLS = sync.OnceValues(s.newEtcdTLS)
	s.clients.AppendCertsFromPEM(files[clientCA+".crt"])
	ca, err := tls.X509KeyPair(files[serverCA+".crt"], files[serverCA+".key"])
	if err != nil {
		return nil, fmt.Errorf("loading the server CA: %w", err)
	}
	template := &x509.Certificate{
		Subject:   pkix.Name{CommonName: "k3s", Organization: []string{"k3s"}},
		NotBefore: ca.Leaf.NotBefore, NotAfter: s.started.AddDate(1, 0, 0),
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	for _, name := range s.names() {
		if ip := net.ParseIP(name); ip != nil {
			template.IPAddresses = append(template.IPAddresses, ip)
		} else {
			template.DNSNames = append(template.DNSNames, name)
		}
	}
	s.serving, err = issue(&ca, template)
	return s, err
}

// names are the subject alternative names of the serving certificate.
func (s *server) names() []string {
	return slices.Concat(s.extraNames, []string{
		Address(s.name), s.name, "127.0.0.1", "::1", "localhost", "10.43.0.1",
		"kubernetes", "kubernetes.default", "kubernetes.default.svc", "kubernetes.default.svc.cluster.local",
	})
}

// Certificate is a [tls.Config.GetCertificate] that rotates through the running servers. It fails if none is running.
func (c *Cluster) Certificate(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.servers) == 0 {
		return nil, ErrNoServer
	}
	c.handshakes++
	return c.servers[c.handshakes%len(c.servers)].serving, nil
}

// Serve serves the cluster's endpoint on a listener, in the background. The returned function closes the listener and all
// connections.
func (c *Cluster) Serve(listener net.Listener) (stop func()) { return c.ServeThrough(listener, c) }

// ServeThrough is like [Cluster.Serve], but sends requests to a handler that wraps the cluster.
func (c *Cluster) ServeThrough(listener net.Listener, handler http.Handler) (stop func()) {
	endpoint := newHTTPServer(handler, c.Certificate)
	go func() { _ = endpoint.ServeTLS(listener, "", "") }()
	return func() { _ = endpoint.Close() }
}

func newHTTPServer(handler http.Handler, certificate func(*tls.ClientHelloInfo) (*tls.Certificate, error)) *http.Server {
	return &http.Server{
		Handler: handler, ReadHeaderTimeout: time.Minute, ErrorLog: log.New(io.Discard, "", 0), ConnContext: withConnection,
		TLSConfig: &tls.Config{MinVersion: tls.VersionTLS12, ClientAuth: tls.RequestClientCert, GetCertificate: certificate},
	}
}
