//go:build e2e

package quickstart

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/environment"
)

func TestQuickStart(t *testing.T) {
	release := Publish(t, here)
	t.Run("make deploy", func(t *testing.T) { testDeploy(t, release) })
	t.Run("published release", func(t *testing.T) { testRelease(t, release) })
}

func testRelease(t *testing.T, release *Release) {
	program, digest := operatorOfImage(t), crane(t, "digest", image+":"+version)
	for _, command := range []string{"sign --yes ", "attest --yes --type cyclonedx ", "attest --yes --type slsaprovenance1 "} {
		assert.Regexp(t, `(?m)^`+command+`.*\b`+image+"@"+digest+`$`, release.signed)
	}

	u := release.NewUser(t)
	u.Install(t, func(install InstallFunc) {
		management, err := here.StartManagement(t.Context(), environment.ManagementOptions{
			Images: map[string]string{image + ":" + version: program}, Install: install,
		})
		require.NoError(t, err)
		t.Cleanup(management.Stop)
	})
	for _, step := range Steps(t)[1:] {
		if !strings.Contains(step.Commands, "docker port") {
			u.doInSandboxes(t, step)
		}
	}
}

// operatorOfImage returns a program that runs the operator of the published image.
func operatorOfImage(t *testing.T) string {
	t.Helper()
	if emulatedArchitecture == "" {
		return pull(t, version, image+":"+version, runtime.GOARCH)
	}
	emulator, err := exec.LookPath(map[string]string{"amd64": "qemu-x86_64", "arm64": "qemu-aarch64"}[emulatedArchitecture])
	require.NoError(t, err)
	script := filepath.Join(t.TempDir(), "operator")
	content := "#!/bin/sh\nexec " + emulator + " " + pull(t, version, image+":"+version, emulatedArchitecture) + ` "$@"`
	require.NoError(t, os.WriteFile(script, []byte(content), 0o755))
	return script
}
