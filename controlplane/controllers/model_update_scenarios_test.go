package controllers

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/test/tier"
)

// The tests in this file run one in-place update with chosen faults, and check the simulation's invariants at every step. Like the
// simulation, they must not run in parallel.

var (
	oneServer    = topology{name: "one server", replicas: 1}
	threeServers = topology{name: "three servers", replicas: 3}
)

// updateScenario is a simulated cluster with the strategy InPlace.
type updateScenario struct {
	scenario

	// initial are the servers from before the update, in the order in which they are updated. previous is their build.
	initial  []*modelServer
	previous modelBuild
}

// startInPlaceCluster returns a running cluster with a MachineHealthCheck.
func startInPlaceCluster(t *testing.T, shape topology, options controlplanev1.InPlaceSpec) *updateScenario {
	t.Helper()
	c := &updateScenario{model: newPlainModel(1), t: t}
	c.useInPlaceUpdates(options)
	c.healthCheck, c.controlPlane.Spec.Replicas = true, new(shape.replicas)
	c.await("the cluster to start", c.isSettled)
	c.initial, c.previous = slices.Clone(c.servers), c.wantedBuild()
	return c
}

func (c *updateScenario) awaitPhase(phase inplace.Phase) {
	c.t.Helper()
	c.await(fmt.Sprintf("phase %q", phase), func() bool { return c.updates.record.Phase == phase })
}

func (c *updateScenario) awaitHostPhase(phase hostPhase) {
	c.t.Helper()
	c.await("phase "+string(phase)+" on the host", func() bool { return strings.HasSuffix(c.updateProgress(), string(phase)) })
}

// requireStopped waits for the rollout to stop, and checks the reason and that every host has the previous build.
func (c *updateScenario) requireStopped(reason string) {
	c.t.Helper()
	c.await("the rollout to stop", func() bool {
		return c.updates.record.Phase == inplace.Stopped && c.controller.plan.update.Status.Reason != ""
	})
	require.Equal(c.t, reason, c.controller.plan.update.Status.Reason)
	for _, s := range c.initial {
		require.Equal(c.t, c.previous, s.files.installed)
		require.Equal(c.t, c.previous, s.declaredBuild())
	}
}

// requireSettled waits until the initial servers match the spec, and checks that nothing is left on their hosts.
func (c *updateScenario) requireSettled() {
	c.t.Helper()
	c.await("the cluster to match the spec", c.isSettled)
	c.checkRest()
	history := strings.Join(c.history, "\n")
	require.Empty(c.t, c.broken, history)
	for _, s := range c.initial {
		require.True(c.t, s.isActive(), "Machine %s was replaced:\n%s", s.name, history)
		require.True(c.t, s.files.update == nil && s.host.task == nil && s.host.podImage == "", "%s has files or a Pod:\n%s", s.name, history)
	}
}

// restarts counts how often a task has restarted K3s.
func (c *updateScenario) restarts() int {
	return strings.Count(strings.Join(c.history, "\n"), "the task restarts K3s")
}

func TestInPlaceUpdate_SurvivesAnOperatorStopAtEveryWriteAndTaskCall(t *testing.T) {
	tier.Extended(t)
	for _, outcome := range []struct {
		name     string
		shape    topology
		request  func(*updateScenario)
		failure  string
		restarts int
	}{
		{name: "an update", shape: oneServer, restarts: 1, request: func(c *updateScenario) {
			c.upgrade()
			c.changeSettings()
		}},
		{name: "a rollback", shape: threeServers, failure: controlplanev1.RolledBackReason, restarts: 2, request: func(c *updateScenario) {
			c.upgrade()
			c.initial[0].files.rejectsNext = keepsFailing
		}},
		{name: "a refusal", shape: oneServer, failure: controlplanev1.UpdateRefusedReason, request: func(c *updateScenario) {
			c.upgrade()
			c.initial[0].files.fullUntil = c.now.Add(24 * time.Hour)
		}},
	} {
		t.Run(outcome.name, func(t *testing.T) {
			request := func(t *testing.T) *updateScenario {
				c := startInPlaceCluster(t, outcome.shape, controlplanev1.InPlaceSpec{TimeoutSeconds: 90})
				outcome.request(c)
				return c
			}
			stopsAfter := func(name string, choose func(*updateScenario)) {
				t.Run(name, func(t *testing.T) {
					c := request(t)
					choose(c)
					c.await("the operator to stop", func() bool { return !c.controller.stoppedUntil.IsZero() })
					c.pause(c.controller.stoppedUntil.Sub(c.now))
					if outcome.failure != "" {
						c.requireStopped(outcome.failure)
						c.revertSpec()
					}
					c.requireSettled()
					require.Equal(t, outcome.restarts, c.restarts())
				})
			}

			// An undisturbed update of the first server counts the writes, which are the same in each run until the operator stops.
			undisturbed := request(t)
			before := undisturbed.writes
			undisturbed.awaitPhase(inplace.CleaningUp)
			undisturbed.await("the cleanup", func() bool { return !undisturbed.updates.record.Active() })
			calls := undisturbed.initial[0].link.writes
			require.Greater(t, undisturbed.writes, before)
			require.Positive(t, calls)
			for write := before + 1; write <= undisturbed.writes; write++ {
				stopsAfter(fmt.Sprintf("write %d", write-before), func(c *updateScenario) { c.stopAfter = write })
			}
			for call := 1; call <= calls; call++ {
				stopsAfter(fmt.Sprintf("task call %d", call), func(c *updateScenario) { c.initial[0].link.stopAfter = call })
			}
		})
	}
}

