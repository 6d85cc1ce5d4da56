package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/capk3s/capk3s/internal/existinghosts"
)

// buildForUp writes the providers' repository, and their image for each platform, to where the plugin in out/bin finds them.
func buildForUp(out string, platforms []string) error {
	o := options{directory: filepath.Join(out, existinghosts.BuildDirectory), image: existinghosts.BuildImage, onlyOnServers: true}
	if err := errors.Join(os.RemoveAll(o.directory), os.MkdirAll(o.directory, 0o755)); err != nil {
		return err
	}
	binaries, hash := map[string][]byte{}, sha256.New()
	for _, platform := range platforms {
		architecture, found := strings.CutPrefix(platform, "linux/")
		if !found {
			return fmt.Errorf("PLATFORMS has %q: write it like linux/arm64", platform)
		}
		binary, err := buildOperator(o.directory, architecture)
		if err != nil {
			return fmt.Errorf("building the operator for %s: %w", platform, err)
		}
		binaries[architecture] = binary
		hash.Write(binary)
	}
	// A different build needs a different tag, because that is how the plugin and the kubelet recognize it.
	build := existinghosts.Build{Version: version, Committed: commitTime("."), Hash: fmt.Sprintf("%.6x", hash.Sum(nil))}
	suffix := strings.TrimPrefix(build.Tag(), version)
	for architecture, binary := range binaries {
		archive, err := imageArchive(o.image+":"+version+suffix, architecture, binary)
		if err == nil {
			err = os.WriteFile(filepath.Join(o.directory, existinghosts.BuildArchive(architecture)), archive, 0o600)
		}
		if err != nil {
			return fmt.Errorf("writing the image: %w", err)
		}
	}
	if err := writeRepository(o, suffix, existinghosts.SelfManagedGates); err != nil {
		return fmt.Errorf("writing the provider repository: %w", err)
	}
	// The tag marks the build as complete.
	return os.WriteFile(filepath.Join(o.directory, existinghosts.BuildTag), []byte(version+suffix+"\n"), 0o600)
}

// selectServers adds a nodeSelector to a provider's Deployment. Before K3s 1.36, "up" can only patch it after its first Pod was scheduled.
func selectServers(components []byte) []byte {
	const field = "\n      serviceAccountName: capi-k3s-"
	return bytes.ReplaceAll(components, []byte(field), []byte("\n      nodeSelector: {node-role.kubernetes.io/control-plane: \"true\"}"+field))
}

// commitTime returns the time of a checkout's last commit, or "" without Git. The time of the build would let an old checkout downgrade
// the providers.
func commitTime(checkout string) string {
	printed, _ := exec.Command("git", "-C", checkout, "log", "-1", "--no-show-signature", "--format=%cI").Output() // An empty output is no time.
	committed, err := time.Parse(time.RFC3339, strings.TrimSpace(string(printed)))
	if err != nil {
		return ""
	}
	return committed.UTC().Format(existinghosts.CommitTime)
}

func buildOperator(directory, architecture string) ([]byte, error) {
	file := filepath.Join(directory, "capk3s")
	defer os.Remove(file)
	fmt.Println("==> Building the operator for", architecture)
	build := exec.Command("go", "build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", file, ".")
	build.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS=linux", "GOARCH="+architecture)
	build.Stderr = os.Stderr
	if err := build.Run(); err != nil {
		return nil, err
	}
	return os.ReadFile(file)
}

// imageArchive returns an image that has only the operator, in the format of "docker save". A base image would need a registry.
func imageArchive(name, architecture string, binary []byte) ([]byte, error) {
	layer, err := tarOf(map[string][]byte{"capk3s": binary})
	if err != nil {
		return nil, err
	}
	config := fmt.Appendf(nil, `{"architecture":%q,"os":"linux","config":{"User":"65532:65532","Entrypoint":["/capk3s"]},`+
		`"rootfs":{"type":"layers","diff_ids":["sha256:%x"]}}`, architecture, sha256.Sum256(layer))
	manifest := fmt.Appendf(nil, `[{"Config":"config.json","RepoTags":[%q],"Layers":["layer.tar"]}]`, name)
	archive, err := tarOf(map[string][]byte{"manifest.json": manifest, "config.json": config, "layer.tar": layer})
	if err != nil {
		return nil, err
	}
	var compressed bytes.Buffer
	writer := gzip.NewWriter(&compressed)
	_, err = writer.Write(archive)
	err = errors.Join(err, writer.Close())
	return compressed.Bytes(), err
}

func tarOf(files map[string][]byte) ([]byte, error) {
	var archive bytes.Buffer
	writer := tar.NewWriter(&archive)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := writer.WriteHeader(&tar.Header{Name: name, Mode: 0o555, Size: int64(len(files[name]))}); err != nil {
			return nil, err
		}
		if _, err := writer.Write(files[name]); err != nil {
			return nil, err
		}
	}
	err := writer.Close()
	return archive.Bytes(), err
}
