package releases

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
)

// Image is the operator's image in the files of a [Build], without the tag, which is the version.
const Image = "ghcr.io/capk3s/capk3s"

const (
	operatorName = "capk3s-manager"
	pluginName   = "clusterctl-k3s"
	rolloutName  = "clusterctl-rollout"
	filesName    = "files"
)

// Build is a release that was built for this platform. The paths are in the cache, and callers must not change the files.
type Build struct {
	Release

	// SourceDir is the directory that [Release.Source] returns.
	SourceDir string
	// FilesDir has the files that the release's own release tool wrote: components, metadata and templates.
	FilesDir string
	// Operator is the path of the operator's binary.
	Operator string
	// Plugin is the path of the clusterctl plugin, taken from the release files.
	Plugin string
	// RolloutPlugin is the path of clusterctl-rollout, also from the release files. It is empty before v0.6.1.
	RolloutPlugin string
}

// Build builds the release with its own dependencies, unless it is in the cache. The first call takes minutes and may
// download Go modules, so "make release-binaries" makes it before a test enters the test environment.
func (r Release) Build(ctx context.Context) (*Build, error) {
	source, err := r.Source(ctx)
	if err != nil {
		return nil, err
	}
	dir, err := r.cached("binaries", func(dir string) error { return r.build(ctx, source, dir) })
	if err != nil {
		return nil, fmt.Errorf("building release %s: %w", r.Version, err)
	}
	build := &Build{
		Release: r, SourceDir: source, FilesDir: filepath.Join(dir, filesName),
		Operator: filepath.Join(dir, operatorName), Plugin: filepath.Join(dir, pluginName),
	}
	if r.AtLeast("v0.6.1") {
		build.RolloutPlugin = filepath.Join(dir, rolloutName)
	}
	return build, nil
}

// DownloadModules downloads the Go modules with which the release's "make up" builds its binaries and clusterctl. Go cannot
// download modules inside the test environment, and the release may require different versions than the checkout.
func (r Release) DownloadModules(ctx context.Context) error {
	source, err := r.Source(ctx)
	if err != nil {
		return err
	}
	for _, module := range []string{".", "test/binaries/capi"} {
		if _, err := run(ctx, filepath.Join(source, module), nil, "go", "mod", "download"); err != nil {
			return fmt.Errorf("downloading the modules of release %s: %w", r.Version, err)
		}
	}
	return nil
}

func (r Release) build(ctx context.Context, source, dir string) error {
	if _, err := run(ctx, source, nil, "go", "build", "-trimpath", "-buildvcs=false", "-o", filepath.Join(dir, operatorName), "."); err != nil {
		return err
	}
	files := filepath.Join(dir, filesName)
	if _, err := run(ctx, source, nil, "go", "run", "-trimpath", "-buildvcs=false", "./hack/release/cmd/release",
		"--version="+r.Version, "--image="+Image, "--out="+files, "--plugin-platforms="+runtime.GOOS+"/"+runtime.GOARCH); err != nil {
		return err
	}
	if err := unpackPlugin(ctx, dir, pluginName); err != nil || !r.AtLeast("v0.6.1") {
		return err
	}
	return unpackPlugin(ctx, dir, rolloutName)
}

// unpackPlugin puts a plugin from the release files into dir. Some releases publish a plugin only as a plain binary.
func unpackPlugin(ctx context.Context, dir, name string) error {
	plugin := filepath.Join(dir, filesName, name+"-"+runtime.GOOS+"-"+runtime.GOARCH)
	if _, err := os.Stat(plugin + ".tar.gz"); err != nil {
		return os.Link(plugin, filepath.Join(dir, name))
	}
	_, err := run(ctx, dir, nil, "tar", "-x", "-z", "--no-same-owner", "-f", plugin+".tar.gz", name)
	return err
}
