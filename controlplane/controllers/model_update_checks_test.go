package controllers

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/annotations"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/snapshot"
)

// The invariant violations of a cluster with in-place updates.
const (
	switchLosesQuorum      = "the control plane stops K3s on a server that the cluster needs"
	twoSwitches            = "the control plane stops K3s while a different server is restarting"
	disruptedDuringSwitch  = "the control plane adds or removes a server while a different one is switching"
	remediatedDuringSwitch = "a server is remediated during its switch, which is not overdue"
	replacedForRollout     = "the control plane deletes a Machine that the rollout must keep"
	switchWithoutSnapshot  = "the control plane stops K3s without a recent snapshot"
	unwantedSwitch         = "the control plane starts a switch that the spec or the feature gate does not allow"
	unsafeVersionStep      = "the control plane downgrades a server, or skips a minor version or an etcd release"
	unwantedRewind         = "a database may be rewound without the user's consent, or with several members"
	reportedVersionUndone  = "status.version shows a version that is rolled back"
	failureRepeated        = "the rollout continues after a failed update, although the user has not asked for that"
	declaredWrongBuild     = "a Machine or its KThreesConfig gets a version or settings that its host does not have"
	writesAtRest           = "the control plane writes although the cluster matches the spec"
)

// The situations that clusters with in-place updates must reach.
const (
	versionUpdated       situation = "a server gets a new version in place"
	settingsUpdated      situation = "a server gets new settings in place"
	certificatesRenewed  situation = "a server is restarted only to renew its certificates"
	updatedOnDatastore   situation = "a server of an external datastore is updated in place"
	updateRolledBack     situation = "a host rolls an update back"
	databaseRewound      situation = "a host rewinds its database"
	rollbackFailed       situation = "K3s starts with neither the new nor the previous files"
	updateRefused        situation = "an update is refused before K3s stops"
	updateCanceled       situation = "an update is canceled before K3s stops"
	updateOverdue        situation = "an update is overdue"
	powerCutDuringSwitch situation = "a host loses power during its switch"
	switchedUnattended   situation = "a switch ends while the operator is stopped"
	specChangedInSwitch  situation = "the spec changes during a switch"
	deletedDuringSwitch  situation = "a Machine is deleted during its switch"
)

// enoughUpdatedClusters is the number of clusters with in-place updates among which each of the situations must occur.
const enoughUpdatedClusters = 800

var updateSituations = []situation{
	versionUpdated, settingsUpdated, certificatesRenewed, updatedOnDatastore, updateRolledBack, databaseRewound, rollbackFailed, updateRefused,
	updateCanceled, updateOverdue, powerCutDuringSwitch, switchedUnattended, specChangedInSwitch, deletedDuringSwitch,
}

// maxSnapshotAge is the hour for which a snapshot is recent, and the time that a switch may need to start.
const maxSnapshotAge = time.Hour + 5*time.Minute

// isSwitching reports whether a host has a switch that has not ended.
func (s *modelServer) isSwitching() bool {
	task := s.host.task
	return task != nil && task.kind == switchTask && task.status.State == nodetask.Running
}

// isProtected reports whether a server of the cluster is switching, and has had less time than three starts of K3s may take.
func (m *model) isProtected(s *modelServer) bool {
	return s.isSwitching() && s.machine != nil && s.hasDatastore() && s.lostAt.IsZero() && !m.isRestoring() &&
		m.now.Sub(s.host.task.update.startedAt) < 3*s.host.task.update.timeout
}

// checkSwitch checks the cluster when the control plane installs a switch, after which it can no longer keep K3s from stopping.
func (m *model) checkSwitch(chosen *modelServer, task *updateTask) {
	u, update := m.updates, chosen.files.update
	if update == nil || update.id != task.id || update.phase != hostStaged {
		return
	}
	servers, others := 0, 0
	for _, s := range m.servers {
		if s.membership == voter || s.membership == onDatastore && s.isActive() {
			servers++
			if s != chosen && m.runs(s) {
				others++
			}
		}
	}
	restarts := func(s *modelServer) bool {
		other := s.host.task
		return s != chosen && s.hasDatastore() && s.lostAt.IsZero() && other != nil && other.status.State == nodetask.Running &&
			(other.kind == switchTask || other.kind == restartTask)
	}
	isRecent := func(s snapshot.Snapshot) bool { return m.now.Sub(s.Created.Time) < maxSnapshotAge }
	switch {
	case servers > 1 && (others == 0 || !m.external && others <= servers/2):
		m.fail(switchLosesQuorum)
	case slices.ContainsFunc(m.servers, restarts):
		m.fail(twoSwitches)
	case !m.external && !slices.ContainsFunc(m.snapshots, isRecent):
		m.fail(switchWithoutSnapshot)
	case u.gateOff || u.request.strategy != controlplanev1.InPlace || update.next != u.request.build:
		m.fail(unwantedSwitch)
	case isOlder(update.next.version, update.previous.version) || m.skipsRelease(update.next.version):
		m.fail(unsafeVersionStep)
	case task.rewind && (u.request.options.DatabaseRewind != controlplanev1.RewindIfRequired || m.external || servers > 1):
		m.fail(unwantedRewind)
	case u.failedOn != nil && u.failedRequest == u.requests:
		m.fail(failureRepeated)
	}
}

// isSafeVersion reports whether every server could be upgraded to a version in one step.
func (m *model) isSafeVersion(version string) bool {
	return !m.skipsRelease(version) && !slices.ContainsFunc(m.servers, func(s *modelServer) bool {
		return s.machine != nil && s.hasDatastore() && isOlder(version, s.files.installed.version)
	})
}

