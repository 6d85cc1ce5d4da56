package controllers

import (
	"fmt"
	"slices"
	"strings"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
)

// updateFaults are the additional faults and user actions of a cluster with in-place updates.
var updateFaults = []func(*model){
	(*model).changeSettings,
	(*model).breakSettings,
	(*model).revertSpec,
	(*model).revertSpec,
	(*model).requestUnsafeVersion,
	(*model).requestRenewal,
	(*model).requestReplacement,
	(*model).changeStrategy,
	(*model).retryUpdate,
	(*model).switchUpdateGateOff,
	(*model).stopOperator,
	(*model).delayMachineStatus,
	(*model).breakHost,
	(*model).fillDisk,
	(*model).breakTaskPods,
	(*model).makeHostUnsupported,
	(*model).cutPower,
	(*model).cutPowerOfServer,
	(*model).cutPowerOfServer,
	(*model).loseAndDeleteServer,
	(*model).deleteUpdatedMachine,
	(*model).scale,
}

// updateRequests are the changes with which the user starts an update.
var updateRequests = []func(*model){
	(*model).upgrade,
	(*model).upgradeMinor,
	(*model).breakSpec,
	(*model).upgradeToCrashingMinor,
	(*model).changeSettings,
	(*model).breakSettings,
	(*model).requestRenewal,
}

// addUpdateFaults gives the cluster the strategy InPlace with random options. Some clusters start with an etcd that is too old for
// the next minor version.
func (m *model) addUpdateFaults() {
	if m.chance(5) {
		m.controlPlane.Spec.Version = "v1.36.1+k3s1"
	}
	m.useInPlaceUpdates(m.anyUpdateOptions())
	m.possibleFaults = append(m.possibleFaults, updateFaults...)
}

func (m *model) anyUpdateOptions() controlplanev1.InPlaceSpec {
	options := controlplanev1.InPlaceSpec{TimeoutSeconds: []int32{0, 90, 120}[m.random.IntN(3)]}
	if m.chance(2) {
		options.Fallback = controlplanev1.FallbackReplace
	}
	if m.chance(2) {
		options.DatabaseRewind = controlplanev1.RewindIfRequired
	}
	return options
}

// updateAmongFaults requests an update, and injects faults when it enters a phase on the host or in its record. Most phases last
// only seconds, so faults at random times would rarely meet them.
func (m *model) updateAmongFaults() {
	if m.chance(3) {
		m.inject([]func(*model){(*model).breakHost, (*model).fillDisk, (*model).breakTaskPods}[m.random.IntN(3)])
	}
	m.inject(updateRequests[m.random.IntN(len(updateRequests))])
	for range 4 + m.random.IntN(12) {
		progress := m.updateProgress()
		for end := m.now.Add(6 * time.Minute); m.updateProgress() == progress; m.step() {
			if m.broken != "" || m.now.After(end) {
				return
			}
		}
		if m.chance(4) {
			if m.chance(3) {
				m.pause(m.within(40 * time.Second))
			}
			m.injectFault()
		}
	}
}

// updateProgress returns the phase of the record, followed by the phase on its host.
func (m *model) updateProgress() string {
	record := m.updates.record
	if s := m.server(record.Machine); s != nil && s.files.update != nil {
		return string(record.Phase) + " " + string(s.files.update.phase)
	}
	return string(record.Phase)
}

// setVersion requests a release that has not been used yet.
func (m *model) setVersion(minor int) {
	m.upgrades++
	m.minor = minor - 36
	m.controlPlane.Spec.Version = fmt.Sprintf("v1.%d.%d+k3s1", minor, 10+m.upgrades)
	m.logf("the user wants version %s", m.controlPlane.Spec.Version)
	m.controller.wake()
}

// highestMinor returns the highest minor version that a host has, or that its Machine shows.
func (m *model) highestMinor() int {
	highest := 36
	for _, s := range m.servers {
		if s.machine != nil && (s.hasDatastore() || s.machine.Status.NodeRef.IsDefined()) {
			minor, _ := release(s.files.installed.version)
			highest = max(highest, minor)
			if info := s.machine.Status.NodeInfo; info != nil {
				minor, _ = release(info.KubeletVersion)
				highest = max(highest, minor)
			}
		}
	}
	return highest
}

func (m *model) upgradeMinor() { m.setVersion(m.highestMinor() + 1) }

// upgradeToCrashingMinor requests a release that runs long enough to raise etcd's cluster version and to report its own.
func (m *model) upgradeToCrashingMinor() {
	m.upgradeMinor()
	m.brokenVersions[m.controlPlane.Spec.Version] = keepsFailing
	m.logf("a server with that version %s", keepsFailing)
}

// requestUnsafeVersion downgrades, or skips a minor version. The older API versions accept both.
func (m *model) requestUnsafeVersion() {
	if m.chance(2) {
		m.setVersion(m.highestMinor() + 2)
		return
	}
	m.controlPlane.Spec.Version = "v1.36.0+k3s1"
	m.logf("the user wants version %s", m.controlPlane.Spec.Version)
	m.controller.wake()
}

func (m *model) changeSettings() {
	m.updates.levels++
	m.setLevel(m.updates.levels)
	m.logf("the user wants settings %d", m.updates.levels)
	m.controller.wake()
}

func (m *model) breakSettings() {
	m.changeSettings()
	broken := m.anyDefect()
	m.updates.brokenLevels[m.updates.levels] = broken
	m.logf("a server with those settings %s", broken)
}

