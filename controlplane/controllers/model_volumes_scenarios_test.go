package controllers

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
)

// startWithVolumes returns three old servers without a MachineHealthCheck. On a cloud, they have no volumes yet. configure runs
// before the first server is created.
func startWithVolumes(t *testing.T, p provider, configure func(*model)) *scenario {
	t.Helper()
	c := &scenario{model: newPlainModel(1), t: t}
	c.passiveUser = true
	c.controlPlane.Spec.Replicas = new(int32(3))
	c.useVolumes(p)
	if p != existingHosts {
		c.volumes.bindsOneIn = 0
	}
	configure(c.model)
	c.settle()
	return c
}

// giveVolume binds a volume to a server, and waits until it is recorded.
func (c *scenario) giveVolume(s *modelServer) *modelServer {
	c.bindVolume(s)
	c.pause(volumeNoticedAfter)
	return s
}

// requireDiskKept waits until the cluster matches its spec without a server, whose disk must remain until the user consents.
func (c *scenario) requireDiskKept(held *modelServer) {
	c.t.Helper()
	c.await("the replacement of the held server", func() bool { return held.isRetired() && c.matchesSpec() })
	c.pause(30 * time.Minute)
	require.Empty(c.t, c.broken, c.report(1))
	require.True(c.t, held.isRetired() && held.stopsAt.IsZero() && c.matchesSpec(), c.report(1))

	c.giveConsent(held)
	c.await("the deletion after the consent", func() bool { return held.machine == nil })
	require.Empty(c.t, c.broken, c.report(1))
}

func TestSimulate_ReplacesAServerAndKeepsItsDisk(t *testing.T) {
	for name, remove := range map[string]func(*scenario, *modelServer){
		"deleted": func(c *scenario, s *modelServer) { c.deleteByUser(s) },
		"marked for remediation": func(c *scenario, s *modelServer) {
			c.healthCheck = true
			s.machine.Annotations[clusterv1.RemediateMachineAnnotation] = ""
		},
		"down for a day": func(c *scenario, s *modelServer) {
			c.healthCheck = true
			c.powerCycle(s, 24*time.Hour)
		},
		"moved while it is retired": func(c *scenario, s *modelServer) {
			c.deleteByUser(s)
			c.await("the retirement", s.isRetired)
			c.restoreManagementCluster()
		},
		"retired during an upgrade and a scale-up": func(c *scenario, s *modelServer) {
			c.deleteByUser(s)
			c.upgrade()
			c.controlPlane.Spec.Replicas = new(int32(5))
		},
	} {
		for datastore, configure := range map[string]func(*model){"etcd": func(*model) {}, "an external datastore": (*model).useExternalDatastore} {
			t.Run(name+" with "+datastore, func(t *testing.T) {
				c := startWithVolumes(t, silentCloud, configure)
				held := c.giveVolume(c.servers[0])
				remove(c, held)
				c.await("the end of K3s", func() bool { return held.isRetired() && !c.runs(held) })
				c.requireDiskKept(held)
			})
		}
	}
}

func TestSimulate_RemovesARetiredServerThatRejoins(t *testing.T) {
	c := startWithVolumes(t, silentCloud, func(m *model) { m.healthCheck = true })
	held := c.giveVolume(c.servers[1])
	c.powerCycle(held, time.Hour)
	c.await("the replacement", func() bool { return held.isRetired() && c.matchesSpec() })

	// A server of cluster-api-k3s discards its database, and joins as a new member.
	held.membership, held.node.member = notYetMember, ""
	held.disk++
	held.restart(c.now)
	c.await("the new member", held.isMember)
	c.await("its removal", func() bool { return !held.isMember() })
	c.requireDiskKept(held)
}

func TestSimulate_RollsOutTheServersWithoutVolumesFirst(t *testing.T) {
	c := startWithVolumes(t, silentCloud, (*model).useFailureDomains)
	initial := slices.Clone(c.servers)
	kept := c.giveVolume(initial[0])
	c.upgrade()
	c.pause(time.Hour)
	require.Empty(t, c.broken, c.report(1))
	assert.True(t, c.awaitsConsent(kept), c.report(1))
	assert.Nil(t, initial[1].machine)
	assert.Nil(t, initial[2].machine)
	voters, _ := c.voters()
	assert.Equal(t, 3, voters)
}

func TestSimulate_KeepsTheDiskOfAnUnreachableHostInARollout(t *testing.T) {
	c := startWithVolumes(t, existingHosts, func(m *model) { m.controlPlane.Spec.Rollout.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(0)) })
	c.upgrade()
	c.await("the wait for consent", func() bool { return slices.ContainsFunc(c.servers, c.awaitsConsent) })
	held := c.anyOf(c.awaitsConsent)

	c.powerCycle(held, 3*time.Minute)
	c.pause(2 * time.Minute)
	c.restoreManagementCluster()
	c.pause(15 * time.Minute)
	require.True(t, held.isActive(), "a reboot must not start the deletion\n%s", c.report(1))
	require.True(t, c.reached[heldHostUnreachable])

	c.powerCycle(held, 24*time.Hour)
	c.await("three voters without the failed server", func() bool {
		all, running := c.voters()
		return held.isRetired() && all == 3 && running == 3
	})
	require.True(t, held.stopsAt.IsZero())
	c.settle()
	require.Empty(t, c.broken, c.report(1))
	require.Nil(t, held.machine)
}

