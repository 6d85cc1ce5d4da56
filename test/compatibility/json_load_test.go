package compatibility

import (
	"errors"
	"fmt"
	"go/ast"
	"go/build"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

const modulePrefix = "github.com/capk3s/capk3s/"

// notProduct are the top-level directories whose packages the plugins do not import.
var notProduct = []string{"hack", "test"}

// exportFiles maps each dependency of the working tree to its compiled export data. Releases are type-checked against
// the same dependencies, so the test compiles nothing that the operator does not need.
var exportFiles = sync.OnceValues(func() (map[string]string, error) {
	product, err := importablePackages(root)
	if err != nil {
		return nil, err
	}
	for i := range product {
		product[i] = modulePrefix + product[i]
	}
	dependencies, err := goList(slices.Concat([]string{"-deps", "-f", "{{if not (and .Module .Module.Main)}}{{.ImportPath}}{{end}}"}, product))
	if err != nil {
		return nil, err
	}
	lines, err := goList(append([]string{"-export", "-f", "{{.ImportPath}} {{.Export}}"}, dependencies...))
	files := map[string]string{}
	for _, line := range lines {
		importPath, file, _ := strings.Cut(line, " ")
		files[importPath] = file
	}
	return files, err
})

func goList(args []string) ([]string, error) {
	cmd := exec.Command("go", append([]string{"list"}, args...)...)
	cmd.Dir, cmd.Stderr = root, os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("running go list: %w", err)
	}
	return strings.Split(strings.TrimSpace(string(out)), "\n"), nil
}

// importablePackages returns the directories of the product packages that other modules can import.
func importablePackages(dir string) ([]string, error) {
	var packages []string
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() || name == "." {
			return err
		}
		if base := path.Base(name); slices.Contains(notProduct, name) || base == "internal" || base == "testdata" || base[0] == '.' {
			return fs.SkipDir
		}
		pkg, err := build.ImportDir(filepath.Join(dir, name), 0)
		if _, empty := errors.AsType[*build.NoGoError](err); empty {
			return nil
		}
		if err == nil && !pkg.IsCommand() && len(pkg.GoFiles) > 0 {
			packages = append(packages, name)
		}
		return err
	})
	return packages, err
}

// module is a source tree of this project, with the declarations of its packages type-checked.
type module struct {
	dir string
	// checked are all packages of the module that were needed, by import path.
	checked map[string]*types.Package

	files        *token.FileSet
	dependencies types.Importer
}

func loadModule(t *testing.T, dir string) *module {
	t.Helper()
	exports, err := exportFiles()
	require.NoError(t, err)
	require.FileExists(t, filepath.Join(root, "go.mod")) // A change of the dependencies invalidates a cached result.
	m := &module{dir: dir, checked: map[string]*types.Package{}, files: token.NewFileSet()}
	m.dependencies = importer.ForCompiler(m.files, "gc", func(importPath string) (io.ReadCloser, error) {
		return os.Open(exports[importPath])
	})
	names, err := importablePackages(dir)
	require.NoError(t, err)
	require.NotEmpty(t, names)
	for _, name := range names {
		_, err := m.Import(modulePrefix + name)
		require.NoError(t, err)
	}
	return m
}

// Import implements [types.Importer].
func (m *module) Import(importPath string) (*types.Package, error) {
	name, own := strings.CutPrefix(importPath, modulePrefix)
	if !own {
		pkg, err := m.dependencies.Import(importPath)
		if errors.Is(err, fs.ErrNotExist) {
			// Only a release has this dependency. An empty package is enough, unless a declaration uses it.
			pkg, err = types.NewPackage(importPath, path.Base(importPath)), nil
			pkg.MarkComplete()
		}
		return pkg, err
	}
	if pkg := m.checked[importPath]; pkg != nil {
		return pkg, nil
	}
	source, err := build.ImportDir(filepath.Join(m.dir, name), 0)
	if err != nil {
		return nil, err
	}
	files := make([]*ast.File, len(source.GoFiles))
	for i, file := range source.GoFiles {
		if files[i], err = parser.ParseFile(m.files, filepath.Join(source.Dir, file), nil, parser.SkipObjectResolution); err != nil {
			return nil, err
		}
	}
	config := types.Config{Importer: m, IgnoreFuncBodies: true}
	m.checked[importPath], err = config.Check(importPath, m.files, files, nil)
	return m.checked[importPath], err
}

// moduleOf returns a module with the given declarations, by the directory of their package.
func moduleOf(t *testing.T, packages map[string]string) *module {
	t.Helper()
	dir := t.TempDir()
	for name, declarations := range packages {
		require.NoError(t, os.MkdirAll(filepath.Join(dir, name), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name, "a.go"), []byte("package "+filepath.Base(name)+"\n"+declarations), 0o600))
	}
	return loadModule(t, dir)
}
