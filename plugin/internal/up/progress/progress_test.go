package progress

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestProgress_CountsOnlyNewStates(t *testing.T) {
	t.Parallel()
	var printed strings.Builder
	p := New(&printed)
	p.Say("lab", "one")
	p.Say("lab", "two")
	advanced := p.LastProgress()
	for range 3 {
		p.Say("lab", "one")
		p.ShowActivity("lab", "two")
		p.sayFailure("lab", "Waiting", io.EOF)
		p.sayFailure("lab", "Waiting", io.ErrClosedPipe)
	}
	assert.Equal(t, advanced, p.LastProgress())
	assert.Equal(t, 2, strings.Count(printed.String(), "The last attempt failed"))
}
