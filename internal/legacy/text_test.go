package legacy_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/internal/legacy"
)

func TestSecretText_DecodesEveryEncodingThatAReleaseAccepted(t *testing.T) {
	for name, stored := range map[string]string{
		"UTF-8":                " aö \n\n",
		"UTF-8 with BOM":       "\ufeffaö\r\n",
		"two BOMs":             "\ufeff\ufeffaö",
		"CR":                   "\raö\r",
		"UTF-16LE":             "\xff\xfea\x00\xf6\x00\r\x00\n\x00",
		"UTF-16BE":             "\xfe\xff\x00a\x00\xf6\x00\n",
		"UTF-16LE without BOM": "a\x00\xf6\x00\n\x00",
		"UTF-16BE without BOM": "\x00a\x00\xf6\x00\n",
		"UTF-32LE":             "\xff\xfe\x00\x00a\x00\x00\x00\xf6\x00\x00\x00",
		"UTF-32BE":             "\x00\x00\xfe\xff\x00\x00\x00a\x00\x00\x00\xf6",
	} {
		assert.Equal(t, "aö", legacy.SecretText([]byte(stored)), name)
		assert.Equal(t, "aö", legacy.Passphrase([]byte(stored)), name)
	}
	assert.Equal(t, "a\xf6", legacy.SecretText([]byte("a\xf6\n")), "bytes that are not UTF-8 stay")
	assert.Equal(t, []string{"a", "", "b", "c"}, legacy.SecretLines([]byte("a\r\n\r\n\ufeffb\rc")))
	assert.Empty(t, legacy.SecretText(nil))
}
