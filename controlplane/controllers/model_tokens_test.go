package controllers

import (
	"errors"
	"slices"
	"time"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// This file models how K3s uses its tokens. It follows pkg/cluster/{bootstrap,storage}.go, pkg/passwd and
// pkg/server/handlers/token.go in the K3s source.

const (
	// systemTimeSkew is how much newer than the stored copy a changed file must be for K3s to refuse to start.
	systemTimeSkew = 3 * time.Second

	// failedStartTime is the time from a failed start of K3s to the next attempt by systemd.
	failedStartTime = 15 * time.Second
)

// passwdFile is server/cred/passwd, which has the passwords of the users server and node.
type passwdFile struct {
	server, node string
	// swapped is the order of the two rows. K3s writes them in the order of a Go map, and compares files byte by byte.
	swapped  bool
	modified time.Time
}

func (f passwdFile) accepts(user, password string) bool {
	return password != "" && (user == k3s.ServerUser && password == f.server || user == k3s.NodeUser && password == f.node)
}

func (f passwdFile) differsFrom(other passwdFile) bool {
	f.modified = other.modified
	return f != other
}

// isNewerThan reports whether K3s exits with "newer than datastore" if it finds this file on the disk.
func (f passwdFile) isNewerThan(stored passwdFile) bool {
	return f.differsFrom(stored) && f.modified.Sub(stored.modified) >= systemTimeSkew
}

// bootstrapKey is a key below /bootstrap in the datastore: the files of a server, encrypted with a server token.
type bootstrapKey struct {
	token  string
	passwd passwdFile
}

// bootstrapKeys has one key, or two if a server failed between creating the new key and deleting the previous one. Servers and
// snapshots share the slice, so it is never changed in place.
type bootstrapKeys []bootstrapKey

// open returns the stored passwd file, and whether a key is encrypted with the given server token.
func (keys bootstrapKeys) open(serverToken string) (passwdFile, bool) {
	for _, key := range keys {
		if key.token == serverToken {
			return key.passwd, true
		}
	}
	return passwdFile{}, false
}

func (keys bootstrapKeys) opensWith(serverToken string) bool {
	_, opens := keys.open(serverToken)
	return opens
}

// serverTokens is the token state of one server's disk and K3s process.
type serverTokens struct {
	// configured are the tokens in config.yaml.
	configured token.Token
	// backdates reports whether the K3s unit backdates the passwd file before each start.
	backdates bool
	passwd    passwdFile
	// localKeys are the keys in the server's own etcd database, which is stale while the server is down.
	localKeys bootstrapKeys

	// process is nil until K3s has passed the checks that precede the start of its datastore client.
	process *k3sProcess
	// lastExit is the last reason for an exit that was logged.
	lastExit string
}

// k3sProcess is the memory of a running K3s.
type k3sProcess struct {
	// started are the configured tokens at the start.
	started token.Token
	// accepted is the passwd file at the start. The authenticator never reads the file again.
	accepted passwdFile
	// token encrypts saved bootstrap data, and its hash labels snapshots.
	token string
	// ready is false until K3s has found its token's key in the live datastore.
	ready bool
}

// isReady reports whether K3s has started with a token that opens the datastore.
func (s *modelServer) isReady() bool { return s.tokens.process != nil && s.tokens.process.ready }

// setPasswords writes the passwd file, unless it already has these passwords.
func (m *model) setPasswords(s *modelServer, server, node string) {
	if file := &s.tokens.passwd; file.server != server || file.node != node {
		*file = passwdFile{server: server, node: node, swapped: m.chance(2), modified: m.now}
	}
}

// startProcess runs the first part of a start of K3s: it reconciles the files on the disk with the stored ones, and applies the
// configured tokens. A server that is not yet a member of the cluster starts in [model.mayJoin] instead.
func (m *model) startProcess(s *modelServer) {
	if s.tokens.process != nil || !m.runs(s) || !s.isMember() && s.membership != onDatastore {
		return
	}
	tokens := m.prepareStart(s)
	stored, found := m.fetchFromPeer(s, tokens.Server)
	if !found {
		keys := s.tokens.localKeys
		if m.external {
			keys = m.tokens.stored
		}
		stored, found = keys.open(tokens.Server)
	}
	switch {
	case m.external && !m.hasQuorum():
		m.exit(s, "the datastore is unreachable")
	case !found:
		m.noteIf(len(s.host.candidates) > 0, startedWithWrongToken)
		m.exit(s, "bootstrap data already found and encrypted with different token")
	case s.tokens.passwd.isNewerThan(stored):
		m.exit(s, "passwd newer than datastore")
	default:
		m.launch(s, tokens, stored)
	}
}

// fetchFromPeer downloads the passwd file through the endpoint, as a server with a join URL does. The peer sends the stored file,
// or its own if it cannot decrypt the stored one with the client's token.
func (m *model) fetchFromPeer(s *modelServer, serverToken string) (passwdFile, bool) {
	if m.external || s.role != joins {
		return passwdFile{}, false
	}
	peer := m.anyOf(func(peer *modelServer) bool {
		return peer != s && peer.tokens.process != nil && peer.hasDatastore() && m.runs(peer) && (m.isBackend(peer) || !s.isMember())
	})
	if peer == nil || !peer.tokens.process.accepted.accepts(k3s.ServerUser, serverToken) {
		return passwdFile{}, false
	}
	if stored, opens := m.tokens.stored.open(serverToken); opens && m.hasQuorum() {
		return stored, true
	}
	return peer.tokens.passwd, true
}

// launch copies the stored passwd file to the disk, with its time, and then writes the configured tokens into it.
func (m *model) launch(s *modelServer, tokens token.Token, stored passwdFile) {
	if s.tokens.passwd.differsFrom(stored) {
		s.tokens.passwd = stored
	}
	m.setPasswords(s, tokens.Server, tokens.Of(k3s.NodeUser))
	s.tokens.process = &k3sProcess{started: tokens, accepted: s.tokens.passwd, token: tokens.Server}
}

// finishStarts completes the starts of K3s, which wait until the datastore accepts requests.
func (m *model) finishStarts() {
	if m.tokens != nil && m.hasQuorum() {
		for _, s := range m.servers {
			m.finishStart(s)
		}
	}
}

// finishStart lets a server's etcd database catch up. A K3s that has started with a previous token then exits.
func (m *model) finishStart(s *modelServer) {
	process := s.tokens.process
	if process == nil || !m.runs(s) || !s.isMember() && s.membership != onDatastore {
		return
	}
	s.tokens.localKeys = m.tokens.stored
	switch {
	case process.ready || s.membership == learner:
	case m.tokens.stored.opensWith(process.token):
		process.ready, s.tokens.lastExit, s.host.attempts = true, "", nil
	default:
		m.exit(s, "failed to save bootstrap data")
	}
}

// exit ends K3s, which systemd starts again.
func (m *model) exit(s *modelServer, reason string) {
	if reason != s.tokens.lastExit {
		s.tokens.lastExit = reason
		m.logf("K3s exits on %s: %s", s.name, reason)
	}
	s.restart(m.now.Add(failedStartTime))
}

// mayJoin starts K3s on a new server, and reports whether it gets the cluster's files. With embedded etcd, a peer only has to accept
// the token, so a server with a previous token becomes a voter before it exits.
func (m *model) mayJoin(s *modelServer) bool {
	if m.tokens == nil {
		return true
	}
	tokens := s.tokens.configured
	stored, found := m.fetchFromPeer(s, tokens.Server)
	if m.external {
		stored, found = m.tokens.stored.open(tokens.Server)
	}
	if found {
		m.checkJoin(s)
		m.launch(s, tokens, stored)
		s.tokens.localKeys = m.tokens.stored
	}
	return found
}

// storeFirstKey encrypts the files of the server that initializes a cluster.
func (m *model) storeFirstKey(s *modelServer) {
	if m.tokens != nil {
		m.launch(s, s.tokens.configured, passwdFile{})
		m.tokens.stored = bootstrapKeys{{token: s.tokens.configured.Server, passwd: s.tokens.passwd}}
		s.tokens.localKeys = m.tokens.stored
	}
}

// putStep is a point at which PUT /v1-k3s/token can be interrupted.
type putStep int

const (
	beforePasswd putStep = iota
	// afterPasswd includes the file server/token, which K3s writes next.
	afterPasswd
	afterCreate
	afterDelete
	afterMemory
	afterSave
	uninterrupted
)

func (p putStep) String() string {
	return [...]string{
		"before the passwd file is written", "after the passwd file is written", "after the new key is created", "after the previous key is deleted",
		"before the files are saved", "after the files are saved", "without an interruption",
	}[p]
}

// errInternal is a response with status 500.
var errInternal = errors.New("500 Internal Server Error")

// rotateToken handles PUT /v1-k3s/token up to the given point. The steps are not a transaction, and other servers learn nothing.
func (m *model) rotateToken(s *modelServer, next string, until putStep) error {
	t, process, file := m.tokens, s.tokens.process, s.tokens.passwd
	previous := file.server
	if until == beforePasswd {
		return errInternal
	}
	if file.node == previous && process.started.Agent == "" {
		file.node = next
	}
	m.setPasswords(s, next, file.node)
	if until == afterPasswd {
		return errInternal
	}
	// Without a key for the token from the passwd file, the migration does nothing and reports no error.
	if passwd, found := t.stored.open(previous); found && previous != next {
		if !t.stored.opensWith(next) {
			t.stored = append(slices.Clone(t.stored), bootstrapKey{token: next, passwd: passwd})
		}
		if until == afterCreate {
			return errInternal
		}
		t.stored = slices.DeleteFunc(slices.Clone(t.stored), func(key bootstrapKey) bool { return key.token == previous })
	}
	if until <= afterDelete {
		return errInternal
	}
	process.token = next
	if until == afterMemory || len(t.stored) > 1 || !t.stored.opensWith(next) {
		return errInternal
	}
	t.stored = bootstrapKeys{{token: next, passwd: s.tokens.passwd}}
	m.checkSavedCAs(s)
	m.pki.stored = s.cas
	if until == afterSave {
		return errInternal
	}
	return nil
}
