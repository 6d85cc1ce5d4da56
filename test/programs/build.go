package programs

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// sourcesTemplate has "go list" print the source files of the main module's packages, and that module's go.mod.
const sourcesTemplate = `{{if and .Module .Module.Main}}{{.Module.GoMod}}
{{range .GoFiles}}{{$.Dir}}/{{.}}
{{end}}{{range .EmbedFiles}}{{$.Dir}}/{{.}}
{{end}}{{end}}`

// Build compiles a main package into a temporary directory, and returns the path of the binary.
func Build(t testing.TB, name, pkg string) string {
	t.Helper()
	DependOn(t, pkg)
	path := filepath.Join(t.TempDir(), name)
	out, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", path, pkg).CombinedOutput()
	require.NoError(t, err, "%s", out)
	return path
}

// DependOn makes the cached result of a test depend on the source of a package that a child process compiles. Go's
// test cache records only the files that the test process itself touches.
func DependOn(t testing.TB, pkg string) {
	t.Helper()
	list := exec.Command("go", "list", "-deps", "-f", sourcesTemplate, pkg)
	list.Stderr = os.Stderr
	out, err := list.Output()
	require.NoError(t, err, "listing the source files of %s", pkg)
	for file := range strings.FieldsFuncSeq(string(out), func(r rune) bool { return r == '\n' }) {
		_, err := os.Stat(file)
		require.NoError(t, err)
	}
}
