package agent

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/sirupsen/logrus"
)

const dialTimeout = 5 * time.Second

// balancer is an agent's local port towards the servers: it prefers the servers that the cluster names, and falls back to
// the one that was configured. It simplifies K3s' pkg/agent/loadbalancer/servers.go, which has three more healthy states.
type balancer struct {
	stateFile string
	fallback  string

	mu sync.Mutex
	// servers are the addresses that the cluster names, in sorted order.
	servers []string
	// health has an entry for each of servers.
	health map[string]health
	// open are the connections by server, so that those to a server that leaves or fails can be closed.
	open map[string]map[net.Conn]struct{}
}

// health is the state of a server. Higher values are dialed first.
type health int

const (
	// failed servers refused a connection or lost their tunnel.
	failed health = iota
	// standby is the state of the fallback, unless the cluster names it too.
	standby
	// unchecked servers have had no tunnel since they were added or last failed.
	unchecked
	// healthy servers have a tunnel.
	healthy
)

type balancerState struct {
	ServerURL       string
	ServerAddresses []string
}

// newBalancer listens on the loopback. What it knew at its last run it still
// knows.
func newBalancer(dataDir, serverURL string, port int) (*balancer, string, error) {
	parsed, err := url.Parse(serverURL)
	if err != nil {
		return nil, "", err
	}
	fallback := parsed.Host
	if parsed.Port() == "" {
		fallback = net.JoinHostPort(parsed.Hostname(), "443")
	}
	b := &balancer{
		stateFile: filepath.Join(dataDir, "agent", "etc", "k3s-agent-load-balancer.json"),
		fallback:  fallback,
		open:      map[string]map[net.Conn]struct{}{},
	}
	b.load(serverURL)
	listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port))
	if err != nil {
		return nil, "", err
	}
	logrus.Infof("Running load balancer k3s-agent-load-balancer %s -> %v [default: %s]", listener.Addr(), b.servers, fallback)
	go b.accept(listener)
	return b, "https://" + listener.Addr().String(), nil
}

func (b *balancer) load(serverURL string) {
	raw, err := os.ReadFile(b.stateFile)
	if err != nil {
		return
	}
	var state balancerState
	if err := json.Unmarshal(raw, &state); err == nil && state.ServerURL == serverURL {
		b.replaceServers(state.ServerAddresses)
	}
}

// setServers names the cluster's servers, and cuts connections to others.
func (b *balancer) setServers(serverURL string, servers []string) error {
	servers = slices.Sorted(slices.Values(servers))
	b.mu.Lock()
	if slices.Equal(b.servers, servers) {
		b.mu.Unlock()
		return nil
	}
	b.replaceServers(servers)
	b.mu.Unlock()
	logrus.Infof("Updated load balancer k3s-agent-load-balancer server addresses -> %v [default: %s]", servers, b.fallback)
	raw, err := json.Marshal(balancerState{ServerURL: serverURL, ServerAddresses: servers})
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(b.stateFile), 0o755); err != nil {
		return err
	}
	return os.WriteFile(b.stateFile, raw, 0o600)
}

// replaceServers keeps the health of the servers that stay. The caller holds the lock, or is the only user.
func (b *balancer) replaceServers(servers []string) {
	previous := b.health
	b.servers, b.health = servers, map[string]health{}
	for _, address := range servers {
		b.health[address] = unchecked
		if state, known := previous[address]; known {
			b.health[address] = state
		}
	}
	for address := range b.open {
		if !slices.Contains(servers, address) {
			b.closeConnections(address)
		}
	}
}

// closeConnections makes the clients of a server dial again. The caller holds the lock.
func (b *balancer) closeConnections(address string) {
	for conn := range b.open[address] {
		_ = conn.Close()
	}
}

func (b *balancer) accept(listener net.Listener) {
	for {
		conn, err := listener.Accept()
		if err != nil {
			logrus.Errorf("Load balancer stopped: %v", err)
			return
		}
		go b.serve(conn)
	}
}

func (b *balancer) serve(conn net.Conn) {
	defer func() { _ = conn.Close() }()
	server, address, err := b.dial()
	if err != nil {
		logrus.Debugf("Load balancer failed to dial: %v", err)
		return
	}
	b.track(address, server, true)
	defer b.track(address, server, false)
	defer func() { _ = server.Close() }()
	go func() {
		_, _ = io.Copy(server, conn)
		_ = server.Close()
	}()
	_, _ = io.Copy(conn, server)
}

// dial connects to the first candidate that accepts.
func (b *balancer) dial() (net.Conn, string, error) {
	var errs []error
	for _, address := range b.candidates() {
		conn, err := net.DialTimeout("tcp", address, dialTimeout)
		b.recordDial(address, err == nil)
		if err == nil {
			return conn, address, nil
		}
		errs = append(errs, err)
	}
	return nil, "", errors.Join(errs...)
}

// candidates returns the servers and the fallback, ordered by health and then by their number of connections.
func (b *balancer) candidates() []string {
	b.mu.Lock()
	defer b.mu.Unlock()
	addresses, states := slices.Clone(b.servers), map[string]health{b.fallback: standby}
	if !slices.Contains(addresses, b.fallback) {
		addresses = append(addresses, b.fallback)
	}
	maps.Copy(states, b.health)
	slices.SortStableFunc(addresses, func(x, y string) int {
		return cmp.Or(cmp.Compare(states[y], states[x]), cmp.Compare(len(b.open[y]), len(b.open[x])))
	})
	return addresses
}

func (b *balancer) recordDial(address string, accepted bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	switch state, known := b.health[address]; {
	case !known:
	case !accepted:
		b.fail(address)
	case state == failed:
		b.health[address] = unchecked
	}
}

// recordTunnel is the health check. It detects a stopped server behind a load balancer that still accepts connections.
func (b *balancer) recordTunnel(address string, connected bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	switch state, known := b.health[address]; {
	case !known:
	case connected:
		b.health[address] = healthy
	case state == healthy:
		b.fail(address)
	}
}

// fail marks a server as failed, and closes its connections if it was healthy. The caller holds the lock.
func (b *balancer) fail(address string) {
	if b.health[address] == healthy {
		b.closeConnections(address)
	}
	b.health[address] = failed
}

func (b *balancer) track(address string, conn net.Conn, open bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !open {
		delete(b.open[address], conn)
		return
	}
	if b.open[address] == nil {
		b.open[address] = map[net.Conn]struct{}{}
	}
	b.open[address][conn] = struct{}{}
}
