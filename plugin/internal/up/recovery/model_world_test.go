package recovery

import (
	"errors"
	"fmt"
	"math/bits"
	"slices"
	"time"
)

// command is a command line. Without named hosts, it uses those of a backup.
type command struct {
	cancels, hasSnapshot, erases bool
	named                        hostSet
}

// process is the memory of a running command.
type process struct {
	command
	members, leaving, seenAway hostSet
	responds, isHandedOver     bool
	done                       Actions
}

type world struct {
	hosts [maxHosts]modelHost

	// backupHosts are those of the complete backup. The snapshot is older than a rotation of the token and the CAs.
	backupHosts hostSet
	attempts    [maxAttempts]modelAttempt
	count       int
	generations int

	// members counts the etcd members of each generation. managed is the generation whose providers run, with their hosts.
	members          [1 + 2*maxAttempts]uint8
	managed          int
	objects          hostSet
	replicas         uint8
	bypassesWebhooks bool

	// usesAlias is true if the user writes the worker with a different name and address than the backup has.
	usesAlias bool

	// recovery is the last command with --snapshot.
	recovery command
	process  process
}

func (w *world) attempt() *modelAttempt { return &w.attempts[w.count-1] }

// serving returns the generation that has its quorum, or -1.
func (w *world) serving() int {
	var counts [len(w.members)]uint8
	for _, h := range w.hosts {
		if h.serves() {
			counts[h.claim.generation()]++
		}
	}
	for generation, count := range counts {
		if 2*count > w.members[generation] {
			return generation
		}
	}
	return -1
}

// state is what [Recovery.Observe] and each later refresh return.
func (w *world) state() State {
	p := w.process
	s := State{Cancels: p.cancels, Waits: p.hasSnapshot, Done: p.done, Cluster: Cluster{Responds: p.responds, IsHandedOver: p.isHandedOver}}
	for i := w.count - 1; i >= 0; i-- {
		s.Attempts = append(s.Attempts, w.attempts[i].read())
	}
	for _, set := range []hostSet{p.members, p.leaving} {
		for i, h := range w.hosts {
			if !set.has(i) {
				continue
			}
			h.offline = h.offline || p.seenAway.has(i)
			seen := h.observe(i)
			seen.Name, seen.Leaves = hostNames[i], p.leaving.has(i)
			if w.count > 0 && w.attempt().released.has(claimOf(0, i)) {
				seen.Recorded = claimOf(0, i).String()
			}
			s.Hosts = append(s.Hosts, seen)
		}
	}
	return s
}

func (w *world) observe(c command, hostsOfBackup hostSet, continues bool) {
	p := process{command: c, members: c.named, responds: w.serving() >= 0}
	if c.named == 0 {
		p.members = hostsOfBackup
	}
	known := w.backupHosts
	for _, a := range w.attempts[:w.count] {
		known |= a.hosts
	}
	switch {
	case c.cancels:
		p.leaving = known &^ p.members
	case !continues || !w.attempt().committed:
		p.leaving = known &^ p.members &^ (1 << workerHost)
	}
	p.isHandedOver = continues && w.managed == w.attempt().generation() && w.serving() == w.managed
	w.process = p
	w.noteAwayHosts()
}

// noteAwayHosts records the unreachable hosts, which a command does not try again.
func (w *world) noteAwayHosts() {
	for i, h := range w.hosts {
		if !h.isReachable() {
			w.process.seenAway |= 1 << i
		}
	}
}

// start runs a command up to its first step, as package up does.
func (w *world) start(c command) (*Refusal, error) {
	if c.hasSnapshot {
		w.recovery = c
	}
	if w.count > 0 {
		w.observe(c, w.attempt().hosts, true)
		if !c.hasSnapshot || CanResume(w.state()) {
			return nil, nil
		}
	}
	w.observe(c, w.backupHosts, false)
	request := Request{Workers: []string{claimOf(0, workerHost).String()}, EraseHosts: c.erases}
	if c.named == 0 {
		request.Replicas = int(w.members[0])
	}
	decision, refusal := Begin(w.state(), request)
	if refusal != nil {
		return refusal, nil
	}
	return nil, w.writeAttempt(decision)
}

var (
	rotatedAt = time.Date(2027, 1, 2, 0, 0, 0, 0, time.UTC)
	oldKeys   = Keys{Token: "leaked"}
	newKeys   = Keys{Token: "current", TokensAfter: rotatedAt, CAsAfter: rotatedAt}
)

