package controllers

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
)

// This file models servers on existing hosts, whose local volumes are protected.

const (
	// existingHostsEvery selects the seeds whose clusters run on existing hosts.
	existingHostsEvery = 10

	// oldServerAge is the age of a Node from which the control plane must know that its server has worked.
	oldServerAge = 10 * time.Minute
)

const volumesErased = "the control plane deletes a server with protected volumes without consent or a remediation"

const (
	heldHostUnreachable           situation = "a deletion waits for consent while the existing host is unreachable"
	outdatedServerProbedInRestart situation = "an outdated server that has worked is probed while K3s stops"
)

func (m *model) useExistingHosts() {
	m.existingHosts = true
	m.possibleFaults = append(m.possibleFaults, slices.Repeat([]func(*model){(*model).rebootHeldHost, (*model).restartUnreadyServer}, 3)...)
	m.logf("the servers run on existing hosts")
}

// stepVolumes binds a volume to each existing host that works.
func (m *model) stepVolumes() {
	if !m.existingHosts {
		return
	}
	for _, s := range m.servers {
		s.hasVolume = s.node != nil && (s.hasVolume || m.isKnownHealthy(s) && m.now.Sub(s.node.created) > noticedAfter)
		m.noteIf(s.hasVolume && s.node.ready.status == corev1.ConditionUnknown && m.awaitsConsent(s), heldHostUnreachable)
	}
}

func (w modelWorkload) LocalVolumes(context.Context) ([]localvolume.Volume, error) {
	if err := w.request(); err != nil {
		return nil, err
	}
	var volumes []localvolume.Volume
	for _, s := range w.m.servers {
		if s.hasVolume {
			volumes = append(volumes, localvolume.Volume{Claim: "shop/" + s.name, Node: s.name})
		}
	}
	return volumes, nil
}

// awaitsConsent reports whether the control plane has named the command that allows the deletion of a server's volumes.
func (m *model) awaitsConsent(s *modelServer) bool {
	return s.isActive() && m.controller.advises(controlplanev1.LocalVolumesReason, localvolume.ConsentCommand(s.machine))
}

// consent simulates a user who runs that command.
func (m *model) consent() {
	for _, s := range m.servers {
		if m.awaitsConsent(s) && !localvolume.HasConsent(s.machine) {
			m.logf("the user accepts the loss of the volumes of %s", s.name)
			s.machine.Annotations[controlplanev1.DeleteLocalVolumesAnnotation] = "true"
			m.controller.wake()
		}
	}
}

// checkConsent checks the deletion of a Machine in a rollout or a scale-down.
func (m *model) checkConsent(deleted *modelServer) {
	if deleted.hasVolume && !localvolume.HasConsent(deleted.machine) {
		m.fail(volumesErased)
	}
}

// rebootHeldHost reboots a host whose deletion waits for consent. If there is none, it requests an upgrade and reboots any host.
func (m *model) rebootHeldHost() {
	s := m.anyOf(m.awaitsConsent)
	if s == nil {
		m.upgrade()
		s = m.anyServer()
	}
	if s != nil {
		m.reboot(s)
	}
}

// restartUnreadyServer requests an upgrade while the kubelet of an old server is not ready. K3s then closes its own port for a moment,
// as at the beginning of a restart.
func (m *model) restartUnreadyServer() {
	s := m.anyOf(func(s *modelServer) bool {
		return s.isActive() && m.isKnownHealthy(s) && s.node.ready.status == corev1.ConditionTrue && m.now.Sub(s.node.created) > oldServerAge
	})
	if s == nil {
		return
	}
	s.kubeletBackAt = m.now.Add(time.Minute + m.within(3*time.Minute))
	s.stoppingUntil = m.now.Add(3 * modelStep)
	m.logf("K3s restarts on %s, whose kubelet isn't ready until %s", s.name, s.kubeletBackAt.Sub(testTime))
	m.upgrade()
}

// startOnExistingHosts returns three old servers without a MachineHealthCheck. configure runs before the first one is created.
func startOnExistingHosts(t *testing.T, configure func(*model)) *scenario {
	t.Helper()
	c := &scenario{model: newPlainModel(1), t: t}
	c.passiveUser = true
	c.controlPlane.Spec.Replicas = new(int32(3))
	c.useExistingHosts()
	configure(c.model)
	c.settle()
	return c
}

func TestSimulate_KeepsAnUnreachableHostUntilConsent(t *testing.T) {
	c := startOnExistingHosts(t, func(m *model) { m.controlPlane.Spec.Rollout.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(0)) })
	c.upgrade()
	c.await("the wait for consent", func() bool { return slices.ContainsFunc(c.servers, c.awaitsConsent) })
	held := c.anyOf(c.awaitsConsent)

	c.powerCycle(held, 20*time.Minute)
	c.pause(10 * time.Minute)
	c.restoreManagementCluster()
	c.pause(15 * time.Minute)
	require.True(t, held.isActive(), c.report(1))
	require.True(t, c.reached[heldHostUnreachable])

	// Consent also ends the wait for a host that never returns.
	held.lostAt = c.now
	c.settle()
	require.Empty(t, c.broken, c.report(1))
	require.Nil(t, held.machine)
}

func TestSimulate_KeepsAnOldServerThatRestartsDuringAnUpdateInPlace(t *testing.T) {
	c := startOnExistingHosts(t, func(m *model) {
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
