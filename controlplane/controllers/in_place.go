package controllers

import (
	"cmp"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/collections"

	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/outdated"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// snapshotBeforeUpdate is the name of all snapshots before in-place updates. K3s keeps five snapshots for each name, and the hosts
// are never replaced.
const snapshotBeforeUpdate = "before-update"

// inPlaceFacts holds what a reconcile knows about the in-place update of a server.
type inPlaceFacts struct {
	// enabled is the state of the feature gate.
	enabled bool

	record inplace.Record
	result inplace.Result

	// differences holds the result of [scope.difference] by Machine name, because each comparison renders the settings several times.
	differences map[string]rendered.Difference

	// notServing says which server does not respond. The servers are probed only while K3s may be about to stop.
	notServing *refusal.Error

	// workerRestarting says which workers need the API of a single server for their own update.
	workerRestarting *refusal.Error
}

// mayReachHost lists the checks that must pass before a task is sent to a server.
var mayReachHost = []check{apiReachable, membersKnown, clusterUIDKnown, dataKept}

// mayRestartServer lists the checks that must pass before an in-place update begins, and again before it stops K3s. They include
// the token, because K3s does not start if its token has been changed in the datastore.
var mayRestartServer = slices.Concat(mayReachHost, []check{
	tokenAvailable, tokenOpensDatastore, certificatesAvailable, noCAUploadPending, specValid, upgradePathSafe, topologyVersionSettled,
	everyServerReady, membersMatchMachines, everyMemberVotes, notTwoVoters, everyServerResponds,
})

// planInPlaceUpdate plans the next step of an in-place update. It runs after the planners that create and delete Machines, because
// those changes take precedence until K3s is stopped.
func planInPlaceUpdate(s *scope, p *plan) {
	record := s.inPlace.record
	machine := s.Machines[record.Machine]
	// A retry that is requested during the cleanup applies afterwards, because the failure is already visible.
	p.endRetry = metav1.HasAnnotation(s.ControlPlane.ObjectMeta, controlplanev1.RetryInPlaceUpdateAnnotation) && record.Phase != inplace.CleaningUp
	deletedBeforeStart := machine != nil && !machine.DeletionTimestamp.IsZero() && !record.Started()
	obsolete := s.record.Restores() || machine == nil || deletedBeforeStart
	switch {
	case record.Phase != "" && obsolete:
		// A deleted Machine keeps its record while K3s may be restarting, which its Node does not show, and until it reflects its host.
		p.update = inplace.Plan{Record: &inplace.Record{}, RequeueAfter: fastPoll}
	case record.Active():
		in := p.describeUpdate(s, machine)
		p.update = inplace.Decide(in)
		p.prefetch = s.serverToPrefetch(in)
		if p.update.Commit && s.hasLoadedCAs(record) {
			p.planCAsLoaded(s, record.Machine)
		}
	default:
		p.planNextUpdate(s)
	}
	p.requeue(p.update.RequeueAfter)
}

// serverToPrefetch returns the server that is upgraded next, while the current one is watched by its host. Otherwise it returns nil.
// The pull does not begin earlier, because it loads the disk of an etcd member that the quorum needs during the restart.
func (s *scope) serverToPrefetch(in inplace.Input) *clusterv1.Machine {
	record := in.Record
	restarted := record.Phase == inplace.Switching && record.Version != record.From && in.Unverified == nil
	if !restarted || !in.Wanted || s.memory.prefetchedDuring == record.ID {
		return nil
	}
	next := s.outdated().Filter(s.updatesInPlace).Filter(func(m *clusterv1.Machine) bool { return m.Name != record.Machine }).Oldest()
	if next == nil || !s.etcd().NodeReady(next) || s.taskImageTrusted(next.Name, record.Version) != nil {
		return nil
	}
	return next
}

// planNextUpdate begins the update of the oldest outdated server, unless a failure has stopped the rollout.
func (p *plan) planNextUpdate(s *scope) {
	last := s.inPlace.record
	strategy := &s.ControlPlane.Spec.Rollout.Strategy
	if last.Phase == inplace.Stopped {
		retryAt := last.RetryAt()
		retries := !retryAt.IsZero()
		requested := s.ControlPlane.Annotations[controlplanev1.RetryInPlaceUpdateAnnotation] == "true"
		specChanged := strategy.Type != controlplanev1.InPlace || last.Target != inplace.Digest(&s.ControlPlane.Spec)
		nothingToRetry := func() bool { return retries && !s.isOutdated(s.Machines[last.Machine]) }
		switch {
		case requested || specChanged || nothingToRetry():
			p.update.Record = &inplace.Record{}
			last = inplace.Record{}
		case !retries || s.now.Before(retryAt):
			p.update.Status = last.Failure
			p.requeue(retryAt.Sub(s.now))
			return
		}
	}
	if strategy.Type != controlplanev1.InPlace || !s.initialized() {
		return
	}
	machine := s.outdated().Filter(s.updatesInPlace).Oldest()
	if required := replacementBlocksUpdate(s); required != nil {
		p.blockUpdate(required)
		return
	}
	rotatesCAsInPlace := !strategy.ReplacesMachines() && s.caRotationDue()
	needsGate := machine != nil || rotatesCAsInPlace
	if needsGate && !s.inPlace.enabled {
		p.blockUpdate(refusal.New(controlplanev1.InPlaceUpdatesDisabledReason, "The servers are not updated, because the feature gate InPlaceUpdates "+
			"is disabled. Enable it in the control plane provider, or set spec.rollout.strategy.type to RollingUpdate"))
		return
	}
	if machine == nil {
		return
	}
	untrusted := s.taskImageTrusted(machine.Name, s.ControlPlane.Spec.Version)
	if blocked := cmp.Or(p.mayRestart(s, machine), untrusted); blocked != nil {
		p.waitFor(updateInPlace, blocked)
		p.update.Status = inplace.Status{Reason: controlplanev1.UpdatingReason, Message: "Updating Machine " + machine.Name + ". " + blocked.Message}
		return
	}
	p.update = inplace.Begin(s.newUpdate(machine), last, s.now)
}

// blockUpdate reports why the user must act before a rollout continues. It does nothing if blocked is nil.
func (p *plan) blockUpdate(blocked *refusal.Error) {
	if blocked != nil {
		p.update.Status = inplace.Status{Reason: blocked.Reason, Message: blocked.Message}
	}
}

// newUpdate describes the update that brings a Machine up to date.
func (s *scope) newUpdate(machine *clusterv1.Machine) inplace.Record {
	spec := &s.ControlPlane.Spec
	record := inplace.Record{
		Machine: machine.Name, Target: inplace.Digest(spec), From: cmp.Or(s.nodeVersion(machine), machine.Spec.Version), Version: spec.Version,
		TimeoutSeconds: spec.Rollout.Strategy.InPlace.TimeoutSeconds, Rewind: s.mayRewind(),
	}
	fields := s.changesOf(machine).Restart
	if slices.ContainsFunc(fields, func(field string) bool { return strings.HasPrefix(field, outdated.ConfigField) }) {
		desired := encryption.OfServer(&s.Configs[machine.Name].Spec).Apply(&spec.KThreesConfigSpec)
		record.Settings = &inplace.Settings{ServerConfig: desired.ServerConfig, AgentConfig: desired.AgentConfig}
	}
	if slices.Contains(fields, outdated.ConfigField+".files") {
		record.Settings.SetFiles(s.Configs[machine.Name].Spec.Files, spec.KThreesConfigSpec.Files)
	}
	s.updateSnapshotDefaults(&record)
	record.LoadsCAs = slices.Contains(fields, outdated.CARotationField)
	if record.LoadsCAs || slices.Contains(fields, outdated.AfterField) {
		record.RestartedAfter = metav1.NewTime(s.now.Truncate(time.Second))
	}
	return record
}

// mayRewind reports whether the user allows a rollback to rewind the database, and no other etcd member would be affected.
func (s *scope) mayRewind() bool {
	return s.ControlPlane.Spec.Rollout.Strategy.InPlace.DatabaseRewind == controlplanev1.RewindIfRequired && s.embeddedEtcd() && len(s.Machines) == 1
}

// nodeVersion returns the K3s version in a Machine's Node, or "". The Machine's status shows a new version later.
func (s *scope) nodeVersion(machine *clusterv1.Machine) string {
	if node := s.etcd().NodeOf(machine); node != nil {
		return node.Status.NodeInfo.KubeletVersion
	}
	return ""
}

// describeUpdate returns the state of the cluster as the input for the running update.
func (p *plan) describeUpdate(s *scope, machine *clusterv1.Machine) inplace.Input {
	record := s.inPlace.record
	spec := &s.ControlPlane.Spec
	sameSpec := record.Target == inplace.Digest(spec)
	in := inplace.Input{Now: s.now, Record: record, Result: s.inPlace.result}
	in.Committed = s.Reflects(machine, record) && !s.hasLoadedCAs(record)
	in.Deleted = !machine.DeletionTimestamp.IsZero()
	in.Reconnecting = s.inGracePeriod() || clusterUIDKnown(s) != nil
	in.Misreported = s.settledVersion(machine) != s.etcd().RunningVersion(machine)
	in.Wanted = sameSpec && s.inPlace.enabled && spec.Rollout.Strategy.Type == controlplanev1.InPlace && s.updatesInPlace(machine) &&
		record.Rewind == s.mayRewind() && replacementBlocksUpdate(s) == nil && !p.changesServers(s)
	if sameSpec && in.Committed {
		// A request is not part of the digest, so it may be newer than the update.
		in.Remaining = slices.DeleteFunc(slices.Clone(s.changesOf(machine).Restart), func(field string) bool {
			return field == outdated.AfterField || field == outdated.CARotationField
		})
	}
	if in.Unreachable = cmp.Or(failed(s, mayReachHost...)...); in.Unreachable == nil && s.etcd().NodeOf(machine) == nil {
		in.Unreachable = cmp.Or(providerIDMatches(s, machine), refusal.New(machines.ServerNotReadyReason, "Waiting for Machine %s to have a Node", machine.Name))
	}
	in.Unstable = p.mayRestart(s, machine)
	in.Unverified = updateVerified(s, machine)
	if !annotations.HasSkipRemediation(machine) {
		in.Unprotected = refusal.Wait(operation.WaitReason, "Waiting for the Machine to be excluded from remediation")
	}
	if s.embeddedEtcd() && spec.Rollout.SnapshotPolicy != controlplanev1.SnapshotNever {
		in.Snapshot = func() *refusal.Error {
			// The first server of a rollout needs a new snapshot, because a recent one may predate a different change.
			var since time.Time
			if len(s.outdated()) == len(s.Active()) {
				since = record.Since.Time
			}
			return p.awaitSnapshot(s, snapshotBeforeUpdate, since, "before the update")
		}
	}
	return in
}

// changesOf returns the fields for which a Machine needs a rollout. It reuses the result of [scope.readInPlaceUpdate].
func (s *scope) changesOf(machine *clusterv1.Machine) rendered.Difference {
	if difference, known := s.inPlace.differences[machine.Name]; known {
		return difference
	}
	return s.difference(machine)
}

// updatesInPlace reports whether a Machine is outdated, and needs no replacement.
func (s *scope) updatesInPlace(machine *clusterv1.Machine) bool {
	return s.changesOf(machine).InPlace()
}

// toReplace returns the active Machines that a rollout replaces.
func (s *scope) toReplace() collections.Machines {
	if yielding := s.yielding(); len(yielding) > 0 {
		return yielding
	}
	switch strategy := &s.ControlPlane.Spec.Rollout.Strategy; {
	case strategy.Type != controlplanev1.InPlace:
		return s.outdated()
	case !strategy.ReplacesMachines():
		return nil
	}
	return s.Active().Filter(func(machine *clusterv1.Machine) bool { return len(s.changesOf(machine).Replace) > 0 })
}

// replacementBlocksUpdate returns an error if an outdated Machine needs a replacement that the strategy forbids. No other server is
// updated then, because the rollout could not finish.
func replacementBlocksUpdate(s *scope) *refusal.Error {
	if s.ControlPlane.Spec.Rollout.Strategy.ReplacesMachines() {
		return nil
	}
	var fields []string
	blocked := collections.New()
	for _, name := range machines.Names(s.Active()) {
		if replace := s.changesOf(s.Machines[name]).Replace; len(replace) > 0 {
			fields = append(fields, replace...)
			blocked.Insert(s.Machines[name])
		}
	}
	if len(blocked) == 0 {
		return nil
	}
	fields = slices.Compact(slices.Sorted(slices.Values(fields)))
	return refusal.New(controlplanev1.ReplacementRequiredReason, "%s must be replaced, because a change of %s cannot be made in place. %s. "+
		"Revert the change, or %s", text.Machines(blocked), strings.Join(fields, ", "), inplace.ReplacementErases, inplace.AllowReplacement(s.Cluster))
}

// changesServers reports whether the set of servers is about to change. An update that has not stopped K3s is then canceled.
func (p *plan) changesServers(s *scope) bool {
	return p.restoring || p.machineChange != machineChange{} ||
		p.progress(s, operation.Rollout).Stage != operation.Idle || p.progress(s, operation.Scaling).Stage != operation.Idle
}

// mayRestart returns an error if it is unsafe to stop K3s on a Machine.
func (p *plan) mayRestart(s *scope, machine *clusterv1.Machine) *refusal.Error {
	if blocked := cmp.Or(p.mayStart(s, operation.ServerUpdate, mayRestartServer), versionAllowed(s, machine.Name, s.nodeVersion(machine))); blocked != nil {
		return blocked
	}
	if p.record != nil {
		return refusal.Wait(operation.WaitReason, "Waiting for other changes to the control plane to finish")
	}
	return p.admit(s, disruption{restart: machine})
}

// notTwoVoters fails if etcd has two voters. Stopping one costs the quorum, after which the other K3s exits too.
func notTwoVoters(s *scope) *refusal.Error {
	if s.embeddedEtcd() && s.etcd().Voters() == 2 {
		return refusal.Wait(operation.WaitReason, "etcd has two voters, so restarting one would stop both. Set spec.replicas to 1 or 3")
	}
	return nil
}

func everyServerResponds(s *scope) *refusal.Error { return s.inPlace.notServing }

// updateVerified returns an error until a Machine's server is healthy with the version of the update.
func updateVerified(s *scope, machine *clusterv1.Machine) *refusal.Error {
	if blocked := cmp.Or(failed(s, mayReachHost...)...); blocked != nil {
		return blocked
	}
	if version := s.inPlace.record.Version; s.nodeVersion(machine) != version {
		return refusal.New(machines.ServerNotReadyReason, "Waiting for the Node to report K3s %s", version)
	}
	if !s.etcd().IsHealthy(machine) {
		return refusal.New(machines.ServerNotReadyReason, "Waiting for the Node and its etcd member to become healthy")
	}
	return nil
}
