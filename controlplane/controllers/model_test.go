package controllers

import (
	"fmt"
	"os"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/test/tier"
	"github.com/capk3s/capk3s/test/totals"
)

const (
	// settleWithin is how long the cluster may take to match the spec after the last fault, and settledFor is how long it must then
	// keep matching.
	settleWithin = 3 * time.Hour
	settledFor   = 15 * time.Minute

	// noticedAfter is how long the control plane may still consider a lost server healthy.
	noticedAfter = 2 * time.Minute

	// overdueAfter is how long a new server may stay unreachable before the control plane may consider it broken.
	overdueAfter = 5 * time.Minute
)

// The invariant violations, which no combination of faults may cause.
const (
	quorumLost    = "the control plane removes an etcd member that the quorum needs"
	stillMember   = "a server is deleted while it is still an etcd member"
	lateJoiner    = "the quorum is lost with a server that joined after its Machine was deleted"
	tooFewVoters  = "the control plane deletes a healthy server while another one is missing"
	secondCluster = "a second cluster is initialized"
	neverSettles  = "the cluster does not converge to the spec"

	bootDisturbed = "a message advises restarting or deleting a healthy server that is booting"

	heldServerLost  = "a snapshot is restored without discardCurrentData while a held server runs with the data"
	restoreRepeated = "the control plane acts again on a restore request that has ended"

	dataDeleted       = "a server with the data is deleted while an empty cluster is reachable"
	rotationEndsEarly = "a CA rotation is recorded as complete while a server uses previous CAs"
	cannotJoin        = "a server can't join because its token doesn't match the cluster's root CA"
	unusableCAs       = "the control plane can't use the CAs in its Secrets"
	lastServerDeleted = "the control plane deletes the last working server of an external datastore"
	etcdWorkPlanned   = "the control plane plans work on etcd in a cluster with an external datastore"
	foreignCAs        = "a server without the cluster's CAs starts on an empty external datastore"
	wrongDomain       = "a server is placed outside the failure domains of the control plane"
	unevenSpread      = "the control plane spreads the servers less evenly over the failure domains than it could"
)

// situation is a state that the simulation must reach, or the invariants about it would hold vacuously.
type situation string

const (
	emptyClusterWithDataElsewhere situation = "an empty cluster is reachable while other servers have the data"
	remediationInEmptyCluster     situation = "a server with the data is due for remediation in an empty cluster"
	deletionInEmptyCluster        situation = "a server with the data is being deleted in an empty cluster"
	originalClusterRecovered      situation = "the user recovers the original cluster"
	emptyClusterAccepted          situation = "the user accepts an empty cluster"
	rotationCompleted             situation = "a CA rotation completes"
	rotationRetried               situation = "a request with new CAs fails"
	snapshotWithPreviousCAs       situation = "a snapshot with previous CAs is restored"
	datastoreServerDeleted        situation = "the control plane deletes a server of an external datastore"
	datastoreOutlivedServers      situation = "a server starts on an external datastore that has no other server left"
	placedAmongUnevenDomains      situation = "a server is placed while the failure domains are uneven"
	removedAmongUnevenDomains     situation = "a healthy server is removed while the failure domains are uneven"
	replacedAfterRestore          situation = "the control plane object is replaced after a completed restore"
	voterWithoutNode              situation = "a change waits while a booting server votes but has no Node"
	restoreOverHeldServers        situation = "a restore is requested while only held servers run"
	restoreWaitsForHeldServer     situation = "a restored server waits for a held server"
	revertedAfterRestore          situation = "annotations from before a restore completed are applied again"
)

// These situations are too rare to be required of a run. Each has a test with its own script.
const (
	crashingMajorityRepaired situation = "the user repairs a replacement that has made most voters unhealthy"
	restoredWhileHeld        situation = "the restored server has a quorum while the restore waits for a held server"
	overdueServerRebooted    situation = "an overdue replacement reboots while it is unreachable"
)

