package controllers

import (
	"cmp"
	"fmt"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const manual = "https://github.com/capk3s/capk3s/blob/main/docs/ssh.md"

// hostScope is what a reconcile of a host has read.
type hostScope struct {
	host *infrav1.KThreesSSHHost
	now  time.Time

	// machines are those that have this host, or none yet.
	machines []infrav1.KThreesSSHMachine
}

// holder returns the machine to which a claim belongs, or nil. It prefers the recorded machine to a copy of it.
func (s *hostScope) holder(id string) (found *infrav1.KThreesSSHMachine) {
	for i := range s.machines {
		machine := &s.machines[i]
		preferred := found == nil || machine.Name == claim.Of(s.host).Machine
		if id != "" && claim.IDFor(machine, s.host.Name) == id && preferred {
			found = machine
		}
	}
	return found
}

// settled reports whether the host needs no connection.
func (s *hostScope) settled() bool {
	inUse := s.host.Status.State == infrav1.HostClaimed && s.holder(claim.Of(s.host).ID) != nil
	stable := inUse || s.host.Status.State == infrav1.HostAvailable
	return stable && claim.Verified(s.host) && !s.checkRequested() && !s.volumesRequested()
}

// checkRequested reports whether the annotations request a login that has not been attempted yet.
func (s *hostScope) checkRequested() bool {
	request := s.host.Annotations[infrav1.CheckAnnotation]
	return request != "" && request != s.host.Annotations[infrav1.CheckedAnnotation]
}

// attempt is the key of the backoff. It changes with the object, with a request in an annotation, and when a restore creates the machine of
// the disk's claim.
func (s *hostScope) attempt() string {
	return fmt.Sprint(claim.Revision(s.host), s.holder(s.host.Status.ProviderID) != nil, s.host.Annotations[infrav1.CheckAnnotation], s.volumesRequested())
}

// claims reports whether the claim is to be written. That is never so for a machine that already has its host, although a backup
// can have saved the reservation just before.
func (s *hostScope) claims() bool {
	c := claim.Of(s.host)
	machine := s.holder(c.ID)
	return c.Phase == claim.Reserved && machine != nil && machine.Spec.Host == ""
}

func (s *hostScope) script() string {
	switch c := claim.Of(s.host); {
	case c.Phase == claim.Released && s.host.Status.State == infrav1.HostCleaning:
		return hostops.Watch(c.ID, hostops.CleanupJob)
	case c.Phase == claim.Released:
		return hostops.CleanupReleased(s.host.Namespace, c)
	case s.claims():
		return hostops.Claim(s.host, c, s.now)
	case s.returnsVolumes():
		return hostops.ReturnVolumes(c.ID, claim.VolumesInUseOf(s.host).Directories)
	case s.erasesVolumes():
		return hostops.EraseUnclaimedVolumes(s.host.Status.KeptVolumes.Cluster)
	}
	return hostops.Inspect(s.host, s.now)
}

// hostResult is the next annotation and status of a host.
type hostResult struct {
	claim   claim.Claim
	state   infrav1.HostState
	problem *refusal.Error
}

// conclude interprets the result of [hostScope.script], with the handler for the host's recorded state. A failure means that the disk
// was not read.
func (s *hostScope) conclude(disk hostops.Report, failure *refusal.Error) hostResult {
	switch c := claim.Of(s.host); {
	case c.Phase == claim.Released:
		return s.concludeReleased(c, disk, failure)
	case s.claims():
		return s.concludeReserved(c, disk, failure)
	case s.holder(c.ID) != nil:
		return s.concludeClaimed(c, disk, failure)
	default:
		return s.concludeUnused(c, disk, failure)
	}
}

// concludeUnused handles a host whose object names no existing machine.
func (s *hostScope) concludeUnused(c claim.Claim, disk hostops.Report, failure *refusal.Error) hostResult {
	if failure != nil {
		return hostResult{c, infrav1.HostUnavailable, failure}
	}
	return s.followDisk(disk)
}

// concludeReserved handles a host to which a claim was just sent.
func (s *hostScope) concludeReserved(c claim.Claim, disk hostops.Report, failure *refusal.Error) hostResult {
	if failure != nil {
		// The claim may have been written, but nothing else. Its release lets the machine try a different host.
		return hostResult{c.Release(s.now), infrav1.HostQuarantined, failure}
	}
	return s.followDisk(disk)
}

// concludeClaimed handles the host of a machine, which keeps the host while it is unreachable.
func (s *hostScope) concludeClaimed(c claim.Claim, disk hostops.Report, failure *refusal.Error) hostResult {
	if failure != nil {
		return hostResult{c, infrav1.HostClaimed, failure}
	}
	return s.followDisk(disk)
}

// concludeReleased handles a host whose cleanup is due or running. The cleanup has succeeded once the disk has no claim.
func (s *hostScope) concludeReleased(c claim.Claim, disk hostops.Report, failure *refusal.Error) hostResult {
	switch {
	case failure != nil:
		return quarantine(c, failure)
	case disk.Claim == "":
		return hostResult{state: infrav1.HostCleaning, problem: refusal.Wait(infrav1.CleaningReason, "Waiting for the check of the cleaned host")}
	case disk.Claim != c.ID:
		return s.followDisk(disk)
	case disk.Running:
		return hostResult{c, infrav1.HostCleaning, refusal.Wait(infrav1.CleaningReason, "Waiting for the cleanup to finish")}
	}
	return quarantine(c, refusal.New(infrav1.CleanupFailedReason, "The cleanup failed: %s", cmp.Or(disk.Failure, "it was interrupted")))
}

// followDisk derives the state from the disk alone, because the object may come from a backup or from Git.
func (s *hostScope) followDisk(disk hostops.Report) hostResult {
	switch machine := s.holder(disk.Claim); {
	case machine != nil:
		return hostResult{claim: claim.Claim{ID: disk.Claim, Machine: machine.Name, Phase: claim.Claimed}, state: infrav1.HostClaimed}
	case disk.Claim != "":
		return hostResult{state: infrav1.HostUnavailable, problem: refusal.New(infrav1.UnknownClaimReason,
			"The host has the data of machine %s, which does not use this object. The operator will not erase it. See "+manual+"#free-a-host",
			cmp.Or(disk.Owner, disk.Claim))}
	case disk.Failure != "":
		return hostResult{state: infrav1.HostUnavailable, problem: refusal.New(infrav1.UnfitReason, "The check failed: %s", disk.Failure)}
	}
	return hostResult{state: infrav1.HostAvailable}
}

func quarantine(c claim.Claim, cause *refusal.Error) hostResult {
	warning := refusal.New(cause.Reason, "%s. Until it is cleaned, the host may have the cluster's keys and run K3s", cause.Message)
	return hostResult{c, infrav1.HostQuarantined, warning}
}

// pendingDeletion returns a problem if the object of a claimed host is being deleted, which waits for its machine.
func pendingDeletion(host *infrav1.KThreesSSHHost, result hostResult) *refusal.Error {
	if host.DeletionTimestamp.IsZero() || result.state != infrav1.HostClaimed {
		return nil
	}
	return refusal.New(clusterv1.DeletingReason, "This object is deleted once machine %s has released the host, so no later machine can use it. "+
		"To keep the host, see "+manual+"#keep-a-deleted-host", result.claim.Machine)
}
