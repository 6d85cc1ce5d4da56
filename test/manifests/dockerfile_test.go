package manifests

import (
	"os/exec"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The Dockerfile copies everything that .dockerignore lets through.
func TestDockerignore_LetsThroughWhatTheProgramIsBuiltFrom(t *testing.T) {
	t.Parallel()
	var patterns []string
	for _, line := range readLines(t, "../../.dockerignore") {
		if pattern, ok := strings.CutPrefix(line, "!"); ok {
			patterns = append(patterns, pattern)
		}
	}
	list := exec.CommandContext(t.Context(), "go", "list", "-deps", "-f",
		`{{if and .Module .Module.Main}}{{$package := .ImportPath}}{{range .GoFiles}}{{$package}}/{{.}}
{{end}}{{range .EmbedFiles}}{{$package}}/{{.}}
{{end}}{{end}}`, ".")
	list.Dir = "../.."
	files, err := list.Output()
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for file := range strings.FieldsSeq(string(files)) {
		top, _, _ := strings.Cut(strings.TrimPrefix(file, "github.com/capk3s/capk3s/"), "/")
		letThrough := false
		for _, pattern := range patterns {
			matches, err := path.Match(pattern, top)
			require.NoError(t, err)
			letThrough = letThrough || matches
		}
		assert.True(t, letThrough, file)
	}
}