func TestInPlaceUpdate_WaitsForAServerThatFailsJustBeforeTheSwitch(t *testing.T) {
	c := startInPlaceCluster(t, threeServers, controlplanev1.InPlaceSpec{})
	c.upgrade()
	c.awaitPhase(inplace.Switching)
	c.powerCycle(c.initial[2], 3*time.Minute)
	c.pause(3 * time.Minute)
	require.Zero(t, c.restarts())
	c.requireSettled()
}

func TestInPlaceUpdate_DefersARemediationDuringTheSwitch(t *testing.T) {
	// After an outage of the operator, the switch starts shortly before its record would be overdue.
	for _, outage := range []time.Duration{0, 17*time.Minute + 40*time.Second} {
		t.Run(fmt.Sprintf("after an outage of %s", outage), func(t *testing.T) {
			c := startInPlaceCluster(t, threeServers, controlplanev1.InPlaceSpec{})
			c.upgrade()
			c.awaitPhase(inplace.Switching)
			c.controller.stoppedUntil = c.now.Add(outage)
			c.awaitHostPhase(hostTryingNext)
			marked := c.initial[2]
			marked.machine.Annotations[clusterv1.RemediateMachineAnnotation] = ""
			c.awaitPhase(inplace.Committing)
			require.True(t, marked.isActive())
			c.initial = c.initial[:2]
			c.requireSettled()
			require.False(t, marked.isActive())
		})
	}
}

func TestInPlaceUpdate_RewindsTheDatabaseOnlyIfAllowed(t *testing.T) {
	t.Run("allowed", func(t *testing.T) {
		c := startInPlaceCluster(t, oneServer, controlplanev1.InPlaceSpec{DatabaseRewind: controlplanev1.RewindIfRequired})
		c.upgradeToCrashingMinor()
		c.requireStopped(controlplanev1.RolledBackReason)
		require.True(t, c.reached[databaseRewound])
		c.revertSpec()
		c.requireSettled()
	})
	t.Run("not allowed", func(t *testing.T) {
		c := startInPlaceCluster(t, oneServer, controlplanev1.InPlaceSpec{})
		c.upgradeToCrashingMinor()
		c.awaitHostPhase(hostFailed)
		c.initial[0].files.failure = ""
		c.awaitPhase(inplace.Stopped)
		require.Equal(t, controlplanev1.UpdateFailedReason, c.updates.record.Failure.Reason)
		require.Equal(t, c.wantedBuild(), c.initial[0].declaredBuild())
		c.retryUpdate()
		c.requireSettled()
	})
}

func TestInPlaceUpdate_IgnoresAStaleMachineStatusAfterARollback(t *testing.T) {
	c := startInPlaceCluster(t, oneServer, controlplanev1.InPlaceSpec{})
	c.upgrade()
	s := c.initial[0]
	s.files.rejectsNext = keepsFailing
	c.await("the Machine to show the new version", func() bool {
		return s.machine.Status.NodeInfo != nil && s.machine.Status.NodeInfo.KubeletVersion == c.wantedBuild().version
	})
	c.revertSpec()
	c.updates.staleUntil = c.now.Add(8 * time.Minute)
	c.pause(8 * time.Minute)
	c.requireSettled()
}

// A restored backup of the management cluster has no deletion timestamps, so a deleted Machine can return.
func TestInPlaceUpdate_CommitsTheUpdateOfADeletedMachine(t *testing.T) {
	c := startInPlaceCluster(t, oneServer, controlplanev1.InPlaceSpec{})
	c.changeSettings()
	c.awaitHostPhase(hostTryingNext)
	c.deleteUpdatedMachine()
	c.revertSpec()
	c.await("the update to end", func() bool { return !c.updates.record.Active() })
	require.Equal(t, c.initial[0].files.installed, c.initial[0].declaredBuild())
	c.restoreManagementCluster()
	c.await("the cluster to match the spec", c.isSettled)
}

func TestInPlaceUpdate_PullsTheNextImageOnlyAfterTheRestart(t *testing.T) {
	c := startInPlaceCluster(t, threeServers, controlplanev1.InPlaceSpec{})
	first, second, third := c.initial[0], c.initial[1], c.initial[2]
	c.upgrade()

	c.await("a task Pod on the second server", func() bool { return second.host.podImage != "" })
	require.Equal(t, first.name, c.updates.record.Machine)
	require.Equal(t, inplace.Switching, c.updates.record.Phase)
	require.Equal(t, c.wantedBuild(), first.files.installed)
	require.True(t, c.runsAPIServer(first))
	require.Equal(t, first.host.podImage, second.host.podImage)
	require.Empty(t, third.host.podImage)

	c.awaitPhase(inplace.Verifying)
	require.Empty(t, second.host.podImage, "the Pod is deleted once it has run")
	c.requireSettled()
}
