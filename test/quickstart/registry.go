//go:build e2e

package quickstart

import (
	"net"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/programs"
)

const (
	// registry is in the network of the test environment.
	registry = "localhost:5000"
	// listenAddress lets the machines reach the registry too.
	listenAddress = ":5000"
	// baseImage replaces the base image of the Dockerfile, which cannot be pulled there.
	baseImage = registry + "/base"
)

// RegistriesYAML is the configuration with which a K3s pulls the operator's image.
var RegistriesYAML = `mirrors: {"` + registry + `": {endpoint: ["http://` + environment.Subnet.Addr().Next().String() + listenAddress + `"]}}` + "\n"

// startRegistry runs the registry until the test ends, and pushes a base image without files for amd64 and arm64.
func startRegistry(t *testing.T) {
	t.Helper()
	server := exec.CommandContext(t.Context(), programs.Require(t, "crane"), "registry", "serve", "--address="+listenAddress)
	require.NoError(t, server.Start())
	t.Cleanup(func() { _ = server.Wait() }) // The context kills it.
	require.Eventually(t, func() bool {
		connection, err := net.Dial("tcp", registry)
		if err == nil {
			connection.Close()
		}
		return err == nil
	}, time.Minute, 50*time.Millisecond)

	layer := filepath.Join(t.TempDir(), "layer.tar")
	output(t, exec.Command("tar", "--create", "--file="+layer, "--files-from=/dev/null"))
	empty := crane(t, "append", "--oci-empty-base", "--new_layer="+layer, "--new_tag="+baseImage+":empty")
	crane(t, "index", "append", "--tag="+baseImage,
		"--manifest="+crane(t, "mutate", "--set-platform=linux/amd64", "--tag="+baseImage+":amd64", empty),
		"--manifest="+crane(t, "mutate", "--set-platform=linux/arm64", "--tag="+baseImage+":arm64", empty))
}

// crane runs the registry client and returns its output.
func crane(t *testing.T, args ...string) string {
	t.Helper()
	return output(t, exec.Command(programs.Require(t, "crane"), args...))
}

// output runs a command that must succeed, and returns its stdout without surrounding white space.
func output(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	require.NoErrorf(t, err, "%s\n%s", cmd, &stderr)
	return strings.TrimSpace(string(out))
}
