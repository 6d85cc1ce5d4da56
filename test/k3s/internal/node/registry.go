package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"

	"github.com/capk3s/capk3s/test/k3s/internal/version"
	"github.com/capk3s/capk3s/test/sandbox/cri"
	"github.com/capk3s/capk3s/test/sandbox/release"
)

const upgradeRepository = "rancher/k3s-upgrade"

// registry stands in for Docker Hub. It serves the pause image, and the upgrade image of each published release and of the
// release that is running. It builds an image when its tag is requested.
type registry struct {
	// busybox returns the base layer of all images. The real upgrade image is based on Alpine, so its tools are also BusyBox's.
	busybox func() (*cri.Layer, error)
	// releases is the directory of the published binaries.
	releases string

	mu sync.Mutex
	// blobs holds the manifests, configurations and layers of the requested images, by digest.
	blobs map[string][]byte
}

// startRegistry serves a registry on the loopback until the context ends, and returns its URL.
func startRegistry(ctx context.Context) (string, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	r := &registry{
		busybox:  sync.OnceValues(func() (*cri.Layer, error) { return cri.BusyBoxLayer(runtimeDir + "/busybox") }),
		releases: release.Dir,
		blobs:    map[string][]byte{},
	}
	server := &http.Server{Handler: r.handler()} //nolint:gosec // Only containerd connects.
	go func() { _ = server.Serve(listener) }()
	context.AfterFunc(ctx, func() { _ = server.Close() })
	return "http://" + listener.Addr().String(), nil
}

func (r *registry) handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /v2/{owner}/{name}/{kind}/{reference}", func(w http.ResponseWriter, req *http.Request) {
		content, err := r.find(req.PathValue("owner")+"/"+req.PathValue("name"), req.PathValue("reference"))
		switch {
		case errors.Is(err, fs.ErrNotExist):
			http.NotFound(w, req)
			return
		case err != nil:
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		case req.PathValue("kind") == "manifests":
			w.Header().Set("Content-Type", cri.ManifestType)
		}
		w.Header().Set("Docker-Content-Digest", cri.Digest(content))
		w.Header().Set("Content-Length", strconv.Itoa(len(content)))
		_, _ = w.Write(content)
	})
	return mux
}

// find returns the blob with a digest, or the manifest of a tag. The error is fs.ErrNotExist if there is none.
func (r *registry) find(repository, reference string) ([]byte, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if blob, found := r.blobs[reference]; found {
		return blob, nil
	}
	base, err := r.busybox()
	if err != nil {
		return nil, fmt.Errorf("building the base layer: %v", err) //nolint:errorlint // A missing BusyBox is not a missing tag.
	}
	switch repository {
	case cri.PauseRepository:
		return r.add(cri.Pause(base))
	case upgradeRepository:
		binary, err := r.binary(strings.Replace(reference, "-k3s", "+k3s", 1))
		if err != nil {
			return nil, err
		}
		k3s, err := cri.NewLayer(cri.Entry{Name: "opt/"}, cri.Entry{Name: "opt/k3s", Content: binary})
		if err != nil {
			return nil, err
		}
		// The image lacks the script, so a Pod must set its own command.
		return r.add(cri.Image{Entrypoint: []string{"/bin/upgrade.sh"}, Layers: []*cri.Layer{base, k3s}})
	}
	return nil, fs.ErrNotExist
}

// add adds the parts of an image to the blobs, and returns its manifest.
func (r *registry) add(image cri.Image) ([]byte, error) {
	for _, layer := range image.Layers {
		var blob bytes.Buffer
		if err := layer.Write(&blob); err != nil {
			return nil, err
		}
		r.blobs[layer.Digest()] = blob.Bytes()
	}
	config, manifest := image.Config(), image.Manifest()
	r.blobs[cri.Digest(config)], r.blobs[cri.Digest(manifest)] = config, manifest
	return manifest, nil
}

func (r *registry) binary(k3sVersion string) ([]byte, error) {
	binary, err := os.ReadFile(filepath.Join(r.releases, filepath.Base(k3sVersion)))
	if errors.Is(err, fs.ErrNotExist) && k3sVersion == version.Current() {
		return release.Binary(release.Launcher, k3sVersion, version.Defect())
	}
	return binary, err
}
