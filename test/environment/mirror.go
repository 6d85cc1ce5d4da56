//go:build linux

package environment

import (
	"context"
	"fmt"
	"net"
	"net/http/httptest"
	"os/exec"
	"path/filepath"

	"golang.org/x/crypto/bcrypt"
)

const (
	// MirrorBinary is Debian's name for the registry of the Distribution project.
	MirrorBinary = "docker-registry"

	// MirrorPort is the port of a [Mirror].
	MirrorPort = "5443"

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
	m.Process = &Process{
		Name: "mirror", LogPath: filepath.Join(e.env.LogDir, "mirror.log"),
		path: path, args: []string{"serve", filepath.Join(dir, "config.yaml")}, ready: listensOn(m.Address),
	}
	return m, m.launch(ctx)
}
