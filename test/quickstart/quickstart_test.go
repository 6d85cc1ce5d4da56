//go:build e2e

package quickstart

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/environment"

	"github.com/capk3s/capk3s/test/programs"
)

// patience is how long a command may take to print what the page says.
const patience = 10 * time.Minute

// user follows the documentation.
type user struct {
	t  *testing.T
	at *environment.Management
	// directory is where the commands run, prelude what the shell is told before.
	directory, prelude string
}

func TestQuickStart_WorksWithWhatTheReleaseWorkflowPublishes(t *testing.T) {
	const version, image = environment.OperatorVersion, registry + "/capk3s/capk3s"
	releases := t.TempDir()
	startRegistry(t)
	signed := release(t, version, image, filepath.Join(releases, "capk3s/capk3s"))
	program, digest := pull(t, image, version)
	for _, command := range []string{"sign --yes ", "attest --yes --type cyclonedx ", "attest --yes --type slsaprovenance1 "} {
		assert.Regexp(t, `(?m)^`+command+`.*\b`+image+"@"+digest+`$`, signed)
	}

	cache, err := programs.CacheDir()
	require.NoError(t, err)
	require.NoError(t, os.Mkdir(filepath.Join(releases, "kubernetes-sigs"), 0o755))
	require.NoError(t, os.Symlink(filepath.Join(cache, "manifests/cluster-api"), filepath.Join(releases, "kubernetes-sigs/cluster-api")))
	variables, err := here.ServeReleases(releases)
	require.NoError(t, err)
	u := &user{t: t, directory: t.TempDir()}
	u.prelude = "cd " + u.directory + "; export PATH=$PWD:$PATH " + variables + "; exec 2>&1\n"

	steps := stepsOf(t, "quick-start.md")
	require.Contains(t, steps[0].commands, "clusterctl init")
	u.at, err = here.StartManagement(t.Context(), environment.ManagementOptions{
		Images: map[string]string{image + ":" + version: program},
		Install: func(_ context.Context, at *environment.Management) error {
			u.at = at
			u.configure()
			u.do(steps[0])
			return nil
		},
	})
	require.NoError(t, err)
	t.Cleanup(u.at.Stop)
	u.run("curl -fsSL https://github.com/capk3s/capk3s/releases/download/" + version + "/clusterctl-k3s-linux-$(go env GOARCH).tar.gz | tar -xz")
	for _, step := range steps[1:] {
		u.do(step)
	}
}

// configure writes clusterctl's configuration as its page has it. Cert-manager isn't there to install.
func (u *user) configure() {
	u.t.Helper()
	for _, block := range blocksOf(u.t, "clusterctl.md") {
		if strings.HasPrefix(block[2], "providers:") {
			u.run(`mkdir -p $XDG_CONFIG_HOME/cluster-api; cat >$XDG_CONFIG_HOME/cluster-api/clusterctl.yaml <<'END'
cert-manager: {externallyProvisioned: "true"}
` + block[2] + "END\n")
			return
		}
	}
	require.Fail(u.t, "clusterctl.md has no configuration")
}

// do runs a block of the page, and checks what it prints.
func (u *user) do(s step) {
	u.t.Helper()
	commands := s.commands
	if before, apply, found := strings.Cut(commands, "kubectl apply"); found {
		u.run(before)
		useSandboxes(u.t, filepath.Join(u.directory, "example.yaml"))
		commands = "kubectl apply" + apply
	}
	begun := time.Now()
	output, err := u.try(commands)
	for looks.MatchString(commands) && (err != nil || !s.printed(output)) && time.Since(begun) < patience {
		time.Sleep(time.Second)
		output, err = u.try(commands)
	}
	u.t.Logf("after %s:\n%s\n%s", time.Since(begun).Round(time.Second), commands, output)
	require.NoError(u.t, err)
	require.Truef(u.t, s.printed(output), "the page says that this prints\n%s", s.output)
}

func (u *user) try(commands string) (string, error) {
	return u.at.Shell(u.t.Context(), u.prelude+commands)
}

func (u *user) run(commands string) {
	u.t.Helper()
	output, err := u.try(commands)
	require.NoErrorf(u.t, err, "%s\n%s", commands, output)
}
