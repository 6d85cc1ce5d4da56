package compatibility

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/exp/apidiff"

	"github.com/capk3s/capk3s/test/releases"
)

func TestGoAPI_IsCompatibleWithEachRelease(t *testing.T) {
	t.Parallel()
	current := loadModule(t, root)
	forEachRelease(t, func(t *testing.T, release releases.Release) {
		assertAccepted(t, release, "go-api", goAPIBreaks(loadRelease(t, release), current))
	})
}

// goAPIBreaks returns the incompatible changes that apidiff finds between two versions of the module.
func goAPIBreaks(released, current *module) []string {
	var breaks []string
	for _, change := range apidiff.Changes(flatten(released, released.order), flatten(current, released.order)).Changes {
		if !change.Compatible {
			breaks = append(breaks, flatPrefix.ReplaceAllString(change.Message, ""))
		}
	}
	return breaks
}

func TestGoAPIBreaks_FollowsAliasesAcrossPackages(t *testing.T) {
	t.Parallel()
	const (
		declarations = "type T struct{ Name string }; func (*T) Close() error; type Box[V any] struct{ Value V }; func (Box[V]) Get() V"
		users        = `; func New() *T; var Names Box[T]; const Key = "key"; type Closer interface{ Close() error }; func First[V any]([]V) V { panic(0) }`
		aliases      = `import "` + modulePrefix + `pkg/internal/b"; type T = b.T; type Box[V any] = b.Box[V]`
	)
	edit := func(text, from, to string) string { return strings.Replace(text, from, to, 1) }
	released := moduleOf(t, map[string]string{"pkg/a": declarations + users, "test/c": "func C()", "pkg/internal/d": "func D()"})
	for name, tc := range map[string]struct {
		a, b string
		want []string
	}{
		"addition":          {a: declarations + users + "; func More()"},
		"move with aliases": {a: aliases + users, b: declarations},
		"move that loses a field": {
			a: aliases + users, b: edit(declarations, "Name string", ""), want: []string{"pkg/a.T.Name: removed"},
		},
		"move that loses a method": {
			a: aliases + users, b: edit(declarations, "Close", "close"),
			want: []string{"(*pkg/a.T).Close: removed"},
		},
		"new parameter": {
			a:    declarations + edit(users, "New()", "New(int)"),
			want: []string{"pkg/a.New: changed from func() *pkg/a.T to func(int) *pkg/a.T"},
		},
		"new value of a constant": {
			a: declarations + edit(users, `"key"`, `"other"`), want: []string{`pkg/a.Key: value changed from "key" to "other"`},
		},
		"new method of an interface": {
			a: declarations + edit(users, "error }", "error; Open() }"), want: []string{"pkg/a.Closer.Open: added"},
		},
		"generic type that loses a method": {
			a: edit(declarations, "Get", "get") + users, want: []string{"pkg/a.Box[V].Get: removed"},
		},
		"new result of a generic function": {
			a:    declarations + edit(users, "([]V) V", "([]V) *V"),
			want: []string{"pkg/a.First: changed from func[V interface{}]([]V) V to func[V interface{}]([]V) *V"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			assert.ElementsMatch(t, tc.want, goAPIBreaks(released, moduleOf(t, map[string]string{"pkg/a": tc.a, "pkg/internal/b": tc.b})))
		})
	}
}

func TestGoAPIBreaks_ComparesAnInternalTypeBehindAnAlias(t *testing.T) {
	t.Parallel()
	version := func(name, fields string) *module {
		return moduleOf(t, map[string]string{
			"pkg/a":          `import "` + modulePrefix + `pkg/internal/b"; type T = b.` + name,
			"pkg/internal/b": "type " + name + " struct{ " + fields + " }",
		})
	}
	released := version("T", "Name string")
	assert.Empty(t, goAPIBreaks(released, version("T", "Name string")))
	assert.Empty(t, goAPIBreaks(released, version("Renamed", "Name string")))
	assert.Equal(t, []string{"pkg/internal/b.T.Name: removed"}, goAPIBreaks(released, version("T", "")))
}

// moduleOf loads a module that has the given declarations in each directory.
func moduleOf(t *testing.T, packages map[string]string) *module {
	t.Helper()
	dir := t.TempDir()
	for name, declarations := range packages {
		require.NoError(t, os.MkdirAll(filepath.Join(dir, name), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name, "a.go"), []byte("package "+filepath.Base(name)+"\n"+declarations), 0o600))
	}
	return loadModule(t, dir)
}
