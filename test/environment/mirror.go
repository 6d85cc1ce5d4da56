//go:build linux

package environment

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"path/filepath"

	"golang.org/x/crypto/bcrypt"
)

const (
	// MirrorBinary is Debian's name for the registry of the Distribution project.
	MirrorBinary = "docker-registry"

	// MirrorPort is the port of a [Mirror]'s registry.
	MirrorPort = "5443"

	// WebMirrorPort is the port of its web server.
	WebMirrorPort = "5444"

	mirrorConfig = `version: 0.1
storage: {filesystem: {rootdirectory: %[1]s/data}}
auth: {htpasswd: {realm: mirror, path: %[1]s/htpasswd}}
http: {addr: %[2]q, tls: {certificate: %[1]s/tls.crt, key: %[1]s/tls.key}}
proxy: {remoteurl: %[3]q}
`
)

// Mirror is a real registry that caches the environment's images. Its user is k3s, with the password "secret".
type Mirror struct {
	*Process

	// Address has the host and the port. CA is the private CA of its certificate, in PEM.
	Address string
	CA      []byte

	// WebAddress serves /k3s/install.sh, and K3s' releases in /k3s/download, with the same certificate.
	WebAddress string
}

// StartMirror needs a real K3s. The mirror can read the images until ctx ends.
func (e *Engine) StartMirror(ctx context.Context) (*Mirror, error) {
	path, err := exec.LookPath(MirrorBinary)
	if err != nil {
		return nil, err
	}
	ca, err := newAuthority()
	if err != nil {
		return nil, err
	}
	dir, gateway := filepath.Join(e.data, "mirror"), Subnet.Addr().Next()
	if err := ca.writeServing(dir, "mirror", gateway.AsSlice()); err != nil {
		return nil, err
	}
	hash, err := bcrypt.GenerateFromPassword([]byte("secret"), bcrypt.MinCost)
	if err != nil {
		return nil, err
	}
	upstream := httptest.NewServer(e.k3s.images.handler())
	context.AfterFunc(ctx, upstream.Close)
	m := &Mirror{Address: net.JoinHostPort(gateway.String(), MirrorPort), CA: ca.pem}
	config := fmt.Appendf(nil, mirrorConfig, dir, m.Address, upstream.URL)
	if err := writeFiles(dir, map[string][]byte{"config.yaml": config, "htpasswd": append([]byte("k3s:"), hash...)}); err != nil {
		return nil, err
	}
	m.WebAddress = net.JoinHostPort(gateway.String(), WebMirrorPort)
	if err := e.serveWebMirror(ctx, m.WebAddress, dir); err != nil {
		return nil, err
	}
	m.Process = &Process{
		Name: "mirror", LogPath: filepath.Join(e.env.LogDir, "mirror.log"),
		path: path, args: []string{"serve", filepath.Join(dir, "config.yaml")}, ready: listensOn(m.Address),
	}
	return m, m.launch(ctx)
}

// serveWebMirror uses the certificate in a directory, until ctx ends.
func (e *Engine) serveWebMirror(ctx context.Context, address, dir string) error {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /k3s/install.sh", func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, e.k3s.installScript()) })
	mux.HandleFunc("GET /k3s/download/{file...}", func(w http.ResponseWriter, r *http.Request) {
		r.Host, r.URL.Path, r.URL.RawPath = binariesHost, "/k3s-io/k3s/releases/download/"+r.PathValue("file"), ""
		e.k3s.downloads.ServeHTTP(w, r)
	})
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { _ = listener.Close() })
	go func() { _ = http.ServeTLS(listener, mux, filepath.Join(dir, "tls.crt"), filepath.Join(dir, "tls.key")) }()
	return nil
}
