package controllers

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/tokentask"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// rotationPhases are the phases of a token rotation that completes.
var rotationPhases = []controlplanev1.TokenRotationPhase{
	controlplanev1.TokenRotationPreparing, controlplanev1.TokenRotationStaging, controlplanev1.TokenRotationReencrypting,
	controlplanev1.TokenRotationRestarting, controlplanev1.TokenRotationCommitting, controlplanev1.TokenRotationCleaningUp,
}

// tokenFaults are the additional faults and user actions of a cluster with real tokens.
var tokenFaults = []func(*model){
	(*model).requestTokens,
	(*model).withdrawTokenRequest,
	(*model).switchGateOff,
	(*model).cutPower,
	(*model).cutPowerOfServer,
	(*model).loseTokenSecret,
	(*model).loseTokenHistory,
	(*model).breakTaskPods,
	(*model).makeHostUnsupported,
	(*model).interruptReencryption,
	(*model).addWorker,
	(*model).saveScheduledSnapshot,
	(*model).loseAndDeleteServer,
	(*model).deleteAllServers,
	(*model).restoreManagementCluster,
}

// rotateAmongFaults requests a token rotation, and injects faults in some of its phases. A rotation takes a few minutes, so faults at
// random times would rarely meet one.
func (m *model) rotateAmongFaults() {
	switch m.random.IntN(10) {
	case 0:
		m.inject((*model).makeHostUnsupported)
	case 1, 2, 3:
		m.inject((*model).interruptReencryption)
	}
	m.inject((*model).requestTokens)
	for _, phase := range rotationPhases {
		if m.chance(2) {
			continue
		}
		if !m.awaitPhase(phase, 10*time.Minute) {
			return
		}
		for range 1 + m.random.IntN(2) {
			if m.chance(2) {
				m.pause(m.within(40 * time.Second))
			}
			m.injectFault()
		}
	}
}

// awaitPhase runs until a rotation has reached the given phase or a later one, and reports whether that happened in time.
func (m *model) awaitPhase(phase controlplanev1.TokenRotationPhase, timeout time.Duration) bool {
	reached := func() bool {
		return slices.Index(rotationPhases, m.tokens.record.Phase) >= slices.Index(rotationPhases, phase)
	}
	for end := m.now.Add(timeout); m.broken == "" && m.now.Before(end) && !reached(); {
		m.step()
	}
	return reached()
}

// isPastStaging reports whether a rotation is running that can no longer be canceled.
func (m *model) isPastStaging() bool {
	return m.tokens != nil && slices.Index(rotationPhases, m.tokens.record.Phase) > slices.Index(rotationPhases, controlplanev1.TokenRotationStaging)
}

// noteIf records a situation if its condition holds.
func (m *model) noteIf(condition bool, s situation) {
	if condition {
		m.reached[s] = true
	}
}

// requestTokens sets spec.rollout.rotateTokensAfter to a time in the near future.
func (m *model) requestTokens() {
	after := m.now.Add(time.Second + m.within(20*time.Second))
	m.controlPlane.Spec.Rollout.RotateTokensAfter = metav1.NewTime(after)
	m.tokens.retired = len(m.tokens.known)
	m.logf("the user asks for new tokens at %s", after.Sub(testTime))
	m.controller.wake()
}

func (m *model) withdrawTokenRequest() {
	if rollout := &m.controlPlane.Spec.Rollout; !rollout.RotateTokensAfter.IsZero() {
		rollout.RotateTokensAfter, m.tokens.retired = metav1.Time{}, 0
		m.logf("the user removes the request for new tokens")
		m.controller.wake()
	}
}

func (m *model) switchGateOff() {
	m.tokens.gateOff, m.controller = true, modelController{awake: true}
	m.logf("the operator restarts without the feature gate")
}

// cutPower reboots all hosts, even those on which K3s is restarting.
func (m *model) cutPower() {
	for _, s := range m.servers {
		if s.hasDatastore() && s.lostAt.IsZero() {
			m.powerCycle(s, 20*time.Second+m.within(3*time.Minute))
		}
	}
}

// cutPowerOfServer keeps one host off for long enough that its etcd database may miss the re-encryption.
func (m *model) cutPowerOfServer() {
	if s := m.anyOf((*modelServer).needsToken); s != nil {
		m.powerCycle(s, 20*time.Second+m.within(15*time.Minute))
	}
}

// loseAndDeleteServer follows the advice for a server that fails during a rotation.
func (m *model) loseAndDeleteServer() {
	if s := m.anyOf((*modelServer).needsToken); s != nil && m.canLose(s) {
		s.lostAt = m.now
		m.logf("%s is lost", s.name)
		m.deleteByUser(s)
	}
}

func (m *model) deleteAllServers() {
	for _, s := range m.servers {
		if s.isActive() {
			m.deleteByUser(s)
		}
	}
}

func (m *model) loseTokenSecret() {
	m.loseSecret(token.SecretName(m.cluster.Name), token.SnapshotSecretName(m.cluster.Name))
}

// loseTokenHistory spares a restore and a cluster without servers, for which the history may have the only working token.
func (m *model) loseTokenHistory() {
	if (m.controlPlane.Spec.Restore.Snapshot == "" || m.restoreHasEnded()) && !m.tokens.record.Stranded {
		m.loseSecret(token.SnapshotSecretName(m.cluster.Name), token.SecretName(m.cluster.Name))
	}
}

// loseSecret deletes one of the two Secrets with tokens, unless the other one is missing too. No operator could recover from that.
func (m *model) loseSecret(name, other string) {
	if m.api.secrets[name] != nil && m.api.secrets[other] != nil {
		delete(m.api.secrets, name)
		m.api.versions++
		m.logf("Secret %s is deleted", name)
		m.noteIf(m.isPastStaging(), secretLostDuringRotation)
		m.controller.wake()
	}
}

