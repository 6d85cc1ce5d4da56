package progress

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCommandLog_StaysBounded(t *testing.T) {
	t.Parallel()
	name, line := filepath.Join(t.TempDir(), "lab.log"), strings.Repeat("x", 999)+"\n"
	require.NoError(t, os.WriteFile(name, []byte("the user's notes\n"), 0o644))
	for _, lines := range []int{300, 300, 300, 300, 300, 5000, 300, 300} {
		log := &Log{Name: name}
		log.write(LogHeader + "command\n")
		log.Open()
		for range lines {
			log.write(line)
		}
		require.NoError(t, log.Close(io.EOF))
		content, err := os.ReadFile(name)
		require.NoError(t, err)
		assert.Less(t, len(content), 2*maxLogSize)
		assert.True(t, strings.HasPrefix(string(content), "the user's notes\n"+LogHeader))
		assert.True(t, strings.HasSuffix(string(content), "Error: EOF\n"))
	}
}

func TestCommandLog_LeavesAFileThatHasTheCommandsOutput(t *testing.T) {
	t.Parallel()
	file, err := os.Create(filepath.Join(t.TempDir(), "lab.log"))
	require.NoError(t, err)
	defer file.Close()
	log := &Log{Name: file.Name(), Streams: []io.Writer{io.Discard, file}}
	log.write("a line\n")
	log.Open()
	assert.ErrorIs(t, log.Close(nil), ErrRedirected)
	content, err := os.ReadFile(file.Name())
	require.NoError(t, err)
	assert.Empty(t, content)
}
