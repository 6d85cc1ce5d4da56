package recovery

import (
	"context"

	"github.com/capk3s/capk3s/plugin/internal/up/access"
)

// action is the implementation of an [Action]. run receives the hosts of the step.
type action struct {
	title string
	run   func(r *Recovery, ctx context.Context, hosts []*access.Host) error

	// isLong is true if the action waits for the cluster, and would not notice that a host is gone.
	isLong bool
}

// onEach returns an action's function that works on all its hosts concurrently.
func onEach(do func(*Recovery, context.Context, *access.Host) error) func(*Recovery, context.Context, []*access.Host) error {
	return func(r *Recovery, ctx context.Context, hosts []*access.Host) error {
		return access.OnEach(hosts, func(h *access.Host) error { return do(r, ctx, h) })
	}
}

// withoutHosts returns the function of an action that needs no list of hosts.
func withoutHosts(do func(*Recovery, context.Context) error) func(*Recovery, context.Context, []*access.Host) error {
	return func(r *Recovery, ctx context.Context, _ []*access.Host) error { return do(r, ctx) }
}

var actions = map[Action]action{
	Prepare:        {title: "Give the hosts the cluster's SSH key and the providers' image", run: withoutHosts((*Recovery).prepare)},
	Upload:         {title: "Copy the snapshot to the first server", run: onEach((*Recovery).copySnapshot)},
	Adopt:          {title: "Claim the data of reinstalled hosts", run: onEach((*Recovery).adopt)},
	Stop:           {title: "Stop K3s on the previous servers", run: onEach((*Recovery).stop)},
	StopWorker:     {title: "Stop K3s on the workers", run: onEach((*Recovery).stopWorker)},
	KeepVolumes:    {title: "Keep the volumes of reinstalled hosts", run: onEach((*Recovery).keepVolumes)},
	AbsorbPrevious: {title: "Keep the data from before an earlier recovery", run: onEach((*Recovery).absorbPrevious)},
	BeginAttempt:   {title: "Record the attempt on the first server", run: onEach((*Recovery).beginAttempt)},
	SetAside:       {title: "Set the first server's previous data aside, and keep its volumes", run: onEach((*Recovery).setAside)},
	RemoveK3s:      {title: "Remove the previous K3s from the first server", run: onEach((*Recovery).removeK3s)},
	ReplaceAttempt: {title: "Erase the server of an earlier attempt", run: onEach((*Recovery).replaceAttempt)},
	Restore:        {title: "Restore the snapshot on the first server", run: (*Recovery).restore, isLong: true},
	Open:           {title: "Bypass the admission webhooks, and wait for the API", run: withoutHosts((*Recovery).open), isLong: true},
	DeleteStale:    {title: "Delete the snapshot's stale Machines and Nodes", run: onEach((*Recovery).deleteStale), isLong: true},
	StartWorkers:   {title: "Start the workers", run: onEach((*Recovery).startWorker)},
	Install:        {title: "Install or upgrade the providers", run: withoutHosts((*Recovery).install), isLong: true},
	RevealVolumes:  {title: "Move the volumes back into place", run: onEach((*Recovery).revealVolumes)},
	Commit:         {title: "Record that the recovery can no longer be canceled", run: withoutHosts((*Recovery).commit)},
	EndAttempts:    {title: "End the attempts on the hosts", run: onEach((*Recovery).endAttempts)},
	HandOver: {
		title: "Hand the cluster over to its providers, which erase the other previous servers, but not their volumes",
		run:   withoutHosts((*Recovery).handOver), isLong: true,
	},
	AwaitOperator:  {title: "Wait for the operator", run: withoutHosts((*Recovery).awaitOperator), isLong: true},
	FreeHosts:      {title: "Erase the data from before an earlier attempt", run: onEach((*Recovery).freeHost)},
	AddHosts:       {title: "Add the new hosts", run: withoutHosts((*Recovery).addHosts), isLong: true},
	AwaitHosts:     {title: "Wait for all hosts to join", run: withoutHosts((*Recovery).awaitHosts), isLong: true},
	EnableWebhooks: {title: "Enable the admission webhooks", run: withoutHosts((*Recovery).enableWebhooks), isLong: true},
	AwaitRotations: {title: "Wait until revoked keys are rotated again", run: withoutHosts((*Recovery).awaitRotations), isLong: true},
	ErasePrevious:  {title: "Erase the data that was set aside", run: (*Recovery).erasePrevious},

	Reserve:       {title: "Reserve the hosts", run: (*Recovery).reserve},
	EraseAttempt:  {title: "Erase the restored server", run: onEach((*Recovery).eraseAttempt)},
	MoveBack:      {title: "Move the previous data back", run: onEach((*Recovery).moveBack)},
	Tidy:          {title: "Remove the recovery's files from the hosts", run: onEach((*Recovery).tidy)},
	Start:         {title: "Start the previous servers and the workers", run: (*Recovery).startPrevious},
	RevokeKeys:    {title: "Revoke the SSH key that the recovery has generated", run: (*Recovery).revokeAttemptKeys},
	RetireBackups: {title: "Retire the recovery's backups", run: withoutHosts((*Recovery).retireBackups)},
}

// Stage is one line of the outline that --dry-run prints.
type Stage struct {
	Title  string
	Erases bool
}

// Outline returns the main steps of the command. [Recovery.Run] skips those that are done.
func (r *Recovery) Outline() (stages []Stage) {
	main := []Action{
		Prepare, Upload, Stop, StopWorker, SetAside, ReplaceAttempt, Restore, Open, DeleteStale, StartWorkers, Install, Commit, HandOver,
		AddHosts, AwaitHosts, EnableWebhooks, AwaitRotations, ErasePrevious,
	}
	switch {
	case r.Cancels:
		main = []Action{StopWorker, EraseAttempt, MoveBack, Start, RevokeKeys, RetireBackups}
	case r.Snapshot == "":
		main = []Action{HandOver, EnableWebhooks, ErasePrevious}
	}
	erasing := Actions(0).With(ReplaceAttempt).With(HandOver).With(ErasePrevious).With(EraseAttempt)
	for _, a := range main {
		stages = append(stages, Stage{Title: actions[a].title, Erases: erasing.Has(a)})
	}
	return stages
}