// revertSpec returns to the version and the settings of the previous request.
func (m *model) revertSpec() {
	m.countRequests()
	if build := m.updates.previous.build; build != m.wantedBuild() {
		m.controlPlane.Spec.Version = build.version
		m.setLevel(build.level)
		m.logf("the user reverts the spec to %s", build)
		m.controller.wake()
	}
}

func (m *model) requestRenewal() {
	m.controlPlane.Spec.Rollout.Before.CertificatesExpiryDays = renewalDays
	m.logf("the user wants certificates to be renewed %d days before they expire", renewalDays)
	m.controller.wake()
}

// requestReplacement makes a change that cannot be applied in place.
func (m *model) requestReplacement() {
	spec := &m.controlPlane.Spec.KThreesConfigSpec
	spec.PreK3sCommands = append(slices.Clone(spec.PreK3sCommands), "true")
	m.logf("the user adds a command")
	m.controller.wake()
}

func (m *model) changeStrategy() {
	strategy := &m.controlPlane.Spec.Rollout.Strategy
	strategy.Type, strategy.InPlace = controlplanev1.InPlace, m.anyUpdateOptions()
	if m.chance(3) {
		strategy.Type, strategy.InPlace = controlplanev1.RollingUpdate, controlplanev1.InPlaceSpec{}
	}
	m.logf("the user selects the strategy %s, with %+v", strategy.Type, strategy.InPlace)
	m.controller.wake()
}

func (m *model) retryUpdate() {
	m.controlPlane.Annotations[controlplanev1.RetryInPlaceUpdateAnnotation] = "true"
	m.updates.requests++
	m.logf("the user asks to retry the update")
	m.controller.wake()
}

func (m *model) switchUpdateGateOff() {
	m.updates.gateOff, m.controller = true, modelController{awake: true}
	m.logf("the operator restarts without the feature gate InPlaceUpdates")
}

// stopOperator stops the operator between two reconciles.
func (m *model) stopOperator() {
	m.controller = modelController{awake: true, stoppedUntil: m.now.Add(m.within(20 * time.Minute))}
	m.logf("the operator is stopped until %s", m.controller.stoppedUntil.Sub(testTime))
}

func (m *model) delayMachineStatus() {
	m.updates.staleUntil = m.now.Add(m.within(10 * time.Minute))
	m.logf("the status of the Machines is stale until %s", m.updates.staleUntil.Sub(testTime))
}

// breakHost makes the next update fail on one host, although it works on the others.
func (m *model) breakHost() {
	if s := m.anyServer(); s != nil {
		s.files.rejectsNext = m.anyDefect()
		m.logf("after its next update, %s %s", s.name, s.files.rejectsNext)
	}
}

func (m *model) fillDisk() {
	if s := m.anyServer(); s != nil {
		s.files.fullUntil = m.now.Add(m.within(30 * time.Minute))
		m.logf("the disk of %s is full until %s", s.name, s.files.fullUntil.Sub(testTime))
	}
}

func (m *model) deleteUpdatedMachine() {
	if s := m.server(m.updates.record.Machine); s != nil && s.isActive() {
		m.deleteByUser(s)
	}
}

// endUpdateFaults repairs the hosts, enables the feature gate again, and corrects the spec.
func (m *model) endUpdateFaults() {
	for _, s := range m.servers {
		s.host.podsFailUntil, s.host.unsupported, s.files.fullUntil, s.files.rejectsNext = m.now, "", m.now, ""
	}
	if m.updates.gateOff {
		m.updates.gateOff, m.controller = false, modelController{awake: true}
	}
	if m.updates.brokenLevels[m.wantedBuild().level] != "" {
		m.changeSettings()
	}
	if version := m.controlPlane.Spec.Version; m.brokenVersions[version] != "" || !m.isSafeVersion(version) {
		m.setVersion(m.highestMinor())
	}
}

// followUpdateAdvice simulates a user who acts on the condition UpdatingInPlace, and repairs a host on which K3s does not start.
func (m *model) followUpdateAdvice() {
	if m.updates == nil {
		return
	}
	for _, s := range m.servers {
		if s.files.failure != "" && !s.isSwitching() && s.lostAt.IsZero() && m.chance(3) {
			s.files.failure = ""
			m.logf("the user repairs %s, which then runs %s", s.name, s.files.installed)
		}
		onlyServerUnhealthy := s.isActive() && annotations.HasRemediateMachine(s.machine) && m.replicas() == 1
		if onlyServerUnhealthy && m.controller.advises(machines.ServerNotReadyReason, "to recover or be replaced") {
			delete(s.machine.Annotations, clusterv1.RemediateMachineAnnotation)
			m.logf("the user withdraws the remediation of %s, which is the only server", s.name)
		}
	}
	switch reason := m.controller.plan.update.Status.Reason; {
	case !m.isSafeVersion(m.controlPlane.Spec.Version), strings.Contains(strings.Join(m.controller.waitsFor(), ""), "set spec.version to"):
		m.setVersion(m.highestMinor())
	case reason == controlplanev1.RolledBackReason, reason == controlplanev1.UpdateFailedReason:
		m.retryUpdate()
	case reason == controlplanev1.ReplacementRequiredReason && m.controlPlane.Spec.Rollout.Strategy.Type == controlplanev1.InPlace:
		m.controlPlane.Spec.Rollout.Strategy.InPlace.Fallback = controlplanev1.FallbackReplace
		m.logf("the user allows the fallback")
		m.controller.wake()
	}
}
