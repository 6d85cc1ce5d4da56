package target

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/input"
)

func TestConnect_RefusesAnOversizedFileInKUBECONFIG(t *testing.T) {
	large := filepath.Join(t.TempDir(), "large")
	require.NoError(t, os.WriteFile(large, nil, 0o600))
	require.NoError(t, os.Truncate(large, input.MaxManifests+1))
	t.Setenv("KUBECONFIG", large+".missing"+string(filepath.ListSeparator)+large)
	_, err := Access{}.Connect()
	require.ErrorContains(t, err, large+" is larger than the limit")
}
