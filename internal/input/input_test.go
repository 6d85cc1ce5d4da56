package input_test

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/input"
)

func TestReadText_ConvertsToUTF8WithLF(t *testing.T) {
	for name, saved := range map[string]string{
		"UTF-8":              "aö\n\n",
		"UTF-8 with BOM":     "\xef\xbb\xbfaö\n\n",
		"concatenated files": "\ufeffaö\r\n\ufeff\r\n",
		"CRLF":               "aö\r\n\r\n",
		"CR":                 "aö\r\r",
		"UTF-16LE":           "\xff\xfea\x00\xf6\x00\r\x00\n\x00\n\x00",
		"UTF-16BE":           "\xfe\xff\x00a\x00\xf6\x00\n\x00\n",
	} {
		text, err := input.ReadText(input.Stdin, iotest.OneByteReader(strings.NewReader(saved)), input.MaxKeyFile)
		require.NoError(t, err, name)
		assert.Equal(t, "aö\n\n", string(text), name)
	}
	assert.Equal(t, "a\xf6", string(input.Text([]byte("a\xf6"))), "bytes that are not UTF-8 stay")
}

func TestReadText_NamesTheLineAndTheEncodingOfOtherFiles(t *testing.T) {
	for _, tc := range []struct{ saved, line, encoding string }{
		{"a\r\n\xf6\r\n", "line 2", "Windows-1252"},
		{"a\x00\n\x00", "line 1", "UTF-16 without a byte order mark"},
		{"\x00a\x00\n", "line 1", "UTF-16 without a byte order mark"},
		{"\xff\xfe\x00\x00a\x00\x00\x00", "line 1", "UTF-32"},
		{"\x00\x00\xfe\xff\x00\x00\x00a", "line 1", "UTF-32"},
	} {
		_, err := input.ReadText(input.Stdin, strings.NewReader(tc.saved), input.MaxKeyFile)
		require.ErrorIs(t, err, input.ErrEncoding, "%q", tc.saved)
		assert.Regexp(t, "^standard input, "+tc.line+": .*"+tc.encoding, err.Error())
	}
}

func TestRead_EnforcesTheLimitForFilesAndStreams(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	require.NoError(t, os.WriteFile(file, []byte("1234"), 0o600))
	for _, name := range []string{file, input.Stdin} {
		content, err := input.Read(name, strings.NewReader("1234"), 4)
		require.NoError(t, err)
		assert.Equal(t, "1234", string(content))

		stream := strings.NewReader("1234 and more")
		_, err = input.Read(name, stream, 3)
		assert.ErrorAs(t, err, new(*input.TooLargeError), name)
		assert.GreaterOrEqual(t, stream.Len(), len(" and more"), "reading stops at the limit")
	}
}

func TestFile_RereadsAStreamAndDeletesItsCopy(t *testing.T) {
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)
	f, err := input.Open(input.Stdin, strings.NewReader("1234"), 4)
	require.NoError(t, err)
	head, err := f.Head()
	require.NoError(t, err)
	assert.Equal(t, "1234", string(head))
	for range 2 {
		r, err := f.Reader()
		require.NoError(t, err)
		content, err := io.ReadAll(r)
		require.NoError(t, err)
		assert.Equal(t, "1234", string(content))
	}
	f.Close()

	f, err = input.Open(input.Stdin, strings.NewReader("12345"), 4)
	require.NoError(t, err)
	_, err = f.Reader()
	assert.ErrorAs(t, err, new(*input.TooLargeError))
	f.Close()
	left, err := os.ReadDir(temporary)
	require.NoError(t, err)
	assert.Empty(t, left)
}
