package recovery

import "slices"

// Host is the observed state of a host. Unless it is reachable, only the fields up to Unreachable are set.
type Host struct {
	Name   string
	Server bool

	// Leaves is true for a host that a backup has, but the command does not use. The user has given it up, so no step waits for it.
	Leaves bool

	// Unreachable is the reason why the login has failed, or empty.
	Unreachable string

	// MissingDisk is the mount point of a disk with data that is not mounted, or empty.
	MissingDisk string

	// Claim identifies the host, and is empty if it has none. IsOwn is true if the claim is one of this cluster's.
	Claim string
	IsOwn bool

	// HasUnclaimedData is true if the cluster's data has survived a reinstallation of the system. IsAdopted is true once a recovery has
	// given that data a claim. Recorded is the claim that the attempt has released for this host, or empty.
	HasUnclaimedData, IsAdopted bool
	Recorded                    string

	Bootstrapped, HasDatabase bool

	// HasVolumes is true if the host has a local volume, and KeepsVolumes once the host has recorded that its next claim gets them.
	HasVolumes, KeepsVolumes bool

	// StoppedBy is the [Attempt.First] of the recovery that has stopped K3s for good. It is empty if K3s can start.
	StoppedBy string

	// Attempts has the claims of restored servers on this host that a cancellation may erase.
	Attempts []string

	Previous Previous
}

// Previous is the previous server that a recovery has set aside on a host.
type Previous struct {
	Exists bool

	// Claim is empty until the server's files are copied. IsSetAside is true once its data is moved too, until a cancellation
	// begins to move it back, which sets IsReturning.
	Claim                   string
	IsSetAside, IsReturning bool

	// IsMissing is true if the data that was set aside is no longer there.
	IsMissing bool

	// HasVolumes is true if the volumes were set aside too, as v0.10.0 did.
	HasVolumes bool
}

// isAway reports whether the host may have data that cannot be seen now.
func (h Host) isAway() bool { return h.Unreachable != "" || h.MissingDisk != "" }

func (h Host) isMember() bool { return !h.Leaves }

func (h Host) isPresent() bool { return h.isMember() && !h.isAway() }

func (h Host) is(other Host) bool { return h.Name == other.Name }

// runsAttempt reports whether the host's claim is that of a restored server whose recovery can be canceled.
func (h Host) runsAttempt() bool { return h.Claim != "" && slices.Contains(h.Attempts, h.Claim) }

// Attempt is what the unfinished backup of one recovery has decided.
type Attempt struct {
	// First is the claim of the server that restores the snapshot, and identifies the attempt. FirstHost is its host.
	First, FirstHost string

	// Hosts has the names of all hosts in the backup.
	Hosts []string

	// Released has the claims that the providers may erase, and Workers those that keep their Machines.
	Released, Workers []string

	Phase Phase

	// RefusesVolumes is true for an attempt of v0.10.0 or earlier, whose bootstrap data refuses a host with volumes.
	RefusesVolumes bool

	// ErasesAtOnce is true for an attempt of v0.9.0, which did not set the previous server aside.
	ErasesAtOnce bool
}

// found reports whether a claim existed when the attempt was planned.
func (a Attempt) found(claim string) bool {
	return slices.Contains(a.Released, claim) || slices.Contains(a.Workers, claim)
}

// State is the input of all plans.
type State struct {
	Hosts []Host

	// Attempts has the recoveries since the last complete backup, newest first. Established has the claims in that backup.
	Attempts    []Attempt
	Established []string

	Cluster Cluster

	// Cancels is true for --cancel-recovery. Waits is true if the command has --snapshot, and so waits for the hosts to join.
	Cancels, Waits bool

	// Done has the actions that this command has completed. The plans use it for steps that are cheaper to repeat than to observe.
	Done Actions
}

// Cluster is what the command knows of the cluster at the endpoint.
type Cluster struct {
	Responds bool

	// IsHandedOver is true if the providers manage the objects of the newest attempt.
	IsHandedOver bool

	// Works is true if the API works on a server, although the endpoint is silent. MayWork is true if a server has its data, but is
	// stopped or has no quorum. Diagnosis says so in full sentences. All three are set only if the endpoint is silent.
	Works, MayWork bool
	Diagnosis      string
}

