//go:build e2e

package existinghost

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCleanup_UndoesABootstrapThatLostWritesAtEveryStep(t *testing.T) {
	h := newUnusedWithOwnFiles(t)
	before := h.disk()
	for _, cut := range h.LostWrites(func() { require.Empty(t, h.provision()) }, "/etc", "/var") {
		deleted := newUnplugged(t, cut.Host)
		assert.Empty(t, deleted.release(), cut.Step)
		assert.Equal(t, before, deleted.disk(), cut.Step)
	}
}
