package controllers

import (
	"errors"
	"net/netip"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
)

const (
	promotionAfter = 10 * time.Second // until a learner that has caught up is promoted
	evictionAfter  = 5 * time.Minute  // until a learner that makes no progress is evicted
	kubeletAfter   = 20 * time.Second // from a member's promotion until its Node is created
	kubeletSilence = 40 * time.Second // without a kubelet heartbeat until the Node is Unknown
	voterHeartbeat = 5 * time.Minute  // between heartbeats of the EtcdIsVoter condition
	etcdLeaseTime  = 45 * time.Second // until the Lease of the server that removes members expires
)

// membership is a server's state in etcd. A server whose member was removed does not join again.
type membership int

const (
	notYetMember membership = iota
	learner
	voter
	removedFromEtcd
	// onDatastore is a server that has started on an external datastore. It has no etcd member.
	onDatastore
)

func (s *modelServer) isMember() bool { return s.membership == learner || s.membership == voter }

// modelNode holds the relevant fields of a Node. Its values can be copied and compared.
type modelNode struct {
	name string
	// address is set only in a cluster with real CAs or node tasks, and version only in one with in-place updates.
	address netip.Addr
	version string
	// created is set only in a cluster with local volumes.
	created time.Time
	// placeholder reports whether the Node was created for an etcd member that has none.
	placeholder bool

	// The annotations of K3s.
	member        string
	removedMember string
	removeMember  bool

	deleting    bool
	ready       modelCondition
	isVoter     modelCondition
	kubeletSeen time.Time
}

type modelCondition struct {
	status           corev1.ConditionStatus
	since, heartbeat time.Time
}

// voters returns the number of etcd voters, and how many of them are running.
func (m *model) voters() (all, running int) {
	for _, s := range m.servers {
		if s.membership != voter {
			continue
		}
		all++
		if m.runs(s) {
			running++
		}
	}
	return all, running
}

// hasQuorum reports whether the datastore accepts requests.
func (m *model) hasQuorum() bool {
	if m.external {
		return !m.now.Before(m.datastoreDownUntil)
	}
	all, running := m.voters()
	return running > all/2
}

// serves reports whether a server runs kube-apiserver, and etcd has its quorum.
func (m *model) serves() bool {
	return m.hasQuorum() && slices.ContainsFunc(m.servers, m.runsAPIServer)
}

func (m *model) runsAPIServer(s *modelServer) bool {
	return s.hasDatastore() && s.defect == "" && m.runs(s)
}

// isServing reports whether a server's kube-apiserver has finished its start.
func (m *model) isServing(s *modelServer) bool {
	return m.runsAPIServer(s) && (m.tokens == nil || s.isReady())
}

// hasDatastore reports whether a server votes in etcd or has started on the external datastore.
func (s *modelServer) hasDatastore() bool {
	return s.membership == voter || s.membership == onDatastore
}

// stepK3s simulates one step of K3s on every server.
func (m *model) stepK3s() {
	m.stepUpdates()
	m.stepTokens()
	for _, s := range m.servers {
		switch {
		case s.membership != notYetMember || !m.runs(s):
		case m.external:
			m.startOnDatastore(s)
		default:
			m.startEtcd(s)
		}
		m.loadCAs(s)
	}
	if !m.hasQuorum() {
		return
	}
	for _, s := range m.servers {
		m.advanceLearner(s)
	}
	m.finishStarts()
	if !m.serves() {
		return
	}
	for _, s := range m.servers {
		m.registerNode(s)
		m.reportNode(s)
	}
	if m.external {
		m.finishNodeDeletions()
		return
	}
	m.removeMembers()
}

// startEtcd adds a new server to etcd. etcd accepts one learner at a time, and none while a voter is down.
func (m *model) startEtcd(s *modelServer) {
	closed := func(other *modelServer) bool {
		return other.membership == learner || other.membership == voter && !m.runs(other)
	}
	switch {
	case s.defect == neverJoins:
	case s.role == initializes:
		if m.original == nil {
			m.checkInitialization()
		}
		for _, other := range m.servers {
			other.membership, other.node = removedFromEtcd, nil
		}
		s.membership, s.memberSince = voter, m.now
		m.initializeDatastore(s)
	case s.role == restores:
		m.startFromSnapshot(s)
	case m.hasQuorum() && !slices.ContainsFunc(m.servers, closed) && m.reachesServer(s) && m.mayJoin(s):
		s.membership, s.memberSince = learner, m.now
		m.logf("%s joins etcd", s.name)
	}
}

// initializeDatastore creates a new cluster in an empty datastore, with the CAs from the server's bootstrap data.
func (m *model) initializeDatastore(s *modelServer) {
	m.clusters++
	m.uid = types.UID("cluster-" + strconv.Itoa(m.clusters))
	if m.pki != nil {
		m.pki.stored, m.pki.initial = s.bootstrapCAs, s.bootstrapCAs
	}
	m.storeFirstKey(s)
	m.logf("%s initializes %s", s.name, m.uid)
}

// startFromSnapshot restores the snapshot, unless the endpoint or a previous server responds. The snapshot contains
// the Nodes of all servers.
func (m *model) startFromSnapshot(s *modelServer) {
	if slices.ContainsFunc(m.servers, m.responds) {
		return
	}
	if slices.ContainsFunc(s.peers, m.runsWithData) {
		m.reached[restoreWaitsForHeldServer] = true
		return
	}
	m.checkHeldServersDown()
	for _, other := range m.servers {
		if other.membership != notYetMember {
			other.membership = removedFromEtcd
		}
	}
	s.membership, s.memberSince = voter, m.now
	m.restores++
	m.logf("%s starts from the snapshot", s.name)
	if m.tokens != nil {
		m.restoreKeys(s)
	} else {
		m.restoreCAs()
	}
}

