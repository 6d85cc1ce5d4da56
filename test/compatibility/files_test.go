package compatibility

import (
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	releasetool "github.com/capk3s/capk3s/hack/release"
	"github.com/capk3s/capk3s/test/releases"
)

func TestReleaseFiles_IncludeThoseOfTheLatestRelease(t *testing.T) {
	t.Parallel()
	files, err := releasetool.Build(releasetool.Options{
		Version: releasetool.NextVersion, Image: releases.Image, Platforms: []string{runtime.GOOS + "/" + runtime.GOARCH},
		SkipSBOMs: true, // .ci/run must not build cyclonedx-gomod. The tests of hack/release check the SBOMs.
	})
	require.NoError(t, err)
	names := []string{releasetool.SBOMFile}
	for name := range files {
		names = append(names, withoutPlatform(name))
		if plugin, isArchive := strings.CutSuffix(withoutPlatform(name), ".tar.gz"); isArchive {
			names = append(names, plugin+".cdx.json")
		}
	}
	release := releases.Latest()
	released := readInterface(t, release)
	var f findings
	for _, name := range without(released.Files, names) {
		f.add(name, "no longer published")
	}
	for _, platform := range without(released.Platforms, releasetool.Platforms) {
		f.add(platform, "the plugin is no longer published for this platform")
	}
	assertAccepted(t, release, "files", f)

	// clusterctl reads the ClusterClass of a template from the file clusterclass-NAME.yaml.
	classes := matches(`classRef:\s+name: (\S+)`, readAll(t, sourceOf(t, release), "config/templates/cluster-template-*.yaml"))
	require.NotEmpty(t, classes)
	for _, class := range classes {
		defined := matches(`kind: ClusterClass\nmetadata:\n  name: (\S+)`, string(files["clusterclass-"+class+".yaml"]))
		assert.Contains(t, defined, class, "a released template needs this class in clusterclass-%s.yaml", class)
	}
}

// readAll returns the concatenated content of the files in a source tree that match the patterns.
func readAll(t *testing.T, source string, patterns ...string) string {
	t.Helper()
	var all strings.Builder
	for _, pattern := range patterns {
		files, err := filepath.Glob(filepath.Join(source, pattern))
		require.NoError(t, err)
		for _, file := range files {
			content, err := os.ReadFile(file)
			require.NoError(t, err)
			all.Write(content)
		}
	}
	return all.String()
}

// matches returns the first group of each match.
func matches(pattern, text string) []string {
	var groups []string
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		groups = append(groups, match[1])
	}
	return groups
}
