package upgrade

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

// show prints the cluster's state, followed by a text that may be empty.
func (c *clusterUpgrade) show(follower *cli.Follower, text string) {
	c.showAbout(follower, "", text)
}

// showAbout is like show, and prints nothing if the last line about the same part of the cluster was equal.
func (c *clusterUpgrade) showAbout(follower *cli.Follower, part, text string) {
	cluster := c.Namespace + "/" + c.Cluster
	state := output.PaletteFor(follower.Progress).Paint(stateColors[c.State], c.State)
	follower.Show(cluster+"/"+part, strings.TrimSpace(fmt.Sprintf("%s: %s %s", cluster, state, output.OneLine(text))))
}

// showCounts prints how many replicas have the version, for the servers and for each group of workers whose turn has come.
func (c *clusterUpgrade) showCounts(follower *cli.Follower, steps [][]*versionedObject, version string) {
	for _, v := range slices.Concat(steps...) {
		size := ptr.Deref(v.size, 0)
		if size == 0 || *v.version != version {
			continue
		}
		var done int32
		for _, running := range v.running {
			if running.Version == version {
				done += running.Replicas
			}
		}
		c.showAbout(follower, v.group, fmt.Sprintf("%s: %d of %d on %s", v.group, min(done, size), size, version))
	}
}

// restartAllowance is how long a cluster that manages itself may lack its API or its providers in a healthy upgrade.
const restartAllowance = 2 * time.Minute

// statusGap is a period in which the status cannot be read or may be outdated. The zero value means that none has begun.
type statusGap struct{ began time.Time }

// isExpected reports whether the restart of a server can explain the gap. The first call begins it.
func (g *statusGap) isExpected(now time.Time) bool {
	if g.began.IsZero() {
		g.began = now
	}
	return now.Sub(g.began) < restartAllowance
}
