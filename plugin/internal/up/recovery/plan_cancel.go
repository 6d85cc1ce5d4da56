package recovery

import "slices"

// planCancellation returns to the cluster from before the attempts. It erases a restored server only after it has seen the data that
// takes its place.
func planCancellation(s State) Step {
	if refusal := s.checkCancelable(); refusal != nil {
		return refuse(refusal)
	}
	isUsable := func(h Host) bool { return !h.isAway() }
	// A cleanup that was interrupted may still be running.
	isHalfRemoved := func(h Host) bool { return len(h.Attempts) > 0 && h.Previous.IsSetAside && h.Claim == h.Previous.Claim }
	return firstDue(
		s.onceOn(Reserve, isUsable),
		s.on(EndAttempts, s.hasStaleAttempt),
		s.onceOn(StopWorker, func(h Host) bool { return isUsable(h) && s.isKeptWorker(h) }),
		// The disk of a host that the user has given up may be missing. Its restored server must not run beside the previous ones.
		s.on(Stop, func(h Host) bool { return h.MissingDisk != "" && h.runsAttempt() && h.StoppedBy == "" }),
		s.on(EraseAttempt, func(h Host) bool { return isUsable(h) && h.runsAttempt() }),
		s.on(RemoveK3s, func(h Host) bool { return isUsable(h) && isHalfRemoved(h) }),
		s.on(MoveBack, func(h Host) bool { return isUsable(h) && len(h.Attempts) > 0 && !h.Previous.IsMissing }),
		s.onceOn(Tidy, isUsable),
		s.onceOn(Start, s.mayStart),
		s.onceOn(RevokeKeys, isUsable),
		s.once(RetireBackups),
	)
}

// checkCancelable returns nil if the previous cluster can return.
func (s State) checkCancelable() *Refusal {
	if s.IsCommitted() {
		return tooLateToCancel()
	}
	isFirst := func(h Host) bool {
		return h.isMember() && slices.ContainsFunc(s.cancelable(), func(a Attempt) bool { return a.FirstHost == h.Name })
	}
	if away := s.hostsWhere(func(h Host) bool { return isFirst(h) && h.isAway() }); len(away) > 0 {
		return s.firstHostIsAway(away)
	}
	if missing := s.hostsWhere(func(h Host) bool { return isFirst(h) && h.Previous.IsMissing }); len(missing) > 0 {
		return previousDataIsMissing(missing)
	}
	first := s.firstHost()
	hasPreviousServer := slices.ContainsFunc(s.Hosts, func(h Host) bool { return h.Server && (s.mayStart(h) || h.Previous.Claim != "") })
	if s.attempt().ErasesAtOnce && first.Recorded != "" && !hasPreviousServer {
		return erasedByEarlierRelease(first.Name)
	}
	return nil
}

func (s State) isKeptWorker(h Host) bool {
	return slices.ContainsFunc(s.cancelable(), func(a Attempt) bool { return slices.Contains(a.Workers, h.Claim) })
}

// wasStopped reports whether the canceled attempts have stopped a host, or were about to. A server that an earlier recovery has
// stopped belongs to the cluster before that one.
func (s State) wasStopped(h Host) bool {
	return s.isKeptWorker(h) || slices.ContainsFunc(s.cancelable(), func(a Attempt) bool {
		return h.StoppedBy == a.First || (h.StoppedBy == "" && a.found(h.Claim))
	})
}

// mayStart reports whether a host has been seen with its part of the previous cluster. Without its database, a server could initialize
// an empty cluster.
func (s State) mayStart(h Host) bool {
	hasData := h.HasDatabase || !h.Server
	return !h.isAway() && s.wasStopped(h) && hasData && !h.runsAttempt() && !h.IsAdopted
}