var situations = []situation{
	emptyClusterWithDataElsewhere, remediationInEmptyCluster, deletionInEmptyCluster, originalClusterRecovered, emptyClusterAccepted,
	rotationCompleted, rotationRetried, snapshotWithPreviousCAs,
	datastoreServerDeleted, datastoreOutlivedServers,
	placedAmongUnevenDomains, removedAmongUnevenDomains,
	replacedAfterRestore, revertedAfterRestore, voterWithoutNode, restoreOverHeldServers, restoreWaitsForHeldServer,
	failureBeforeNodeShowsIt, staleNodesOfCutOffServer, heldHostUnreachable, outdatedServerProbedInRestart,
	settledBesideHeldDisk, restoreAwaitsConsent, releasedByRecord, lostInstanceReleased,
}

// TestDecide_KeepsSimulatedClustersAlive injects random faults into simulated clusters; [parseSeeds] lists the environment
// variables that select them. It must not run in parallel with other tests, because it seeds the global generator of
// Machine names.
func TestDecide_KeepsSimulatedClustersAlive(t *testing.T) {
	seeds, err := parseSeeds(os.Getenv)
	require.NoError(t, err)
	// Printed at once, so that the seeds are known even after a timeout.
	fmt.Printf("simulating clusters with %s\n", seeds)
	// The heap is small and short-lived, so the default setting spends a fifth of the time on garbage collection.
	defer debug.SetGCPercent(debug.SetGCPercent(800))

	faults, reinits, restores, updated := 0, 0, 0, 0
	reached := map[situation]int{}
	reported := map[string]bool{"": seeds.runs > 1}
	for i := range seeds.runs {
		seed := seeds.first + i*seeds.stride
		m := simulate(seed)
		faults, reinits, restores = faults+m.faults, reinits+m.reinits, restores+m.restores
		if m.updates != nil {
			updated++
		}
		for s := range m.reached {
			reached[s]++
		}
		if !reported[m.broken] {
			reported[m.broken] = true
			t.Log(m.report(seed))
		}
		if m.broken != "" {
			t.Errorf("seed %d: %s; blocked changes: %s", seed, m.broken, strings.Join(m.controller.waitsFor(), "; "))
		}
	}
	totals.Print("simulated clusters", "%d from seed %d, with %d faults; users had to allow another initialization %d times; %d were restored from a snapshot",
		seeds.runs, seeds.first, faults, reinits, restores)

	// A shorter run may miss a rare situation by chance.
	var expected []situation
	if seeds.runs >= defaultModelRuns && seeds.stride == 1 {
		expected = slices.Concat(situations, tokenSituations)
	}
	if updated >= enoughUpdatedClusters {
		expected = append(expected, updateSituations...)
	}
	for _, s := range expected {
		t.Logf("%5d clusters: %s", reached[s], s)
		assert.Positive(t, reached[s], "no cluster reached this situation: %s", s)
	}
}

// The default seeds miss these situations. If a change to the model removes the events from a seed's history, select a different seed.
func TestSimulate_SurvivesRareSituations(t *testing.T) {
	for _, tc := range []struct {
		name   string
		seed   int
		events string
	}{
		{"a new version replaces a server that never had a Node", 1056, `(?s)keeps crashing.*wants version.*control plane deletes Machine`},
		{"an in-place update also loads new CAs", 1199, `previous CAs on .*/restarted`},
		{"a member's removal precedes the token requests", 1984, `requests the removal of the member.*\n(.*K3s saves.*\n)*.*sends token`},
		{"a rotation repeats after a server was cleaned up", 7408, `task finish on .*: Succeeded.*\n(.*\n)*.*phase Reencrypting.*FellBack`},
	} {
		t.Run(tc.name, func(t *testing.T) {
			m := simulate(tc.seed)
			require.Empty(t, m.broken, m.report(tc.seed))
			require.Regexp(t, tc.events, m.report(tc.seed))
		})
	}
}

