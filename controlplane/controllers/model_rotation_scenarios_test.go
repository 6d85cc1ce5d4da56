package controllers

import (
	"fmt"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/tier"
)

// The tests in this file run one token rotation with one chosen fault, and check the simulation's invariants at every step. Like
// the simulation, they must not run in parallel.

// scenario is a simulated cluster without random faults.
type scenario struct {
	*model
	t *testing.T
}

// rotationScenario is a scenario with real tokens.
type rotationScenario struct {
	scenario

	// original are the servers, and previous are the tokens, from before the rotation.
	original []*modelServer
	previous token.Token
}

// topology is the shape of a control plane.
type topology struct {
	name     string
	replicas int32
	external bool
}

func forEachTopology(t *testing.T, test func(*testing.T, topology)) {
	t.Helper()
	defer debug.SetGCPercent(debug.SetGCPercent(800))
	for _, shape := range []topology{{"one server", 1, false}, {"three servers", 3, false}, {"an external datastore", 2, true}} {
		t.Run(shape.name, func(t *testing.T) { test(t, shape) })
	}
}

// inEachPhase injects a fault in each phase of a rotation, which must then complete with the same servers.
func inEachPhase(t *testing.T, fault func(*model)) {
	t.Helper()
	forEachTopology(t, func(t *testing.T, shape topology) {
		for _, phase := range rotationPhases {
			t.Run(string(phase), func(t *testing.T) {
				c := requestRotationOf(t, shape)
				c.awaitPhase(phase)
				c.inject(fault)
				require.Equal(t, 1, c.faults)
				c.requireRotated()
			})
		}
	})
}

// requestRotationOf returns a running cluster whose user has just requested new tokens.
func requestRotationOf(t *testing.T, shape topology) *rotationScenario {
	t.Helper()
	c := &rotationScenario{model: newPlainModel(1), t: t}
	if shape.external {
		c.useExternalDatastore()
	}
	c.useRealTokens()
	c.tokens.anonymousAuth = !shape.external
	c.healthCheck, c.controlPlane.Spec.Replicas = true, new(shape.replicas)
	c.await("the cluster to start", c.isSettled)
	c.original, c.previous = slices.Clone(c.servers), c.servers[0].tokens.configured
	c.requestTokens()
	return c
}

// await runs the cluster until a condition holds. It fails the test after an hour, or if an invariant is violated.
func (c *scenario) await(what string, condition func() bool) {
	c.t.Helper()
	for end := c.now.Add(time.Hour); c.broken == "" && !condition(); c.step() {
		if c.now.After(end) {
			c.fail("timed out waiting for " + what)
		}
	}
	if c.broken != "" {
		c.t.Fatalf("%s\n%s", strings.Join(c.history, "\n"), strings.Join(c.controller.waitsFor(), "\n"))
	}
}

func (c *rotationScenario) awaitPhase(phase controlplanev1.TokenRotationPhase) {
	c.t.Helper()
	c.await("phase "+string(phase), func() bool { return c.tokens.record.Phase == phase })
}

// awaitMessage waits for a part of the rotation's message, which other messages replace whenever a request fails at random.
func (c *rotationScenario) awaitMessage(part string) {
	c.t.Helper()
	c.await(part, func() bool { return strings.Contains(c.controlPlane.Status.Token.Rotation.Message, part) })
}

func (c *rotationScenario) awaitReady(servers ...*modelServer) {
	c.t.Helper()
	c.await("K3s to start", func() bool { return !slices.ContainsFunc(servers, func(s *modelServer) bool { return !s.isReady() }) })
}

