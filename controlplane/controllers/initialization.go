package controllers

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// state returns the initialization state of the cluster. The cluster counts as initialized as soon as its first or restored
// server is ready, even before that is recorded.
func (s *scope) state() initialization.State {
	var state initialization.State
	if s.liveFacts != nil {
		state = initialization.Of(*s.liveFacts)
	} else {
		state = s.parsed.State(initialization.Facts{Cluster: s.Cluster, ControlPlane: s.ControlPlane, Machines: s.Machines})
	}
	awaitsServer := state.Phase == initialization.Starting || state.Phase == initialization.Restoring
	if awaitsServer && s.workload.Ready {
		return initialization.State{Phase: initialization.Served, Reason: "a server is reachable"}
	}
	return state
}

// initialized reports whether the control plane has ever accepted requests.
func (s *scope) initialized() bool {
	phase := s.state().Phase
	return phase == initialization.Served || phase == initialization.Lost
}

// firstTime returns the earliest known time at which the cluster existed. The Cluster's creation time alone is not enough, because
// a move resets it.
func (s *scope) firstTime() metav1.Time {
	first := cmp.Or(s.record.FirstTime, s.record.Time)
	created := s.Cluster.CreationTimestamp
	createdEarlier := !created.IsZero() && created.Before(&first)
	if first.IsZero() || createdEarlier {
		return created
	}
	return first
}

func (s *scope) initializedInStatus() bool {
	return ptr.Deref(s.ControlPlane.Status.Initialization.ControlPlaneInitialized, false)
}

// foundRunningServer reports whether a K3s server responds at the endpoint of a cluster that otherwise appears to be new.
func (s *scope) foundRunningServer() bool { return s.liveFacts != nil && s.liveFacts.EndpointAnswers }

// confirmNotStarted verifies that a cluster is really new before its token, CAs or first server are created. It bypasses the
// cache and probes the control plane endpoint. The probe detects servers that are still running after the management cluster was
// lost and the manifests were reapplied.
func (r *Reconciler) confirmNotStarted(ctx context.Context, s *scope) error {
	if s.state().Phase != initialization.NotStarted {
		return nil
	}
	facts, err := initialization.Read(ctx, r.APIReader, client.ObjectKeyFromObject(s.Cluster), client.ObjectKeyFromObject(s.ControlPlane))
	if err != nil {
		return err
	}
	if len(facts.Machines) == 0 && s.Cluster.Spec.ControlPlaneEndpoint.IsValid() {
		_, err := s.remote.CACerts(ctx)
		facts.EndpointAnswers = err == nil
	}
	s.liveFacts = &facts
	return nil
}

// planInitRole selects the Machine that will initialize the cluster. The choice is saved in the initialization record before the
// Machine's KThreesConfig gets the init role.
func planInitRole(s *scope, p *plan) {
	machine := s.firstMachine()
	if s.credentials.Certificates == nil || s.credentials.Token == nil || machine == nil {
		return
	}
	if config := s.Configs[machine.Name]; config == nil || legacy.BootstrapRole(config) != "" {
		return
	}
	switch state := s.state(); {
	case state.Phase == initialization.NotStarted:
		_, reinit := s.ControlPlane.Annotations[controlplanev1.InitializedAnnotation]
		p.initialize = machine
		p.record = &initialization.Record{
			Time: metav1.NewTime(s.now.Truncate(time.Second)), FirstTime: s.firstTime(), Machine: machine.Name, Reinit: reinit,
			Network: s.network(), Certificates: credentials.InitialFingerprints(s.credentials.Certificates),
		}
		if !s.record.Restores() {
			// Keep the result of the last restore. Its request may still be in spec.restore, and would otherwise be processed
			// again.
			p.record.Restore = s.record.Restore
		}
	case state.Phase == initialization.Starting && state.Machine == machine.Name:
		// An earlier reconcile selected this Machine, but was interrupted before it could assign the init role.
		p.initialize = machine
	}
}

// firstMachine returns the Machine that may initialize the cluster, or nil if any Machine has bootstrap data or is being deleted.
func (s *scope) firstMachine() *clusterv1.Machine {
	for _, machine := range s.Machines {
		if machine.Spec.Bootstrap.DataSecretName != nil || machine.Status.NodeRef.IsDefined() || !machine.DeletionTimestamp.IsZero() {
			return nil
		}
	}
	// There can be two Machines if the operator's leader changed and both leaders created one. Prefer the Machine that the
	// initialization record annotation already names.
	if machine := s.Machines[s.record.Machine]; machine != nil {
		return machine
	}
	return s.Machines.Oldest()
}

// planFirstMachine plans a Machine for a control plane that has none. It plans nothing if the cluster was initialized before and
// its etcd data was lost with the Machines.
func planFirstMachine(s *scope, p *plan) {
	state := s.state()
	// With an external datastore the data outlives the servers, and a new server needs no other server to join.
	joins := !s.embeddedEtcd() && conditions.IsTrue(s.Cluster, clusterv1.ClusterControlPlaneInitializedCondition)
	if state.Phase != initialization.NotStarted && !joins {
		p.waitFor(scaleUp, clusterLost(s, state))
		return
	}
	p.planCreate(s, scaleUp, machines.Creation{First: state.Phase == initialization.NotStarted},
		tokenAvailable, certificatesAvailable, endpointKnown, infrastructureProvisioned, templateExists, specValid, noRecentCreateFailure)
}

