package compatibility

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/test/releases"
)

// Interface is the part of a release's interface that only its binaries can report. It is recorded, because building a
// release takes minutes.
type Interface struct {
	// Commit is the commit that the binaries were built from.
	Commit string `json:"commit"`

	Operator      []Command `json:"operator"`
	Plugin        []Command `json:"plugin"`
	RolloutPlugin []Command `json:"rolloutPlugin"`

	// Files are the names of the release files, with OS-ARCH in place of a platform.
	Files []string `json:"files"`
	// Platforms are those for which the plugin is published.
	Platforms []string `json:"platforms"`
}

func interfaceFile() string {
	return filepath.Join(checkout.Root(), "test", "compatibility", "testdata", "interface.json")
}

// withoutPlatform replaces this platform in the name of a release file.
func withoutPlatform(name string) string {
	return strings.Replace(name, runtime.GOOS+"-"+runtime.GOARCH, "OS-ARCH", 1)
}

// Record builds a release and writes its [Interface] into testdata.
func Record(ctx context.Context, release releases.Release) error {
	build, err := release.Build(ctx)
	if err != nil {
		return err
	}
	recorded := Interface{
		Commit: release.Commit, Operator: helpOf(ctx, build.Operator).commands(), Plugin: helpOf(ctx, build.Plugin).commands(),
		RolloutPlugin: helpOf(ctx, build.RolloutPlugin).commands(),
	}
	if recorded.Platforms, err = pluginPlatforms(ctx, build.SourceDir); err != nil {
		return err
	}
	files, err := os.ReadDir(build.FilesDir)
	if err != nil {
		return fmt.Errorf("listing the release files: %w", err)
	}
	for _, file := range files {
		recorded.Files = append(recorded.Files, withoutPlatform(file.Name()))
	}
	content, err := json.MarshalIndent(recorded, "", " ")
	if err != nil {
		return fmt.Errorf("encoding the interface: %w", err)
	}
	return os.WriteFile(interfaceFile(), append(content, '\n'), 0o644)
}

// pluginPlatforms returns the default of the flag --plugin-platforms of the release tool in a source tree.
func pluginPlatforms(ctx context.Context, source string) ([]string, error) {
	cmd := exec.CommandContext(ctx, "go", "run", "./hack/release/cmd/release", "--help")
	cmd.Dir = source
	out, err := cmd.CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("running the release tool: %w: %s", err, out)
	}
	match := regexp.MustCompile(`-plugin-platforms .*\n.*\(default "(.+)"\)`).FindSubmatch(out)
	if match == nil {
		return nil, fmt.Errorf("the help of the release tool has no default for --plugin-platforms: %s", out)
	}
	return strings.Split(string(match[1]), ","), nil
}
