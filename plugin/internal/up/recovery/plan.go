package recovery

import "slices"

// Next plans the next step of the newest attempt, or of its cancellation.
func Next(s State) Step {
	switch {
	case s.Cancels:
		return planCancellation(s)
	case s.attempt().Phase == Committed:
		return planHandOver(s)
	case s.IsCommitted():
		return Step{Action: Commit}
	case !s.Waits:
		return refuse(unfinished())
	}
	return planRestore(s)
}

// planRestore plans the steps up to the point of no return. None of them erases a previous server or a volume.
func planRestore(s State) Step {
	a, first := s.attempt(), s.firstHost()
	hasStarted := first.Claim == a.First
	switch away := s.awayMembers(); {
	case len(away) > 0:
		return refuse(s.hostsAreAway(away, RunAgain, OmitLostHosts, Cancel))
	case first.Leaves, len(s.newClaims()) > 0:
		return refuse(hostsHaveChanged())
	case first.Previous.IsReturning:
		return refuse(cancellationIsUnfinished(first.Name))
	case !hasStarted && (s.Cluster.Responds || s.Cluster.Works):
		return refuse(previousClusterWorks(s.Cluster))
	}
	return firstDue(
		s.onceOn(Prepare, Host.isPresent),
		s.onceOn(Upload, first.is).when(!hasStarted),
		s.on(EndAttempts, s.hasStaleAttempt),
		s.on(Adopt, func(h Host) bool { return h.isPresent() && h.HasUnclaimedData && h.Recorded != "" }),
		s.on(Stop, s.mustStop),
		s.onceOn(StopWorker, s.staysWorker).when(!hasStarted),
		// A bootstrap of v0.10.0 that has yet to check the host would refuse them.
		s.on(RevealVolumes, hidesVolumes).when(!hasStarted || first.Bootstrapped),
		s.on(KeepVolumes, hasUnprotectedVolumes),
		clearFirstHost(a, first).when(!hasStarted),
		s.on(Restore, first.is).when(!hasStarted || !first.Bootstrapped),
		s.once(Open),
		s.onceOn(DeleteStale, first.is),
		s.onceOn(StartWorkers, s.staysWorker),
		s.once(Install),
		rule{true, Step{Action: Commit}},
	)
}

func (s State) staysWorker(h Host) bool {
	return h.isPresent() && slices.Contains(s.attempt().Workers, h.Claim)
}

// mustStop reports whether a host could run a server beside the restored one, or Pods that the restored cluster does not know.
func (s State) mustStop(h Host) bool {
	a := s.attempt()
	isLeavingServer := h.Leaves && h.Server && (h.IsOwn || h.runsAttempt()) && h.Claim != a.First
	return h.Unreachable == "" && h.StoppedBy == "" && (slices.Contains(a.Released, h.Claim) || isLeavingServer)
}

// hasUnprotectedVolumes reports whether a reinstalled host has volumes. The release of a claim protects those of the other hosts.
func hasUnprotectedVolumes(h Host) bool {
	return h.isPresent() && h.Claim == "" && h.HasVolumes && !h.KeepsVolumes
}

func hidesVolumes(h Host) bool { return h.isPresent() && h.Previous.HasVolumes }

// clearFirstHost is due until the host of the restored server has no claim.
func clearFirstHost(a Attempt, h Host) rule {
	isFromEarlierRecovery := h.Previous.Exists && len(h.Attempts) == 0
	var action Action
	switch {
	case isFromEarlierRecovery && h.Claim != "":
		action = AbsorbPrevious
	case isFromEarlierRecovery:
		// That recovery's cluster has worked, because its provider has replaced the server on this host.
		action = FreeHosts
	case !slices.Contains(h.Attempts, a.First):
		action = BeginAttempt
	case h.Claim == "":
		return rule{}
	case h.runsAttempt():
		action = ReplaceAttempt
	case h.Previous.IsSetAside && h.Previous.Claim == h.Claim:
		action = RemoveK3s
	default:
		action = SetAside
	}
	return rule{true, Step{Action: action, Hosts: []string{h.Name}}}
}

// planHandOver plans the steps after the point of no return. They skip each host that is away.
func planHandOver(s State) Step {
	if !s.Done.Has(Open) && !s.Cluster.Responds {
		return refuse(s.restoredClusterIsSilent())
	}
	first := s.firstHost()
	completes := s.Waits || !s.Cluster.IsHandedOver
	// The providers may wait for a missing host, and then add no other one.
	canJoin := len(s.awayMembers()) == 0 && (len(s.omitted()) == 0 || !s.Cluster.IsHandedOver)
	hasPrevious := func(h Host) bool { return h.isPresent() && h.Previous.Exists }
	return firstDue(
		s.onceOn(EndAttempts, func(h Host) bool { return h.Unreachable == "" && len(h.Attempts) > 0 }),
		s.onceOn(Prepare, Host.isPresent).when(completes),
		s.on(Stop, s.mustStop).when(!s.isManaged()),
		s.on(RevealVolumes, hidesVolumes),
		s.once(Open),
		s.onceOn(StartWorkers, s.staysWorker).when(!s.isManaged()),
		// The providers of an earlier release would erase the volumes.
		s.once(Install).when(completes),
		s.once(HandOver).when(completes),
		s.once(AwaitOperator),
		s.onceOn(FreeHosts, func(h Host) bool { return hasPrevious(h) && !first.is(h) }),
		s.once(AddHosts).when(s.Waits),
		s.once(AwaitHosts).when(s.Waits && canJoin),
		s.once(EnableWebhooks),
		s.once(AwaitRotations).when(s.Waits && canJoin),
		s.onceOn(ErasePrevious, hasPrevious),
	)
}
