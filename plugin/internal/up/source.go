package up

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
)

// providerSource is where the K3s providers come from: a release, or a build of "make up".
type providerSource struct {
	// name is the cluster's. release is the plugin's version, and build is the directory that "make up" has written, or empty.
	name, release, build string
	// needsBuild is true if the cluster's spec imports the image of a build.
	needsBuild bool
	clusterctl func(ctx context.Context, args ...string) error
	progress   *progress
}

// besidePlugin returns a path relative to the directory of the running binary, or "" if it does not exist.
func besidePlugin(path ...string) string {
	binary, err := os.Executable()
	if err == nil {
		binary, err = filepath.EvalSymlinks(binary)
	}
	if found := filepath.Join(filepath.Dir(binary), filepath.Join(path...)); err == nil && fileExists(found) {
		return found
	}
	return ""
}

func findBuild() string {
	if besidePlugin("..", existinghosts.BuildDirectory, existinghosts.BuildTag) == "" {
		return ""
	}
	return besidePlugin("..", existinghosts.BuildDirectory)
}

// usesBuild reports whether the providers come from "make up".
func (s providerSource) usesBuild() bool {
	return s.build != "" && s.needsBuild
}

func (s providerSource) archiveFor(h *host) string {
	return filepath.Join(s.build, existinghosts.BuildArchive(h.Architecture))
}

func (s providerSource) buildTag() (string, error) {
	tag, err := os.ReadFile(filepath.Join(s.build, existinghosts.BuildTag))
	return strings.TrimSpace(string(tag)), err
}

// checkToolsForRecovery returns an error if the snapshot's providers could not start on the first host, or be replaced.
func (s providerSource) checkToolsForRecovery(ctx context.Context, first *host, lacksProviders bool) error {
	switch {
	case s.needsBuild && s.build == "" && !first.HasImage:
		return fmt.Errorf("the cluster's providers come from a checkout, and host %s lacks their image. Run make up there, and use its out/bin/clusterctl", first.name)
	case lacksProviders:
		return s.fetchManifests(ctx)
	case s.usesBuild():
		return s.checkTools(ctx)
	}
	return nil
}

func (s providerSource) provideImage(ctx context.Context, h *host) error {
	if !s.usesBuild() {
		return nil
	}
	tag, err := s.buildTag()
	if err != nil {
		return err
	}
	announce := func() { s.progress.say(h.name, "Copying the providers' image") }
	if err := h.copyFile(ctx, s.archiveFor(h), hostops.ImageFile(tag), announce); err != nil {
		return err
	}
	return h.shell().InstallImport(ctx)
}
