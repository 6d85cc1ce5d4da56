package k3sunit

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/taskhost"
)

func TestFunctions_ParseExecStartAndRecognizeWrappers(t *testing.T) {
	t.Parallel()
	const script = `set -eu
echo "$(unit_program k3s)|$(unit_arguments k3s)|$(runs_k3s_directly k3s && echo direct)"`
	h := taskhost.New(t)
	h.Write("/var/binary/k3s", "\x7fELF")
	h.Write("/var/my bin/k3s", "\x7fELF")
	h.Write("/var/script/k3s", "#!/bin/sh\n")
	require.NoError(t, os.Symlink("script/k3s", h.Path("/var/k3s")))
	for name, tc := range map[string]struct{ program, arguments, want string }{
		"a binary":              {"/var/binary/k3s", " server --token a;b", "direct"},
		"a space in its path":   {"/var/my bin/k3s", " agent", "direct"},
		"a script":              {"/var/script/k3s", " server", ""},
		"a link to a script":    {"/var/k3s", " server", ""},
		"a different program":   {"/usr/bin/env", " /var/binary/k3s", ""},
		"a unit without a line": {},
	} {
		var execStart string
		if tc.program != "" {
			execStart = "{ path=" + tc.program + " ; argv[]=k3s" + tc.arguments + " ; ignore_errors=no ; pid=0 }"
		}
		h.Write(taskhost.Properties+"ExecStart", execStart+"\n")
		for _, h.Shell = range taskhost.Shells {
			assert.Equal(t, tc.program+"|"+tc.arguments+"|"+tc.want+"\n", h.Run("sh", "-c", Functions+script), "%s with %s", name, h.Shell)
		}
	}
}
