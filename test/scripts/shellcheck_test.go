// Package scripts checks the shell scripts that Go packages embed.
package scripts

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/programs"
)

const (
	allPackages = "../../..."
	module      = "github.com/capk3s/capk3s/"

	// containerHarness has scripts that only the tests' own images run. They need not be portable.
	containerHarness = module + "test/environment"
)

// These are codes of shellcheck.
const (
	// variableChecks find unused and unassigned variables. They need all parts of a script.
	variableChecks = "SC2034,SC2154"

	// unreachableCode is reported for a function that a script includes but does not call.
	unreachableCode = "SC2317"
)

// Most files are parts of a script that Go code joins. So each file is checked alone, and its variables are checked together with the
// other scripts of its package and of the packages that it imports.
func TestEmbeddedScripts_PassShellcheck(t *testing.T) {
	t.Parallel()
	programs.Skip(t, programs.Installed("shellcheck"))
	packages := listPackages(t)
	scripts := map[string][]string{}
	for _, p := range packages {
		scripts[p.ImportPath] = p.scripts(t)
	}
	require.NotEmpty(t, scripts[module+"bootstrap/internal/bootdata"], "the search for scripts is broken")

	for _, p := range packages {
		own := scripts[p.ImportPath]
		if len(own) == 0 || p.ImportPath == containerHarness {
			continue
		}
		t.Run(strings.TrimPrefix(p.ImportPath, module), func(t *testing.T) {
			t.Parallel()
			shellcheck(t, "", append([]string{"--exclude=" + variableChecks + "," + unreachableCode}, own...)...)

			var joined strings.Builder
			for _, path := range append(slices.Clone(p.Imports), p.ImportPath) {
				for _, script := range scripts[path] {
					joined.WriteString(". '" + script + "'\n")
				}
			}
			shellcheck(t, joined.String(), "--include="+variableChecks, "--external-sources", "--check-sourced", "-")
		})
	}
}

// goPackage has fields of "go list".
type goPackage struct {
	ImportPath, Dir     string
	Imports, EmbedFiles []string
}

func listPackages(t *testing.T) (packages []goPackage) {
	t.Helper()
	programs.DependOn(t, allPackages)
	list := exec.CommandContext(t.Context(), "go", "list", "-json=ImportPath,Dir,Imports,EmbedFiles", allPackages)
	list.Stderr = os.Stderr
	out, err := list.Output()
	require.NoError(t, err)
	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		var p goPackage
		require.NoError(t, decoder.Decode(&p))
		packages = append(packages, p)
	}
	return packages
}

// scripts returns the paths of the embedded files that have the extension or the first line of a shell script.
func (p goPackage) scripts(t *testing.T) (paths []string) {
	t.Helper()
	for _, name := range p.EmbedFiles {
		path := filepath.Join(p.Dir, name)
		content, err := os.ReadFile(path)
		require.NoError(t, err)
		if filepath.Ext(name) == ".sh" || bytes.HasPrefix(content, []byte("#!/bin/sh")) {
			paths = append(paths, path)
		}
	}
	return paths
}

func shellcheck(t *testing.T, stdin string, arguments ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "shellcheck", append([]string{"--norc", "--shell=sh", "--format=gcc"}, arguments...)...)
	cmd.Stdin = strings.NewReader(stdin)
	out, err := cmd.CombinedOutput()
	assert.NoError(t, err, "%s", out)
}
