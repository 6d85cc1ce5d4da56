package recovery

import (
	"fmt"
	"slices"
)

// The model has the hosts, their disks, the cluster's directory and the providers. It does what the scripts do, without their guards, and
// takes each decision from the real plans. All its types are comparable, so that the exploration visits each state once.

const (
	maxHosts    = 6
	maxAttempts = 4
)

// hostSet and claimSet are bit masks.
type (
	hostSet  uint8
	claimSet uint64
)

func (set hostSet) has(i int) bool { return set&(1<<i) != 0 }

// claimID is zero for none. It encodes the host and the generation: 0 is the previous cluster, and n that of attempt n.
type claimID uint8

func claimOf(generation, host int) claimID { return claimID(1 + generation*maxHosts + host) }

func (c claimID) generation() int { return int(c-1) / maxHosts }

func (c claimID) String() string {
	if c == 0 {
		return ""
	}
	return claimNames[c]
}

var claimNames = func() (names [64]string) {
	for c := 1; c < len(names); c++ {
		names[c] = fmt.Sprintf("%s/%d", hostNames[(c-1)%maxHosts], claimID(c).generation())
	}
	return names
}()

var hostNames = []string{"pi1", "pi2", "pi3", "worker", "new1", "new2"}

const workerHost = 3

func (set claimSet) has(c claimID) bool { return c != 0 && set&(1<<c) != 0 }

func (set claimSet) with(c claimID) claimSet { return set | 1<<c }

func (set claimSet) names() (names []string) {
	for c := claimID(1); set>>c != 0; c++ {
		if set.has(c) {
			names = append(names, c.String())
		}
	}
	return names
}

// installation is the part of a host that a recovery sets aside.
type installation struct {
	claim, stoppedBy                claimID
	bootstrapped, database, adopted bool
}

type modelHost struct {
	installation

	// A dead host never returns. An offline host keeps running, and returns if the user repairs the network.
	dead, offline, unmounted bool

	enabled, running, task bool
	unclaimedData          bool
	volume, volumeKept     bool
	attempts               claimSet

	aside                                      installation
	hasAside, moved, returning, volumeIsHidden bool
}

func (h modelHost) isReachable() bool { return !h.dead && !h.offline }

// serves reports whether the host takes part in the etcd of its claim's generation.
func (h modelHost) serves() bool { return h.isReachable() && !h.unmounted && h.running && h.database }

// mayServe reports whether the host does, or would after a repair or a reboot.
func (h modelHost) mayServe() bool {
	return !h.dead && h.database && (h.running || h.enabled || h.task)
}

func (h modelHost) observe(i int) Host {
	if !h.isReachable() {
		return Host{Server: i != workerHost, Unreachable: "no route"}
	}
	seen := Host{
		Server: i != workerHost, Claim: h.claim.String(), IsOwn: h.claim != 0, IsAdopted: h.adopted, Bootstrapped: h.bootstrapped, Attempts: h.attempts.names(),
		Previous: Previous{Exists: h.hasAside, Claim: h.aside.claim.String(), IsSetAside: h.moved && !h.returning, IsReturning: h.returning},
	}
	if !h.enabled && !h.running && !h.task {
		seen.StoppedBy = h.stoppedBy.String()
	}
	if h.unmounted {
		seen.MissingDisk = "/var/lib/rancher/k3s"
		seen.Previous.IsMissing = seen.Previous.IsSetAside
		return seen
	}
	seen.HasDatabase = h.database
	seen.HasUnclaimedData = h.unclaimedData
	seen.HasVolumes = h.volume
	seen.KeepsVolumes = h.volume && h.volumeKept && !h.volumeIsHidden
	seen.Previous.HasVolumes = h.volumeIsHidden
	return seen
}

// cleanUp is the provider's cleanup. An interrupted one leaves the claim.
func (h *modelHost) cleanUp(isWhole bool) {
	h.volume = h.volume && (h.volumeKept || h.volumeIsHidden)
	h.enabled, h.running, h.task = false, false, false
	h.database, h.bootstrapped = false, false
	if isWhole {
		h.installation = installation{}
	}
}

