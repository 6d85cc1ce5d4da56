package existinghosts

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestBuild_IsOrderedByVersionAndThenByCommit(t *testing.T) {
	t.Parallel()
	ascending := []string{
		"latest-1", "v0.9.0-dev-ffffffffffff", "v0.9.0-dev-20280101000000.ff", "v0.10.0-dev-ee", "v0.10.0-dev-20270101000000.dd", "v0.10.0-dev-20270101000001.00",
	}
	for i, tag := range ascending {
		assert.Equal(t, tag, ParseBuild(tag).Tag())
		for j, other := range ascending {
			assert.Equal(t, cmp.Compare(i, j), ParseBuild(tag).Compare(ParseBuild(other)), "%s and %s", tag, other)
		}
		assert.Negative(t, ParseBuild(tag).Compare(Build{Version: "v0.10.0-rc.1"}), tag)
	}
	assert.Zero(t, ParseBuild("v0.10.0-dev-20270101000000.aa").Compare(ParseBuild("v0.10.0-dev-20270101000000.bb")))
}
