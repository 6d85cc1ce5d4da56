package up

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestProgress_CountsOnlyNewStates(t *testing.T) {
	t.Parallel()
	var printed strings.Builder
	p := newProgress(&printed)
	p.say("lab", "one")
	p.say("lab", "two")
	advanced := p.lastProgress()
	for range 3 {
		p.say("lab", "one")
		p.showActivity("lab", "two")
		p.sayFailure("lab", "Waiting", io.EOF)
		p.sayFailure("lab", "Waiting", io.ErrClosedPipe)
	}
	assert.Equal(t, advanced, p.lastProgress())
	assert.Equal(t, 2, strings.Count(printed.String(), "The last attempt failed"))
}
