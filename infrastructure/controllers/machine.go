package controllers

import (
	"context"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// machineScope is what a reconcile of a KThreesSSHMachine has read. Each object but machine is nil if it does not exist.
type machineScope struct {
	machine *infrav1.KThreesSSHMachine
	cluster *clusterv1.Cluster

	// owner is not read for a provisioned machine, until that is deleted.
	owner *clusterv1.Machine

	// host is the host that the machine has, or has reserved. pool is read only until spec.host is set.
	host *infrav1.KThreesSSHHost
	pool []infrav1.KThreesSSHHost

	provisioned bool

	// replaceable is nil unless the machine is a running server.
	replaceable *metav1.Condition

	// namespaceDeleted is read only for a deleted machine.
	namespaceDeleted bool
}

func (p *Provider) reconcileMachine(ctx context.Context, key client.ObjectKey) (time.Duration, error) {
	s, err := p.readMachine(ctx, key)
	if err != nil || !p.manages(s.machine) {
		return 0, err
	}
	machine := s.machine
	if s.paused() {
		return 0, p.patchStatus(ctx, machine, func() { setPaused(machine, metav1.ConditionTrue, clusterv1.PausedReason) })
	}
	if machine.DeletionTimestamp.IsZero() {
		err = p.provision(ctx, s)
	} else if err = p.release(ctx, s); err == nil {
		return 0, p.removeFinalizer(ctx, machine)
	}
	problem := refusal.In(err)
	if err != nil && problem == nil {
		return 0, err
	}
	return ptr.Deref(problem, refusal.Error{}).RetryAfter, p.report(ctx, machine, problem, s.updateStatus)
}

func (p *Provider) readMachine(ctx context.Context, key client.ObjectKey) (*machineScope, error) {
	machine := &infrav1.KThreesSSHMachine{}
	err := p.Client.Get(ctx, key, machine)
	if err != nil {
		return nil, err
	}
	s := &machineScope{machine: machine, provisioned: ptr.Deref(machine.Status.Initialization.Provisioned, false)}
	deleted := !machine.DeletionTimestamp.IsZero()
	reader := client.Reader(p.Client)
	if deleted {
		// A stale cache could hide a pause or a reservation.
		reader = p.APIReader
		namespace := &corev1.Namespace{}
		if err := reader.Get(ctx, client.ObjectKey{Name: key.Namespace}, namespace); err != nil {
			return nil, err
		}
		s.namespaceDeleted = !namespace.DeletionTimestamp.IsZero()
	}
	if s.cluster, err = find(ctx, reader, key.Namespace, machine.Labels[clusterv1.ClusterNameLabel], &clusterv1.Cluster{}); err != nil {
		return nil, err
	}
	if deleted || !s.provisioned {
		if s.owner, err = find(ctx, p.APIReader, key.Namespace, ownerName(machine), &clusterv1.Machine{}); err != nil {
			return nil, err
		}
	}
	if s.owner != nil && s.owner.Spec.InfrastructureRef.Name != machine.Name {
		s.owner = nil
	}
	if machine.Spec.Host == "" {
		return s, s.readPool(ctx, reader)
	}
	// A move or a restore drops the status. Cluster API copies the provider ID only from a provisioned machine.
	if s.owner != nil && s.owner.Spec.ProviderID == machine.Spec.ProviderID {
		s.provisioned = true
	}
	s.host, err = find(ctx, reader, key.Namespace, machine.Spec.Host, &infrav1.KThreesSSHHost{})
	if err == nil && !deleted {
		s.replaceable, err = p.readReplaceable(ctx, s)
	}
	return s, err
}

// find returns nil if the name is empty or the object does not exist.
func find[T client.Object](ctx context.Context, reader client.Reader, namespace, name string, into T) (none T, _ error) {
	if name == "" {
		return none, nil
	}
	if err := reader.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, into); err != nil {
		return none, client.IgnoreNotFound(err)
	}
	return into, nil
}

func ownerName(machine *infrav1.KThreesSSHMachine) string {
	for _, owner := range machine.OwnerReferences {
		if owner.Kind == "Machine" {
			return owner.Name
		}
	}
	return ""
}

