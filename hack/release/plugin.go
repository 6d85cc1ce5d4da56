package release

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// plugins are the names of the clusterctl plugins, and of their main packages in pkg/plugin/cmd.
var plugins = []string{"clusterctl-k3s", "clusterctl-rollout"}

const archiveSuffix = ".tar.gz"

// Platforms are the platforms that a release includes the plugins for.
var Platforms = []string{"linux/amd64", "linux/arm64", "darwin/amd64", "darwin/arm64", "windows/amd64"}

// addPlugins compiles each plugin for each platform.
func (f Files) addPlugins(o Options) error {
	directory, err := os.MkdirTemp("", "release")
	if err != nil {
		return fmt.Errorf("creating a directory for the plugins: %w", err)
	}
	defer os.RemoveAll(directory)
	for _, platform := range o.Platforms {
		for _, plugin := range plugins {
			if err := f.addPlugin(o, plugin, platform, directory); err != nil {
				return err
			}
		}
	}
	return nil
}

// addPlugin compiles a plugin into the directory, and adds its archive and its SBOM.
func (f Files) addPlugin(o Options, plugin, platform, directory string) error {
	name := pluginFile(plugin, platform, "")
	binary := filepath.Join(directory, name)
	if err := compile(platform, "./pkg/plugin/cmd/"+plugin, binary, "-X", "github.com/capk3s/capk3s/plugin.release="+o.Version); err != nil {
		return err
	}
	content, err := os.ReadFile(binary)
	if err != nil {
		return fmt.Errorf("reading %s: %w", name, err)
	}
	if f[name+archiveSuffix], err = archive(plugin, platform, content); err != nil {
		return fmt.Errorf("packing %s: %w", name, err)
	}
	if !o.SkipSBOMs {
		f[name+sbomSuffix], err = sbom(binary, o.Version)
	}
	return err
}

// pluginFile returns the name of a release file of a plugin.
func pluginFile(plugin, platform, suffix string) string {
	return plugin + "-" + strings.ReplaceAll(platform, "/", "-") + suffix
}

// archive packs a binary into a tar.gz file. It omits timestamps, so that the archive is reproducible.
func archive(name, platform string, binary []byte) ([]byte, error) {
	if strings.HasPrefix(platform, "windows/") {
		name += ".exe"
	}
	var packed bytes.Buffer
	compressed := gzip.NewWriter(&packed)
	files := tar.NewWriter(compressed)
	if err := files.WriteHeader(&tar.Header{Name: name, Mode: 0o755, Size: int64(len(binary))}); err != nil {
		return nil, err
	}
	if _, err := files.Write(binary); err != nil {
		return nil, err
	}
	if err := errors.Join(files.Close(), compressed.Close()); err != nil {
		return nil, err
	}
	return packed.Bytes(), nil
}