// attempt returns the recovery that the command continues.
func (s State) attempt() Attempt { return s.Attempts[0] }

// hostsWhere returns the names of the hosts that match.
func (s State) hostsWhere(matches func(Host) bool) (names []string) {
	for _, h := range s.Hosts {
		if matches(h) {
			names = append(names, h.Name)
		}
	}
	return names
}

// firstHost returns the host of the attempt's restored server. It counts as leaving if the command does not know it.
func (s State) firstHost() Host { return s.host(s.attempt().FirstHost) }

func (s State) host(name string) Host {
	if i := slices.IndexFunc(s.Hosts, func(h Host) bool { return h.Name == name }); i >= 0 {
		return s.Hosts[i]
	}
	return Host{Name: name, Server: true, Leaves: true, Unreachable: "it is unknown"}
}

// isManaged reports whether the providers have the hosts. From then on, only they may change a claim.
func (s State) isManaged() bool { return s.Cluster.IsHandedOver || s.Done.Has(HandOver) }

// omitted returns the attempt's hosts that the command does not use.
func (s State) omitted() []string {
	members := s.hostsWhere(Host.isMember)
	return slices.DeleteFunc(slices.Clone(s.attempt().Hosts), func(name string) bool { return slices.Contains(members, name) })
}

// awayMembers returns the named hosts that are unreachable, or lack a disk.
func (s State) awayMembers() []string {
	return s.hostsWhere(func(h Host) bool { return h.isMember() && h.isAway() })
}

// isCommitted reports whether an attempt is past its point of no return. The record is missing if v0.10.0 has begun the attempt, and
// in an earlier copy of the directory, so the hosts count too.
func (s State) isCommitted(a Attempt) bool {
	return a.Phase == Committed || slices.ContainsFunc(s.Hosts, func(h Host) bool {
		isInPlace := h.Claim == a.First && !h.runsAttempt()
		return isInPlace || h.Previous.Claim == a.First
	})
}

// IsCommitted is like isCommitted for the newest attempt, whose providers may also have left evidence.
func (s State) IsCommitted() bool {
	a, first := s.attempt(), s.firstHost()
	isBeforeCommit := slices.Contains(first.Attempts, a.First) || a.found(first.Claim)
	hostHasJoined := !isBeforeCommit && slices.ContainsFunc(s.newClaims(), func(name string) bool {
		// The attempt has not seen the claim of a host that the user adds later, or one that a cancellation has brought back.
		claim := s.host(name).Claim
		isOlder := slices.Contains(s.Established, claim) || slices.ContainsFunc(s.Attempts, func(earlier Attempt) bool { return earlier.found(claim) })
		return slices.Contains(a.Hosts, name) && !isOlder
	})
	return s.isCommitted(a) || s.Cluster.IsHandedOver || hostHasJoined
}

// newClaims returns the named hosts that the cluster has claimed since the attempt was planned.
func (s State) newClaims() []string {
	a := s.attempt()
	return s.hostsWhere(func(h Host) bool {
		return h.isMember() && h.IsOwn && h.Claim != a.First && !h.runsAttempt() && !a.found(h.Claim)
	})
}

// cancelable returns the attempts that a cancellation undoes. An earlier attempt that is committed is the cluster to return to.
func (s State) cancelable() []Attempt {
	if i := slices.IndexFunc(s.Attempts, s.isCommitted); i >= 0 {
		return s.Attempts[:i]
	}
	return s.Attempts
}

// hasStaleAttempt reports whether a host was away when its restored server was committed, and still marks that server as erasable.
func (s State) hasStaleAttempt(h Host) bool {
	return slices.ContainsFunc(h.Attempts, func(claim string) bool {
		isCommitted := slices.ContainsFunc(s.Attempts, func(a Attempt) bool { return a.First == claim && a.Phase == Committed })
		return isCommitted || slices.Contains(s.Established, claim)
	})
}