func (h *modelHost) erasePrevious() {
	h.volume = h.volume && !h.volumeIsHidden
	h.aside = installation{}
	h.hasAside, h.moved, h.volumeIsHidden = false, false, false
	h.attempts = 0
}

// install returns false if the checks of an unused host refuse the claim.
func (h *modelHost) install(claim claimID, isWhole bool) bool {
	hasTraces := h.unclaimedData || (h.volume && !h.volumeKept && !h.volumeIsHidden)
	if h.claim != claim && (h.claim != 0 || hasTraces || (h.hasAside && !h.attempts.has(claim))) {
		return false
	}
	h.claim = claim
	h.enabled, h.running = isWhole, isWhole
	h.bootstrapped = isWhole
	h.database = isWhole && int(claim-1)%maxHosts != workerHost
	return true
}

// apply takes a step on the host, or with isWhole false, the first half of it. It returns false if the script fails.
func (h *modelHost) apply(action Action, i int, first claimID, isWhole bool) bool {
	switch action {
	case Adopt:
		h.installation = installation{claim: claimOf(0, i), database: i != workerHost, adopted: true}
		h.unclaimedData = false
	case Stop:
		h.enabled, h.running, h.task = false, false, false
		if isWhole {
			h.stoppedBy = first
		}
	case StopWorker:
		h.enabled, h.running = false, false
	case StartWorkers, Start:
		h.enabled, h.running = true, true
		h.stoppedBy = 0
	case KeepVolumes:
		h.volumeKept = true
	case RevealVolumes:
		h.volumeKept = true
		h.volumeIsHidden = !isWhole
	case AbsorbPrevious:
		h.erasePrevious()
	case BeginAttempt:
		h.attempts = h.attempts.with(first)
	case EndAttempts:
		h.attempts = 0
	case SetAside:
		h.volumeKept = true
		if !h.hasAside {
			h.aside, h.hasAside = h.installation, true
		}
		h.database = false
		h.moved = isWhole
	case ReplaceAttempt:
		h.volumeKept = true
		h.cleanUp(isWhole)
	case RemoveK3s, EraseAttempt:
		h.cleanUp(isWhole)
	case Restore:
		return h.install(first, isWhole)
	case FreeHosts, ErasePrevious:
		h.erasePrevious()
	case MoveBack:
		return h.moveBack(isWhole)
	case Tidy:
		h.volumeKept = h.volumeKept && (h.claim == 0 || h.adopted)
		if h.adopted {
			h.installation, h.unclaimedData = installation{}, true
		}
	default:
	}
	return true
}

func (h *modelHost) moveBack(isWhole bool) bool {
	switch {
	case h.hasAside && h.claim != 0 && h.claim != h.aside.claim:
		return false
	case h.hasAside && !isWhole:
		h.returning = true
		return true
	case h.hasAside:
		h.installation = h.aside
	}
	h.returning, h.volumeIsHidden = false, false
	h.erasePrevious()
	return true
}

// modelAttempt is the unfinished backup of a recovery, with its record.
type modelAttempt struct {
	first              claimID
	hosts              hostSet
	released, workers  claimSet
	replicas           uint8
	committed, rotates bool

	// isFromV0100 is true if the bootstrap data refuses volumes.
	isFromV0100 bool

	// keepsWorkerName is false if the worker's Machine refers to a host that the backup lacks.
	keepsWorkerName bool
}

func (a modelAttempt) generation() int { return a.first.generation() }

func (a modelAttempt) read() Attempt {
	read := Attempt{
		First: a.first.String(), FirstHost: hostNames[int(a.first-1)%maxHosts], Hosts: a.hosts.names(),
		Released: a.released.names(), Workers: a.workers.names(), Phase: Restoring, RefusesVolumes: a.isFromV0100,
	}
	if a.committed {
		read.Phase = Committed
	}
	return read
}

func (set hostSet) names() (names []string) {
	for i, name := range hostNames {
		if set.has(i) {
			names = append(names, name)
		}
	}
	return names
}

func setOf(names []string) (set hostSet) {
	for _, name := range names {
		set |= 1 << slices.Index(hostNames, name)
	}
	return set
}
