package preflight

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// summarize joins verdicts, each with the prefix "refusal" or "warning".
func summarize(verdicts []verdict) (summary string) {
	for _, v := range verdicts {
		summary += map[bool]string{true: "refusal: ", false: "warning: "}[v.isCertain] + v.text + "\n"
	}
	return summary
}

// assertVerdict expects exactly one verdict that begins with want, or none if that is empty.
func assertVerdict(t *testing.T, want string, verdicts []verdict) {
	t.Helper()
	if want == "" {
		assert.Empty(t, summarize(verdicts))
		return
	}
	assert.Len(t, verdicts, 1, summarize(verdicts))
	assert.True(t, strings.HasPrefix(summarize(verdicts), want), summarize(verdicts))
}
