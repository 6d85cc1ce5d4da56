package fakek3s

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"sync"
)

// ErrNoServer means that no server is running. Unlike a rejected token, it may pass.
var ErrNoServer = errors.New("no server is running")

// Options are the parts of a cluster that the test provides.
type Options struct {
	// API serves the Kubernetes API to authorized clients. Nil answers 404.
	API http.Handler

	// Snapshots receives the ETCDSnapshotFile objects. Nil discards them.
	Snapshots SnapshotObjects
}

// Config is the configuration of a server.
type Config struct {
	// Name is the node name.
	Name string

	// Token is in the short or the full form. An empty AgentToken lets agents join with Token.
	Token, AgentToken string

	// Files are seeded files. Init generates the missing ones; Join and Restore ignore them, as K3s does.
	Files Files

	// SANs are additional names of the serving certificate.
	SANs []string

	// AnonymousAuth is the kube-apiserver argument anonymous-auth.
	AnonymousAuth bool
}

// Phase is the progress of the servers' start.
type Phase int

// The phases, in order.
const (
	Listening Phase = iota
	SupervisorReady
	EtcdReady
	APIReady
	Ready
)

// Cluster is a fake cluster. It is safe for concurrent use.
type Cluster struct {
	options Options

	mu    sync.Mutex
	phase Phase
	// servers are the running servers, oldest first.
	servers    []*server
	handshakes int
	members    []member

	// stored is the bootstrap data in the datastore. Servers load it when they start.
	stored Backup
	// accepted are the passwords in the servers' memory, which change only with a restart.
	accepted passwords
	ipsecKey string

	databaseSize int64

	snapshots []snapshotFile
	saves     int
	diskFull  bool
}

// Backup is the bootstrap data in a snapshot of etcd.
type Backup struct {
	files     Files
	passwords passwords
}

// New returns a cluster in which no server is running yet.
func New(options Options) *Cluster {
	if options.API == nil {
		options.API = http.NotFoundHandler()
	}
	return &Cluster{options: options, phase: Ready, ipsecKey: rand.Text(), databaseSize: emptySize}
}

// Init starts a server with cluster-init. It replaces any previous cluster at this endpoint.
func (c *Cluster) Init(config Config) error {
	_, password, err := parseToken(config.Token)
	if err != nil {
		return err
	}
	files, err := config.Files.completed()
	if err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.startFirst(config, Backup{files, passwords{cmp.Or(password, rand.Text()), config.AgentToken}})
}

// Restore starts a server from a snapshot, as the only member. The token must be the one with which the snapshot was saved.
func (c *Cluster) Restore(config Config, from Backup) error {
	_, password, err := parseToken(config.Token)
	if err != nil {
		return err
	}
	if password != from.passwords.server {
		return errOtherToken
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.startFirst(config, from)
}

func (c *Cluster) startFirst(config Config, data Backup) error {
	first, err := newServer(config, data, true)
	if err != nil {
		return err
	}
	c.stored, c.accepted = data, data.passwords
	c.servers, c.members = []*server{first}, []member{memberOf(config.Name)}
	return nil
}

// Join starts a server that joins the cluster. It receives the CAs in the datastore.
func (c *Cluster) Join(config Config) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	password, err := c.checkToken(config.Token, serverUser)
	switch {
	case err != nil:
		return err
	case password != c.stored.passwords.server:
		return errOtherToken
	case slices.Contains(c.members, memberOf(config.Name)):
		return errors.New("etcd cluster join failed: duplicate node name found, please use a unique name for this node")
	}
	joined, err := newServer(config, c.stored, false)
	if err != nil {
		return err
	}
	c.servers, c.members = append(c.servers, joined), append(c.members, memberOf(config.Name))
	return nil
}

// JoinAgent returns nil if an agent can join with the token.
func (c *Cluster) JoinAgent(token string) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	_, err := c.checkToken(token, nodeUser)
	return err
}

// Kill stops a server for good. Its etcd member remains, as after a power failure.
func (c *Cluster) Kill(name string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.servers {
		if s.name == name && s.partition != nil {
			close(s.partition)
			s.partition = nil
		}
	}
	c.servers = slices.DeleteFunc(c.servers, func(s *server) bool { return s.name == name })
}

// Stop stops all servers at once. The returned function resumes them unchanged.
func (c *Cluster) Stop() (resume func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	stopped := c.servers
	c.servers = nil
	return func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.servers = stopped
	}
}

// Restart restarts the running servers, which load the passwords and CAs in the datastore.
func (c *Cluster) Restart() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i, s := range c.servers {
		restarted, err := newServer(Config{Name: s.name, SANs: s.extraNames, AnonymousAuth: s.anonymousAuth}, c.stored, s.first)
		if err != nil {
			return fmt.Errorf("restarting server %s: %w", s.name, err)
		}
		c.servers[i] = restarted
	}
	c.accepted = c.stored.passwords
	return nil
}

// SetPhase puts all servers into a phase of their start. A new cluster is in phase [Ready].
func (c *Cluster) SetPhase(phase Phase) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.phase = phase
}

// Backup returns the bootstrap data that a snapshot would contain now.
func (c *Cluster) Backup() Backup {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.stored
}

// Running returns the names of the running servers, oldest first.
func (c *Cluster) Running() []string {
	return c.serverNames(func(*server) bool { return true })
}

// WithPreviousCAs returns the names of the running servers whose CAs differ from those in the datastore.
func (c *Cluster) WithPreviousCAs() []string {
	return c.serverNames(func(s *server) bool { return !maps.EqualFunc(s.files, c.stored.files, slices.Equal) })
}

func (c *Cluster) serverNames(match func(*server) bool) []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	var names []string
	for _, s := range c.servers {
		if match(s) {
			names = append(names, s.name)
		}
	}
	return names
}

// Files returns the files of the server that answers requests, or those in the datastore if no server is running.
func (c *Cluster) Files() Files {
	c.mu.Lock()
	defer c.mu.Unlock()
	if s := c.answering(); s != nil {
		return maps.Clone(s.files)
	}
	return maps.Clone(c.stored.files)
}

// answering returns the server that answers requests, or nil if none is running.
func (c *Cluster) answering() *server {
	if i := slices.IndexFunc(c.servers, c.isConnected); i >= 0 {
		return c.servers[i]
	}
	if len(c.servers) > 0 {
		return c.servers[0]
	}
	return nil
}
