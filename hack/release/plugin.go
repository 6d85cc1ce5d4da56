package release

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/capk3s/capk3s/hack/checkout"
)

// pluginName is what the plugin of clusterctl is called.
const pluginName = "clusterctl-k3s"

const pluginFolder = "./pkg/plugin/cmd/clusterctl-k3s"

// Platforms are those that a release has the plugin for.
var Platforms = []string{"linux/amd64", "linux/arm64", "darwin/amd64", "darwin/arm64", "windows/amd64"}

// addPlugin compiles the plugin of clusterctl for each platform.
func (f Files) addPlugin(o Options) error {
	directory, err := os.MkdirTemp("", "release")
	if err != nil {
		return fmt.Errorf("making a directory for the plugin: %w", err)
	}
	defer os.RemoveAll(directory)
	linking := "-ldflags=-s -w -X github.com/capk3s/capk3s/pkg/plugin.release=" + o.Version
	for _, platform := range o.Platforms {
		name := pluginFile(platform)
		program := filepath.Join(directory, name)
		// Neither the directory of the checkout nor its state may be in the program.
		if _, err := goCommand(platform, "build", "-trimpath", "-buildvcs=false", linking, "-o", program, pluginFolder); err != nil {
			return fmt.Errorf("compiling the plugin for %s: %w", platform, err)
		}
		content, err := os.ReadFile(program)
		if err != nil {
			return fmt.Errorf("reading the plugin for %s: %w", platform, err)
		}
		f[plainPluginFile(platform)] = content
		if f[name], err = archive(platform, content); err != nil {
			return fmt.Errorf("packing the plugin for %s: %w", platform, err)
		}
	}
	return nil
}

// pluginFile is the name of the archive for a platform.
func pluginFile(platform string) string {
	return pluginName + "-" + strings.ReplaceAll(platform, "/", "-") + ".tar.gz"
}

// archive packs the program for a platform, without the time, so that it gives the same bytes again.
func archive(platform string, program []byte) ([]byte, error) {
	name := pluginName
	if strings.HasPrefix(platform, "windows/") {
		name += ".exe"
	}
	var packed bytes.Buffer
	compressed := gzip.NewWriter(&packed)
	files := tar.NewWriter(compressed)
	if err := files.WriteHeader(&tar.Header{Name: name, Mode: 0o755, Size: int64(len(program))}); err != nil {
		return nil, err
	}
	if _, err := files.Write(program); err != nil {
		return nil, err
	}
	if err := errors.Join(files.Close(), compressed.Close()); err != nil {
		return nil, err
	}
	return packed.Bytes(), nil
}

// goCommand runs go for a platform, as the image's build does, and returns what it prints.
func goCommand(platform string, args ...string) (string, error) {
	system, architecture, found := strings.Cut(platform, "/")
	if !found {
		return "", fmt.Errorf("%q is no platform: write it like linux/amd64", platform)
	}
	cmd := exec.Command("go", args...)
	cmd.Dir = checkout.Root()
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS="+system, "GOARCH="+architecture)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%w: %s", err, bytes.TrimSpace(stderr.Bytes()))
	}
	return string(out), nil
}