// A failure can be investigated only if its seed reproduces it, although keys and map order are random.
func TestSimulate_IsDeterministicForASeed(t *testing.T) {
	tier.Extended(t)
	for seed := range 40 {
		require.Equal(t, simulate(seed).history, simulate(seed).history, "seed %d", seed)
	}
}

// simulate runs the cluster of one seed to its end. A panic is passed on with the seed.
func simulate(seed int) *model {
	defer func() {
		if reason := recover(); reason != nil {
			panic(fmt.Sprintf("MODEL_SEED=%d: %v", seed, reason))
		}
	}()
	m := newModel(seed)
	m.run()
	return m
}

// report returns the history of a cluster, and the changes that are still blocked at its end.
func (m *model) report(seed int) string {
	return fmt.Sprintf("seed %d\n%s\n\nThe control plane waits:\n%s\n\nTo see this again:\nMODEL_SEED=%d go test ./controlplane/controllers/ -run Simulated -v",
		seed, strings.Join(m.history, "\n"), strings.Join(m.controller.waitsFor(), "\n"), seed)
}

// run creates a cluster and injects faults, in some clusters before they have settled.
func (m *model) run() {
	m.scale()
	switch m.random.IntN(8) {
	case 0:
		m.breakSpec()
	case 1:
	default:
		m.settle()
	}
	m.unreliable = m.chance(2)
	faults := 1 + m.random.IntN(6)
	if m.tokens != nil {
		m.saveScheduledSnapshot()
	}
	if m.runsTasks() {
		faults = (faults + 2) / 3
	}
	for i := range faults {
		if m.updates != nil {
			m.updateAmongFaults()
		}
		if m.tokens != nil && (i == 0 || m.chance(3)) {
			m.rotateAmongFaults()
		}
		m.injectFault()
		pause := m.within(30 * time.Minute)
		if m.runsTasks() {
			// A rotation or an update that waits is polled, so long pauses are slow to simulate.
			pause /= 3
		}
		if m.chance(2) {
			pause = m.within(time.Minute)
		}
		m.pause(pause)
	}
	m.endFaults()
	m.settle()
	m.checkRest()
}

// pause lets time pass without new faults.
func (m *model) pause(length time.Duration) {
	for end := m.now.Add(length); m.broken == "" && m.now.Before(end); {
		m.step()
	}
}

// settle runs until the cluster has matched the spec for settledFor.
func (m *model) settle() {
	deadline, since := m.now.Add(settleWithin), m.now
	for m.broken == "" && m.now.Sub(since) < settledFor {
		m.step()
		if m.isSettled() {
			continue
		}
		since = m.now
		if m.volumes != nil && m.chance(10) {
			m.consent()
		}
		if m.chance(100) {
			m.followAdvice()
		}
		if m.now.After(deadline) {
			m.fail(neverSettles)
		}
	}
}

// isSettled reports whether the desired number of servers exists, and all are up to date and vote. Nodes of deleted Machines may
// remain, because Cluster API cannot delete them while the cluster is unreachable.
func (m *model) isSettled() bool {
	return m.matchesSpec() && !slices.ContainsFunc(m.servers, (*modelServer).isRetired)
}

// matchesSpec is like [model.isSettled], but ignores the retired servers.
func (m *model) matchesSpec() bool {
	servers := 0
	for _, s := range m.servers {
		if gone := s.machine == nil || s.isRetired(); gone && !s.isMember() {
			continue
		}
		if !s.isActive() || s.machine.Spec.Version != m.controlPlane.Spec.Version || s.node == nil || !m.runsAPIServer(s) {
			return false
		}
		servers++
	}
	return servers == m.replicas() && m.hasRecordedCluster() && m.hasRequestedCAs() && m.hasRequestedTokens() && m.hasRequestedBuild()
}

func (m *model) fail(reason string) {
	if m.broken == "" {
		m.logf("FAILED: %s", reason)
		m.broken = reason
	}
}

