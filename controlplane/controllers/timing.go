package controllers

import (
	"cmp"
	"fmt"
	"time"
)

const (
	// DefaultRemoteConditionsGracePeriod is the default of [Reconciler.RemoteConditionsGracePeriod], as in
	// KubeadmControlPlane.
	DefaultRemoteConditionsGracePeriod = 5 * time.Minute

	// minRemoteConditionsGracePeriod exceeds the 75 seconds that the cluster cache may take to drop a dead connection.
	// After the grace period the reconciler stops polling, and relies on the cache to report a new connection.
	minRemoteConditionsGracePeriod = 2 * time.Minute

	// DefaultRestoreGracePeriod is the default and the minimum of [Reconciler.RestoreGracePeriod]. A restore rolls
	// resourceVersion back, so a client with an existing watch can miss updates for hours. After this period the cluster
	// caches, including Cluster API's own, have dropped their connections and will list again.
	DefaultRestoreGracePeriod = time.Minute
)

// gracePeriods are the grace periods of a [Reconciler], with the defaults applied.
type gracePeriods struct {
	remoteConditions, restore time.Duration
}

func (r *Reconciler) gracePeriods() gracePeriods {
	return gracePeriods{
		remoteConditions: cmp.Or(r.RemoteConditionsGracePeriod, DefaultRemoteConditionsGracePeriod),
		restore:          cmp.Or(r.RestoreGracePeriod, DefaultRestoreGracePeriod),
	}
}

func (g gracePeriods) validate() error {
	if g.remoteConditions < minRemoteConditionsGracePeriod {
		return fmt.Errorf("the remote conditions grace period of %s can end before a dead connection is dropped: set --remote-conditions-grace-period to at least %s",
			g.remoteConditions, minRemoteConditionsGracePeriod)
	}
	if g.restore < DefaultRestoreGracePeriod {
		return fmt.Errorf("the restore grace period of %s can end before connections to the previous servers are closed: set --restore-grace-period to at least %s",
			g.restore, DefaultRestoreGracePeriod)
	}
	return nil
}

func (r *Reconciler) now() time.Time {
	if r.Clock == nil {
		return time.Now()
	}
	return r.Clock.Now()
}
