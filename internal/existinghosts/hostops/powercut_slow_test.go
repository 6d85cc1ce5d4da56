//go:build e2e

package hostops

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSetAside_FinishesAfterLostWrites(t *testing.T) {
	s := newServer(t)
	for _, cut := range s.LostWrites(s.setAside, "/etc", "/var") {
		resumed := s.after(cut)
		if !cut.IsLast {
			resumed.setAside()
		}
		assert.Empty(t, resumed.report(ReadMembership()).Claim, cut.Step)
		resumed.cancel()
		assert.Equal(t, s.server(), resumed.server(), cut.Step)
	}
}
