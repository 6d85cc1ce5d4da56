//go:build e2e && docker

package e2e

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/test/quickstart"
)

// testFirstCluster runs the commands of docs/first-cluster.md in a clean clone, and compares their output with the page.
func (s *dockerSuite) testFirstCluster(t *testing.T) {
	c := s.prepareUp(t, 3)
	steps, sshConfig := quickstart.FirstClusterSteps(t)
	c.run(saveAs(".ssh/config", sshConfig))
	for _, step := range steps {
		step = step.WithK3s(s.previous, s.current)
		createsCluster := strings.Contains(step.Commands, "--servers")
		if createsCluster {
			// The test's hosts can have cgroup v1, and cannot pull the images of the add-ons.
			up := strings.TrimSpace(step.Commands)
			c.writeManifest(up, "", "")
			step.Commands = regexp.MustCompile(` --(endpoint|version) \S+`).ReplaceAllString(up, "") + " --filename lab.yaml"
		}
		step.Commands = withPassphrase(step.Commands)
		c.user.Do(t, step)
		if createsCluster {
			c.attach()
		}
	}
	c.version = s.current
	c.awaitSpec(clusterSpec{Servers: 3, Version: s.current})
	assert.Equal(t, "3\n", c.run("ls lab-*.age | wc -l"), "the backups before and after the creation, and the one after the upgrade")
	c.requireRemoved("host-1", "host-2", "host-3")
	requireNoRequestForbidden(t, s.engine)
}
