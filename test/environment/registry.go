//go:build linux

package environment

import (
	"net/http"
	"strconv"
	"time"

	"github.com/capk3s/capk3s/test/sandbox/cri"
)

// MissingDigest names an image that the registry reports as missing only after missingDelay. Its pull fails slowly, like one from
// an unreachable registry.
const MissingDigest = "sha256:0000000000000000000000000000000000000000000000000000000000000000"

const missingDelay = 8 * time.Second

// registry serves images for pulls. A key is REPOSITORY:TAG, or only a repository if every tag is the same image.
type registry map[string]cri.Image

// handler also responds to the version check, which a mirror sends first.
func (r registry) handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /v2/{$}", func(http.ResponseWriter, *http.Request) {})
	mux.Handle("GET /v2/{owner}/{name}/{kind}/{reference}", r)
	return mux
}

// ServeHTTP implements [http.Handler] for the pattern /v2/{owner}/{name}/{kind}/{reference}.
func (r registry) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	repository, reference := request.PathValue("owner")+"/"+request.PathValue("name"), request.PathValue("reference")
	for name, image := range r {
		manifest := image.Manifest()
		isTag := request.PathValue("kind") == "manifests" && (name == repository || name == repository+":"+reference)
		if isTag || reference == cri.Digest(manifest) {
			w.Header().Set("Content-Type", cri.ManifestType)
			w.Header().Set("Content-Length", strconv.Itoa(len(manifest)))
			w.Header().Set("Docker-Content-Digest", cri.Digest(manifest))
			_, _ = w.Write(manifest)
			return
		}
		if reference == cri.Digest(image.Config()) {
			_, _ = w.Write(image.Config())
			return
		}
		for _, layer := range image.Layers {
			if reference == layer.Digest() {
				w.Header().Set("Content-Length", strconv.FormatInt(layer.Size(), 10))
				_ = layer.Write(w) // The client detects a truncated layer by its digest.
				return
			}
		}
	}
	if reference == MissingDigest && request.PathValue("kind") == "manifests" {
		time.Sleep(missingDelay)
	}
	http.NotFound(w, request)
}
