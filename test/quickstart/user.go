//go:build e2e

package quickstart

import (
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/environment"
)

// patience is how long a command may take to print what the page says.
const patience = 10 * time.Minute

// Downloads is the URL of the release's files.
const Downloads = "https://github.com/capk3s/capk3s/releases/download/" + version

// User follows the documentation in a shell.
type User struct {
	// At is the management cluster that the user's kubeconfig selects.
	At *environment.Management

	// directory is where the commands run. prelude runs before each of them.
	directory, prelude string
}

// NewUser returns a user who can download the release and has exported the variables, given as NAME=VALUE.
func (r *Release) NewUser(t *testing.T, variables ...string) *User {
	t.Helper()
	u := &User{directory: t.TempDir()}
	u.prelude = "cd " + u.directory + "; export PATH=$PWD:$PATH " + r.variables + " " + strings.Join(variables, " ") + "; exec 2>&1\n"
	return u
}

// NewUserWithClone is like [Release.NewUser]. The user's directory is a clean clone, in which "make deploy" pushes to the registry.
func (r *Release) NewUserWithClone(t *testing.T, variables ...string) *User {
	t.Helper()
	variables = append(variables, "MAKEFLAGS=", "MAKELEVEL=", "IMAGE="+image, "BASE_IMAGE="+baseImage)
	// The user has an empty home directory, and cannot download modules.
	for _, name := range []string{"GOPATH", "GOMODCACHE", "GOCACHE"} {
		variables = append(variables, name+"="+output(t, exec.Command("go", "env", name)))
	}
	u := r.NewUser(t, variables...)
	output(t, exec.Command("git", "clone", "--quiet", r.repository, u.directory))
	return u
}

// Do runs a block of the page, and checks what it prints. A block that only reads is repeated until it prints that.
func (u *User) Do(t *testing.T, s Step) {
	t.Helper()
	begun := time.Now()
	output, err := u.try(t, s.Commands)
	for looks.MatchString(s.Commands) && (err != nil || !s.printed(output)) && time.Since(begun) < patience {
		time.Sleep(time.Second)
		output, err = u.try(t, s.Commands)
	}
	t.Logf("after %s:\n%s\n%s", time.Since(begun).Round(time.Second), s.Commands, output)
	require.NoError(t, err)
	require.Truef(t, s.printed(output), "the page says that this prints\n%s", s.output)
}

// Run runs commands that must succeed, and returns their output.
func (u *User) Run(t *testing.T, commands string) string {
	t.Helper()
	output, err := u.try(t, commands)
	require.NoErrorf(t, err, "%s\n%s", commands, output)
	return output
}

func (u *User) try(t *testing.T, commands string) (string, error) {
	return u.At.Shell(t.Context(), u.prelude+commands)
}
