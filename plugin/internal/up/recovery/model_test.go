package recovery

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// maxFaults is the number of faults in one history, and maxCommands limits the commands that the advice may lead through.
const (
	maxFaults   = 2
	maxCommands = 10
)

func TestRecovery_LeadsToAWorkingClusterAfterEachPairOfFaults(t *testing.T) {
	t.Parallel()
	recover := command{hasSnapshot: true}
	naming := func(hosts ...string) command { return command{hasSnapshot: true, named: setOf(hosts)} }
	reinstall := func(w *world, i int, keepsDisk bool) {
		w.hosts[i] = modelHost{unclaimedData: keepsDisk, volume: keepsDisk}
	}
	for name, tc := range map[string]struct {
		servers int
		change  func(*world)
		command command
	}{
		"a rollback of three servers":   {servers: 3, command: recover},
		"a rollback of the only server": {servers: 1, command: recover},
		"a spare beside three servers":  {servers: 3, command: naming("pi1", "pi2", "pi3", "new1", "worker")},
		"a worker with a different name": {
			servers: 1, command: naming("pi1", "worker"), change: func(w *world) { w.usesAlias = true },
		},
		"a reinstalled server": {servers: 3, command: recover, change: func(w *world) { reinstall(w, 1, false) }},
		"reinstalled systems whose disks have survived": {servers: 3, command: recover, change: func(w *world) {
			reinstall(w, 0, true)
			reinstall(w, 1, true)
			reinstall(w, 2, false)
		}},
		"the loss of all hosts": {servers: 3, command: recover, change: func(w *world) {
			for i := range workerHost + 1 {
				reinstall(w, i, false)
			}
		}},
		"a recovery that v0.10.0 has begun": {servers: 3, command: recover, change: beginAsV0100},
		"a recovery that v0.10.0 has interrupted after its cleanup": {servers: 3, command: recover, change: func(w *world) {
			beginAsV0100(w)
			w.hosts[0].cleanUp(true)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := stoppedCluster(tc.servers)
			if tc.change != nil {
				tc.change(&w)
			}
			e := &explorer{initial: w, visited: map[node]bool{}}
			require.NoError(t, e.run(node{world: w}, tc.command))
			require.Positive(t, e.recovered)
			require.Positive(t, e.canceled)
			t.Logf("%d states; %d end in a recovery, and %d in a cancellation", len(e.visited), e.recovered, e.canceled)
		})
	}
}

// stoppedCluster has a worker, and a volume on each host. The user has stopped K3s on the servers.
func stoppedCluster(servers int) (w world) {
	for i := range workerHost + 1 {
		if isServer := i < servers; isServer || i == workerHost {
			w.hosts[i] = modelHost{claim: claimOf(0, i), bootstrapped: true, database: isServer, enabled: true, running: !isServer, volume: true}
			w.backupHosts |= 1 << i
		}
	}
	w.members[0] = uint8(servers)
	return w
}

// beginAsV0100 restores the snapshot on the first host, whose volume is set aside. The other servers have no record of their stop.
func beginAsV0100(w *world) {
	a := modelAttempt{first: claimOf(1, 0), hosts: w.backupHosts, replicas: 3, rotates: true, keepsWorkerName: true, isFromV0100: true}
	a.workers = a.workers.with(claimOf(0, workerHost))
	for i := range workerHost + 1 {
		w.hosts[i].enabled, w.hosts[i].running = false, false
		if i != workerHost {
			a.released = a.released.with(claimOf(0, i))
		}
	}
	first := &w.hosts[0]
	first.aside, first.installation = first.installation, installation{}
	first.hasAside, first.moved, first.volumeIsHidden = true, true, true
	first.attempts = first.attempts.with(a.first)
	first.install(a.first, true)
	w.attempts[0], w.count, w.generations, w.members[1] = a, 1, 1, 1
}

// node is a world in which a command is about to plan its next step.
type node struct {
	world
	faults int
}

type explorer struct {
	initial world

	// visited is true for a node from which all advice has led to a working cluster, and false while it is being explored.
	visited             map[node]bool
	commands            int
	recovered, canceled int
}