func TestSimulate_RestoresDuringAnOutageOnlyIfTheRecordsAllowIt(t *testing.T) {
	for name, tc := range map[string]struct {
		before, during func(*scenario)
		waitsFor       string
	}{
		"no volumes": {},
		"the operator restarts during the outage": {during: func(c *scenario) { c.controller = modelController{awake: true} }},
		"a volume": {before: func(c *scenario) { c.giveVolume(c.servers[0]) }, waitsFor: controlplanev1.LocalVolumesReason},
		"the operator is down when the outage begins": {
			before: func(c *scenario) {
				c.controller = modelController{awake: true, stoppedUntil: c.now.Add(8 * time.Minute)}
				c.pause(5 * time.Minute)
			},
			waitsFor: controlplanev1.LocalVolumesUnknownReason,
		},
		"the management cluster is restored": {during: func(c *scenario) { c.restoreManagementCluster() }, waitsFor: controlplanev1.LocalVolumesUnknownReason},
	} {
		t.Run(name, func(t *testing.T) {
			c := startWithVolumes(t, silentCloud, func(*model) {})
			previous := slices.Clone(c.servers)
			if tc.before != nil {
				tc.before(c)
			}
			for _, s := range previous {
				s.switchedOff = true
			}
			if c.pause(5 * time.Minute); tc.during != nil {
				tc.during(c)
			}
			c.restoreSnapshot()
			c.pause(30 * time.Minute)
			if tc.waitsFor != "" {
				require.Zero(t, c.restores, c.report(1))
				require.True(t, c.controller.advises(tc.waitsFor, previous[0].name), c.report(1))
				for _, s := range previous {
					c.giveConsent(s)
				}
				c.pause(30 * time.Minute)
			}
			require.Empty(t, c.broken, c.report(1))
			require.True(t, c.restores == 1 && c.isSettled(), c.report(1))
		})
	}
}

func TestSimulate_KeepsAnOldServerThatRestartsDuringAnUpdateInPlace(t *testing.T) {
	c := startWithVolumes(t, existingHosts, func(m *model) {
		m.useInPlaceUpdates(controlplanev1.InPlaceSpec{Fallback: controlplanev1.FallbackNever})
	})
	initial := slices.Clone(c.servers)
	for _, s := range initial {
		// The fallback alone must keep the server.
		s.machine.Annotations[controlplanev1.DeleteLocalVolumesAnnotation] = "true"
	}
	c.restartUnreadyServer()
	c.settle()
	require.Empty(t, c.broken, c.report(1))
	require.True(t, c.reached[outdatedServerProbedInRestart])
	require.Equal(t, initial, c.servers)
}

// loseServersBesideRetired retires a server with a volume, and then destroys all others.
func loseServersBesideRetired(t *testing.T) (c *scenario, retired *modelServer) {
	t.Helper()
	c = startWithVolumes(t, silentCloud, func(*model) {})
	retired = c.giveVolume(c.servers[0])
	c.deleteByUser(retired)
	c.await("the replacement", func() bool { return retired.isRetired() && c.matchesSpec() })
	c.pause(5 * time.Minute)
	for _, s := range c.servers {
		if s != retired {
			s.lostAt = c.now
		}
	}
	c.pause(5 * time.Minute)
	return c, retired
}

func TestSimulate_RestoresBesideARetiredServer(t *testing.T) {
	c, retired := loseServersBesideRetired(t)
	c.restoreSnapshot()
	c.pause(time.Hour)
	require.Empty(t, c.broken, c.report(1))
	assert.Equal(t, 1, c.restores, c.controller.waitsFor())
	assert.True(t, retired.isRetired() && retired.stopsAt.IsZero())
}

func TestSimulate_RestoresOnExistingHostsWithoutConsent(t *testing.T) {
	c := startWithVolumes(t, existingHosts, func(*model) {})
	c.pause(oldServerAge)
	for _, s := range c.servers {
		s.switchedOff = true
	}
	c.pause(5 * time.Minute)
	c.restoreSnapshot()
	c.await("the deletion of a previous server", func() bool { return c.reached[keptThroughRestore] })
	require.Empty(t, c.broken, c.report(1))
}

func TestSimulate_InitializesAgainBesideARetiredServer(t *testing.T) {
	for name, consents := range map[string]bool{"with consent": true, "without consent": false} {
		t.Run(name, func(t *testing.T) {
			c, retired := loseServersBesideRetired(t)
			previous := slices.Clone(c.servers)
			for _, s := range previous {
				c.deleteByUser(s)
				s.membership = removedFromEtcd
			}
			if consents {
				c.giveConsent(retired)
			}
			c.controlPlane.Annotations[controlplanev1.AllowInitAnnotation] = "true"
			isNew := func(s *modelServer) bool { return !slices.Contains(previous, s) }
			// The model does not allow the next step, which is a second cluster.
			for end := c.now.Add(time.Hour); c.broken == "" && c.now.Before(end) && !slices.ContainsFunc(c.servers, isNew); {
				c.step()
			}
			require.Empty(t, c.broken, c.report(1))
			assert.True(t, slices.ContainsFunc(c.servers, isNew), c.controller.waitsFor())
			assert.False(t, c.controller.advises(machines.ClusterLostReason, controlplanev1.AllowInitAnnotation), "the annotation is already set")
		})
	}
}

// K3s keeps serving from the datastore, with the token and the CAs that it started with.
func TestSimulate_KeepsTryingToStopARetiredServerOfADatastore(t *testing.T) {
	c := startWithVolumes(t, silentCloud, (*model).useExternalDatastore)
	retired := c.giveVolume(c.servers[0])
	c.deleteByUser(retired)
	c.await("the task", func() bool { return retired.stopRequested })
	// The task has failed, for example because the host has rebooted.
	retired.stopRequested, retired.switchedOff = false, false
	c.pause(2 * time.Hour)
	require.Empty(t, c.broken, c.report(1))
	assert.False(t, c.runs(retired), "K3s still runs, and no condition says so: %v", c.controller.waitsFor())
}