func (w *world) writeAttempt(d Decision) error {
	if w.count == maxAttempts {
		return errors.New("the commands begin ever more attempts")
	}
	w.generations++
	wanted := RotateAgain(oldKeys, []Keys{newKeys}, rotatedAt.Add(time.Hour))
	a := modelAttempt{
		first: claimOf(w.generations, slices.Index(hostNames, d.FirstHost)), hosts: w.process.members, replicas: uint8(d.Replicas),
		rotates: !wanted.TokensAfter.IsZero() && !wanted.CAsAfter.IsZero(),
	}
	for i, h := range w.hosts {
		switch {
		case setOf(d.Replaced).has(i) && h.claim == 0:
			a.released = a.released.with(claimOf(0, i))
		case setOf(d.Replaced).has(i):
			a.released = a.released.with(h.claim)
		case a.hosts.has(i) && h.claim != 0:
			a.workers = a.workers.with(h.claim)
		}
	}
	typed := Identity{Name: "worker", Address: "192.0.2.14", Claims: []string{w.hosts[workerHost].claim.String()}}
	if w.usesAlias {
		typed.Name, typed.Address = "alias", "192.0.2.24"
	}
	names, err := Identify([]Identity{typed}, []Identity{{Name: "worker", Address: "192.0.2.14", Claims: []string{claimOf(0, workerHost).String()}}})
	a.keepsWorkerName = err == nil && names[0] == "worker"
	w.attempts[w.count] = a
	w.count++
	w.members[w.generations] = 1
	return err
}

// usesAPI has the actions that wait until the restored cluster responds.
var usesAPI = []Action{Open, DeleteStale, Install, HandOver, AwaitOperator, AddHosts, AwaitHosts, EnableWebhooks, AwaitRotations}

// apply takes a step, or the first half of it, and reports whether it has succeeded.
func (w *world) apply(step Step, isWhole bool) bool {
	a := w.attempt()
	if slices.Contains(usesAPI, step.Action) && w.serving() != a.generation() {
		return false
	}
	succeeded := isWhole
	for n, name := range step.Hosts {
		i := slices.Index(hostNames, name)
		h := &w.hosts[i]
		isRefused := step.Action == Restore && a.isFromV0100 && h.volume && !h.volumeIsHidden
		isBlocked := !h.isReachable() || (h.unmounted && needsDisk(step.Action)) || isRefused
		switch {
		case isBlocked:
			succeeded = false
		case isWhole || n == 0:
			succeeded = h.apply(step.Action, i, a.first, isWhole || len(step.Hosts) > 1) && succeeded
		}
	}
	if step.Action == AwaitHosts {
		w.runProviders(isWhole)
		return succeeded && w.haveJoined(w.process.members)
	}
	if succeeded {
		w.applyToCluster(step.Action)
	}
	return succeeded
}

func needsDisk(a Action) bool { return a != Stop && a != EndAttempts }

func (w *world) applyToCluster(action Action) {
	a, s := w.attempt(), w.state()
	switch action {
	case Open:
		w.bypassesWebhooks = w.bypassesWebhooks || !s.isManaged()
	case EnableWebhooks:
		w.bypassesWebhooks = false
	case Commit:
		a.committed = true
	case HandOver:
		if w.managed == a.generation() {
			return
		}
		w.managed, w.objects, w.replicas = a.generation(), a.hosts&w.process.members, a.replicas
		if a.hosts&^w.process.members&^(1<<workerHost) != 0 {
			w.replicas = uint8(s.replicas(s.attempt().FirstHost))
		}
	case AddHosts:
		w.objects |= w.process.members
	default:
	}
}

// runProviders cleans the released hosts, and joins hosts with volumes first. With isWhole false, it stops after one join.
func (w *world) runProviders(isWhole bool) {
	if w.count == 0 || w.managed != w.attempt().generation() || w.serving() != w.managed {
		return
	}
	for _, withVolume := range []bool{true, false} {
		for i := range w.hosts {
			h := &w.hosts[i]
			if !w.objects.has(i) || !h.isReachable() || h.unmounted || h.volume != withVolume {
				continue
			}
			if w.attempt().released.has(h.claim) {
				h.volumeKept = true
				h.cleanUp(true)
			}
			if h.claim == 0 && h.volume && i != workerHost {
				w.yieldToVolumes()
			}
			isWanted := i == workerHost || w.members[w.managed] < w.replicas
			if h.claim != 0 || !isWanted || !h.install(claimOf(w.managed, i), true) {
				continue
			}
			if i != workerHost {
				w.members[w.managed]++
			}
			if !isWhole {
				return
			}
		}
	}
}

