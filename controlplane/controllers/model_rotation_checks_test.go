package controllers

import (
	"slices"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// The invariant violations of a cluster with real tokens.
const (
	cannotRestart      = "a server has no token that opens the datastore, so it could not restart"
	passwdTrap         = "a server's passwd file is newer than the datastore's, so it could not restart"
	tokenNotHeld       = "the management cluster has no token that opens the datastore"
	wrongJoinToken     = "a machine gets a token with which it cannot join"
	needlessMachine    = "the control plane creates a Machine although all servers are up to date"
	twoRestarts        = "the control plane restarts two servers at the same time"
	restartLosesQuorum = "the control plane restarts a server that the quorum needs"
	casOverwritten     = "a token rotation overwrites the stored CAs with previous ones"
	previousAccepted   = "a token rotation is recorded as complete while a server accepts a previous token"
	leftOnHost         = "a token rotation is recorded as complete while a host has its files or its Pod"
	snapshotNotOpened  = "a snapshot is restored with a token that does not open it"
)

// The situations that clusters with real tokens must reach.
const (
	tokensRotated             situation = "a token rotation completes"
	tokensRotatedOnDatastore  situation = "a token rotation completes with an external datastore"
	tokenRotationCanceled     situation = "a token rotation is canceled"
	tokenRotationRefused      situation = "a token rotation is refused, because a host is unsupported"
	startedWithWrongToken     situation = "K3s exits, because the selector chose a token that does not open the datastore"
	reencryptionRepaired      situation = "the control plane repairs an interrupted re-encryption"
	datastoreHadTwoKeys       situation = "an interrupted re-encryption leaves two keys in the datastore"
	serverDeletedAfterPUT     situation = "a server is deleted after the re-encryption has begun"
	rotationLostAllServers    situation = "a token rotation commits its tokens after it has lost all servers"
	secretLostDuringRotation  situation = "a token Secret is lost after the re-encryption has begun"
	movedDuringRotation       situation = "the cluster is moved after the re-encryption has begun"
	restoredDuringRotation    situation = "a restore is requested during a token rotation"
	workerWaitedForRotation   situation = "a worker waits for a token rotation"
	snapshotMislabeled        situation = "a snapshot is labeled with the wrong token"
	snapshotWithPreviousToken situation = "a snapshot with a previous token is restored"
	caRotationWaitedForTokens situation = "a CA rotation is due during a token rotation"
)

var tokenSituations = []situation{
	tokensRotated, tokensRotatedOnDatastore, tokenRotationCanceled, tokenRotationRefused, startedWithWrongToken, reencryptionRepaired,
	datastoreHadTwoKeys, serverDeletedAfterPUT, rotationLostAllServers, secretLostDuringRotation, movedDuringRotation, restoredDuringRotation,
	workerWaitedForRotation, snapshotMislabeled, snapshotWithPreviousToken, caRotationWaitedForTokens,
}

// needsToken reports whether the cluster relies on a server's ability to restart. A deleted server does not count, because the user
// deletes a server to let a rotation continue without it.
func (s *modelServer) needsToken() bool {
	return s.isActive() && s.hasDatastore() && s.lostAt.IsZero() && s.defect == ""
}

// checkTokens checks that every server could restart, and that the management cluster could start a new one.
func (m *model) checkTokens() {
	t := m.tokens
	if t == nil || len(t.stored) == 0 {
		return
	}
	for _, s := range m.servers {
		if !s.needsToken() {
			continue
		}
		stored, opens := t.stored.open(s.tokens.configured.Server)
		switch {
		case !opens && !slices.ContainsFunc(s.host.candidates, func(c tokenCandidate) bool { return t.stored.opensWith(c.tokens.Server) }):
			m.logf("%s cannot restart", s.name)
			m.fail(cannotRestart)
		case !s.tokens.backdates && s.tokens.passwd.isNewerThan(stored):
			m.logf("%s cannot restart", s.name)
			m.fail(passwdTrap)
		}
	}
	if m.served && !slices.ContainsFunc(t.stored, func(key bootstrapKey) bool { return m.holds(key.token) }) {
		m.fail(tokenNotHeld)
	}
}

// holds reports whether a Secret in the management cluster has a server token.
func (m *model) holds(serverToken string) bool {
	for _, secret := range m.api.secrets {
		for _, value := range secret.Data {
			if string(value) == serverToken {
				return true
			}
		}
	}
	return false
}

// checkRendered checks the token in new bootstrap data: every running server must accept it, and a server's token must open the
// datastore. After a rotation has lost all servers, no token is known to work.
func (m *model) checkRendered(user, password string) {
	if m.tokens.stranded || m.isRestoring() {
		return
	}
	rejects := func(s *modelServer) bool {
		return s.needsToken() && s.isReady() && !s.tokens.process.accepted.accepts(user, password)
	}
	if slices.ContainsFunc(m.servers, rejects) || user == k3s.ServerUser && !m.tokens.stored.opensWith(password) {
		m.fail(wrongJoinToken)
	}
}

// checkJoin checks a server that has been admitted to the cluster. With a previous token, it would become a dead voter.
func (m *model) checkJoin(s *modelServer) {
	if s.defect == "" && !m.tokens.stored.opensWith(s.tokens.configured.Server) {
		m.logf("%s joins with token %d", s.name, m.tokens.number(s.tokens.configured.Server))
		m.fail(wrongJoinToken)
	}
}

// checkCreation checks that neither a token rotation nor an in-place update is the reason for a new Machine.
func (m *model) checkCreation() {
	upToDate := 0
	for _, s := range m.servers {
		if s.isActive() && !m.isUpToDate(s) {
			return
		} else if s.isActive() {
			upToDate++
		}
	}
	if m.runsTasks() && upToDate >= m.replicas() && !m.isRestoring() {
		m.fail(needlessMachine)
	}
}

// whyNotRestart returns the invariant that a restart of a server would violate, or "". With one or two voters, every restart is an
// outage.
func (m *model) whyNotRestart(chosen *modelServer) string {
	others := 0
	for _, s := range m.servers {
		if s == chosen {
			continue
		}
		if s.needsToken() && s.isSwitching() {
			return twoRestarts
		}
		if task := s.host.task; s.needsToken() && task != nil && task.kind == restartTask && task.status.State == nodetask.Running &&
			!(s.isReady() && s.host.current.name == task.next.name) {
			return twoRestarts
		}
		if s.membership == voter && m.runs(s) {
			others++
		}
	}
	if voters, _ := m.voters(); others < min(voters/2+1, voters-1) {
		return restartLosesQuorum
	}
	return ""
}

// checkSavedCAs checks a server that overwrites the stored files with its own.
func (m *model) checkSavedCAs(s *modelServer) {
	if s.cas != m.pki.stored {
		m.fail(casOverwritten)
	}
}

// checkCompletedRotation checks the servers when a rotation is recorded as complete.
func (m *model) checkCompletedRotation() {
	for _, s := range m.servers {
		switch h := &s.host; {
		case !s.needsToken():
		case k3s.TokenHash(s.tokens.configured.Server) != m.tokens.record.Next || s.isReady() && s.tokens.process.started != s.tokens.configured:
			m.logf("%s uses a previous token", s.name)
			m.fail(previousAccepted)
		case len(h.candidates) > 0 || h.task != nil || h.podImage != "":
			m.logf("%s has %d candidates, a task: %t, a Pod: %t", s.name, len(h.candidates), h.task != nil, h.podImage != "")
			m.fail(leftOnHost)
		}
	}
}

// hasRequestedTokens reports whether every requested rotation is complete: machines get tokens that the user has not retired, all
// servers accept only those, and no worker is waiting.
func (m *model) hasRequestedTokens() bool {
	t := m.tokens
	if t == nil {
		return true
	}
	secret := m.api.secrets[token.SecretName(m.cluster.Name)]
	if t.record.Active() || len(t.workers) > 0 || secret == nil || secret.Data["next-value"] != nil ||
		secret.Annotations[controlplanev1.TokenVerifiedAnnotation] == "" {
		return false
	}
	current := token.Token{Server: string(secret.Data["value"]), Agent: string(secret.Data["agent-token"])}
	return t.stored.opensWith(current.Server) && t.number(current.Server) > t.retired &&
		!slices.ContainsFunc(m.servers, func(s *modelServer) bool {
			return s.isActive() && (!s.isReady() || s.tokens.process.started != current)
		})
}
