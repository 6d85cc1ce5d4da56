package upgrade

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/spec/k3srelease"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// checkCgroups returns a [*refusal.Error] if the version would not start on one of the cluster's existing hosts. It passes if the user
// may not read the hosts.
func checkCgroups(ctx context.Context, s *target.Scope, steps [][]*versionedObject, version string) error {
	if !k3srelease.BeginsToNeedCgroupV2(*steps[0][0].version, version, nil) {
		return nil
	}
	hosts := &infrav1.KThreesSSHHostList{}
	switch err := s.Client.List(ctx, hosts, client.InNamespace(s.Cluster.Namespace)); {
	case meta.IsNoMatchError(err), target.LacksPermission(err):
		return nil
	case err == nil && len(hosts.Items) == 0:
		return nil
	case err != nil:
		return fmt.Errorf("listing the KThreesSSHHosts: %w", err)
	}
	machines, err := s.Machines(ctx, &client.ListOptions{})
	if err != nil {
		return err
	}
	for i := range hosts.Items {
		host := &hosts.Items[i]
		j := slices.IndexFunc(machines, func(machine clusterv1.Machine) bool {
			return machine.Spec.InfrastructureRef.Name == host.Status.Machine
		})
		problem := existinghosts.CgroupProblem(host)
		if j < 0 || problem == "" {
			continue
		}
		spec := s.ControlPlane.ServerSpec()
		if group := groupOf(steps, &machines[j]); group != nil {
			if spec, err = s.BootstrapSpec(ctx, group.bootstrap); err != nil {
				return err
			}
		}
		if spec != nil && k3srelease.NeedsCgroupV2(version, spec) {
			return refusal.New(upgradeRefused, "%s. After a reboot, request a login with the annotation %s", problem, infrav1.CheckAnnotation)
		}
	}
	return nil
}

// groupOf returns the MachineDeployment of a worker, or nil.
func groupOf(steps [][]*versionedObject, machine *clusterv1.Machine) *versionedObject {
	for _, v := range steps[len(steps)-1] {
		if v.object.GetName() == machine.Labels[clusterv1.MachineDeploymentNameLabel] {
			return v
		}
	}
	return nil
}

// checkSpareHosts returns a [*refusal.Error] if a new Machine of the upgrade would wait for an existing host.
func checkSpareHosts(ctx context.Context, s *target.Scope, steps [][]*versionedObject, version string) error {
	if !upgradesInPlace(s) {
		if err := s.CheckSpareHost(ctx); err != nil {
			return err
		}
	}
	for _, v := range slices.Concat(steps...) {
		if deployment, ok := v.object.(*clusterv1.MachineDeployment); ok && *v.version != version {
			if err := s.CheckSpareWorkerHost(ctx, deployment); err != nil {
				return err
			}
		}
	}
	return nil
}
