package environment

import (
	"context"
	"crypto/tls"
	"embed"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"

	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/sandbox/guest"
	"github.com/capk3s/capk3s/test/sandbox/machine"
)

const (
	// NodeImage is the default of the docker templates.
	NodeImage = "kindest/node:v1.36.1"
	// loadBalancerImage is the default of the docker provider.
	loadBalancerImage = "kindest/haproxy:v20230606-42a2262b"
	// providerImage also gets the name that the provider's Deployment uses.
	providerImage = "capd-manager"

	installScriptHost = "get.k3s.io"
)

//go:embed docker/*.Dockerfile
var dockerfiles embed.FS

// image is built from one of the dockerfiles.
type image struct {
	tag, dockerfile string
	// files are added to the build context.
	files map[string][]byte
	// binaries are paths in the build context. Each gets the cached binary of the same name.
	binaries []string
}

// buildImages builds the docker provider's image and, unless the provider can pull kind's images, stand-ins for them.
func (e *Engine) buildImages(ctx context.Context) error {
	images := []image{{tag: providerImage, dockerfile: "provider", binaries: []string{"capd-manager"}}}
	if !e.env.Online {
		rootfs, err := dockerFile("rootfs.tar")
		if err != nil {
			return err
		}
		if _, err := e.Docker(ctx, "import", rootfs, "rootfs"); err != nil {
			return err
		}
		address, ca, err := serveInstallScript()
		if err != nil {
			return err
		}
		images = append(images, image{tag: loadBalancerImage, dockerfile: "haproxy"}, image{
			tag: NodeImage, dockerfile: "node", binaries: []string{"bin/k3s-launcher", "bin/k3s-emulator", "bin/kube-apiserver", "bin/kubectl"},
			files: map[string][]byte{
				"ca.crt":   ca,
				"curlrc":   []byte("connect-to " + installScriptHost + ":443:" + address + "\n"),
				"versions": []byte(machine.DefaultVersions + "\n"),
			},
		})
	}
	for _, image := range images {
		if err := e.build(ctx, image); err != nil {
			return fmt.Errorf("building image %s: %w", image.tag, err)
		}
	}
	return nil
}

func (e *Engine) build(ctx context.Context, image image) error {
	dir := e.path("context")
	defer os.RemoveAll(dir)
	if err := writeFiles(dir, image.files); err != nil {
		return err
	}
	dockerfile, err := dockerfiles.ReadFile("docker/" + image.dockerfile + ".Dockerfile")
	if err != nil {
		return err
	}
	if err := writeFiles(dir, map[string][]byte{"Dockerfile": dockerfile}); err != nil {
		return err
	}
	for _, path := range image.binaries {
		if err := copyBinary(filepath.Join(dir, path)); err != nil {
			return err
		}
	}
	_, err = e.Docker(ctx, "build", "--quiet", "--network=none", "--tag="+image.tag, dir)
	return err
}

// copyBinary copies the cached binary with the base name of the path to that path.
func copyBinary(path string) error {
	source, err := programs.Find(filepath.Base(path))
	if err != nil {
		return err
	}
	content, err := os.ReadFile(source)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, content, 0o755) //nolint:gosec // It is executed.
}

// serveInstallScript serves the sandbox's install script on the bridge, until the process ends. It returns the address
// and the CA of the server.
func serveInstallScript() (address string, ca []byte, err error) {
	authority, err := newAuthority()
	if err != nil {
		return "", nil, err
	}
	gateway := Subnet.Addr().Next()
	pair, err := authority.servingPair(installScriptHost, gateway.AsSlice())
	if err != nil {
		return "", nil, err
	}
	address = net.JoinHostPort(gateway.String(), "443")
	listener, err := tls.Listen("tcp", address, &tls.Config{Certificates: []tls.Certificate{pair}})
	if err != nil {
		return "", nil, fmt.Errorf("serving the install script: %w", err)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(guest.Script) })
	go func() { _ = http.Serve(listener, mux) }()
	return address, authority.pem, nil
}
