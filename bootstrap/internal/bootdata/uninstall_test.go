package bootdata

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/envtest/computer"
)

func TestUninstall_WritesTheManifestsOfDisabledComponents(t *testing.T) {
	t.Parallel()
	const manifests = dataDir + "/server/manifests/"
	c, m := computer.New(t), testMachine(JoiningServer)
	m.Disabled = []string{"coredns", "metrics-server", "own"}
	m.Files = []File{{Path: manifests + "mine/auth-reader.yaml"}}
	write(t, c, m)

	out, err := c.Run("sh", Dir+"/preK3sCommands/uninstall")

	require.NoError(t, err, out)
	for file, want := range map[string]bool{
		"coredns.yaml": true, "metrics-server/metrics-apiservice.yaml": true,
		"traefik.yaml": false, "own.yaml": false, "metrics-server/auth-reader.yaml": false,
	} {
		assert.Equal(t, want, c.Exists(manifests+file), file)
	}
}
