package controllers

import (
	"cmp"
	"context"
	"slices"
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// snapshotBeforeDeletion is the name of the snapshots that are saved before the server with all the others is deleted.
const snapshotBeforeDeletion = "before-deletion"

// isOnDisk reports whether a snapshot exists only on a Machine's disk.
func isOnDisk(one snapshot.Snapshot, machine *clusterv1.Machine) bool {
	return !one.InBucket() && machine.Status.NodeRef.IsDefined() && one.Node == machine.Status.NodeRef.Name
}

// withoutSnapshotHolder removes the server whose disk has the rollout's snapshot from the Machines to replace, until it is the last one.
// An unhealthy server stays among them, because no other could be deleted first.
func (s *scope) withoutSnapshotHolder(replaced collections.Machines) collections.Machines {
	if len(replaced) < 2 {
		return replaced
	}
	prefix := snapshotBeforeRollout(s) + "-"
	i := slices.IndexFunc(s.snapshots, func(one snapshot.Snapshot) bool { return strings.HasPrefix(one.Name, prefix) })
	if i < 0 {
		return replaced
	}
	view := s.etcd()
	return replaced.Filter(func(machine *clusterv1.Machine) bool {
		return !isOnDisk(s.snapshots[i], machine) || !view.IsHealthy(machine) || !view.IsHealthyVoter(machine)
	})
}

// keepsSnapshot adds a request for a snapshot on a different server to the plan if a deletion would leave the cluster without one, and
// returns an error until it exists. A failed server does not wait for that snapshot, because keeping it would cost etcd's redundancy.
func (p *plan) keepsSnapshot(s *scope, machine *clusterv1.Machine) *refusal.Error {
	view := s.etcd()
	hasSnapshot := func(m *clusterv1.Machine) bool {
		return slices.ContainsFunc(s.snapshots, func(one snapshot.Snapshot) bool { return isOnDisk(one, m) })
	}
	optedOut := s.ControlPlane.Spec.Rollout.SnapshotPolicy == controlplanev1.SnapshotNever
	if optedOut || !s.embeddedEtcd() || !hasSnapshot(machine) {
		return nil
	}
	others := s.Active().Filter(view.NodeReady, func(m *clusterv1.Machine) bool { return m.Name != machine.Name })
	if snapshot.Find(s.snapshots, controlplanev1.LatestSnapshot) != nil || len(others.Filter(hasSnapshot)) > 0 {
		return nil
	}
	blocked := p.requestSnapshot(s, snapshotBeforeDeletion, "Keeping Machine "+machine.Name+", because no other server has an etcd snapshot")
	if p.snapshot == snapshotBeforeDeletion {
		p.snapshotOn = cmp.Or(others.Filter(collections.Not(s.isOutdated)).Newest(), others.Newest())
	}
	if !view.NodeReady(machine) {
		return nil
	}
	return cmp.Or(blocked,
		refusal.Wait(snapshotRequiredReason, "Waiting for an etcd snapshot to be saved on a different server, because Machine %s has all the others", machine.Name))
}

// saveFunc saves a snapshot and returns its full name, as [k3s.Supervisor.SaveSnapshotWith] does.
type saveFunc func(ctx context.Context, name string, settings k3s.SnapshotSettings) (string, error)

// snapshotSaver returns a function that saves a snapshot on a Machine's server, or on any server if machine is nil. The function does
// not use the scope, so it can outlive the reconcile.
//
// If the tunnel to that server does not work, the function uses the endpoint, where a load balancer selects a different server at each attempt.
func (s *scope) snapshotSaver(machine *clusterv1.Machine) (saveFunc, error) {
	supervisor, err := s.remote.Supervisor()
	if err != nil {
		return nil, err
	}
	server := s.serverOf(machine)
	if server == nil {
		return supervisor.SaveSnapshotWith, nil
	}
	return func(ctx context.Context, name string, settings k3s.SnapshotSettings) (string, error) {
		defer server.Close()
		if server.Ready(ctx) != nil {
			return supervisor.SaveSnapshotWith(ctx, name, settings)
		}
		return server.SaveSnapshotWith(ctx, name, settings)
	}, nil
}

// serverOf returns a client for a Machine's server. It returns nil if machine is nil, or if the server's address is unknown.
func (s *scope) serverOf(machine *clusterv1.Machine) workload.Server {
	if machine == nil {
		return nil
	}
	address, err := supervisorAddress(s.etcd().NodeOf(machine), s.serverConfig(machine.Name), k3s.EndpointOf(s.Cluster))
	if err != nil {
		return nil
	}
	server, err := s.remote.Server(address)
	if err != nil {
		return nil
	}
	return server
}