// requireRotated waits for the rotation to complete without replacing the original servers. Then a server and a worker must join,
// and every server must restart twice and reject the previous tokens.
func (c *rotationScenario) requireRotated() {
	c.t.Helper()
	c.await("the rotation to complete", func() bool { return c.isSettled() && c.tokens.record.Phase == controlplanev1.TokenRotationCompleted })
	for _, s := range c.original {
		require.True(c.t, s.isActive(), "Machine %s was replaced", s.name)
	}

	*c.controlPlane.Spec.Replicas++
	c.controller.wake()
	c.addWorker()
	c.await("a server and a worker to join", c.isSettled)

	// A changed passwd file makes only the second start fail.
	c.controller.stoppedUntil = c.now.Add(24 * time.Hour)
	servers := slices.DeleteFunc(slices.Clone(c.servers), func(s *modelServer) bool { return !s.isActive() })
	for _, s := range servers {
		c.powerCycle(s, modelStep)
		c.awaitReady(s)
	}
	c.cutPower()
	c.awaitReady(servers...)
	for _, s := range servers {
		for _, user := range token.Users {
			require.False(c.t, s.tokens.process.accepted.accepts(user, c.previous.Of(user)), "%s accepts the previous token of user %s", s.name, user)
		}
	}
}

func TestTokenRotation_SurvivesAnOperatorStopAtEveryWrite(t *testing.T) {
	tier.Extended(t)
	forEachTopology(t, func(t *testing.T, shape topology) {
		// An undisturbed rotation counts the writes, which are the same in each run until the operator stops.
		undisturbed := requestRotationOf(t, shape)
		before := undisturbed.writes
		undisturbed.awaitPhase(controlplanev1.TokenRotationCompleted)
		stopsAfter := func(name string, choose func(*rotationScenario)) {
			t.Run(name, func(t *testing.T) {
				c := requestRotationOf(t, shape)
				choose(c)
				c.await("the operator to stop", func() bool { return !c.controller.stoppedUntil.IsZero() })
				c.controller.stoppedUntil = c.now.Add(time.Minute)
				c.requireRotated()
			})
		}
		for write := before + 1; write <= undisturbed.writes; write++ {
			stopsAfter(fmt.Sprintf("write %d to the management cluster", write-before), func(c *rotationScenario) { c.stopAfter = write })
		}
		for i, link := range undisturbed.links() {
			destination := fmt.Sprintf("server %d", i)
			if i == 0 {
				destination = "the workload cluster"
			}
			require.Positive(t, link.writes, destination)
			for write := 1; write <= link.writes; write++ {
				stopsAfter(fmt.Sprintf("write %d to %s", write, destination), func(c *rotationScenario) { c.links()[i].stopAfter = write })
			}
		}
	})
}

func TestTokenRotation_SurvivesAPowerCutInEachPhase(t *testing.T) {
	inEachPhase(t, (*model).cutPower)
}

func TestTokenRotation_SurvivesAMoveInEachPhase(t *testing.T) {
	inEachPhase(t, (*model).restoreManagementCluster)
}

func TestTokenRotation_SurvivesTheLossOfTheTokenSecretInEachPhase(t *testing.T) {
	inEachPhase(t, (*model).loseTokenSecret)
}

func TestTokenRotation_RepairsAnInterruptedReencryption(t *testing.T) {
	forEachTopology(t, func(t *testing.T, shape topology) {
		for point := range uninterrupted {
			t.Run(point.String(), func(t *testing.T) {
				c := requestRotationOf(t, shape)
				c.tokens.interruptions = slices.Repeat([]putStep{point}, int(shape.replicas))
				c.requireRotated()
				require.Empty(t, c.tokens.interruptions)
			})
		}
	})
}

func TestTokenRotation_DoesNotStartWhileARejectedTokenIsNotRecognized(t *testing.T) {
	forEachTopology(t, func(t *testing.T, shape topology) {
		c := requestRotationOf(t, shape)
		c.tokens.anonymousAuth, c.tokens.knowsOnly401 = true, true
		c.pause(10 * time.Minute)
		c.awaitMessage("403 Forbidden")
		require.Equal(t, controlplanev1.TokenRotationPending, c.controlPlane.Status.Token.Rotation.Phase)
		require.True(t, c.tokens.stored.opensWith(c.previous.Server))

		c.tokens.knowsOnly401 = false
		c.requireRotated()
	})
}

