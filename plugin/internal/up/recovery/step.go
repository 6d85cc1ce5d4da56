package recovery

// Action is the kind of a [Step]. Each is safe to repeat.
type Action uint

// These are the actions, in the order of a recovery and then of a cancellation.
const (
	// Refuse ends the command with the step's [Refusal].
	Refuse Action = iota

	// Prepare gives the hosts the cluster's SSH key and the providers' image.
	Prepare
	Upload
	// Adopt gives a claim to the data of a reinstalled system, so that it is treated like any other previous server.
	Adopt
	// Stop stops K3s and all Pods, also across a reboot. StopWorker leaves all Pods but the providers running.
	Stop
	StopWorker
	// RevealVolumes moves the volumes back that v0.10.0 has set aside.
	RevealVolumes
	KeepVolumes
	// AbsorbPrevious makes the data from before an earlier recovery a part of the host's current server.
	AbsorbPrevious
	BeginAttempt
	SetAside
	// RemoveK3s frees a host whose data is set aside. ReplaceAttempt erases the server of an earlier attempt, but not its volumes.
	RemoveK3s
	ReplaceAttempt
	Restore
	Open
	DeleteStale
	StartWorkers
	Install

	// Commit is the point of no return.
	Commit
	EndAttempts
	HandOver
	AwaitOperator
	// FreeHosts is like ErasePrevious, for hosts that have yet to be claimed.
	FreeHosts
	AddHosts
	AwaitHosts
	EnableWebhooks
	AwaitRotations
	ErasePrevious

	Reserve
	EraseAttempt
	MoveBack
	// Tidy removes the recovery's files and records from a host.
	Tidy
	Start
	RevokeKeys
	RetireBackups

	// End means that the command has nothing left to do.
	End
)

// Actions is a set.
type Actions uint64

// Has reports whether the set has an action.
func (set Actions) Has(a Action) bool { return set&(1<<a) != 0 }

// With returns the set with one more action.
func (set Actions) With(a Action) Actions { return set | 1<<a }

// Without returns the set without an action.
func (set Actions) Without(a Action) Actions { return set &^ (1 << a) }

// Step is the result of a plan.
type Step struct {
	Action Action

	// Hosts has the names of the hosts on which the action runs. It is empty for an action on the cluster or on the files.
	Hosts []string

	// Refusal is nil unless the action is [Refuse].
	Refusal *Refusal
}

func refuse(r *Refusal) Step { return Step{Action: Refuse, Refusal: r} }

// rule is a step that is due unless its result has been observed.
type rule struct {
	isDue bool
	step  Step
}

// firstDue returns the first step that is due, or [End].
func firstDue(rules ...rule) Step {
	for _, r := range rules {
		if r.isDue {
			return r.step
		}
	}
	return Step{Action: End}
}

// on is due while a host matches.
func (s State) on(a Action, matches func(Host) bool) rule {
	hosts := s.hostsWhere(matches)
	return rule{len(hosts) > 0, Step{Action: a, Hosts: hosts}}
}

// onceOn is like on, and due at most once in a command.
func (s State) onceOn(a Action, matches func(Host) bool) rule {
	return s.on(a, matches).when(!s.Done.Has(a))
}

// once is due once in each command.
func (s State) once(a Action) rule { return rule{!s.Done.Has(a), Step{Action: a}} }

func (r rule) when(condition bool) rule { return rule{r.isDue && condition, r.step} }
