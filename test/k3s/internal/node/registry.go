package node

import (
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
	"github.com/capk3s/capk3s/test/sandbox/release"
)

const (
	pauseRepository   = "rancher/mirrored-pause"
	upgradeRepository = "rancher/k3s-upgrade"
)

// registry stands in for Docker Hub. It serves the pause image, and the upgrade image of each published release and of the
// release that is running. It builds an image when its tag is requested.
type registry struct {
	// busybox returns the base layer of all images.
	busybox func() ([]byte, error)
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
		busybox:  sync.OnceValues(func() ([]byte, error) { return busyboxLayer(runtimeDir + "/busybox") }),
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
			w.Header().Set("Content-Type", manifestType)
		}
		w.Header().Set("Docker-Content-Digest", digest(content))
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
	case pauseRepository:
		return addImage(r.blobs, `["/bin/sleep", "inf"]`, base), nil
	case upgradeRepository:
		binary, err := r.binary(strings.Replace(reference, "-k3s", "+k3s", 1))
		if err != nil {
			return nil, err
		}
		k3s, err := archive([]entry{{name: "opt/"}, {name: "opt/k3s", content: binary}})
		if err != nil {
			return nil, err
		}
		// The image lacks the script, so a Pod must set its own command.
		return addImage(r.blobs, `["/bin/upgrade.sh"]`, base, k3s), nil
	}
	return nil, fs.ErrNotExist
}

func (r *registry) binary(k3sVersion string) ([]byte, error) {
	binary, err := os.ReadFile(filepath.Join(r.releases, filepath.Base(k3sVersion)))
	if errors.Is(err, fs.ErrNotExist) && k3sVersion == version.Current() {
		return release.Binary(release.Launcher, k3sVersion, version.Defect())
	}
	return binary, err
}
