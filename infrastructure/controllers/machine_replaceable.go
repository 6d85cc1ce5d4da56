package controllers

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
)

// These stand for kinds in [related]. The first relates the running servers to their Cluster, and the second a single server to its pool.
const (
	serversOf = "Servers"
	sparesIn  = "Spares"
)

// spareIndex finds the hosts of a pool that a new machine can get.
const spareIndex = "k3s-ssh-spare"

func poolOfSpare(object client.Object) []string {
	host := object.(*infrav1.KThreesSSHHost)
	if host.Status.State != infrav1.HostAvailable || !host.DeletionTimestamp.IsZero() || annotations.HasPaused(host) {
		return nil
	}
	return []string{host.Spec.Pool}
}

func isServer(machine *infrav1.KThreesSSHMachine) bool {
	return metav1.HasLabel(machine.ObjectMeta, clusterv1.MachineControlPlaneLabel)
}

// relatedToReplacement returns the values of [relatedIndex] that keep [existinghosts.ReplaceableCondition] current.
func relatedToReplacement(machine *infrav1.KThreesSSHMachine) []string {
	if !isServer(machine) || !ptr.Deref(machine.Status.Initialization.Provisioned, false) || !machine.DeletionTimestamp.IsZero() {
		return nil
	}
	values := []string{related(serversOf, machine.Labels[clusterv1.ClusterNameLabel])}
	reason := conditions.GetReason(machine, existinghosts.ReplaceableCondition)
	if reason == existinghosts.SpareHostReason || reason == existinghosts.NoSpareHostReason {
		values = append(values, related(sparesIn, machine.Spec.Pool))
	}
	return values
}

// otherServers returns the requests for the running servers of a server's cluster.
func (p *Provider) otherServers(ctx context.Context, object client.Object) []ctrl.Request {
	if !isServer(object.(*infrav1.KThreesSSHMachine)) {
		return nil
	}
	requests := p.requestsFor(ctx, serversOf, object.GetNamespace(), object.GetLabels()[clusterv1.ClusterNameLabel])
	return slices.DeleteFunc(requests, func(request ctrl.Request) bool { return request.Name == object.GetName() })
}

// singleServers returns the requests for the servers whose replacement depends on a host's pool.
func (p *Provider) singleServers(ctx context.Context, object client.Object) []ctrl.Request {
	return p.requestsFor(ctx, sparesIn, object.GetNamespace(), object.(*infrav1.KThreesSSHHost).Spec.Pool)
}

// readReplaceable returns [existinghosts.ReplaceableCondition], or nil unless the machine is a running server. It reads only the cache.
func (p *Provider) readReplaceable(ctx context.Context, s *machineScope) (*metav1.Condition, error) {
	machine := s.machine
	if !isServer(machine) || !s.provisioned || s.cluster == nil || s.host == nil {
		return nil, nil
	}
	result := func(status metav1.ConditionStatus, reason, message string) *metav1.Condition {
		return &metav1.Condition{Type: existinghosts.ReplaceableCondition, Status: status, Reason: reason, Message: message}
	}
	if endpoint := s.cluster.Spec.ControlPlaneEndpoint.Host; existinghosts.HasAddress(s.host, endpoint) {
		return result(metav1.ConditionFalse, existinghosts.EndpointAddressReason,
			fmt.Sprintf("The address %s of host %s is the control plane endpoint", endpoint, s.host.Name)), nil
	}
	if len(p.otherServers(ctx, machine)) > 0 {
		return result(metav1.ConditionTrue, existinghosts.OtherServersReason, ""), nil
	}
	spares := &infrav1.KThreesSSHHostList{}
	if err := p.Client.List(ctx, spares, client.InNamespace(machine.Namespace), client.MatchingFields{spareIndex: machine.Spec.Pool}); err != nil {
		return nil, err
	}
	if slices.ContainsFunc(spares.Items, func(host infrav1.KThreesSSHHost) bool { return existinghosts.IsFreeFor(&host, s.clusterName()) }) {
		return result(metav1.ConditionTrue, existinghosts.SpareHostReason, ""), nil
	}
	return result(metav1.ConditionFalse, existinghosts.NoSpareHostReason,
		fmt.Sprintf("Host %s is the only server, and pool %s has no available host for its successor", s.host.Name, machine.Spec.Pool)), nil
}
