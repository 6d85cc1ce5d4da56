package target

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const noSpareHost = "NoSpareHost"

// CheckSpareHost returns a [*refusal.Error] if replacing a server requires a free existing host, and its pool has none.
func (s *Scope) CheckSpareHost(ctx context.Context) error {
	cp := s.KThrees()
	if cp == nil {
		return nil
	}
	replicas := ptr.Deref(cp.Spec.Replicas, 1)
	hasSurged := ptr.Deref(cp.Status.Replicas, 0) > replicas
	if hasSurged || inplace.MaxSurge(&cp.Spec) == 0 {
		return nil
	}
	alternative := "set spec.rollout.strategy.rollingUpdate.maxSurge to 0"
	if replicas < 3 {
		alternative = "use the rollout strategy InPlace with the fallback Never"
	}
	return s.checkPool(ctx, cp.Spec.MachineTemplate.Spec.InfrastructureRef, "a server", alternative)
}

// CheckSpareWorkerHost is like [Scope.CheckSpareHost] for the Machines of a MachineDeployment. The scope needs no control plane.
func (s *Scope) CheckSpareWorkerHost(ctx context.Context, d *clusterv1.MachineDeployment) error {
	strategy, replicas := d.Spec.Rollout.Strategy, int(ptr.Deref(d.Spec.Replicas, 1))
	// Cluster API rounds in the same way. Its webhook has set and validated both values.
	surge, _ := intstr.GetScaledValueFromIntOrPercent(strategy.RollingUpdate.MaxSurge, replicas, true)
	unavailable, _ := intstr.GetScaledValueFromIntOrPercent(strategy.RollingUpdate.MaxUnavailable, replicas, false)
	createsFirst := strategy.Type != clusterv1.OnDeleteMachineDeploymentStrategyType && surge > 0 && unavailable == 0
	hasSurged := int(ptr.Deref(d.Status.Replicas, 0)) > replicas
	if replicas == 0 || !createsFirst || hasSurged {
		return nil
	}
	return s.checkPool(ctx, d.Spec.Template.Spec.InfrastructureRef, "a worker of MachineDeployment "+d.Name,
		"set its spec.rollout.strategy.rollingUpdate to {maxSurge: 0, maxUnavailable: 1}")
}

// checkPool passes if the template is not for existing hosts, or if the user may not read it or the hosts.
func (s *Scope) checkPool(ctx context.Context, ref clusterv1.ContractVersionedObjectReference, machine, alternative string) error {
	if ref.Kind != infrav1.MachineTemplateKind {
		return nil
	}
	template, hosts := &infrav1.KThreesSSHMachineTemplate{}, &infrav1.KThreesSSHHostList{}
	err := s.Client.Get(ctx, client.ObjectKey{Namespace: s.Cluster.Namespace, Name: ref.Name}, template)
	if err == nil {
		err = s.Client.List(ctx, hosts, client.InNamespace(s.Cluster.Namespace))
	}
	if apierrors.IsNotFound(err) || LacksPermission(err) {
		return nil
	} else if err != nil {
		return fmt.Errorf("reading the hosts of %s %s: %w", ref.Kind, ref.Name, err)
	}
	pool := template.Spec.Template.Spec.Pool
	if slices.ContainsFunc(hosts.Items, func(host infrav1.KThreesSSHHost) bool { return host.Spec.Pool == pool && mayBeFree(&host) }) {
		return nil
	}
	return refusal.New(noSpareHost, "replacing %s requires a free host, and pool %s has none. Add a host to the pool, or %s", machine, pool, alternative)
}

// mayBeFree reports whether a host is available, or becomes available without the user's help.
func mayBeFree(host *infrav1.KThreesSSHHost) bool {
	state := host.Status.State
	return host.DeletionTimestamp.IsZero() && (state == "" || state == infrav1.HostAvailable || state == infrav1.HostCleaning)
}
