package etcd

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDecideClusterVersion_RisesByOneWhenAllMembersAreNewer(t *testing.T) {
	for name, tc := range map[string]struct {
		cluster int
		members []int
		want    int
	}{
		"new cluster":         {0, []int{6}, 6},
		"sole member":         {5, []int{6}, 6},
		"one older member":    {5, []int{6, 5, 6}, 5},
		"all members newer":   {5, []int{6, 7, 6}, 6},
		"unknown member":      {5, []int{6, 0}, 5},
		"skipped version":     {5, []int{7}, 5},
		"members went back":   {6, []int{5}, 6},
		"no version is known": {0, []int{0}, 0},
	} {
		assert.Equal(t, tc.want, decideClusterVersion(tc.cluster, tc.members), name)
	}
}
