package cri

import (
	"archive/tar"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// ManifestType is the media type of an image's manifest.
const ManifestType = "application/vnd.oci.image.manifest.v1+json"

const (
	configType = "application/vnd.oci.image.config.v1+json"
	layerType  = "application/vnd.oci.image.layer.v1.tar"

	defaultPath = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

	imageConfig = `{"os": "linux", "architecture": %q, "rootfs": {"type": "layers", "diff_ids": [%s]},
"config": {"User": %q, "Env": %s, "Entrypoint": %s, "Cmd": %s, "Volumes": {%s}}}`
	imageManifest = `{"schemaVersion": 2, "mediaType": %q, "config": {%s}, "layers": [%s]}`
	imageIndex    = `{"schemaVersion": 2, "manifests": [{%s, "annotations": {"io.containerd.image.name": %q}}]}`
)

// Image is an OCI image.
type Image struct {
	// User is a numeric user ID. Empty means root.
	User string
	// Entrypoint, Cmd and Volumes have the meaning of a Dockerfile's instructions.
	Entrypoint, Cmd, Volumes []string
	// Env holds the variables besides PATH, as NAME=VALUE.
	Env []string
	// Layers begin with the lowest.
	Layers []*Layer
}

// Pause returns the image for [PauseImage], given the result of [BusyBoxLayer].
func Pause(busybox *Layer) Image {
	return Image{Entrypoint: []string{"/bin/sleep", "inf"}, Layers: []*Layer{busybox}}
}

// Digest returns the digest of a blob.
func Digest(blob []byte) string { return fmt.Sprintf("sha256:%x", sha256.Sum256(blob)) }

// descriptor returns the fields of an OCI descriptor, without the braces.
func descriptor(mediaType, digest string, size int64) string {
	return fmt.Sprintf(`"mediaType": %q, "digest": %q, "size": %d`, mediaType, digest, size)
}

// Config returns the image's configuration blob.
func (i Image) Config() []byte {
	var digests, volumes []string
	for _, layer := range i.Layers {
		digests = append(digests, strconv.Quote(layer.digest))
	}
	for _, path := range i.Volumes {
		volumes = append(volumes, strconv.Quote(path)+": {}")
	}
	// Encoding strings cannot fail.
	env, _ := json.Marshal(append([]string{defaultPath}, i.Env...))
	entrypoint, _ := json.Marshal(i.Entrypoint)
	cmd, _ := json.Marshal(i.Cmd)
	return fmt.Appendf(nil, imageConfig, runtime.GOARCH, strings.Join(digests, ","), i.User, env, entrypoint, cmd, strings.Join(volumes, ","))
}

// Manifest returns the image's manifest.
func (i Image) Manifest() []byte {
	var layers []string
	for _, layer := range i.Layers {
		layers = append(layers, "{"+descriptor(layerType, layer.digest, layer.size)+"}")
	}
	config := i.Config()
	return fmt.Appendf(nil, imageManifest, ManifestType, descriptor(configType, Digest(config), int64(len(config))), strings.Join(layers, ","))
}

// Export writes the image under a name, as an archive for "ctr images import". It omits the layers that containerd has
// already unpacked.
func (i Image) Export(w io.Writer, name string, unpacked ...*Layer) error {
	blobPath := func(digest string) string { return "blobs/" + strings.Replace(digest, ":", "/", 1) }
	config, manifest := i.Config(), i.Manifest()
	archive := tar.NewWriter(w)
	for _, entry := range []Entry{
		{Name: "oci-layout", Content: []byte(`{"imageLayoutVersion": "1.0.0"}`)},
		{Name: "index.json", Content: fmt.Appendf(nil, imageIndex, descriptor(ManifestType, Digest(manifest), int64(len(manifest))), name)},
		{Name: blobPath(Digest(manifest)), Content: manifest},
		{Name: blobPath(Digest(config)), Content: config},
	} {
		if err := entry.write(archive); err != nil {
			return err
		}
	}
	for _, layer := range i.Layers {
		if slices.Contains(unpacked, layer) {
			continue
		}
		if err := archive.WriteHeader(&tar.Header{Name: blobPath(layer.digest), Size: layer.size, Mode: 0o644}); err != nil {
			return err
		}
		if err := layer.Write(archive); err != nil {
			return err
		}
	}
	return archive.Close()
}