// after adds an event to the history in an error.
func after(err error, format string, args ...any) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s\n%w", fmt.Sprintf(format, args...), err)
}

// run starts a command.
func (e *explorer) run(n node, c command) (err error) {
	defer func() {
		e.commands--
		err = after(err, "$ up cancel=%t snapshot=%t erase=%t hosts=%v", c.cancels, c.hasSnapshot, c.erases, c.named.names())
	}()
	if e.commands++; e.commands > maxCommands {
		return errors.New("the advice has no end")
	}
	refusal, err := n.start(c)
	switch {
	case err != nil:
		return err
	case refusal != nil:
		return e.follow(n, refusal)
	}
	return e.plan(n)
}

// plan takes the next step without a fault, and with each fault.
func (e *explorer) plan(n node) error {
	if isFinished, isKnown := e.visited[n]; isKnown {
		if !isFinished {
			return errors.New("the steps or the advice lead in a circle")
		}
		return nil
	}
	e.visited[n] = false
	var err error
	switch step := Next(n.state()); step.Action {
	case Refuse:
		err = e.follow(n, step.Refusal)
	case End:
		e.recovered++
		err = n.checkRecovered(&e.initial)
	case RetireBackups:
		err = e.endCancellation(n)
	default:
		err = after(e.take(n, step), "  %s %v", actions[step.Action].title, step.Hosts)
	}
	e.visited[n] = true
	return err
}

func (e *explorer) take(n node, step Step) error {
	if err := n.checkStep(step); err != nil {
		return err
	}
	if err := e.takeWith(n, step, nil, nil); err != nil || n.faults == maxFaults {
		return err
	}
	n.faults++
	for _, f := range n.faultsDuring(step) {
		if err := after(e.takeWith(n, step, f.happen, nil), "  ! %s before the step", f.name); err != nil {
			return err
		}
		if err := after(e.takeWith(n, step, nil, f.happen), "  ! %s after the step", f.name); err != nil {
			return err
		}
	}
	for _, isWhole := range []bool{false, true} {
		interrupted := n
		interrupted.apply(step, isWhole)
		if err := after(e.interrupt(interrupted), "  ! interrupted (the step is whole: %t)", isWhole); err != nil {
			return err
		}
	}
	return nil
}

// takeWith does what [Recovery.take] does. Either fault may be nil.
func (e *explorer) takeWith(n node, step Step, before, afterwards func(*world)) error {
	wereAway := n.state().hostsWhere(Host.isAway)
	if before != nil {
		before(&n.world)
	}
	succeeded := n.apply(step, true)
	if afterwards != nil {
		afterwards(&n.world)
	}
	if err := n.checkData(&e.initial); err != nil {
		return err
	}
	n.noteAwayHosts()
	s := n.state()
	hasLostHost := len(s.hostsWhere(Host.isAway)) > len(wereAway)
	if succeeded {
		s.Done = s.Done.With(step.Action)
	}
	switch {
	case hasLostHost:
		s = s.afterLoss(n.serving() >= 0)
	case !succeeded:
		return errors.New("the step fails or waits forever, although no host has gone")
	}
	n.process.responds, n.process.done = s.Cluster.Responds, s.Done
	return e.plan(n)
}

type fault struct {
	name   string
	happen func(*world)
}

func (w *world) faultsDuring(step Step) (faults []fault) {
	for i, h := range w.hosts {
		add := func(name string, happen func(*modelHost)) {
			faults = append(faults, fault{hostNames[i] + " " + name, func(w *world) { happen(&w.hosts[i]) }})
		}
		if !w.process.members.has(i) || !h.isReachable() {
			continue
		}
		add("dies", func(h *modelHost) { h.dead = true })
		add("is cut off", func(h *modelHost) { h.offline = true })
		if !h.unmounted {
			add("loses its mount", func(h *modelHost) { h.unmounted = true })
		}
		// The stop disables the task, but one that begins meanwhile escapes it.
		isBeingStopped := step.Action == Stop && slices.Contains(step.Hosts, hostNames[i]) && !w.attempt().committed
		if isBeingStopped && h.database && !h.adopted {
			add("runs a node task", func(h *modelHost) { h.task, h.running = true, true })
		}
	}
	return faults
}

