package clusterproxy

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestParse_AcceptsURLsAsEditorsSaveThem(t *testing.T) {
	t.Parallel()
	for _, want := range []string{"socks5://a:1080", "http://user:p%2Fw@[fd00::1]:3128/"} {
		proxy, err := Parse([]byte("\ufeff " + want + "\r\n"))
		require.NoError(t, err)
		assert.Equal(t, want, proxy.String())
	}
}

func TestParse_RejectsURLsWithoutQuotingThem(t *testing.T) {
	t.Parallel()
	for _, value := range []string{
		"", "user:4711@a:1080", "https://user:4711@a", "socks5h://user:4711@a", "http://user:4711/x@a", "http://user:4711#x@a",
		"http://user:4711?x@a", "http://user:4711%@a", "http://user:4711@",
	} {
		_, err := Parse([]byte(value))
		require.Error(t, err, value)
		assert.NotContains(t, err.Error(), "4711")
	}
}
