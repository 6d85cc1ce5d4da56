package controllers

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	utilrand "k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
)

// modelStep is the simulated time that passes in one step.
const modelStep = 5 * time.Second

// model is a simulated cluster: servers that run K3s, a management cluster that runs Cluster API and the control plane
// controller, and the network between them. Everything random comes from the seed.
type model struct {
	random  *rand.Rand
	now     time.Time
	history []string
	// broken is the first invariant that was violated; empty if none was.
	broken string
	// reached are the situations that have occurred in this cluster.
	reached map[situation]bool

	servers []*modelServer

	// The workload cluster. served reports whether the control plane controller has ever reached its API.
	served       bool
	placeholder  *modelNode
	leaseHolder  *modelServer
	leaseExpires time.Time
	snapshots    []snapshot.Snapshot

	// uid is the UID of Namespace kube-system; empty until the cluster is initialized. clusters counts the UIDs.
	uid      types.UID
	clusters int
	// addresses counts the IP addresses that Nodes have used.
	addresses int
	// original is the cluster with the data while the first server runs an empty one; otherwise nil.
	original *originalCluster

	// external reports whether the servers use an external datastore instead of the embedded etcd.
	external           bool
	datastoreDownUntil time.Time

	// virtualIP reports whether the servers share the endpoint's address, as with kube-vip. Otherwise it is a load balancer.
	virtualIP bool

	// lateAddresses reports whether a Machine gets its address and provider ID only once K3s is up, as with the docker provider.
	lateAddresses bool

	// withoutProbes reports whether the operator must infer the health of etcd from the Nodes.
	withoutProbes bool

	// volumes is nil in a cluster whose Machines are not protected, because they have no local volumes.
	volumes *modelVolumes

	// pki is nil in a cluster whose CAs are never rotated.
	pki *modelPKI
	// tokens is nil in a cluster whose tokens are never rotated. Otherwise pki is set too.
	tokens *modelTokens
	// updates is nil in a cluster that is never updated in place.
	updates *modelUpdates

	// link carries the writes to the workload cluster's API. stopsAtRandom reports whether the links' stops were drawn from the seed.
	link          modelLink
	stopsAtRandom bool

	// The management cluster. Without a MachineHealthCheck, the user deletes unhealthy Machines.
	cluster       *clusterv1.Cluster
	controlPlane  *controlplanev1.KThreesControlPlane
	initializedAt time.Time
	healthCheck   bool
	// passiveUser reports whether the user deletes no unhealthy Machine, although there is no MachineHealthCheck.
	passiveUser bool
	api         *modelAPI
	controller  modelController
	records     modelRecords
	// acting is locked while the controller acts, so that a snapshot in the background is saved at a fixed point.
	acting sync.Mutex
	// parsedRecord caches the result of record for the annotation value recordText.
	parsedRecord initialization.Record
	recordText   string

	// The injected faults, and the user's responses.
	possibleFaults    []func(*model)
	injecting         bool // New history lines are marked as faults.
	faults            int
	disconnectedUntil time.Time
	writes, stopAfter int  // The operator stops after the write with the number stopAfter.
	unreliable        bool // Some new servers never become healthy, and the operator stops at random.
	upgrades, minor   int
	brokenVersions    map[string]defect
	reinits           int // How often the user allowed another initialization.
	restores          int // How often a snapshot was restored.
}

// modelServer is one server: its Machine, KThreesConfig, host and Node, which all have the same name.
type modelServer struct {
	name    string
	machine *clusterv1.Machine
	config  *bootstrapv1.KThreesConfig

	// The infrastructure machine exists from the assignment of a role until lostAt, when its disk is lost too.
	role          serverRole
	firstBootAt   time.Time
	bootsAt       time.Time
	stopsAt       time.Time // When the server shuts down after its deletion.
	lostAt        time.Time
	defect        defect
	kubeletBackAt time.Time
	cutOffUntil   time.Time
	switchedOff   bool
	// stoppingUntil is the time until which K3s has closed its own port, but not etcd's.
	stoppingUntil time.Time
	// volume is nil unless the server's disk has a local volume.
	volume *modelVolume
	// stopRequested reports whether the host has got the task that stops K3s for good.
	stopRequested bool
	// peers are the servers whose addresses are in the bootstrap data.
	peers []*modelServer
	// disk counts the replacements of the server's disk.
	disk int

	// bootstrapCAs are the CAs from which the bootstrap data was rendered, and cas are those that K3s loaded at its last start.
	bootstrapCAs, cas modelCAs

	// These fields are used only in a cluster that runs node tasks.
	tokens serverTokens
	files  modelDisk
	host   modelHost
	link   modelLink

	membership  membership
	memberSince time.Time
	node        *modelNode
	// registered reports whether the kubelet has created its Node, which it does only once after a start.
	registered bool
	// abandoned reports whether the user deleted this voter during a restore. Quorum checks do not block such a deletion.
	abandoned bool
	// createdUnchecked reports whether the Machine was created while the cluster was unreachable, as a replacement for held servers.
	createdUnchecked bool
}

// serverRole is the way in which the bootstrap data starts K3s.
type serverRole int

const (
	noRole serverRole = iota
	initializes
	joins
	restores
)

// defect is a reason why a new server never becomes healthy.
type defect string

const (
	neverJoins   defect = "never joins etcd"
	neverStarts  defect = "joins etcd, but its member never starts"
	keepsFailing defect = "votes, but K3s keeps crashing"
	runsOnlyEtcd defect = "votes, but runs only etcd because K3s has exited"
)

// These divisors select the seeds whose clusters have real tokens, and those whose clusters are updated in place. Both kinds take
// several times as long to simulate.
const (
	rotatesTokensEvery  = 16
	updatesInPlaceEvery = 11
)

