package providers

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
	"github.com/capk3s/capk3s/plugin/internal/up/redact"
)

func TestRunLogged_RedactsLinesAndQuotesTheLast(t *testing.T) {
	t.Parallel()
	p, logFile := progress.New(&strings.Builder{}), filepath.Join(t.TempDir(), "lab.log")
	p.Log = &progress.Log{Name: logFile}
	p.Secrets.AddEnvironment([]string{"GITHUB_TOKEN=from-the-shell"})
	cmd := exec.CommandContext(t.Context(), "sh")
	cmd.Stdin = strings.NewReader(`echo first; seq 30; printf '%s\n' '-----BEGIN PRIVATE KEY-----' body '-----END PRIVATE KEY-----'
printf 'Error: from-the'; printf '%s' -shell >&2; exit 1`)
	err := RunLogged(p, exec.CommandContext(t.Context(), "sh", "-c", "echo short; exit 1"))
	assert.EqualError(t, err, "clusterctl -c failed: exit status 1\nshort")
	assert.NoFileExists(t, logFile)

	cmd.Args = append(cmd.Args, "-s")
	err = RunLogged(p, cmd)
	assert.ErrorContains(t, err, "\n30\n"+redact.Mark+"\nError: "+redact.Mark+"\nThe log is in "+logFile)
	assert.NotContains(t, err.Error(), "first")
	log, err := os.ReadFile(logFile)
	require.NoError(t, err)
	assert.Contains(t, string(log), "first")
	assert.NotRegexp(t, "body|from-the", string(log))
}

func TestClusterAPIVersion_IsTheOneInGoMod(t *testing.T) {
	t.Parallel()
	module, err := os.ReadFile(filepath.Join(checkout.Root(), "go.mod"))
	require.NoError(t, err)
	assert.Contains(t, string(module), "sigs.k8s.io/cluster-api "+ClusterAPIVersion+"\n")
}
