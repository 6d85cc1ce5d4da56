//go:build linux

package environment

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/version"

	"github.com/capk3s/capk3s/test/sandbox/cri"
)

// K3sReleases is a directory with K3s' own install.sh, and with VERSION/k3s for each release.
type K3sReleases struct {
	// Versions are the releases, oldest first. There is at least one.
	Versions []string

	dir string

	// images and downloads are nil until serve is called.
	images    registry
	downloads http.Handler
}

// OpenK3sReleases lists the releases in a directory. It does not run them.
func OpenK3sReleases(dir string) (*K3sReleases, error) {
	r := &K3sReleases{dir: dir}
	if _, err := os.Stat(r.installScript()); err != nil {
		return nil, fmt.Errorf("K3S_DIR must contain K3s' install script: %w", err)
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	for _, entry := range entries {
		if _, err := os.Stat(r.binary(entry.Name())); err != nil {
			continue
		}
		if _, err := version.ParseSemantic(entry.Name()); err != nil || !strings.HasPrefix(entry.Name(), "v") || !strings.Contains(entry.Name(), "+k3s") {
			return nil, fmt.Errorf("the directory of %s must be named after its release, such as v1.36.3+k3s1", r.binary(entry.Name()))
		}
		r.Versions = append(r.Versions, entry.Name())
	}
	if len(r.Versions) == 0 {
		return nil, fmt.Errorf("K3S_DIR must contain at least one release, such as %s", r.binary("v1.36.3+k3s1"))
	}
	slices.SortStableFunc(r.Versions, func(a, b string) int {
		order, _ := version.MustParseSemantic(a).Compare(b) // b was parsed above.
		return order
	})
	return r, nil
}

func (r *K3sReleases) installScript() string { return filepath.Join(r.dir, "install.sh") }

func (r *K3sReleases) binary(version string) string { return filepath.Join(r.dir, version, "k3s") }

// serve adds the install script, and each release's binary, checksum and upgrade image. The other images are pause, [VirtualIPImage],
// a stand-in for the etcd proxy of cluster-api-k3s, and those of [registry.addThirdParty].
func (r *K3sReleases) serve(mux *http.ServeMux) error {
	serveFile := func(pattern, path string) {
		mux.HandleFunc("GET "+pattern, func(w http.ResponseWriter, request *http.Request) { http.ServeFile(w, request, path) })
	}
	serveFile(installScriptHost+"/{$}", r.installScript())
	busybox, err := busyBoxLayer()
	if err != nil {
		return err
	}
	images := registry{cri.PauseRepository: cri.Pause(busybox), VirtualIPImage: {Layers: []*cri.Layer{busybox}, Entrypoint: []string{"sh", "-c", virtualIPScript}}}
	images["alpine/socat"] = cri.Image{Layers: []*cri.Layer{busybox}, Entrypoint: []string{"sh", "-c", `exec nc -ll -p 2379 -e nc "$HOSTIP" 2379`}}
	if err := images.addThirdParty(busybox); err != nil {
		return err
	}
	r.images = images
	r.downloads = mux
	for _, host := range registryHosts {
		mux.Handle("GET "+host+"/v2/", images.handler())
	}

	name := "k3s-" + runtime.GOARCH
	if runtime.GOARCH == "amd64" {
		name = "k3s"
	}
	for _, version := range r.Versions {
		binary, err := os.ReadFile(r.binary(version))
		if err != nil {
			return err
		}
		release, checksum := binariesHost+"/k3s-io/k3s/releases/download/"+version+"/", sha256.Sum256(binary)
		serveFile(release+name, r.binary(version))
		mux.HandleFunc("GET "+release+"sha256sum-"+runtime.GOARCH+".txt", func(w http.ResponseWriter, _ *http.Request) {
			fmt.Fprintf(w, "%x  %s\n", checksum, name)
		})
		layer, err := cri.NewLayer(cri.Entry{Name: "opt/"}, cri.Entry{Name: "opt/k3s", Source: r.binary(version)})
		if err != nil {
			return err
		}
		images["rancher/k3s-upgrade:"+strings.ReplaceAll(version, "+", "-")] = cri.Image{Layers: []*cri.Layer{busybox, layer}}
	}
	return nil
}

// unpackedLayer returns the programs of the image rancher/k3s, which has the binary that the launcher unpacks. The layer reads its
// files from a new directory in parent.
func (r *K3sReleases) unpackedLayer(version, parent string) (*cri.Layer, error) {
	dir, err := os.MkdirTemp(parent, "unpacked-")
	if err != nil {
		return nil, err
	}
	launcher := exec.Command(r.binary(version), "kubectl", "version", "--client")
	launcher.Env = append(os.Environ(), "K3S_DATA_DIR="+dir)
	if out, err := launcher.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("unpacking K3s %s: %w: %s", version, err, out)
	}
	bin := filepath.Join(dir, "data/current/bin")
	return cri.NewLayer(
		cri.Entry{Name: "bin/k3s", Source: filepath.Join(bin, "k3s")},
		cri.Entry{Name: "bin/kubectl", Link: "k3s"},
		cri.Entry{Name: "bin/host-local", Source: filepath.Join(bin, "host-local")},
	)
}
