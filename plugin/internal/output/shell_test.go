package output

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestShellWords_AreSplitIntoTheSameWords(t *testing.T) {
	t.Parallel()
	words := []string{"my $(echo x) conf", "it's", "", "a\nb", "`echo x`", `C:\kube`, "~", "*", "a;b", "#", "{a,b}", `"`, "ü", "=ls"}
	out, err := exec.Command("sh", "-c", `printf '%s\0' `+ShellWords(words...)).Output()
	require.NoError(t, err)
	assert.Equal(t, strings.Join(words, "\x00")+"\x00", string(out))
	assert.Equal(t, "-n md/a admin@c a=b v1.36.3+k3s1", ShellWords("-n", "md/a", "admin@c", "a=b", "v1.36.3+k3s1"))
}
