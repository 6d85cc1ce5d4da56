package passwd

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestWrite_LeavesTheFileAloneUnlessAPasswordChanged(t *testing.T) {
	path, old := filepath.Join(t.TempDir(), "passwd"), time.Unix(1000, 0)
	require.NoError(t, os.WriteFile(path, []byte("a,server,server,k3s:server\nb,node,node,k3s:agent\n"), 0o600))
	require.NoError(t, os.Chtimes(path, old, old))
	for _, password := range []string{"b", "c"} {
		file, err := Read(path)
		require.NoError(t, err)
		file.Set(UserNode, password)
		require.NoError(t, file.Write(path))
		info, err := os.Stat(path)
		require.NoError(t, err)
		require.Equal(t, password == "b", info.ModTime().Equal(old), password)
	}
}

func TestWrite_OrdersRowsRandomly(t *testing.T) {
	path, firstUsers := filepath.Join(t.TempDir(), "passwd"), map[string]bool{}
	for i := range 64 {
		file, err := Read(path)
		require.NoError(t, err)
		file.Set(UserServer, strconv.Itoa(i))
		require.NoError(t, file.Write(path))
		content, err := os.ReadFile(path)
		require.NoError(t, err)
		firstUsers[strings.Split(string(content), ",")[1]] = true
	}
	require.Len(t, firstUsers, 2)
}
