package controllers

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// cleanupTimeout limits how long the deletion of a machine waits for its host. The host's controller continues afterwards.
const cleanupTimeout = 5 * time.Minute

// release has the host of a deleted machine erased, if that is allowed. It returns nil once the deletion may finish.
func (p *Provider) release(ctx context.Context, s *machineScope) error {
	released, wait := planRelease(s, time.Now())
	if released.Volumes == claim.EraseVolumes {
		if err := p.giveUpKeptVolumes(ctx, s); err != nil {
			return err
		}
	}
	if released.ID != "" {
		if err := p.patch(ctx, s.host, func() { released.SetOn(s.host) }); err != nil {
			return err
		}
		p.record(s.host, cleanupStartedEvent, "Started the cleanup of host %s, because Machine %s is being deleted", released.Machine)
	}
	if wait == nil {
		return nil
	}
	return wait
}

// planRelease returns the annotation that allows erasing the host, or the zero value. wait is nil if the deletion may finish.
func planRelease(s *machineScope, now time.Time) (released claim.Claim, wait *refusal.Error) {
	if s.host == nil || s.claimLost() {
		return claim.Claim{}, nil
	}
	own := claim.Claim{ID: claim.IDFor(s.machine, s.host.Name), Machine: s.machine.Name}
	recorded := claim.Of(s.host)
	isOwn := recorded.ID == own.ID && recorded.Machine == own.Machine
	switch {
	case recorded.ID != "" && !isOwn:
		return claim.Claim{}, nil
	case recorded.Phase == claim.Released && s.host.Status.State == infrav1.HostQuarantined && !s.clusterDeleted():
		// A control plane replaces a server only after its deletion. The host's controller retries the cleanup, and no machine gets
		// the host until then.
		return claim.Claim{}, nil
	case recorded.Phase == claim.Released:
		return claim.Claim{}, waitForCleanup(s.host, recorded.ReleasedAt.Add(cleanupTimeout).Sub(now))
	case s.machine.Spec.Host == "":
		// The host has at most the claim.
		return own.Release(now), nil
	case s.namespaceDeleted:
		// That is often an accident, which a backup can undo only while the hosts have their data.
		return claim.Claim{}, nil
	case s.owner == nil, s.owner.DeletionTimestamp.IsZero():
		// The node was neither drained nor removed from etcd, and may still be needed.
		return claim.Claim{}, nil
	case conditions.GetReason(s.owner, clusterv1.MachineDeletingCondition) != clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason:
		return claim.Claim{}, refusal.Wait(clusterv1.DeletingReason, "Waiting for the drain and the hooks of Machine %s", s.owner.Name)
	}
	return s.releaseOf(own, now), waitForCleanup(s.host, cleanupTimeout)
}

// releaseOf returns the release of a claim whose Machine is being deleted. A missing Cluster does not authorize erasing kept volumes.
func (s *machineScope) releaseOf(own claim.Claim, now time.Time) claim.Claim {
	switch {
	case s.cluster != nil && !s.cluster.DeletionTimestamp.IsZero():
		return own.ReleaseWith(claim.EraseVolumes, s.clusterName(), now)
	case metav1.HasAnnotation(s.owner.ObjectMeta, infrav1.KeepVolumesAnnotation):
		return own.ReleaseWith(claim.KeepVolumes, s.clusterName(), now)
	}
	return own.Release(now)
}

// clusterDeleted reports whether the machine is part of a teardown. No replacement waits then, and the management cluster may be
// deleted next, so a failed cleanup is worth the wait for its retries.
func (s *machineScope) clusterDeleted() bool {
	return s.cluster == nil || !s.cluster.DeletionTimestamp.IsZero()
}

func waitForCleanup(host *infrav1.KThreesSSHHost, remaining time.Duration) *refusal.Error {
	if remaining <= 0 {
		return nil
	}
	wait := refusal.Wait(clusterv1.DeletingReason, "Waiting up to %.0f minutes for the cleanup of host %s", cleanupTimeout.Minutes(), describe(host))
	return wait.RetryIn(remaining)
}
