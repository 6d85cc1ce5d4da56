package controllers

import (
	"context"
	"fmt"
	"maps"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// state is how far the initialization of the cluster has come.
func (s *scope) state() initialization.State {
	facts := initialization.Facts{Cluster: s.cluster, ControlPlane: s.controlPlane, Machines: s.machines}
	if s.liveFacts != nil {
		facts = *s.liveFacts
	}
	state := initialization.Of(facts)
	if (state.Phase == initialization.Starting || state.Phase == initialization.Restoring) && s.workload.ready {
		return initialization.State{Phase: initialization.Served, Reason: "a server answers"}
	}
	return state
}

// served reports whether the control plane accepted requests once.
func (s *scope) served() bool {
	phase := s.state().Phase
	return phase == initialization.Served || phase == initialization.Lost
}

// record is what was written down about the initialization; empty when there is nothing.
func (s *scope) record() initialization.Record {
	record, err := initialization.RecordOf(s.controlPlane)
	if err != nil || record == nil {
		return initialization.Record{Time: s.controlPlane.CreationTimestamp}
	}
	return *record
}

// confirmNotStarted asks for what speaks against a new cluster, before a key is made or a server is created for it: the
// API server, whatever the cache says, and the endpoint. When the management cluster was lost and Git is applied before
// the backup, the running servers are all that tells of the cluster.
func (r *Reconciler) confirmNotStarted(ctx context.Context, s *scope) error {
	if s.state().Phase != initialization.NotStarted {
		return nil
	}
	facts, err := initialization.Read(ctx, r.APIReader, client.ObjectKeyFromObject(s.cluster), client.ObjectKeyFromObject(s.controlPlane))
	if err != nil {
		return err
	}
	if len(facts.Machines) == 0 && s.cluster.Spec.ControlPlaneEndpoint.IsValid() {
		_, err := k3s.FetchCACerts(ctx, k3s.EndpointOf(s.cluster))
		facts.EndpointAnswers = err == nil
	}
	s.liveFacts = &facts
	return nil
}

// planInit gives the role of the server that initializes the cluster to the only Machine that may have it: the first, whose
// KThreesConfig has no role yet, in a cluster that no other one initialized.
func planInit(s *scope, p *plan) {
	machine := s.firstMachine()
	if s.certificates == nil || s.token == nil || machine == nil {
		return
	}
	config := s.configs[machine.Name]
	if config == nil || legacy.BootstrapRole(config) != "" {
		return
	}
	switch state := s.state(); {
	case state.Phase == initialization.NotStarted:
		_, had := s.controlPlane.Annotations[controlplanev1.InitializedAnnotation]
		p.record = &initialization.Record{
			Time: metav1.NewTime(s.now.Truncate(time.Second)), Machine: machine.Name, Reinit: had, Network: s.network(),
			Certificates: fingerprintsWith(s.certificates, s.certificates.CAHash()),
		}
		if previous := s.record(); !previous.Restores() {
			// The request may still be in the spec, and must not count as a new one.
			p.record.Restore = previous.Restore
		}
		p.initialize = machine
	case state.Phase == initialization.Starting && state.Machine == machine.Name:
		// A reconcile was cut short between the record and the role.
		p.initialize = machine
	}
}

// firstMachine is the Machine that could initialize the cluster, as long as none was given bootstrap data or is going.
// When the leader changes, two operators may have made a first Machine each: the record, or else the age, tells which
// one it is, and the other joins.
func (s *scope) firstMachine() *clusterv1.Machine {
	for _, machine := range s.machines {
		if machine.Spec.Bootstrap.DataSecretName != nil || machine.Status.NodeRef.IsDefined() || !machine.DeletionTimestamp.IsZero() {
			return nil
		}
	}
	if machine := s.machines[s.record().Machine]; machine != nil {
		return machine
	}
	return s.machines.Oldest()
}

// planFirst makes the first Machine, unless the cluster existed before.
func planFirst(s *scope, p *plan) {
	state := s.state()
	// A cluster with an external datastore lives on in it, and a server needs no other one to join it.
	joins := !s.embeddedEtcd() && conditions.IsTrue(s.cluster, clusterv1.ClusterControlPlaneInitializedCondition)
	if state.Phase != initialization.NotStarted && !joins {
		p.waitFor(scaleUp, lostMessage(s, state))
		return
	}
	if failures := failed(s, tokenAvailable, certificatesAvailable, endpointKnown, infrastructureProvisioned, templateExists, specValid, noRecentFailure); len(failures) > 0 {
		p.waitFor(scaleUp, failures...)
		return
	}
	p.create = &creation{first: state.Phase == initialization.NotStarted, failureDomain: s.nextFailureDomain()}
}

// lostMessage says what the user can do about a cluster without Machines.
func lostMessage(s *scope, state initialization.State) string {
	if s.liveFacts != nil && s.liveFacts.EndpointAnswers {
		return fmt.Sprintf("a K3s server answers at the control plane endpoint %s, but this cluster has no Machines. Restore its Secrets and "+
			"Machines from the backup. If that server belongs to another cluster, stop it or give this Cluster another endpoint", k3s.EndpointOf(s.cluster))
	}
	return fmt.Sprintf("this cluster was initialized before (%s), but it has no Machines. Restore the Machines from a backup%s, or, if that is "+
		"impossible, set the annotation %s=true to initialize it again", state.Reason, snapshotAdvice(s), controlplanev1.AllowInitAnnotation)
}

// snapshotAdvice is for users who are about to initialize a cluster again, which has no data then.
func snapshotAdvice(s *scope) string {
	if !s.embeddedEtcd() {
		return ""
	}
	return fmt.Sprintf(", or the data from a snapshot (clusterctl k3s restore %s -n %s --from latest)", s.cluster.Name, s.cluster.Namespace)
}

// planFirstServer waits for the server that initializes the cluster. Correcting the spec is enough when it can't come
// up: nothing is lost with it.
func planFirstServer(s *scope, p *plan) {
	first := s.machines[s.state().Machine]
	if first == nil {
		first = s.machines.Oldest()
	}
	switch {
	case !first.DeletionTimestamp.IsZero():
		p.waitFor(scaleUp, "Machine "+first.Name+" is being deleted")
	case len(s.outdatedReasons(first)) > 0:
		p.delete = first
	case s.lacksServer():
		p.waitFor(scaleUp, bootingMessage(initialization.State{Machine: first.Name}))
	}
}

func bootingMessage(state initialization.State) string {
	if state.Phase == initialization.Restoring {
		return state.Reason
	}
	return "the first server, Machine " + state.Machine + ", is booting"
}

// planRecord updates the record of the initialization with what became known: that the cluster served, that its first server
// is given up before it did, which cluster answers, and the CAs that a server has just answered with. By those a server is known
// that may give lost ones back.
func planRecord(s *scope, p *plan) {
	// The cache of the workload cluster outlives the last server by most of a minute, the list of members doesn't.
	lives := s.workload.ready && membersKnown(s) == ""
	p.endReinit = initialization.ReinitAllowed(s.controlPlane) && (lives || p.initialize != nil)
	if p.record != nil {
		return
	}
	state, record := s.state(), s.record()
	// v0.1.0 did not record this fact, and the annotation from which it is derived is about to be removed.
	changed := legacy.RecordOf(s.controlPlane).Abandoned
	switch first := s.machines[state.Machine]; {
	case first != nil && !record.Abandoned && p.deletes(first):
		record.Abandoned, changed = true, true
	case state.Phase == initialization.Served && !record.Served && (s.workload.ready || s.initializedInStatus() || s.onlyHeldServers()):
		// A held first server may never have been reachable, and its replacement gets bootstrap data only once this is recorded.
		record.Served, changed = true, true
	}
	if s.certificates != nil && s.workload.ready {
		// A server has verified what wasn't on record.
		if given := s.givenCAs(); !maps.Equal(given, record.Certificates) {
			record.Certificates, changed = given, true
		}
	}
	if uid := s.workload.clusterUID; uid != record.ClusterUID && (record.ClusterUID == "" || p.endReinit) {
		// Whoever allows a new cluster is content with the one that answers. If it can't be told now, the next one is on record.
		record.ClusterUID, changed = uid, true
	}
	if changed {
		p.record = &record
	}
}

// deletes reports whether a Machine is being deleted, or will be.
func (p *plan) deletes(machine *clusterv1.Machine) bool {
	return !machine.DeletionTimestamp.IsZero() || p.delete == machine
}

// assignInitRole has a Machine initialize the cluster, which is on record by now. Once the role is assigned, the bootstrap
// provider may use the token and the CAs.
func (r *Reconciler) assignInitRole(ctx context.Context, s *scope, p *plan) error {
	record, role := s.record(), bootstrapv1.RoleInit
	if p.record != nil {
		record = *p.record
	}
	if record.Reinit {
		role = bootstrapv1.RoleReinit
	}
	config := s.configs[p.initialize.Name].DeepCopy()
	patch := client.MergeFrom(config.DeepCopy())
	metav1.SetMetaDataAnnotation(&config.ObjectMeta, bootstrapv1.BootstrapRoleAnnotation, role)
	if err := r.Client.Patch(ctx, config, patch); err != nil {
		return fmt.Errorf("assigning role %s to KThreesConfig %s: %w", role, config.Name, err)
	}
	r.event(s, corev1.EventTypeNormal, "Initializing", "Create", "Machine %s initializes the cluster", config.Name)
	return nil
}
