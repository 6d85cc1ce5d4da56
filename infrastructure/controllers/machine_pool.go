package controllers

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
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

// freeHost returns nil if the pool has none.
func (s *machineScope) freeHost() *infrav1.KThreesSSHHost {
	for i := range s.pool {
		if host := &s.pool[i]; host.Status.State == infrav1.HostAvailable && claim.Verified(host) {
			return host
		}
	}
	return nil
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
		reservation := claim.Claim{ID: claim.IDFor(machine, s.host.Name), Machine: machine.Name, Phase: claim.Reserved}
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
	parts := []string{fmt.Sprintf("Waiting for an available KThreesSSHHost in pool %s, which has %d", s.machine.Spec.Pool, len(s.pool))}
	for i := range s.pool {
		if host := &s.pool[i]; conditions.IsFalse(host, clusterv1.ReadyCondition) && len(parts) <= maxNamedHosts {
			parts = append(parts, "Host "+describe(host))
		}
	}
	return refusal.Wait(infrav1.WaitingForHostReason, "%s", strings.Join(parts, ". "))
}
