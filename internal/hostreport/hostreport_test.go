package hostreport

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/test/taskhost"
)

func TestParse_ReadsTheReportOfEachShell(t *testing.T) {
	t.Parallel()
	const script = `printf 'Welcome!'
report ready
echo different output
report list '{"message":"a\nb \\ 100%"}'
printf 'a\nb c\r\n' | report_each line`
	h := taskhost.New(t)
	for _, h.Shell = range taskhost.Shells {
		entries := Parse(h.Run("sh", "-c", Functions+script))
		assert.Equal(t, Entries{"ready": {""}, "list": {`{"message":"a\nb \\ 100%"}`}, "line": {"a", "b c"}}, entries, h.Shell)
		assert.True(t, entries.Has("ready"))
		assert.Equal(t, "b c", entries.Last("line"))
		assert.Empty(t, entries.Last("missing"))
	}
}
