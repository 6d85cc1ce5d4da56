package snapshots

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSizeText_RoundsToABinaryUnit(t *testing.T) {
	t.Parallel()
	for bytes, want := range map[int64]string{0: "0", 1023: "1023", 1 << 20: "1Mi", 1<<20 - 1: "1Mi", 12_906_528: "12.3Mi", 5<<30 + 1: "5Gi"} {
		assert.Equal(t, want, sizeText(bytes))
	}
}