func (m *model) breakTaskPods() {
	if s := m.anyServer(); s != nil {
		s.host.podsFailUntil = m.now.Add(m.within(30 * time.Minute))
		m.logf("task Pods cannot start on %s until %s", s.name, s.host.podsFailUntil.Sub(testTime))
	}
}

// makeHostUnsupported changes a host that has not taken part in a rotation yet.
func (m *model) makeHostUnsupported() {
	if s := m.anyServer(); s != nil && s.host.task == nil && len(s.host.candidates) == 0 {
		s.host.unsupported = []string{nodetask.UnsupportedHostReason, tokentask.UnsupportedConfigReason}[m.random.IntN(2)]
		m.logf("%s cannot take part in a token rotation: %s", s.name, s.host.unsupported)
	}
}

// interruptReencryption makes the next requests to rotate the token fail at the same point, as during an outage of the datastore.
func (m *model) interruptReencryption() {
	// These two points leave a state that a plain retry does not repair. Unreliable clusters also fail at the other points.
	point := []putStep{afterPasswd, afterCreate}[m.random.IntN(2)]
	m.tokens.interruptions = slices.Repeat([]putStep{point}, m.replicas()+m.random.IntN(m.replicas()+1))
	m.logf("the next %d requests to rotate the token fail %s", len(m.tokens.interruptions), point)
}

func (m *model) saveScheduledSnapshot() {
	if !m.external {
		m.saveToBucket("scheduled")
	}
}

// chooseSnapshot returns "latest" or the name of a snapshot that the control plane has recorded, or "" if there is none. The user
// avoids the snapshots whose token is lost. A snapshot with a wrong label is chosen only through "latest".
func (m *model) chooseSnapshot() string {
	if m.tokens == nil {
		return "/snapshot"
	}
	recorded, _ := snapshot.RecordOf(m.controlPlane)
	usable := slices.DeleteFunc(slices.Clone(recorded), func(s snapshot.Snapshot) bool { return !m.hasTokenOf(s.Name) })
	switch {
	case len(usable) == 0:
		return ""
	case usable[0].Name == recorded[0].Name && m.chance(3), len(usable) < len(recorded) && m.isMislabeled(recorded[0].Name):
		return controlplanev1.LatestSnapshot
	}
	return usable[m.random.IntN(len(usable))].Name
}

// hasTokenOf reports whether the management cluster has the token that opens a snapshot and labels it.
func (m *model) hasTokenOf(name string) bool {
	s := m.inBucket(name)
	return slices.ContainsFunc(m.heldTokens(), func(held string) bool { return s.keys.opensWith(held) && k3s.TokenHash(held) == s.TokenHash })
}

func (m *model) isMislabeled(name string) bool {
	s := m.inBucket(name)
	return !slices.ContainsFunc(s.keys, func(key bootstrapKey) bool { return k3s.TokenHash(key.token) == s.TokenHash })
}

// restoreHasEnded reports whether the control plane has completed or refused the request in spec.restore.
func (m *model) restoreHasEnded() bool {
	restore := m.record().Restore
	return restore != nil && restore.Result != "" && restore.RequestedAt.Equal(&m.controlPlane.Spec.Restore.RequestedAt)
}

// endTokenFaults repairs the hosts, and enables the feature gate again.
func (m *model) endTokenFaults() {
	for _, s := range m.servers {
		s.host.podsFailUntil, s.host.unsupported = m.now, ""
	}
	if m.tokens.gateOff {
		m.tokens.gateOff, m.controller = false, modelController{awake: true}
	}
}

// followTokenAdvice simulates a user who acts on status.token.rotation.
func (m *model) followTokenAdvice() {
	if m.tokens == nil {
		return
	}
	status := m.controlPlane.Status.Token.Rotation
	if status.Phase == controlplanev1.TokenRotationRefused {
		m.requestTokens()
	}
	advises := func(words ...string) bool {
		return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(status.Message, word) })
	}
	for _, s := range m.servers {
		broken := !s.lostAt.IsZero() || s.membership == removedFromEtcd
		if s.isActive() && (broken && advises(s.name, "delete its Machine") || m.replicas() == 1 && advises(s.name, "to recover or be replaced")) {
			m.deleteByUser(s)
		}
	}
	if advises("#recover-from-the-loss-of-all-servers") {
		m.recoverStrandedRotation()
	}
}

// recoverStrandedRotation follows "Recover from the loss of all servers" in docs/token-rotation.md, one step in each call.
func (m *model) recoverStrandedRotation() {
	secret := m.api.secrets[token.SecretName(m.cluster.Name)]
	if secret == nil || !m.hasQuorum() {
		return
	}
	if m.tokens.stored.opensWith(string(secret.Data["value"])) {
		for _, s := range m.servers {
			if !m.external && m.runsAPIServer(s) && s.isReady() && s.tokens.process.started.Server != string(secret.Data["value"]) {
				m.logf("the user restarts K3s on %s", s.name)
				s.restart(m.now.Add(20 * time.Second))
			}
		}
		return
	}
	m.logf("the user writes the previous tokens to the token Secret")
	history, previous := m.api.secrets[token.SnapshotSecretName(m.cluster.Name)], m.tokens.record.Previous
	secret = secret.DeepCopy()
	secret.Data = map[string][]byte{"value": history.Data[previous]}
	if agent := history.Data[previous+".agent-token"]; agent != nil {
		secret.Data["agent-token"] = agent
	}
	m.api.store(secret)
	m.controller.wake()
	for _, s := range m.servers {
		if s.isActive() && !s.hasDatastore() {
			m.deleteByUser(s)
		}
	}
}
