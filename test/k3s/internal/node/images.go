package node

import (
	"archive/tar"
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strings"
)

const (
	pauseImage = "docker.io/rancher/mirrored-pause:3.6"
	// upgradeImage is the repository of K3s' upgrade image. The real image is based on Alpine, so its tools are BusyBox's.
	upgradeImage = "docker.io/rancher/k3s-upgrade"
)

const imageConfig = `{"os": "linux", "architecture": %q, "rootfs": {"type": "layers", "diff_ids": ["sha256:%x"]},
"config": {"Env": ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"], "Entrypoint": %s}}`

const imageManifest = `[{"Config": "pause.json", "RepoTags": [%q], "Layers": ["layer.tar"]},
{"Config": "upgrade.json", "RepoTags": [%q], "Layers": ["layer.tar"]}]`

// entry is a member of a tar archive: a directory if its name ends with a slash, else a symbolic link or a file.
type entry struct {
	name, link string
	content    []byte
}

// imageArchive returns the pause image and the upgrade image of a K3s version, in the format of "docker save".
// Both contain only BusyBox.
func imageArchive(busybox, k3sVersion string) ([]byte, error) {
	layer, err := busyboxLayer(busybox)
	if err != nil {
		return nil, err
	}
	digest := sha256.Sum256(layer)
	return archive([]entry{
		{name: "layer.tar", content: layer},
		{name: "pause.json", content: fmt.Appendf(nil, imageConfig, runtime.GOARCH, digest, `["/bin/sleep", "inf"]`)},
		// The script is missing here, so a Pod must set its own command.
		{name: "upgrade.json", content: fmt.Appendf(nil, imageConfig, runtime.GOARCH, digest, `["/bin/upgrade.sh"]`)},
		{name: "manifest.json", content: fmt.Appendf(nil, imageManifest, pauseImage, upgradeImage+":"+strings.ReplaceAll(k3sVersion, "+", "-"))},
	})
}

// busyboxLayer returns a root file system with a static BusyBox and a link for each of its commands.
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