// skipsRelease reports whether a server is too old for a version. etcd 3.7 requires the etcd of K3s 1.36.2.
func (m *model) skipsRelease(version string) bool {
	nextMinor, _ := release(version)
	return slices.ContainsFunc(m.servers, func(s *modelServer) bool {
		minor, patch := release(s.files.installed.version)
		return s.machine != nil && s.hasDatastore() && (nextMinor > minor+1 || !m.external && nextMinor == 37 && minor == 36 && patch < 2)
	})
}

func isOlder(a, b string) bool {
	if a == b {
		return false
	}
	minorA, patchA := release(a)
	minorB, patchB := release(b)
	return minorA < minorB || minorA == minorB && patchA < patchB
}

// checkRewind checks that no other etcd member has the data that a host is about to discard.
func (m *model) checkRewind(rewound *modelServer) {
	if rewound.isMember() && slices.ContainsFunc(m.servers, func(s *modelServer) bool { return s != rewound && s.isMember() }) {
		m.fail(unwantedRewind)
	}
}

// checkDisruption checks a creation, a deletion or a member removal by the control plane. changed is nil for a creation.
func (m *model) checkDisruption(changed *modelServer) {
	if slices.ContainsFunc(m.servers, func(s *modelServer) bool { return s != changed && m.isProtected(s) }) {
		m.fail(disruptedDuringSwitch)
	}
}

// checkRemediation checks a server that the control plane deletes, or that a MachineHealthCheck could hand to an external
// remediation.
func (m *model) checkRemediation(s *modelServer) {
	if m.isProtected(s) {
		m.fail(remediatedDuringSwitch)
	}
}

// checkRolloutDeletion checks a deletion that is neither a remediation nor part of a restore.
func (m *model) checkRolloutDeletion(deleted *modelServer) {
	if m.updates == nil || !m.served || !m.connected() {
		return
	}
	// An update needs a Node for its Pod, so a corrected spec reaches a server that never had one only through a replacement.
	neverHadNode := deleted.node == nil && !deleted.machine.Status.NodeRef.IsDefined()
	if neverHadNode && deleted.declaredBuild() != m.updates.request.build {
		return
	}
	staying := 0
	for _, s := range m.servers {
		if s.isActive() && !m.staysInRollout(s) {
			return
		} else if s.isActive() {
			staying++
		}
	}
	if staying <= m.replicas() {
		m.fail(replacedForRollout)
	}
}

// checkReportedVersion checks that status.version is not ahead of a server. During a switch, the result decides that later.
func (m *model) checkReportedVersion() {
	reported := m.controlPlane.Status.Version
	for _, s := range m.servers {
		switch update := s.files.update; {
		case reported == "" || m.isRestoring() || !s.isActive() || !s.hasDatastore() || !s.machine.Status.NodeRef.IsDefined():
		case s.isSwitching() && update != nil:
			update.reported = update.reported || isOlder(update.previous.version, reported)
		case isOlder(s.files.installed.version, reported):
			m.fail(reportedVersionUndone)
		}
	}
}

// noteSwitchResult checks a switch that has ended after it had stopped K3s.
func (m *model) noteSwitchResult(s *modelServer, task *updateTask) {
	u, update := m.updates, s.files.update
	m.noteIf(m.now.Before(m.controller.stoppedUntil), switchedUnattended)
	m.noteIf(task.request != u.requests, specChangedInSwitch)
	m.noteIf(s.machine != nil && !s.isActive(), deletedDuringSwitch)
	if update.phase == hostDone {
		m.noteIf(update.next.version != update.previous.version, versionUpdated)
		m.noteIf(update.next.level != update.previous.level, settingsUpdated)
		m.noteIf(update.next == update.previous, certificatesRenewed)
		m.noteIf(m.external, updatedOnDatastore)
		return
	}
	m.noteIf(update.phase == hostRolledBack, updateRolledBack)
	m.noteIf(update.phase == hostRewound, databaseRewound)
	m.noteIf(update.phase == hostFailed, rollbackFailed)
	if s.isActive() {
		u.failedOn, u.failedRequest = s, task.request
	}
	if update.reported && update.phase != hostFailed {
		m.fail(reportedVersionUndone)
	}
}

// hasRequestedBuild reports whether the spec, each Machine, its KThreesConfig and its host agree, and no update has left a record or
// an annotation. A stopped operator may still have work to do, so the cluster is not at rest then.
func (m *model) hasRequestedBuild() bool {
	if m.updates == nil {
		return true
	}
	request, meta := m.updates.request, m.controlPlane.ObjectMeta
	if metav1.HasAnnotation(meta, controlplanev1.InPlaceUpdateAnnotation) || metav1.HasAnnotation(meta, controlplanev1.RetryInPlaceUpdateAnnotation) ||
		m.controlPlane.Status.Version != request.build.version || m.now.Before(m.controller.stoppedUntil) {
		return false
	}
	return !slices.ContainsFunc(m.servers, func(s *modelServer) bool {
		return s.isActive() && (s.files.installed != request.build || s.declaredBuild() != request.build || s.files.failure != "" || s.isSwitching() ||
			len(s.config.Spec.PreK3sCommands) != request.commands || annotations.HasSkipRemediation(s.machine) ||
			m.needsRenewal(s.declaredExpiry()) || s.declaredExpiry().After(s.files.certificatesExpire))
	})
}

// checkRest checks that a settled cluster gets no write, even from an operator that has just started.
func (m *model) checkRest() {
	if m.updates == nil || m.broken != "" {
		return
	}
	allWrites := func() int {
		writes := m.writes
		for _, link := range m.links() {
			writes += link.writes
		}
		return writes
	}
	before := allWrites()
	m.controller = modelController{awake: true}
	if m.pause(time.Minute); allWrites() != before {
		m.fail(writesAtRest)
	}
}