func (s *machineScope) clusterName() string { return s.machine.Labels[clusterv1.ClusterNameLabel] }

// paused includes clusterctl move, which deletes objects before it removes their finalizers.
func (s *machineScope) paused() bool {
	clusterPaused := s.cluster != nil && ptr.Deref(s.cluster.Spec.Paused, false)
	return clusterPaused || annotations.HasPaused(s.machine) || metav1.HasAnnotation(s.machine.ObjectMeta, clusterctlv1.DeleteForMoveAnnotation)
}

// claimRead and claimLost are both false while the host's disk is unknown.
func (s *machineScope) claimRead() bool { return s.diskKnown() && !s.claimLost() }

func (s *machineScope) claimLost() bool {
	return s.diskKnown() && s.host.Status.ProviderID != claim.IDFor(s.machine, s.host.Name)
}

func (s *machineScope) diskKnown() bool { return s.host != nil && claim.Verified(s.host) }

// provision returns nil if the machine is ready, and otherwise a [*refusal.Error] or an API error.
func (p *Provider) provision(ctx context.Context, s *machineScope) error {
	if err := p.addFinalizer(ctx, s.machine); err != nil {
		return err
	}
	switch {
	case s.machine.Spec.Host != "" && s.claimLost():
		return s.lostClaim()
	case s.provisioned:
		return nil
	case s.cluster == nil, s.owner == nil, s.owner.Spec.Bootstrap.DataSecretName == nil:
		return refusal.Wait(infrav1.WaitingForMachineReason, "Waiting for the Cluster, the Machine and its bootstrap data")
	case s.owner.Spec.FailureDomain != "":
		return refusal.New(infrav1.UnsupportedReason, "Existing hosts have no failure domains. Remove failureDomain, and use one pool for each domain")
	case !s.owner.DeletionTimestamp.IsZero():
		return refusal.Wait(clusterv1.DeletingReason, "Machine %s is being deleted", s.owner.Name)
	case s.machine.Spec.Host == "" && s.owner.Spec.ProviderID != "":
		return refusal.New(infrav1.ClaimLostReason, "Machine %s has already run on a host. "+
			"Set spec.host and spec.providerID again, or delete the Machine", s.owner.Name)
	case s.machine.Spec.Host == "":
		return p.acquireHost(ctx, s)
	case !s.claimRead():
		return s.waitingForHost()
	}
	return p.bootstrap(ctx, s)
}

func (s *machineScope) lostClaim() error {
	return refusal.New(infrav1.ClaimLostReason, "Host %s no longer has the data of this machine. Deleting the Machine erases nothing. See "+
		manual+"#recover-from-an-older-backup", s.machine.Spec.Host)
}

func (s *machineScope) waitingForHost() error {
	if s.host == nil {
		return refusal.New(infrav1.WaitingForHostReason, "KThreesSSHHost %s does not exist. Create it again, or delete the Machine", s.machine.Spec.Host)
	}
	return refusal.Wait(infrav1.WaitingForHostReason, "Waiting for the claim on host %s", describe(s.host))
}

// describe returns a host's name, and its problem if it has one.
func describe(host *infrav1.KThreesSSHHost) string {
	return strings.TrimSuffix(host.Name+": "+conditions.GetMessage(host, clusterv1.ReadyCondition), ": ")
}

func (s *machineScope) updateStatus() {
	status := &s.machine.Status
	setPaused(s.machine, metav1.ConditionFalse, clusterv1.NotPausedReason)
	if s.provisioned {
		status.Initialization.Provisioned = new(true)
	}
	if s.replaceable != nil {
		conditions.Set(s.machine, *s.replaceable)
	}
	// The control plane finds an etcd member by its address, so a stale machine must not report that of its successor.
	if s.claimRead() {
		status.Addresses = s.host.Status.Addresses
	} else if s.claimLost() {
		status.Addresses = nil
	}
}

func setPaused(machine *infrav1.KThreesSSHMachine, status metav1.ConditionStatus, reason string) {
	conditions.Set(machine, metav1.Condition{Type: clusterv1.PausedCondition, Status: status, Reason: reason})
}