// responds reports whether a server responds at the endpoint. kube-vip releases its address if it cannot renew its Lease.
func (m *model) responds(s *modelServer) bool {
	hasAddress := !m.virtualIP || m.serves()
	return hasAddress && m.runsWithData(s) && m.isBackend(s)
}

// advanceLearner promotes or evicts a learner, as K3s does on the etcd leader.
func (m *model) advanceLearner(s *modelServer) {
	age := m.now.Sub(s.memberSince)
	switch {
	case s.membership != learner:
	case m.runs(s) && s.defect != neverStarts && age >= promotionAfter:
		s.membership, s.memberSince = voter, m.now
		m.logf("%s votes", s.name)
	case s.defect == neverStarts && age > evictionAfter:
		// K3s mistakes the leader's progress for that of a learner that has started, so it evicts no other.
		s.membership = removedFromEtcd
		m.logf("K3s removes the learner %s, which makes no progress", s.name)
	}
}

// registerNode creates the Node of a server that votes. K3s adds its label and annotations a moment later.
func (m *model) registerNode(s *modelServer) {
	switch {
	case !m.runsAPIServer(s):
	case !m.external && s.node != nil && s.node.member == "" && m.chance(3):
		s.node.member = s.memberName()
	case s.node == nil && !s.registered && m.now.Sub(s.memberSince) >= kubeletAfter:
		s.node, s.registered = &modelNode{name: s.name}, true
		if m.volumes != nil {
			s.node.created = m.now
		}
		if m.runsTasks() || m.pki != nil {
			m.addresses++
			s.node.address = netip.AddrFrom4([4]byte{192, 0, 2, byte(m.addresses)}) //nolint:gosec // a cluster has few Nodes
		}
		m.logf("Node %s is created", s.name)
	}
}

// reportNode sets the conditions of a Node, as the kubelet, the node controller and etcd's leader do.
func (m *model) reportNode(s *modelServer) {
	if s.node == nil {
		return
	}
	runs := m.runsAPIServer(s)
	if runs {
		s.node.kubeletSeen, s.node.version = m.now, s.files.installed.version
	}
	switch {
	case runs && m.now.Before(s.kubeletBackAt):
		s.node.ready.set(corev1.ConditionFalse, m.now)
	case runs:
		s.node.ready.set(corev1.ConditionTrue, m.now)
	case m.now.Sub(s.node.kubeletSeen) > kubeletSilence:
		s.node.ready.set(corev1.ConditionUnknown, m.now)
	}
	switch {
	case m.external || m.now.Unix()%15 != 0:
	case s.membership == voter:
		// K3s' leader reads its own status for each member, so a dead member stays a healthy voter.
		s.node.isVoter.set(corev1.ConditionTrue, m.now)
	default:
		s.node.isVoter.set(corev1.ConditionFalse, m.now)
	}
}

func (c *modelCondition) set(status corev1.ConditionStatus, now time.Time) {
	if c.status != status {
		c.status, c.since, c.heartbeat = status, now, now
	}
	if now.Sub(c.heartbeat) >= voterHeartbeat {
		c.heartbeat = now
	}
}

// removeMembers processes the removal requests on Nodes. Only the Lease holder does this, so if it stops, its Lease must expire
// first.
func (m *model) removeMembers() {
	if m.leaseHolder == nil || !m.runsAPIServer(m.leaseHolder) {
		if m.now.Before(m.leaseExpires) {
			return
		}
		m.leaseHolder = m.servers[slices.IndexFunc(m.servers, m.runsAPIServer)]
	}
	m.leaseExpires = m.now.Add(etcdLeaseTime)
	for _, s := range m.servers {
		if s.node != nil && m.processNode(s.node) {
			m.logf("Node %s is gone", s.name)
			s.node = nil
		}
	}
	if m.placeholder != nil && m.processNode(m.placeholder) {
		m.placeholder = nil
	}
}

// processNode removes the member of a Node that has a removal request or is being deleted. It reports whether the Node's deletion
// is complete.
func (m *model) processNode(node *modelNode) (gone bool) {
	if !node.removeMember && !node.deleting || m.leaseHolder.membership != voter {
		return false
	}
	if node.member == "" {
		return node.deleting
	}
	err := m.removeMember(node.member)
	switch {
	case m.leaseHolder.membership != voter:
		// A server that has removed its own member cannot record the removal. The next Lease holder records it.
		return false
	case err == nil:
		node.member, node.removedMember, node.removeMember = "", node.member, false
	case errors.Is(err, errNotEnoughStarted):
		node.removeMember = false
	}
	return err == nil && node.deleting
}

var (
	errNotEnoughStarted = errors.New("re-configuration failed due to not enough started members")
	errUnhealthyCluster = errors.New("unhealthy cluster")
)

// removeMember removes an etcd member unless too few other voters are running. A missing member is not an error.
func (m *model) removeMember(name string) error {
	i := slices.IndexFunc(m.servers, func(s *modelServer) bool {
		return s.isMember() && s.memberName() == name
	})
	if i < 0 {
		return nil
	}
	s := m.servers[i]
	all, running := m.voters()
	switch {
	case s.membership == learner:
	case all == 1:
		return errNotEnoughStarted
	case m.runs(s) && running-1 <= (all-1)/2:
		return errUnhealthyCluster
	}
	s.membership = removedFromEtcd
	all, running = m.voters()
	m.logf("K3s removes the member of %s; %d of %d voters run", s.name, running, all)
	return nil
}
