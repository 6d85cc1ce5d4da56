// Package binaries tests how the programs are built that the tests and the demo run.
package binaries

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDemo_BuildsOnlyWhatItNeeds(t *testing.T) {
	for target, wantVelero := range map[string]bool{"demo": false, "test-binaries": true} {
		cmd := exec.Command("make", "--dry-run", "--directory=../..", target, "CAPK3S_CACHE="+t.TempDir(), "KUBEBUILDER_ASSETS=")
		cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + os.Getenv("HOME")} // without what another make has told
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s", out)
		assert.Contains(t, string(out), "cmd/kube-apiserver")
		assert.Equal(t, wantVelero, strings.Contains(string(out), "velero"), target)
	}
}

func TestBuild_SaysHowFarItIs(t *testing.T) {
	module := t.TempDir()
	write := func(name, text string) {
		path := filepath.Join(module, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	}
	write("go.mod", "module example.com/m\n\ngo 1.27\n")
	write("main.go", "package main\n\nimport _ \"example.com/m/p1\"\n\nfunc main() {}\n")
	const packages = 9
	neverCompiled := fmt.Sprintf("\nconst New = %d\n", time.Now().UnixNano())
	for i := 1; i <= packages; i++ {
		next := fmt.Sprintf("import _ \"example.com/m/p%d\"\n", i+1)
		if i == packages {
			next = ""
		}
		write(fmt.Sprintf("p%d/p.go", i), "package p\n\n"+next+neverCompiled)
	}
	script, err := filepath.Abs("build.sh")
	require.NoError(t, err)
	build := func() (string, error) {
		cmd := exec.Command(script, "it", filepath.Join(module, "program"), ".")
		cmd.Dir = module
		out, err := cmd.CombinedOutput()
		return string(out), err
	}

	out, err := build()
	require.NoError(t, err, out)
	assert.Regexp(t, `^building it: \d\d packages to compile\n(building it: \d+ %\n){5,}building it: 9\d %\n$`, out)
	out, err = build()
	require.NoError(t, err, out)
	assert.Empty(t, out, "nothing is left to compile")
	write("main.go", "package main\n\nfunc main() { missing() }\n")
	out, err = build()
	require.Error(t, err)
	assert.Contains(t, out, "undefined: missing")
}