// isKnownHealthy reports whether a server has worked for long enough that the control plane must have observed it. With an
// external datastore, a ready Node is the only evidence.
func (m *model) isKnownHealthy(s *modelServer) bool {
	return m.served && s.node != nil && m.runsAPIServer(s) && m.now.Sub(s.bootsAt) > noticedAfter && m.now.Sub(s.cutOffUntil) > noticedAfter &&
		(!m.external || s.node.ready.status == corev1.ConditionTrue && m.now.Sub(s.node.ready.since) > noticedAfter)
}

// seemsHealthy reports whether the control plane may still consider a server a healthy voter.
func (m *model) seemsHealthy(s *modelServer) bool {
	return s.hasDatastore() && s.defect == "" && (s.lostAt.IsZero() || m.now.Sub(s.lostAt) <= noticedAfter)
}

// checkDeletion checks the invariants when the control plane deletes a Machine.
func (m *model) checkDeletion(chosen *modelServer) {
	healthy := 0
	for _, s := range m.servers {
		if s.isActive() && m.seemsHealthy(s) {
			healthy++
		}
	}
	if m.external && m.served {
		m.reached[datastoreServerDeleted] = true
	}
	switch {
	case m.original.hasData(chosen):
		m.fail(dataDeleted)
	case !m.isKnownHealthy(chosen):
	case m.external && healthy == 1:
		m.fail(lastServerDeleted)
	case healthy < m.replicas():
		m.fail(tooFewVoters)
	}
}

// checkRemoval checks that etcd keeps its quorum when the control plane requests the removal of a server's member.
func (m *model) checkRemoval(removed *modelServer) {
	voters, healthy := 0, 0
	for _, s := range m.servers {
		if s == removed || s.membership != voter {
			continue
		}
		voters++
		if m.seemsHealthy(s) {
			healthy++
		}
	}
	if m.isKnownHealthy(removed) && healthy <= voters/2 {
		m.fail(quorumLost)
	}
}

// disruptiveAdvice matches advice to restart or delete a server.
var disruptiveAdvice = regexp.MustCompile(`Restart K3s on|delete (its|that) Machine`)

// checkAdvice checks the messages of the last plan while a healthy server boots.
func (m *model) checkAdvice() {
	for _, s := range m.servers {
		if !s.isActive() || s.machine.Status.NodeRef.IsDefined() || s.defect != "" || !m.runs(s) || m.now.Sub(s.bootsAt) > noticedAfter {
			continue
		}
		if !m.connected() && m.now.Sub(s.firstBootAt) > overdueAfter {
			// This is a reboot of a server that has never been reachable. The control plane cannot observe it.
			m.reached[overdueServerRebooted] = true
			continue
		}
		for _, message := range m.controller.waitsFor() {
			m.noteIf(s.membership == voter, voterWithoutNode)
			if strings.Contains(message, s.name) && disruptiveAdvice.MatchString(message) {
				m.logf("the control plane reports: %s", message)
				m.fail(bootDisturbed)
			}
		}
	}
}

// checkTermination checks the invariants when an infrastructure machine is deleted. During a restore, users may delete previous
// servers that are still members.
func (m *model) checkTermination(s *modelServer) {
	if m.served && !m.isRestoring() && s.membership == voter && s.defect == "" {
		m.fail(stillMember)
	}
	if m.original.hasData(s) {
		m.fail(dataDeleted)
	}
	m.checkVolumeKept(s)
}

func (m *model) isRestoring() bool { return m.record().Restores() }

// checkInitialization checks that a server does not initialize a second cluster. An earlier attempt is allowed only if the
// controller never reached it and its servers are lost.
func (m *model) checkInitialization() {
	if m.served || slices.ContainsFunc(m.servers, func(s *modelServer) bool { return s.membership == voter && s.lostAt.IsZero() }) {
		m.fail(secondCluster)
	}
}
