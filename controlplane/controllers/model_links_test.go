package controllers

import (
	"context"
	"fmt"
	"net/http"
	"net/netip"

	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// modelLink carries the operator's writes to one destination, in a cluster that runs node tasks. The controller sends requests to
// several servers concurrently. To keep a seed reproducible, each link draws its faults before a reconcile, and logs its writes afterwards.
type modelLink struct {
	// refuses fails every request. losesResponse performs each write, and then fails.
	refuses, losesResponse bool

	// writes counts all writes. The operator stops after the write with the number stopAfter, and cut is true from then on.
	writes, stopAfter int
	cut               bool

	unlogged []string
	lastRead string
}

func (l *modelLink) failsRequest() bool { return l.refuses || l.cut }

// wrote notes a write, and returns the error that the operator sees.
func (l *modelLink) wrote(description string) error {
	l.unlogged = append(l.unlogged, description)
	l.writes++
	if l.cut = l.cut || l.writes == l.stopAfter; l.cut || l.losesResponse {
		return errNoConnection
	}
	return nil
}

// read notes a response, and returns the error that the operator sees. A response that differs from the previous one counts as a
// write, so that the operator can stop before it has acted on it.
func (l *modelLink) read(description string) error {
	if description != l.lastRead {
		l.lastRead = description
		return l.wrote(description)
	}
	if l.losesResponse {
		return errNoConnection
	}
	return nil
}

// links returns the link to the workload cluster's API, and then the link to each server.
func (m *model) links() []*modelLink {
	links := []*modelLink{&m.link}
	for _, s := range m.servers {
		links = append(links, &s.link)
	}
	return links
}

// drawLinkFaults decides which requests of the next reconcile fail.
func (m *model) drawLinkFaults() {
	for _, link := range m.links() {
		link.refuses, link.losesResponse, link.cut = m.unreliable && m.chance(20), m.unreliable && m.chance(20), false
		if m.unreliable && m.chance(40) {
			link.stopAfter = link.writes + 1
		} else if m.stopsAtRandom {
			link.stopAfter = 0
		}
	}
	m.stopsAtRandom = m.unreliable
}

// logRemoteWrites adds the writes of a reconcile to the history, and reports whether the operator stopped at one of them.
func (m *model) logRemoteWrites() (stopped bool) {
	for _, link := range m.links() {
		for _, description := range link.unlogged {
			m.logf("the control plane %s", description)
		}
		link.unlogged, stopped = nil, stopped || link.cut
	}
	return stopped
}

// modelSupervisor is the supervisor of one server. It implements [workload.Server] and [credentials.TokenServers]. The server is nil
// if none is at the address.
type modelSupervisor struct {
	m      *model
	server *modelServer
}

func (w modelWorkload) Server(address netip.AddrPort) (workload.Server, error) {
	for _, s := range w.m.servers {
		if s.node != nil && s.node.address == address.Addr() {
			return modelSupervisor{w.m, s}, nil
		}
	}
	return modelSupervisor{m: w.m}, nil
}

func (modelSupervisor) Close() {}

func (v modelSupervisor) Ready(context.Context) error {
	if s := v.server; s == nil || s.link.failsRequest() || !v.m.connected() || !v.m.isServing(s) {
		return errNoConnection
	}
	return nil
}

func (v modelSupervisor) AcceptsToken(ctx context.Context, user, password string) (bool, error) {
	if err := v.Ready(ctx); err != nil {
		return false, err
	}
	if v.server.tokens.process.accepted.accepts(user, password) {
		return true, nil
	}
	status := &k3s.StatusError{Code: http.StatusUnauthorized}
	if v.m.tokens.anonymousAuth {
		status.Code = http.StatusForbidden
	}
	if !status.Rejected() || v.m.tokens.knowsOnly401 && status.Code != http.StatusUnauthorized {
		return false, status
	}
	return false, nil
}

// ServerBootstrap returns the passwd file on the server's disk. K3s does not serve it with an external datastore.
func (v modelSupervisor) ServerBootstrap(ctx context.Context) (k3s.Bootstrap, error) {
	if err := v.Ready(ctx); err != nil || v.m.external {
		return nil, errNoConnection
	}
	file := v.server.tokens.passwd
	content := fmt.Appendf(nil, "%s,server,server,k3s:server\n%s,node,node,k3s:agent\n", file.server, file.node)
	return k3s.Bootstrap{"PasswdFile": {Content: content}}, nil
}

// RotateToken is PUT /v1-k3s/token, which may fail after any of its steps, or end with a crash of the server. The controller sends no
// other request at the same time, so this method may use the model's history and random numbers.
func (v modelSupervisor) RotateToken(ctx context.Context, password string) error {
	m, s := v.m, v.server
	if m.logRemoteWrites() {
		return errNoConnection
	}
	if err := v.Ready(ctx); err != nil {
		return err
	}
	until, crashes := uninterrupted, false
	if faults := m.tokens.interruptions; len(faults) > 0 {
		until, m.tokens.interruptions = faults[0], faults[1:]
	} else if m.unreliable && m.chance(4) {
		until, crashes = putStep(m.random.IntN(int(uninterrupted))), m.chance(3)
	}
	result, repairs := "200", m.tokens.number(password) < m.tokens.number(s.tokens.passwd.server)
	err := m.rotateToken(s, password, until)
	if err != nil {
		result, err = "500 "+until.String(), &k3s.StatusError{Code: http.StatusInternalServerError}
	}
	m.noteIf(repairs, reencryptionRepaired)
	m.noteIf(len(m.tokens.stored) > 1, datastoreHadTwoKeys)
	linkErr := s.link.wrote(fmt.Sprintf("sends token %d to %s: %s; the datastore opens with %s", m.tokens.number(password), s.name, result, m.tokens.openers()))
	m.checkTokens()
	if m.unreliable && m.chance(2) {
		m.saveScheduledSnapshot()
	}
	if crashes {
		m.reboot(s)
		return errNoConnection
	}
	if linkErr != nil {
		return linkErr
	}
	return err
}
