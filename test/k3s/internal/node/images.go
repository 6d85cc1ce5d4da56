package node

import (
	"archive/tar"
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"strings"
)

const (
	manifestType = "application/vnd.oci.image.manifest.v1+json"
	configType   = "application/vnd.oci.image.config.v1+json"
	layerType    = "application/vnd.oci.image.layer.v1.tar"
)

const imageConfig = `{"os": "linux", "architecture": %q, "rootfs": {"type": "layers", "diff_ids": [%s]},
"config": {"Env": ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"], "Entrypoint": %s}}`

const imageManifest = `{"schemaVersion": 2, "mediaType": %q, "config": %s, "layers": [%s]}`

// entry is a member of a tar archive: a directory if its name ends with a slash, else a symbolic link or a file.
type entry struct {
	name, link string
	content    []byte
}

// addImage adds the parts of an image to the blobs, and returns its manifest. The entrypoint is a JSON array.
func addImage(blobs map[string][]byte, entrypoint string, layers ...[]byte) []byte {
	add := func(mediaType string, blob []byte) (descriptor string) {
		blobs[digest(blob)] = blob
		return fmt.Sprintf(`{"mediaType": %q, "digest": %q, "size": %d}`, mediaType, digest(blob), len(blob))
	}
	var digests, descriptors []string
	for _, layer := range layers {
		digests = append(digests, strconv.Quote(digest(layer)))
		descriptors = append(descriptors, add(layerType, layer))
	}
	config := add(configType, fmt.Appendf(nil, imageConfig, runtime.GOARCH, strings.Join(digests, ","), entrypoint))
	manifest := fmt.Appendf(nil, imageManifest, manifestType, config, strings.Join(descriptors, ","))
	add(manifestType, manifest)
	return manifest
}

func digest(blob []byte) string { return fmt.Sprintf("sha256:%x", sha256.Sum256(blob)) }

// busyboxLayer returns a root file system with a static BusyBox and a link for each of its commands. The real upgrade image is
// based on Alpine, so its tools are also BusyBox's.
func busyboxLayer(busybox string) ([]byte, error) {
	binary, err := os.ReadFile(busybox)
	if err != nil {
		return nil, err
	}
	commands, err := exec.Command(busybox, "--list-full").Output()
	if err != nil {
		return nil, fmt.Errorf("listing the commands of BusyBox: %w", err)
	}
	entries := []entry{
		{name: "bin/"},
		{name: "sbin/"},
		{name: "usr/"},
		{name: "usr/bin/"},
		{name: "usr/sbin/"},
		{name: "etc/"},
		{name: "tmp/"},
		{name: "etc/passwd", content: []byte("root:x:0:0:root:/root:/bin/sh\n")},
		{name: "etc/group", content: []byte("root:x:0:\n")},
		{name: "bin/busybox", content: binary},
	}
	for name := range strings.FieldsSeq(string(commands)) {
		if name != "bin/busybox" {
			entries = append(entries, entry{name: name, link: "/bin/busybox"})
		}
	}
	return archive(entries)
}

func archive(entries []entry) ([]byte, error) {
	var buffer bytes.Buffer
	writer := tar.NewWriter(&buffer)
	for _, e := range entries {
		header := &tar.Header{Name: e.name, Linkname: e.link, Size: int64(len(e.content)), Mode: 0o755}
		if e.link != "" {
			header.Typeflag = tar.TypeSymlink
		}
		if err := writer.WriteHeader(header); err != nil {
			return nil, err
		}
		if _, err := writer.Write(e.content); err != nil {
			return nil, err
		}
	}
	err := writer.Close()
	return buffer.Bytes(), err
}