// yieldToVolumes frees the place of a server without volumes, if the control plane has no other.
func (w *world) yieldToVolumes() {
	for i := range w.hosts {
		if h := &w.hosts[i]; w.members[w.managed] == w.replicas && w.replicas > 1 && h.serves() && !h.volume {
			h.cleanUp(true)
			w.members[w.managed]--
		}
	}
}

// haveJoined reports whether each host is a Node of the restored cluster, or a spare.
func (w *world) haveJoined(hosts hostSet) bool {
	for i, h := range w.hosts {
		isSpare := h.claim == 0 && i != workerHost && w.members[w.managed] == w.replicas
		isNode := h.running && (h.claim.generation() == w.managed || w.attempt().workers.has(h.claim))
		if hosts.has(i) && (!h.isReachable() || h.unmounted || (!isSpare && !isNode)) {
			return false
		}
	}
	return true
}

// checkStep returns an error if a step must not have been planned.
func (w *world) checkStep(step Step) error {
	for _, name := range step.Hosts {
		h := w.hosts[slices.Index(hostNames, name)]
		if !h.isReachable() || (h.unmounted && needsDisk(step.Action)) {
			return fmt.Errorf("the step uses %s, which is away", name)
		}
		if step.Action == Start && !h.database && name != "worker" {
			return fmt.Errorf("%s is started without its database", name)
		}
	}
	if step.Action != Restore && step.Action != Start && step.Action != HandOver {
		return nil
	}
	after := *w
	after.apply(step, true)
	return after.checkEndpoint()
}

// checkEndpoint returns an error if the servers of two clusters can run.
func (w *world) checkEndpoint() error {
	var generations uint
	for _, h := range w.hosts {
		if h.mayServe() {
			generations |= 1 << h.claim.generation()
		}
	}
	if bits.OnesCount(generations) > 1 {
		return errors.New("two clusters share the endpoint")
	}
	return nil
}

// checkData holds after each half of a step. Until the point of no return, a previous server also keeps its database.
func (w *world) checkData(initial *world) error {
	isCommitted := w.managed > 0 || slices.ContainsFunc(w.attempts[:w.count], func(a modelAttempt) bool { return a.committed })
	for i, h := range w.hosts {
		before := initial.hosts[i]
		hadDatabase := before.database && before.claim.generation() == 0 || before.aside.database
		hasDatabase := h.database && h.claim.generation() == 0 || h.aside.database && h.aside.claim.generation() == 0
		switch {
		case before.volume && !h.volume:
			return fmt.Errorf("the volume of %s is erased", hostNames[i])
		case hadDatabase && !hasDatabase && !isCommitted:
			return fmt.Errorf("the database of %s is erased before the point of no return", hostNames[i])
		}
	}
	return nil
}

// repair brings hosts and disks back, and reports whether there was one to repair.
func (w *world) repair(hosts hostSet) (hasRepaired bool) {
	for i := range w.hosts {
		if h := &w.hosts[i]; hosts.has(i) && !h.dead && (h.offline || h.unmounted) {
			h.offline, h.unmounted, hasRepaired = false, false, true
		}
	}
	return hasRepaired
}

// checkRecovered follows the command's last advice, which is to bring the hosts back, and to remove the dead ones.
func (w world) checkRecovered(initial *world) error {
	w.repair(^hostSet(0))
	for _, h := range w.hosts {
		if h.dead && h.database && h.claim.generation() == w.managed && w.serving() == w.managed {
			w.members[w.managed]--
		}
	}
	w.runProviders(true)
	a := w.attempt()
	switch {
	case w.serving() != a.generation() || w.managed != a.generation():
		return errors.New("the command reports a recovery, but the restored cluster does not work")
	case w.bypassesWebhooks:
		return errors.New("the admission webhooks stay bypassed")
	case !a.rotates:
		return errors.New("the revoked token and CAs are not rotated again")
	}
	for i, h := range w.hosts {
		keepsClaim := i == workerHost && initial.hosts[i].claim != 0
		switch {
		case h.dead || !w.objects.has(i):
		case !w.haveJoined(1 << i):
			return fmt.Errorf("%s never joins", hostNames[i])
		case h.volume && (h.claim == 0 || h.volumeIsHidden):
			return fmt.Errorf("no Pod can reach the volume of %s", hostNames[i])
		case keepsClaim && (h.claim != initial.hosts[i].claim || !a.keepsWorkerName):
			return errors.New("the worker has lost its Machine")
		}
	}
	return w.checkEndpoint()
}
