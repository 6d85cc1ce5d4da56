//go:build linux

package timeline

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestWrites_GapLastsFromAcknowledgmentToAcknowledgment(t *testing.T) {
	const s = time.Second
	refused := errors.New("refused")
	for name, tt := range map[string]struct {
		writes Writes
		failed int
		gap    time.Duration
	}{
		"no write":                      {},
		"failures between two":          {Writes{{0, s, nil}, {s, 2 * s, refused}, {2 * s, 3 * s, refused}, {3 * s, 4 * s, nil}}, 2, 3 * s},
		"a slow write beside fast ones": {Writes{{0, 3 * s, nil}, {0, s, nil}, {s, 2 * s, nil}}, 0, s},
		"an outage that does not end":   {Writes{{0, s, nil}, {s, 6 * s, refused}}, 1, 5 * s},
	} {
		assert.Equal(t, tt.failed, tt.writes.Failed(), name)
		assert.Equal(t, tt.gap, tt.writes.LongestGap(), name)
	}
}

func TestWrites_ExplainNamesTheStepInWhichAGapBegan(t *testing.T) {
	const s = time.Second
	steps := Timeline{{Wait{ClusterAPI, "drain the Node"}, s}, {Wait{K3s, "remove the etcd member"}, 9 * s}}
	assert.Equal(t, "   1.0 s   +3.0 s  gap     K3s, remove the etcd member\n   2.0 s   +1.0 s  failed  K3s, remove the etcd member: refused\n",
		Writes{{0, s, nil}, {2 * s, 3 * s, errors.New("refused")}, {3 * s, 4 * s, nil}}.Explain(steps))
}
