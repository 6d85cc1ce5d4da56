//go:build linux

package environment

import (
	"context"
	"debug/elf"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/sandbox/cri"
	"github.com/capk3s/capk3s/test/sandbox/release"
)

// The layers that all nodes and versions share. Each digest is computed once.
var (
	busyBoxLayer = sync.OnceValues(func() (*cri.Layer, error) {
		cache, err := programs.CacheDir()
		if err != nil {
			return nil, err
		}
		return cri.BusyBoxLayer(filepath.Join(cache, podsDir, "runtime/busybox"))
	})
	emulatorLayer = sync.OnceValues(func() (*cri.Layer, error) {
		var entries []cri.Entry
		for _, binary := range []struct{ name, program string }{
			{"k3s", "k3s-emulator"}, {"kine", "kine"}, {"kube-apiserver", "kube-apiserver"}, {"kubectl", "kubectl"},
		} {
			path, err := programs.Find(binary.program)
			if err != nil {
				return nil, err
			}
			entries = append(entries, cri.Entry{Name: "bin/" + binary.name, Source: path})
			loader, err := loaderOf(path)
			if err != nil {
				return nil, fmt.Errorf("reading %s: %w", path, err)
			}
			if loader != "" && !slices.ContainsFunc(entries, func(e cri.Entry) bool { return e.Source == loader }) {
				entries = append(entries, cri.Entry{Name: strings.TrimPrefix(loader, "/"), Source: loader})
			}
		}
		return cri.NewLayer(entries...)
	})
)

// loaderOf returns the path of a binary's dynamic loader, or "" if it has none. conda-forge's Kubernetes needs no library, but it is
// position-independent, so it does not start in an image without the loader.
func loaderOf(binary string) (string, error) {
	file, err := elf.Open(binary)
	if err != nil {
		return "", err
	}
	defer file.Close()
	for _, segment := range file.Progs {
		if segment.Type == elf.PT_INTERP {
			path, err := io.ReadAll(segment.Open())
			return strings.TrimRight(string(path), "\x00"), err
		}
	}
	return "", nil
}

// Publish gives the node the image docker.io/rancher/k3s of a version, such as v1.36.3+k3s1. It is idempotent and safe for
// concurrent use. A pod with any other version fails to pull its image. The image has the K3s of the management cluster's
// Docker Engine, and the emulator by default.
func (h *Hosting) Publish(version string) error {
	busybox, busyboxErr := busyBoxLayer()
	k3sLayer := emulatorLayer
	if engine := h.management.Engine(); engine != nil && engine.k3s != nil {
		k3sLayer = func() (*cri.Layer, error) { return engine.k3s.unpackedLayer(version, engine.data) }
	}
	k3s, k3sErr := k3sLayer()
	versionFile, versionErr := cri.NewLayer(cri.Entry{Name: "usr/local/share/k3s/version", Content: []byte(version + "\n")})
	if err := errors.Join(busyboxErr, k3sErr, versionErr); err != nil {
		return fmt.Errorf("building the image of K3s %s: %w", version, err)
	}
	// The entrypoint, the command and the volumes are those of K3s' package/Dockerfile.
	return h.importImage(context.Background(), "docker.io/rancher/k3s:"+strings.ReplaceAll(version, "+", "-"), cri.Image{
		Entrypoint: []string{"/bin/k3s"}, Cmd: []string{"agent"},
		Volumes: []string{"/var/lib/kubelet", "/var/lib/rancher/k3s", "/var/lib/cni", "/var/log"},
		Env:     []string{release.VersionVariable + "=" + version},
		Layers:  []*cri.Layer{busybox, k3s, versionFile},
	})
}

func (h *Hosting) importPause(ctx context.Context) error {
	busybox, err := busyBoxLayer()
	if err != nil {
		return err
	}
	return h.importImage(ctx, cri.PauseImage, cri.Pause(busybox))
}

// importImage imports and unpacks an image, unless the node has one of that name.
func (h *Hosting) importImage(ctx context.Context, name string, image cri.Image) error {
	h.imagesMu.Lock()
	defer h.imagesMu.Unlock()
	if slices.Contains(h.imported, name) {
		return nil
	}
	reader, writer := io.Pipe()
	defer reader.Close()
	unpacked := h.unpacked
	go func() { writer.CloseWithError(image.Export(writer, name, unpacked...)) }()
	if err := h.ctr(ctx, reader, "images", "import", "--snapshotter", h.containerd().Snapshotter, "-"); err != nil {
		return fmt.Errorf("importing %s: %w", name, err)
	}
	// Containers need only the unpacked layers. Deleting the archives halves the memory that the image takes.
	remove := []string{"content", "remove"}
	for _, layer := range image.Layers {
		remove = append(remove, layer.Digest())
	}
	h.imported, h.unpacked = append(h.imported, name), slices.Concat(unpacked, image.Layers)
	return h.ctr(ctx, nil, remove...)
}

// ctr runs containerd's client in the namespace that the kubelet uses.
func (h *Hosting) ctr(ctx context.Context, stdin io.Reader, args ...string) error {
	cmd := exec.CommandContext(ctx, filepath.Join(h.management.Host.PodsDir, "runtime/ctr"),
		append([]string{"--address", h.nodePath(h.containerd().Socket()), "--namespace", "k8s.io"}, args...)...)
	cmd.Stdin = stdin
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("ctr %s: %w: %s", strings.Join(args, " "), err, out)
	}
	return nil
}
