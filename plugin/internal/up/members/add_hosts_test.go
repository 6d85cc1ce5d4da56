package members

import (
	"testing"

	"github.com/stretchr/testify/assert"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
)

func TestWanted_ScalesOnlyForNewHosts(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		pool        pool
		added, want int
	}{
		"no new host after a scale-down":    {pool{replicas: 1, previous: 1, earlier: 3, namesSpare: true}, 0, 1},
		"a worker after a scale-down":       {pool{replicas: 1, previous: 1, earlier: 3, namesSpare: true}, 1, 2},
		"a worker for one that has left":    {pool{replicas: 2, previous: 2, earlier: 1}, 1, 2},
		"interrupted after the scale-up":    {pool{replicas: 2, previous: 1, earlier: 3}, 1, 2},
		"two servers":                       {pool{hasServers: true, replicas: 1, previous: 1, earlier: 1}, 2, 3},
		"a spare server":                    {pool{hasServers: true, replicas: 3, previous: 3, earlier: 3}, 1, 3},
		"a server, named with the spare":    {pool{hasServers: true, replicas: 3, previous: 3, earlier: 4, namesSpare: true}, 1, 5},
		"a second spare":                    {pool{hasServers: true, replicas: 3, previous: 3, earlier: 4}, 1, 3},
		"a server after a scale-down":       {pool{hasServers: true, replicas: 1, previous: 1, earlier: 3, namesSpare: true}, 1, 1},
		"two servers for two that are gone": {pool{hasServers: true, replicas: 5, previous: 5, earlier: 3}, 2, 5},
	} {
		c.pool.added = make([]*infrav1.KThreesSSHHost, c.added)
		assert.Equal(t, c.want, c.pool.wanted(), name)
	}
}
