package monitor

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

func TestExamine_LogsInOnlyToSomeHostsWhoseUploadHasBegun(t *testing.T) {
	t.Parallel()
	x := &examiner{known: stall.Evidence{Stage: stall.Upload}, progress: progress.New(io.Discard)}
	for name := range strings.FieldsSeq("a b c d e f g h") {
		x.hosts = append(x.hosts, &access.Host{Name: name}) // Without a key, a login fails before it connects.
	}
	assert.Empty(t, x.examine(t.Context()).Hosts)

	for _, h := range x.hosts[1:] {
		x.progress.Say(h.Name, "Copying the providers' image")
	}
	found := x.examine(t.Context())
	require.Len(t, found.Hosts, maxExamined)
	assert.Equal(t, "b", found.Hosts[0].Name)
	assert.Equal(t, 2, found.Unexamined)
}
