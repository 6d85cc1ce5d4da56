//go:build linux

package environment

import (
	"context"
	"embed"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/sandbox/machine"
)

const (
	// NodeImage is the default of the docker templates.
	NodeImage = "kindest/node:v1.36.1"
	// loadBalancerImage is the default of the docker provider.
	loadBalancerImage = "kindest/haproxy:v20230606-42a2262b"
	// providerImage also gets the name that the provider's Deployment uses.
	providerImage = "capd-manager"
)

//go:embed docker/*.Dockerfile
var dockerfiles embed.FS

//go:embed docker/boot.sh
var bootScript []byte

// image is built from one of the dockerfiles.
type image struct {
	tag, dockerfile string
	// files are added to the build context.
	files map[string][]byte
	// binaries are paths in the build context. Each gets the cached binary of the same name.
	binaries []string
}

// buildImages builds the docker provider's image, and stand-ins for kind's images.
func (e *Engine) buildImages(ctx context.Context) error {
	rootfs, err := dockerFile("rootfs.tar")
	if err != nil {
		return err
	}
	if _, err := e.Docker(ctx, "import", rootfs, "rootfs"); err != nil {
		return err
	}
	if e.downloadCA, err = serveDownloads(e.k3s); err != nil {
		return err
	}
	node := image{
		tag: NodeImage, dockerfile: "emulator",
		binaries: []string{"bin/k3s-launcher", "bin/k3s-emulator", "bin/kine", "bin/kube-apiserver", "bin/kubectl"},
		files:    map[string][]byte{"versions": []byte(machine.DefaultVersions + "\n")},
	}
	if e.k3s != nil {
		node = image{tag: NodeImage, dockerfile: "k3s", files: map[string][]byte{
			"runc.sh": runcWrapper, "resolv.conf": fmt.Appendln(nil, "nameserver", Subnet.Addr().Next()),
		}}
	}
	hosts := fmt.Appendln(nil, Subnet.Addr().Next(), strings.Join(downloadHosts, " "))
	for _, image := range []image{
		{tag: providerImage, dockerfile: "provider", binaries: []string{"capd-manager"}},
		{tag: loadBalancerImage, dockerfile: "haproxy"},
		{tag: "host", dockerfile: "host", files: map[string][]byte{"ca.crt": e.downloadCA, "hosts": hosts, "boot.sh": bootScript}},
		node,
	} {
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
