//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/quickstart"
)

// testQuickStart runs the commands of the quick start. Before the last one deletes the cluster, it runs the scenarios
// that need three servers, and then the given ones.
func (s *dockerSuite) testQuickStart(t *testing.T, more ...func(*testing.T, *dockerCluster)) {
	user := s.release.NewUser(t)
	s.install(t, user, 2, "quick-start")
	c := &dockerCluster{engine: s.engine, cluster: &cluster{
		t: t, at: user.At, namespace: metav1.NamespaceDefault,
		name: "example", controlPlaneName: "example-control-plane", workersName: "example-md-0", version: s.current,
	}}
	c.removeAfter(t)
	steps := quickstart.Steps(t)
	deletion := steps[len(steps)-1]
	require.Contains(t, deletion.Commands, "kubectl delete cluster")
	for _, step := range steps[1 : len(steps)-1] {
		user.Do(t, step.WithK3s(s.previous, s.current))
	}
	want := clusterSpec{Servers: 3, Workers: 2, Version: s.current}
	c.awaitSpec(want)
	kept := c.keepsakes().secrets

	c.scenario(t, "rolling restart after the token was deleted", func() {
		c.history = c.at.FollowEtcd(c.t.Context(), c.namespace, c.name)
		c.withoutAdvice(func() { c.deleteTokenAndRestart(want) })
		c.requireConsistent(kept)
	})
	c.scenario(t, "power cut of all servers", func() {
		before := c.keepsakes()
		stop := c.startWriter()
		c.awaitWrites()
		c.cutPower()
		written := stop()
		c.awaitSpec(want)
		c.awaitK3sActive()
		c.requireWritten(written)
		c.requireKept(before)
		c.requireConsistent(kept)
	})
	// The servers have rebooted by now, and the workers have not.
	c.scenario(t, "move does not restart K3s", func() {
		before := c.keepsakes()
		c.moveWithoutNodeRefs(s.user.At)
		c.awaitSpec(want)
		c.awaitOwned(before)
		c.requireKept(before)
		c.requireConsistent(kept)
	})

	for _, run := range more {
		run(t, c)
	}

	user.At = c.at
	user.Do(t, deletion)
	c.awaitNoObjects()
	assert.Empty(t, c.containers())
}

// moveWithoutNodeRefs moves the cluster, and checks that K3s is not restarted.
//
// After a move, the docker provider races with Cluster API: it skips the bootstrap of a Machine that has its Node
// reference again. The load balancer is paused until the provider has decided, so that it always comes first.
func (c *dockerCluster) moveWithoutNodeRefs(target *environment.Management) {
	c.t.Helper()
	c.awaitMovable()
	c.awaitBootstrapped(func() {})
	runs := c.k3sRuns()
	c.docker("pause", c.name+"-lb")
	unpause := sync.OnceFunc(func() { c.docker("unpause", c.name+"-lb") })
	defer unpause()
	c.move(target)
	c.awaitBootstrapped(func() { require.Equal(c.t, runs, c.k3sRuns(), "K3s was stopped or restarted") })
	for _, machine := range c.machines() {
		require.False(c.t, machine.Status.NodeRef.IsDefined(), "the Node reference of %s came first", machine.Name)
	}
	unpause()
	c.awaitMovable()
	require.Equal(c.t, runs, c.k3sRuns(), "K3s was stopped or restarted")
}

// awaitBootstrapped waits until the docker provider reports each Machine as bootstrapped. It calls check before each poll.
func (c *dockerCluster) awaitBootstrapped(check func()) {
	c.t.Helper()
	c.eventually("BootstrapCompleted on all DevMachines", func(ctx context.Context) error {
		check()
		states, err := c.at.Kubectl(ctx, "get", "devmachines", "--namespace", c.namespace,
			`--output=jsonpath={.items[*].status.conditions[?(@.type=="BootstrapCompleted")].status}`)
		if err == nil && strings.Count(states, "True") != len(c.machines()) {
			return fmt.Errorf("the conditions are %q", states)
		}
		return err
	})
}
