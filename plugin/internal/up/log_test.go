package up

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

func TestUp_AppendsEachCommandToItsLog(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.up(createOnOneHost + " --dry-run")
	s.refuse("--erase-hosts")
	assert.NoFileExists(t, s.path("lab.log"))

	created := s.up(createOnOneHost)
	s.up("--dry-run")
	backedUp := s.up("")
	refused := s.refuse("--erase-hosts")
	parts := strings.Split("\n"+s.read("lab.log"), "\n"+progress.LogHeader)[1:]
	require.Len(t, parts, 3)
	for i, printed := range []string{created, backedUp, "Error: " + refused} {
		header, body, _ := strings.Cut(parts[i], "\n")
		assert.Regexp(t, `^\d{4}-\S+Z clusterctl k3s up lab `, header)
		assert.Equal(t, strings.TrimSpace(printed), strings.TrimSpace(body))
	}
	info, err := os.Stat(s.path("lab.log"))
	require.NoError(t, err)
	assert.Equal(t, os.FileMode(0o600), info.Mode())
}