// v0.6.1 sent no wrong token before the re-encryption, and then failed at the 403 of the first server that had restarted.
func TestTokenRotation_FinishesAfterAnUpgradeFromAnOperatorThatHungAtStatus403(t *testing.T) {
	forEachTopology(t, func(t *testing.T, shape topology) {
		c := requestRotationOf(t, shape)
		c.awaitPhase(controlplanev1.TokenRotationReencrypting)
		c.tokens.anonymousAuth, c.tokens.knowsOnly401 = true, true
		c.pause(time.Hour)
		require.Equal(t, controlplanev1.TokenRotationRestarting, c.tokens.record.Phase)
		first := c.server(c.tokens.record.Restarting)
		require.NotNil(t, first)
		c.awaitMessage("403 Forbidden")
		require.NotContains(t, c.controlPlane.Status.Token.Rotation.Message, "delete")

		restarted := first.tokens.process
		c.controller, c.tokens.knowsOnly401 = modelController{awake: true}, false
		c.awaitPhase(controlplanev1.TokenRotationCompleted)
		require.Same(t, restarted, first.tokens.process, "the first server was restarted again")
		c.requireRotated()
	})
}

func TestTokenRotation_WaitsForAServerThatIsDown(t *testing.T) {
	forEachTopology(t, func(t *testing.T, shape topology) {
		// The server is back before a MachineHealthCheck would replace it.
		const downtime = nodeUnhealthyTimeout - time.Minute
		for _, phase := range []controlplanev1.TokenRotationPhase{controlplanev1.TokenRotationStaging, controlplanev1.TokenRotationRestarting} {
			t.Run(string(phase), func(t *testing.T) {
				c := requestRotationOf(t, shape)
				c.awaitPhase(phase)
				c.powerCycle(c.original[0], downtime)
				c.pause(downtime - modelStep)
				require.Equal(t, phase, c.controlPlane.Status.Token.Rotation.Phase)
				require.Equal(t, phase == controlplanev1.TokenRotationStaging, c.tokens.stored.opensWith(c.previous.Server))
				if shape.replicas > 1 {
					require.Contains(t, c.controlPlane.Status.Token.Rotation.Message, c.original[0].name)
				}
				c.requireRotated()
			})
		}
	})
}

func TestTokenRotation_ReplacesAServerThatIsDeleted(t *testing.T) {
	forEachTopology(t, func(t *testing.T, shape topology) {
		for _, phase := range rotationPhases {
			t.Run(string(phase), func(t *testing.T) {
				c := requestRotationOf(t, shape)
				c.awaitPhase(phase)
				if shape.replicas > 1 {
					// The only etcd member keeps running, because its loss would need a restore.
					c.original[0].lostAt = c.now
				}
				c.deleteByUser(c.original[0])
				c.original = c.original[1:]
				c.await("the Machine to be replaced", func() bool {
					if c.now.Unix()%120 == 0 && c.tokens.record.Stranded {
						c.followTokenAdvice()
					}
					return c.isSettled()
				})
				c.requireRotated()
			})
		}
	})
}

func TestTokenRotation_KeepsSnapshotsRestorable(t *testing.T) {
	for i, name := range []string{"before", "after"} {
		t.Run(name, func(t *testing.T) {
			c := requestRotationOf(t, topology{replicas: 3})
			c.awaitPhase(controlplanev1.TokenRotationCompleted)
			c.pause(time.Minute)
			snapshot := c.tokens.bucket[i]
			require.Contains(t, snapshot.Name, name+"-token-rotation")
			require.Equal(t, name == "before", snapshot.TokenHash == k3s.TokenHash(c.previous.Server))

			for _, s := range c.servers {
				s.lostAt = c.now
			}
			c.requestRestore(snapshot.Name)
			c.await("the restore", c.restoreHasEnded)
			require.Equal(t, 1, c.restores)
			c.original = nil
			c.requireRotated()
		})
	}
}
