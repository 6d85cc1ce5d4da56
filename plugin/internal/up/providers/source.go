package providers

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// Source is where the K3s providers come from: a release, or a build of "make up".
type Source struct {
	// Name is the cluster's. Release is the plugin's version, and Build is the directory that "make up" has written, or empty.
	Name, Release, Build string
	// NeedsBuild is true if the cluster's spec imports the image of a build.
	NeedsBuild bool
	Clusterctl func(ctx context.Context, args ...string) error
	Progress   *progress.Printer
}

// besidePlugin returns a path relative to the directory of the running binary, or "" if it does not exist.
func besidePlugin(path ...string) string {
	binary, err := os.Executable()
	if err == nil {
		binary, err = filepath.EvalSymlinks(binary)
	}
	if found := filepath.Join(filepath.Dir(binary), filepath.Join(path...)); err == nil && files.Exists(found) {
		return found
	}
	return ""
}

// FindBuild returns the directory that "make up" has written beside the running binary, or "".
func FindBuild() string {
	if besidePlugin("..", existinghosts.BuildDirectory, existinghosts.BuildTag) == "" {
		return ""
	}
	return besidePlugin("..", existinghosts.BuildDirectory)
}

// UsesBuild reports whether the providers come from "make up".
func (s Source) UsesBuild() bool {
	return s.Build != "" && s.NeedsBuild
}

// ArchiveFor returns the build's image file for the architecture of an inspected host.
func (s Source) ArchiveFor(h *access.Host) string {
	return filepath.Join(s.Build, existinghosts.BuildArchive(h.Architecture))
}

func (s Source) buildTag() (string, error) {
	tag, err := os.ReadFile(filepath.Join(s.Build, existinghosts.BuildTag))
	return strings.TrimSpace(string(tag)), err
}

// CheckToolsForRecovery returns an error if the snapshot's providers could not start on the first host, or be replaced.
func (s Source) CheckToolsForRecovery(ctx context.Context, first *access.Host, lacksProviders bool) error {
	switch {
	case s.NeedsBuild && s.Build == "" && !first.HasImage:
		const lacksImage = "the cluster's providers come from a checkout, and host %s lacks their image. Run make up there, and use its out/bin/clusterctl"
		return fmt.Errorf(lacksImage, first.Name)
	case lacksProviders:
		return s.FetchManifests(ctx)
	case s.UsesBuild():
		return s.checkTools(ctx)
	}
	return nil
}

// ProvideImage copies the build's image to a host, whose bootstrap imports it. It does nothing for a release.
func (s Source) ProvideImage(ctx context.Context, h *access.Host) error {
	if !s.UsesBuild() {
		return nil
	}
	tag, err := s.buildTag()
	if err != nil {
		return err
	}
	announce := func() { s.Progress.Say(h.Name, "Copying the providers' image") }
	if err := h.CopyFile(ctx, s.ArchiveFor(h), hostops.ImageFile(tag), announce); err != nil {
		return err
	}
	return h.Shell().InstallImport(ctx)
}