// isUpdatedInPlace selects fewer of the default seeds, which must fit into the time of the unit tests.
func isUpdatedInPlace(seed int) bool {
	return seed%updatesInPlaceEvery == 0 && (seed >= defaultModelRuns || seed%5 == 0)
}

// newModel returns the cluster of a seed, before its first server is created.
func newModel(seed int) *model {
	m := newPlainModel(seed)
	m.withoutProbes = seed%withoutProbesEvery == 0
	m.lateAddresses = seed%3 == 1
	m.healthCheck = !m.chance(4)
	if m.chance(5) {
		m.useExternalDatastore()
	} else {
		m.possibleFaults = append(m.possibleFaults, etcdFaults...)
	}
	if m.chance(3) {
		m.useFailureDomains()
	}
	switch realCAs := m.chance(4); {
	case seed%rotatesTokensEvery == 0:
		m.useRealTokens()
		m.tokens.anonymousAuth = seed/rotatesTokensEvery%2 == 0
		m.possibleFaults = slices.Concat(m.possibleFaults, tokenFaults, tokenFaults, []func(*model){(*model).requestRotation, (*model).requestRotation})
		if !m.external {
			m.possibleFaults = append(m.possibleFaults, slices.Repeat([]func(*model){(*model).loseAllServers}, 6)...)
		}
		if m.chance(3) {
			m.useTokenOfOlderProvider()
		}
	case realCAs:
		m.useRealCAs()
		m.addCAFaults()
	}
	m.virtualIP = m.chance(3)
	if isUpdatedInPlace(seed) {
		m.addUpdateFaults()
	}
	if provider, hasVolumes := providerOfSeed[seed%10]; hasVolumes {
		m.useVolumes(provider)
	}
	return m
}

// newPlainModel returns a cluster with embedded etcd and no optional features.
func newPlainModel(seed int) *model {
	utilrand.Seed(int64(seed)) // Machine names are drawn from this generator.
	s := testScope(0)
	m := &model{
		random:         rand.New(rand.NewPCG(uint64(seed), 0)), //nolint:gosec // repeatable
		now:            testTime,
		cluster:        s.Cluster,
		controlPlane:   s.ControlPlane,
		controller:     modelController{awake: true},
		brokenVersions: map[string]defect{},
		reached:        map[situation]bool{},
		possibleFaults: slices.Clone(modelFaults),
	}
	m.api = &modelAPI{m: m, secrets: map[string]*corev1.Secret{}}
	m.controlPlane.Annotations = map[string]string{}
	m.controlPlane.Spec.MachineTemplate.ObjectMeta.Annotations = map[string]string{controlplanev1.ProtectLocalVolumesAnnotation: "false"}
	return m
}

// record returns the initialization record of the control plane; empty if there is none. The caller must not change it.
func (m *model) record() *initialization.Record {
	if text := m.controlPlane.Annotations[controlplanev1.InitializedAnnotation]; text != m.recordText {
		m.recordText, m.parsedRecord = text, recordOrEmpty(m.controlPlane)
	}
	return &m.parsedRecord
}

// step advances the clock, then runs K3s, Cluster API and the controller once.
func (m *model) step() {
	m.now = m.now.Add(modelStep)
	m.stepK3s()
	m.stepVolumes()
	m.stepClusterAPI()
	m.stepVolumeController()
	m.stepController()
	m.checkTokens()
}

// runsTasks reports whether the cluster's hosts and the links to them are simulated.
func (m *model) runsTasks() bool { return m.tokens != nil || m.updates != nil }

// runs reports whether K3s runs on a server, and can reach the other servers.
func (m *model) runs(s *modelServer) bool {
	if s.role == noRole || s.switchedOff || !s.lostAt.IsZero() || m.now.Before(s.bootsAt) || m.isCutOff(s) {
		return false
	}
	return s.defect != keepsFailing || int(m.now.Sub(s.bootsAt).Minutes())%2 == 0
}

// isActive reports whether a server has a Machine that isn't being deleted.
func (s *modelServer) isActive() bool {
	return s.machine != nil && s.machine.DeletionTimestamp.IsZero()
}

func (s *modelServer) address() string { return s.name + ".example" }

// memberName changes with the disk, because K3s generates the suffix and stores it in the data directory.
func (s *modelServer) memberName() string { return s.name + "-64d2454" + strconv.Itoa(s.disk) }

// server returns the server with the given name, or nil if nothing is left of it.
func (m *model) server(name string) *modelServer {
	i := slices.IndexFunc(m.servers, func(s *modelServer) bool { return s.name == name })
	if i < 0 {
		return nil
	}
	return m.servers[i]
}

// anyOf returns a random server that matches, or nil.
func (m *model) anyOf(matches func(*modelServer) bool) *modelServer {
	var found []*modelServer
	for _, s := range m.servers {
		if matches(s) {
			found = append(found, s)
		}
	}
	if len(found) == 0 {
		return nil
	}
	return found[m.random.IntN(len(found))]
}

func (m *model) replicas() int { return int(ptr.Deref(m.controlPlane.Spec.Replicas, 1)) }

// chance returns true with probability 1/oneIn.
func (m *model) chance(oneIn int) bool { return m.random.IntN(oneIn) == 0 }

// within returns a random duration of whole seconds that is shorter than longest.
func (m *model) within(longest time.Duration) time.Duration {
	return time.Duration(m.random.Int64N(int64(longest/time.Second))) * time.Second
}

// logf adds a line to the history, unless an invariant has already been violated.
func (m *model) logf(format string, args ...any) {
	if m.injecting {
		format += " (fault)"
	}
	if m.broken == "" {
		m.history = append(m.history, fmt.Sprintf("%9s  ", m.now.Sub(testTime))+fmt.Sprintf(format, args...))
	}
}
