package controllers

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// readPool reads the hosts of a machine that has none yet, and finds its reservation.
func (s *machineScope) readPool(ctx context.Context, reader client.Reader) error {
	hosts := &infrav1.KThreesSSHHostList{}
	if err := reader.List(ctx, hosts, client.InNamespace(s.machine.Namespace)); err != nil {
		return err
	}
	slices.SortFunc(hosts.Items, func(a, b infrav1.KThreesSSHHost) int { return strings.Compare(a.Name, b.Name) })
	s.pool = nil
	for _, host := range hosts.Items {
		if c := claim.Of(&host); c.ID == claim.IDFor(s.machine, host.Name) && c.Phase != claim.Released {
			s.host = &host
		}
		if host.Spec.Pool == s.machine.Spec.Pool && host.DeletionTimestamp.IsZero() && !annotations.HasPaused(&host) {
			s.pool = append(s.pool, host)
		}
	}
	return nil
}

// freeHost prefers a host that keeps volumes of the machine's cluster. It returns nil if the pool has no host for that cluster, or if
// the machine waits for [machineScope.awaitedHost].
func (s *machineScope) freeHost() (spare *infrav1.KThreesSSHHost) {
	for i := range s.pool {
		switch host := &s.pool[i]; {
		case !existinghosts.IsFreeFor(host, s.clusterName()) || !claim.Verified(host):
		case existinghosts.KeepsVolumesFor(host, s.clusterName()):
			return host
		case spare == nil:
			spare = host
		}
	}
	if s.awaitedHost() != nil {
		return nil
	}
	return spare
}

// awaitedHost returns a host of the pool that is about to become available with volumes of the machine's cluster, or nil. The wait is
// limited, because the cluster lacks a server meanwhile.
func (s *machineScope) awaitedHost() *infrav1.KThreesSSHHost {
	if s.patienceLeft() <= 0 {
		return nil
	}
	for i := range s.pool {
		host := &s.pool[i]
		c, state := claim.Of(host), host.Status.State
		// A recovery by "clusterctl k3s up" can have recorded the volumes only on the disk.
		mayKeep := (c.Volumes == claim.KeepVolumes && c.Cluster == s.clusterName()) || state == ""
		awaitsCleanup := c.Phase == claim.Released && state != infrav1.HostQuarantined && mayKeep
		isUnread := c.ID == "" && state != infrav1.HostUnavailable && !claim.Verified(host)
		awaitsCheck := state == infrav1.HostCleaning || isUnread
		if awaitsCleanup || (awaitsCheck && existinghosts.KeepsVolumesFor(host, s.clusterName())) {
			return host
		}
	}
	return nil
}

func (s *machineScope) patienceLeft() time.Duration {
	return time.Until(s.machine.CreationTimestamp.Add(cleanupTimeout))
}

// acquireHost takes the next step towards spec.host. It always returns an error, because the machine is not ready yet.
func (p *Provider) acquireHost(ctx context.Context, s *machineScope) error {
	machine := s.machine
	if s.host == nil && s.freeHost() != nil {
		// The cache may lack this machine's last reservation.
		if err := s.readPool(ctx, p.APIReader); err != nil {
			return err
		}
	}
	var err error
	switch {
	case s.host == nil && s.freeHost() == nil:
		return s.emptyPool()
	case s.host == nil:
		s.host = s.freeHost()
		reservation := claim.Claim{ID: claim.IDFor(machine, s.host.Name), Machine: machine.Name, Phase: claim.Reserved, Cluster: s.clusterName()}
		err = p.patch(ctx, s.host, func() { reservation.SetOn(s.host) })
	case s.claimRead():
		err = p.patch(ctx, machine, func() {
			machine.Spec.ProviderID = claim.Of(s.host).ID
			machine.Spec.Host = s.host.Name
		})
	}
	return cmp.Or(err, s.waitingForHost())
}

// maxNamedHosts limits the size of a message.
const maxNamedHosts = 3

func (s *machineScope) emptyPool() error {
	if host := s.awaitedHost(); host != nil {
		wait := refusal.Wait(infrav1.WaitingForHostReason, "Waiting for the cleanup of host %s, which may keep local volumes of the cluster", host.Name)
		return wait.RetryIn(max(s.patienceLeft(), jobPoll))
	}
	parts := []string{fmt.Sprintf("Waiting for an available KThreesSSHHost in pool %s, which has %d", s.machine.Spec.Pool, len(s.pool))}
	for i := range s.pool {
		switch host := &s.pool[i]; {
		case len(parts) > maxNamedHosts:
		case conditions.IsFalse(host, clusterv1.ReadyCondition):
			parts = append(parts, "Host "+describe(host))
		case host.Status.State == infrav1.HostAvailable && !existinghosts.IsFreeFor(host, s.clusterName()):
			parts = append(parts, fmt.Sprintf("Host %s keeps local volumes for Cluster %s", host.Name, host.Status.KeptVolumes.Cluster))
		}
	}
	return refusal.Wait(infrav1.WaitingForHostReason, "%s", strings.Join(parts, ". "))
}