// clusterLost explains how to recover an initialized cluster that has no Machines.
func clusterLost(s *scope, state initialization.State) *refusal.Error {
	if s.foundRunningServer() {
		return refusal.New(machines.ClusterLostReason,
			"A K3s server responds at the control plane endpoint %s, but this cluster has no Machines. "+
				"Restore its Secrets and Machines from a backup. "+
				"If the server belongs to a different cluster, stop it or give this Cluster a different endpoint", k3s.EndpointOf(s.Cluster))
	}
	snapshotAdvice := ""
	if s.embeddedEtcd() {
		snapshotAdvice = fmt.Sprintf(", or restore the data from a snapshot: clusterctl k3s restore %s -n %s --from latest", s.Cluster.Name, s.Cluster.Namespace)
	}
	return refusal.New(machines.ClusterLostReason,
		"The cluster was initialized before (%s), but has no Machines. Restore the Machines from a backup%s. "+
			"As a last resort, set the annotation %s=true to initialize a new cluster", state.Reason, snapshotAdvice, controlplanev1.AllowInitAnnotation)
}

// planBootingServer waits for the first server to accept requests. If the spec changes in the meantime, it plans to replace the
// server, which is safe because the cluster has no data yet.
func planBootingServer(s *scope, p *plan) {
	first := s.Machines[s.state().Machine]
	if first == nil {
		first = s.Machines.Oldest()
	}
	switch {
	case !first.DeletionTimestamp.IsZero():
		p.waitFor(scaleUp, refusal.Wait(machines.DeletingReason, "Waiting for Machine %s to be deleted", first.Name))
	case s.isOutdated(first):
		p.planDelete(s, first)
	case s.LacksServer():
		p.waitFor(scaleUp, refusal.New(machines.ServerNotReadyReason, "%s", bootingMessage(initialization.State{Machine: first.Name})))
	}
}

// planRecord plans to save newly observed facts in the initialization record annotation, such as the cluster's UID, its CAs, and
// whether it is initialized. It leaves the annotation alone if the plan already updates it.
func planRecord(s *scope, p *plan) {
	// Cached Nodes remain readable for almost a minute after the last server has stopped. The etcd member list is not cached, so
	// reading it successfully proves that a server is running.
	running := s.workload.Ready && membersKnown(s) == nil
	hasCluster := running || p.initialize != nil
	p.endReinit = initialization.ReinitAllowed(s.ControlPlane) && hasCluster
	if p.record != nil {
		return
	}
	state := s.state()
	record := s.draftRecord()
	// record.Abandoned means that the operator gave up on a first server that never started. Release v0.1.0 did not store
	// Abandoned, so [legacy.RecordOf] infers it: Abandoned is true if the control plane's remediation-in-progress annotation
	// names the first server's Machine. That annotation is temporary, so save the inferred value now.
	changed := legacy.RecordOf(s.ControlPlane).Abandoned
	first := s.Machines[state.Machine]
	isLeaving := func(m *clusterv1.Machine) bool { return !m.DeletionTimestamp.IsZero() || p.delete == m }
	hasServed := s.workload.Ready || s.initializedInStatus() || s.onlyHeldServers()
	switch {
	case first != nil && !record.Abandoned && isLeaving(first):
		record.Abandoned = true
		changed = true
	case state.Phase == initialization.Served && !record.Served && hasServed:
		// Also mark the cluster as initialized if its first server is being deleted but is kept running by the pre-terminate
		// hook. Otherwise the replacement server would never get bootstrap data.
		record.Served = true
		changed = true
	}
	if s.credentials.Certificates != nil && s.workload.Ready {
		if active := s.activeFingerprints(); !maps.Equal(active, record.Certificates) {
			record.Certificates = active
			changed = true
		}
	}
	mayRecordUID := record.ClusterUID == "" || p.endReinit
	if uid := s.workload.ClusterUID; uid != record.ClusterUID && mayRecordUID {
		// Record the UID of the workload cluster's kube-system Namespace, which identifies the cluster. Overwrite a recorded UID
		// only if the user has set the k3s-allow-init annotation to accept a different cluster. If the Namespace could not be
		// read, uid is empty, and a later reconcile records the new UID.
		record.ClusterUID = uid
		changed = true
	}
	if changed {
		p.record = record
	}
}

// network returns the network settings that servers inherit from the Cluster's spec.clusterNetwork. The settings are frozen once
// the first Machine exists, so later changes to the Cluster have no effect.
func (s *scope) network() clusternetwork.Network {
	if clusternetwork.Annotation(s.record.Network) != "" && !s.record.Abandoned {
		return s.record.Network
	}
	// Fall back to the network settings in an existing Machine's KThreesConfig. The initialization record annotation may not have
	// been written yet, or the user may have deleted it.
	for _, machine := range s.Active().SortedByCreationTimestamp() {
		if config := s.Configs[machine.Name]; config != nil {
			if network, err := clusternetwork.OfConfig(config); err == nil {
				return network
			}
		}
	}
	// Use the Cluster's spec.clusterNetwork only for the very first initialization. A re-initialized cluster keeps its previous
	// network settings, because its workers and its external datastore may still use them.
	if s.state().Phase == initialization.NotStarted && !s.record.Served && !s.record.Reinit && !initialization.ReinitAllowed(s.ControlPlane) {
		return clusternetwork.OfCluster(s.Cluster)
	}
	return s.record.Network
}
