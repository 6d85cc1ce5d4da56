package legacy_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/legacy"
)

func rendered(t *testing.T, file string) []byte {
	t.Helper()
	data, err := os.ReadFile(filepath.Join("testdata", file))
	require.NoError(t, err)
	return data
}

func TestTokensIn_ReadsEveryFormatOfTheFirstRelease(t *testing.T) {
	for file, want := range map[string][2]string{
		"server-default":   {"the-servers-token", "the-agents-token"},
		"server-gzip":      {"the-servers-token", "the-agents-token"},
		"server-ignition":  {"the-servers-token", "the-agents-token"},
		"server-templated": {`a{{b{#c:"d`, ""},
		"worker-full":      {"", "the-agents-token"},
		"worker-ignition":  {"", "the-agents-token"},
	} {
		server, agent, err := legacy.TokensIn(rendered(t, "v0.1.0/"+file))
		require.NoError(t, err, file)
		assert.Equal(t, want, [2]string{server, agent}, file)
	}
}

func TestTokensIn_RefusesInvalidDataWithoutQuotingIt(t *testing.T) {
	const config = "write_files:\n- path: /etc/rancher/k3s/config.yaml\n"
	for _, data := range []string{
		"", "5ec2e7", "{5ec2e7", "\x1f\x8b5ec2e7", "write_files: 5ec2e7", "write_files: [null]",
		config + "  content: 'token: [5ec2e7]'",
		config + "  content: 'token: K105ec2e7'",
		config + "  content: 'other: 5ec2e7'",
		config + "  content: '!5ec2e7'\n  encoding: b64",
		config + "  content: 5ec2e7\n  encoding: 5ec2e7",
		`{"storage": {"files": [{"path": "/etc/rancher/k3s/config.yaml", "contents": {"source": "https://5ec2e7/a,b"}}]}}`,
	} {
		_, _, err := legacy.TokensIn([]byte(data))
		require.Error(t, err, data)
		assert.NotContains(t, err.Error(), "5ec2e7")
	}
}

func TestSameWorker_UnreadableDataEqualsNothing(t *testing.T) {
	data := rendered(t, "v0.6.0/worker-gzip")
	assert.True(t, legacy.SameWorker(data, data))
	assert.False(t, legacy.SameWorker(data[:100], data))
	assert.False(t, legacy.SameWorker(nil, data))
}
