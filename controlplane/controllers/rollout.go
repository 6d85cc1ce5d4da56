package controllers

import (
	"cmp"
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	"github.com/capk3s/capk3s/bootstrap/rendered"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/outdated"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// outdated returns the active Machines that must be replaced or updated in place.
func (s *scope) outdated() collections.Machines { return s.Active().Filter(s.isOutdated) }

func (s *scope) isOutdated(machine *clusterv1.Machine) bool {
	return len(s.outdatedReasons(machine)) > 0
}

// outdatedReasons returns the reasons why a Machine needs a rollout.
func (s *scope) outdatedReasons(machine *clusterv1.Machine) []string {
	return outdated.Reasons(&s.ControlPlane.Spec, s.server(machine), s.now)
}

// difference returns the fields for which a Machine needs a rollout.
func (s *scope) difference(machine *clusterv1.Machine) rendered.Difference {
	return outdated.Compare(&s.ControlPlane.Spec, s.server(machine), s.now)
}

func (s *scope) server(machine *clusterv1.Machine) outdated.Server {
	return outdated.Server{
		Machine: machine, Config: s.Configs[machine.Name], Infrastructure: s.InfraMachines[machine.Name],
		PreviousCAs: slices.Contains(s.record.FormerCAs, machine.Name),
	}
}

// topologyVersionSettled fails while spec.version differs from the version in the Cluster's topology, because Cluster API is
// about to update it.
func topologyVersionSettled(s *scope) *refusal.Error {
	want := s.Cluster.Spec.Topology.Version
	version := s.ControlPlane.Spec.Version
	// In an upgrade across several minor versions, Cluster API stores the next intermediate version in this annotation.
	if step := s.Cluster.Annotations[clusterv1.ClusterTopologyUpgradeStepAnnotation]; want != "" && step != "" {
		want = step
	}
	if want == "" || want == version {
		return nil
	}
	// For some upgrades, etcd requires the servers to run an intermediate K3s version first. By then, the user has already set
	// the final version in the Cluster's topology, and Cluster API rejects lowering it. So the user sets the intermediate version
	// directly in the control plane's spec.version, and this check must accept it. The topology controller does not overwrite
	// spec.version until all servers run the intermediate version.
	if _, through := k3s.UpgradeThrough(s.etcd().MemberVersions(), want); s.embeddedEtcd() && through != "" &&
		k3s.SameMinor(version, through) && k3s.Compare(version, through) >= 0 {
		return nil
	}
	return refusal.New(topologyReason, "Waiting for the Cluster's topology to set spec.version to %s", want)
}

// upgradePathSafe fails if the etcd in spec.version requires an intermediate K3s version first. An etcd upgrade cannot be reverted
// once a server has joined with the new version.
func upgradePathSafe(s *scope) *refusal.Error {
	wanted := s.ControlPlane.Spec.Version
	from, through := k3s.UpgradeThrough(s.etcd().MemberVersions(), wanted)
	if through == "" || !s.embeddedEtcd() {
		return nil
	}
	return refusal.New(versionReason, "Upgrading directly from %s to %s is unsafe for etcd: set spec.version to %s first, and continue when all servers run it",
		from, wanted, through)
}

// versionInOrder fails if spec.version would downgrade any server or skip a minor K3s version.
func versionInOrder(s *scope) (blocked *refusal.Error) {
	view := s.etcd()
	for _, name := range machines.Names(s.Machines) {
		blocked = cmp.Or(blocked, versionAllowed(s, name, view.RunningVersion(s.Machines[name])))
	}
	return blocked
}

func versionAllowed(s *scope, machine, running string) *refusal.Error {
	if problem := speccheck.ServerVersion("Machine "+machine, running, s.ControlPlane.Spec.Version); problem != "" {
		return refusal.New(versionReason, "%s", problem)
	}
	return nil
}