// interrupt tries each command that a user may run after Ctrl-C. The providers may have continued meanwhile.
func (e *explorer) interrupt(n node) error {
	if err := n.checkData(&e.initial); err != nil {
		return err
	}
	later := n
	later.runProviders(true)
	commands := []command{n.process.command, n.recovery, {cancels: true}, {}}
	for _, next := range slices.Compact([]node{n, later}) {
		for _, c := range slices.Compact(commands) {
			if err := e.run(next, c); err != nil {
				return err
			}
		}
	}
	return nil
}

// follow takes each way out whose condition holds. There must be one.
func (e *explorer) follow(n node, r *Refusal) error {
	var hasWay bool
	for _, way := range r.Ways {
		next := n
		c, applies := next.prepare(way, setOf(r.Hosts))
		if !applies {
			continue
		}
		hasWay = true
		if err := e.run(next, c); err != nil {
			return after(err, "  refused: %s", strings.ReplaceAll(r.Cause, "\n", " "))
		}
	}
	if !hasWay {
		return fmt.Errorf("there is no way out: %s", r.Cause)
	}
	return nil
}

// prepare does what a way asks of the user, and returns its command.
func (w *world) prepare(way Way, away hostSet) (_ command, applies bool) {
	c := w.process.command
	var dead hostSet
	for i, h := range w.hosts {
		if h.dead {
			dead |= 1 << i
		}
	}
	switch way {
	case RunAgain:
		return c, w.repair(away)
	case OmitLostHosts:
		return command{hasSnapshot: true, erases: c.erases, named: w.withServer(w.process.members &^ away)}, away&^dead == 0
	case CancelWithoutLostHosts:
		return command{cancels: true, named: w.process.members &^ away}, away&^dead == 0
	case AddConsent:
		c.erases = true
		return c, true
	case Resume:
		return w.recovery, true
	case Cancel:
		return command{cancels: true}, true
	case StopServers:
		for i := range w.hosts {
			if h := &w.hosts[i]; h.database && h.isReachable() {
				h.running, h.task = false, false
			}
		}
		return c, true
	default:
		return c, false
	}
}

// withServer adds a new host to a set that has no server.
func (w *world) withServer(hosts hostSet) hostSet {
	for i := workerHost + 1; hosts&^(1<<workerHost) == 0 && i < maxHosts; i++ {
		if !w.hosts[i].dead {
			hosts |= 1 << i
		}
	}
	return hosts
}

// endCancellation follows the command's last advice. If the previous cluster has no quorum then, the user recovers again.
func (e *explorer) endCancellation(n node) error {
	s := n.state()
	n.count -= len(s.cancelable())
	away := setOf(s.hostsWhere(Host.isAway))
	n.repair(away)
	var survivors uint8
	generation := 0
	if n.count > 0 {
		generation = n.attempt().generation()
	}
	for i := range n.hosts {
		h, before := &n.hosts[i], e.initial.hosts[i]
		if away.has(i) && !h.dead && h.claim != 0 && !h.adopted {
			h.enabled, h.running = true, true
		}
		hadDatabase := before.aside.database || (before.database && before.claim.generation() == 0)
		if !h.dead && hadDatabase {
			survivors++
		}
	}
	if err := n.checkEndpoint(); err != nil {
		return after(err, "  canceled")
	}
	e.canceled++
	worker := n.hosts[workerHost]
	switch {
	case generation == 0 && 2*survivors > n.members[0] && n.serving() != 0:
		return errors.New("the command reports a cancellation, but the previous cluster does not work")
	case generation == 0 && worker.claim != 0 && !worker.dead && !worker.running:
		return errors.New("the worker stays stopped after the cancellation")
	case generation == 0 && n.serving() == 0:
		return nil
	}
	return after(e.run(n, n.recovery), "  canceled")
}
