package clusterspec

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestParseEndpoint_AcceptsAddressesAndNamesWithAnOptionalPort(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]k3s.Endpoint{
		"192.0.2.10": {Host: "192.0.2.10"}, "192.0.2.10:443": {Host: "192.0.2.10", Port: 443}, "2001:DB8::10": {Host: "2001:db8::10"},
		"[2001:db8::10]:443": {Host: "2001:db8::10", Port: 443}, "[2001:db8::10]": {Host: "2001:db8::10"}, "API.example.": {Host: "api.example"},
	} {
		endpoint, err := parseEndpoint(text)
		require.NoError(t, err, text)
		assert.Equal(t, want, endpoint)
	}
	invalid := []string{"", "192.0.2.300", "192.0.2", "127.0.0.1", "localhost", "fe80::1%eth0", "192.0.2.0/24", "https://api.example", "a:0", "a:65536", "$(a)"}
	for _, text := range invalid {
		_, err := parseEndpoint(text)
		assert.Error(t, err, text)
	}
}
