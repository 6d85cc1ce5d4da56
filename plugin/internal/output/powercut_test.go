//go:build linux

package output

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/powercut"
)

// The commands write each backup, snapshot, kubeconfig and list of authorizations with these functions.
func TestFiles_AreCompleteOrMissingAfterLostWrites(t *testing.T) {
	for _, moment := range powercut.Moments {
		disk := powercut.New(t)
		name := filepath.Join(disk.Dir(), "keys")
		afterCut := func(file string) string {
			dir, err := disk.Cut(moment)
			require.NoError(t, err)
			content, err := os.ReadFile(filepath.Join(dir, file))
			if os.IsNotExist(err) {
				return "missing"
			}
			require.NoError(t, err)
			return string(content)
		}
		require.NoError(t, CreateFileWith(name, func(file *os.File) error {
			_, err := file.WriteString("first")
			assert.Equal(t, "missing", afterCut("keys"), moment)
			return err
		}))
		assert.Equal(t, "first", afterCut("keys"), moment)

		require.NoError(t, ReplaceFile(name, []byte("second")))
		assert.Equal(t, "second", afterCut("keys"), moment)

		require.NoError(t, RenameFile(name, name+".canceled"))
		assert.Equal(t, []string{"missing", "second"}, []string{afterCut("keys"), afterCut("keys.canceled")}, moment)
	}
}
