package upgrade

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// checkEtcdUpgrade refuses an upgrade if one of its steps is unsafe for the embedded etcd.
func checkEtcdUpgrade(ctx context.Context, s *target.Scope, version string) error {
	if !s.Fields().EmbeddedEtcd {
		return nil
	}
	class, err := readClass(ctx, s)
	if err != nil {
		return err
	}
	if class.Spec.Upgrade.External.GenerateUpgradePlanExtension != "" {
		return nil // The runtime extension chooses the steps, and the operator checks each step.
	}
	var running []string
	for _, v := range s.Fields().Versions {
		running = append(running, v.Version)
	}
	for i, step := range upgradePath(class.Spec.KubernetesVersions, *s.Fields().Version, version) {
		switch from, through := k3s.UpgradeThrough(running, step); {
		case through == "":
			running = []string{step}
		case i == 0:
			return refusal.New(upgradeRefused, "upgrading directly from %s to %s is unsafe for etcd: upgrade to %s first", from, step, through)
		default:
			return refusal.New(upgradeRefused, "ClusterClass %s upgrades from %s to %s, which is unsafe for etcd: add %s to its spec.kubernetesVersions",
				class.Name, from, step, through)
		}
	}
	return nil
}

// readClass returns the Cluster's ClusterClass. The result is empty if there is none, or if the user may not read it.
func readClass(ctx context.Context, s *target.Scope) (*clusterv1.ClusterClass, error) {
	class := &clusterv1.ClusterClass{}
	if s.Cluster.Spec.Topology.IsDefined() {
		if err := s.Client.Get(ctx, s.Cluster.GetClassKey(), class); err != nil && !apierrors.IsNotFound(err) && !apierrors.IsForbidden(err) {
			return nil, fmt.Errorf("reading ClusterClass %s: %w", s.Cluster.GetClassKey(), err)
		}
	}
	return class, nil
}

// upgradePath returns the versions that a control plane upgrade passes through, ending with the target version. Like Cluster API,
// it picks the latest release of each intermediate minor version from the given list. The list is the ClusterClass's
// spec.kubernetesVersions, which is in ascending order and may be empty.
func upgradePath(listed []string, from, to string) []string {
	var path []string
	for _, version := range listed {
		if k3s.Compare(version, from) <= 0 || k3s.Compare(version, to) >= 0 || k3s.SameMinor(version, from) || k3s.SameMinor(version, to) {
			continue
		}
		path = append(slices.DeleteFunc(path, func(step string) bool { return k3s.SameMinor(step, version) }), version)
	}
	return append(path, to)
}
