package target

import (
	"fmt"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/plugin/internal/output"
)

const (
	// missedRenewals is the number of retry periods without a renewal after which a provider counts as stopped.
	missedRenewals = 5

	// refreshTime is the time that a new leader gets to connect to the workload clusters and to update their status.
	refreshTime = 20 * time.Second

	providersHelp = "https://github.com/capk3s/capk3s/blob/main/docs/troubleshooting.md#the-status-may-be-outdated"
)

// leaseReading is the last known state of a Lease. Its local times are used only for intervals.
type leaseReading struct {
	// lease is nil if the Lease does not exist.
	lease *coordinationv1.Lease

	// requested is the local time at which the last request for the Lease began. firstSeen is the local time of the first response
	// with the current renewal.
	requested, firstSeen time.Time

	// renewedAfter is a local time before the current renewal. It is zero until two readings have differed.
	renewedAfter time.Time

	// age is the time since the last renewal, when the Lease was read.
	age time.Duration
}

// next returns the reading that follows r. serverTime is the API server's time of the response.
func (r leaseReading) next(lease *coordinationv1.Lease, requested, serverTime time.Time) leaseReading {
	next := leaseReading{lease: lease, requested: requested, firstSeen: r.firstSeen, renewedAfter: r.renewedAfter}
	if lease == nil {
		return next
	}
	if r.lease == nil || !r.lease.Spec.RenewTime.Equal(lease.Spec.RenewTime) {
		next.firstSeen = time.Now()
		next.renewedAfter = r.requested
	}
	// The observed renewals limit the age in both directions, because the clocks of two API servers can differ.
	next.age = max(serverTime.Sub(renewedAt(lease)), time.Since(next.firstSeen))
	if !next.renewedAfter.IsZero() {
		next.age = min(next.age, time.Since(next.renewedAfter))
	}
	return next
}

// renewedAt returns the time of the last renewal. It prefers the time that the API server recorded for the last write, because
// spec.renewTime comes from the clock of the provider's Node.
func renewedAt(lease *coordinationv1.Lease) time.Time {
	var written time.Time
	for _, entry := range lease.ManagedFields {
		if entry.Time != nil && entry.Time.After(written) {
			written = entry.Time.Time
		}
	}
	if written.IsZero() && lease.Spec.RenewTime != nil {
		return lease.Spec.RenewTime.Time
	}
	return written
}

func (r leaseReading) isHeld() bool {
	return r.lease != nil && ptr.Deref(r.lease.Spec.HolderIdentity, "") != "" && r.lease.Spec.RenewTime != nil
}

// isRenewed reports whether a process holds the Lease and still renews it.
func (r leaseReading) isRenewed(retryPeriod time.Duration) bool {
	if !r.isHeld() {
		return false
	}
	limit := missedRenewals * retryPeriod
	if seconds := r.lease.Spec.LeaseDurationSeconds; seconds != nil {
		limit = min(limit, time.Duration(*seconds)*time.Second)
	}
	// The API server's times are in whole seconds.
	return r.age <= limit+time.Second
}

// hasRefreshed reports whether the holder has had the time to update the status of the clusters. A cluster that was created during its
// term has no status from a previous holder.
func (r leaseReading) hasRefreshed(clusters []*clusterv1.Cluster) bool {
	if r.lease.Spec.AcquireTime == nil {
		return true
	}
	// Both times come from the holder's clock.
	held := r.lease.Spec.RenewTime.Sub(r.lease.Spec.AcquireTime.Time)
	clockWasSetBack := held < -time.Second
	if held >= refreshTime || clockWasSetBack {
		return true
	}
	acquired := renewedAt(r.lease).Add(-held)
	for _, cluster := range clusters {
		if cluster.CreationTimestamp.Time.Before(acquired.Truncate(time.Second)) {
			return false
		}
	}
	return len(clusters) > 0
}

// runsElsewhere reports whether nothing shows that the provider is meant to run in this cluster: it has no Lease, and its Deployment
// is scaled to zero or was never processed by a controller.
func (p *provider) runsElsewhere(r leaseReading) bool {
	if p.deployment == nil || r.lease != nil {
		return false
	}
	return ptr.Deref(p.deployment.Spec.Replicas, 1) == 0 || p.deployment.Status.ObservedGeneration == 0
}

// whyStopped returns the state of a provider that does not renew its Lease, and the next step. The text does not change while the
// state lasts, so a wait prints it once.
func (m *Management) whyStopped(p *provider, r leaseReading) (state, action string) {
	d := p.deployment
	switch {
	case d == nil && p.lease.Name == "":
		return "is not installed", "To install it again, see " + providersHelp
	case d == nil:
		return "has no Deployment in namespace " + p.lease.Namespace, "Unless clusterctl is upgrading it, install it again: " + providersHelp
	case ptr.Deref(d.Spec.Replicas, 1) == 0:
		return "is scaled to zero", "To start it, run: " + m.Kubectl("scale", "deployment", d.Name, "-n", d.Namespace, "--replicas=1")
	}
	action = "Check its Pod and the Pod's Node: " + m.Kubectl("get", "pods", "-n", d.Namespace, "-o", "wide")
	switch {
	case d.Status.ObservedGeneration > 0 && d.Status.ReadyReplicas == 0:
		return "has no ready Pod", action
	case !r.isHeld():
		return fmt.Sprintf("does not hold its Lease %s", p.lease), action
	}
	return fmt.Sprintf("has not renewed its Lease since %s", output.TimeText(metav1.NewTime(renewedAt(r.lease)))), action
}
