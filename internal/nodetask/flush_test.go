package nodetask

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/taskhost"
)

func TestFlush_SelectsTheOptionForTheHostsSync(t *testing.T) {
	t.Parallel()
	for version, want := range map[string]string{
		"echo 'sync (GNU coreutils) 9.1'":      "--",
		"busybox sync --version":               "--",
		"echo 'sync (uutils coreutils) 0.2.2'": "-f",
	} {
		h := taskhost.New(t)
		h.Remove("/test/bin/sync")
		h.Write("/test/bin/sync", "#!/bin/sh\n[ \"$1\" != --version ] || { "+version+"; exit; }\necho \"$*\"; exit 1")
		require.NoError(t, os.Chmod(h.Path("/test/bin/sync"), 0o755))
		h.Write("/var/a/b", "")
		output := h.Run("sh", "-c", FileFunctions+"flush /var/a || echo failed; flush_trees /var/a || echo failed")
		assert.Equal(t, want+" /var/a\nfailed\n"+want+" /var/a /var/a/b\nfailed\n", output, version)
	}
}
