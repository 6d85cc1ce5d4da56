package upgrade

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/plugin/internal/cli"
)

func TestShowCounts_PrintsEachCountOnceAndOmitsWaitingWorkers(t *testing.T) {
	t.Parallel()
	var printed strings.Builder
	follower := &cli.Follower{Progress: &printed}
	c := &clusterUpgrade{Namespace: "default", Cluster: "lab", State: upgradeRunning}
	servers := &versionedObject{group: "the servers", version: new("v2"), size: new(int32(3))}
	workers := &versionedObject{group: "MachineDeployment md", version: new("v1"), size: new(int32(2))}
	for _, done := range []int32{1, 1, 3, 4} {
		servers.running = []clusterv1.StatusVersion{{Version: "v1", Replicas: 1}, {Version: "v2", Replicas: done}}
		c.showCounts(follower, [][]*versionedObject{{servers}, {workers}}, "v2")
		c.show(follower, "in place")
	}
	assert.Equal(t, `default/lab: Upgrading the servers: 1 of 3 on v2
default/lab: Upgrading in place
default/lab: Upgrading the servers: 3 of 3 on v2
`, printed.String())
}

func TestStatusGap_IsExpectedOnlyForTheTimeOfARestart(t *testing.T) {
	t.Parallel()
	var gap statusGap
	began := time.Now()
	assert.True(t, gap.isExpected(began))
	assert.True(t, gap.isExpected(began.Add(restartAllowance-time.Second)))
	assert.False(t, gap.isExpected(began.Add(restartAllowance)))
}
