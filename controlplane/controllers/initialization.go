package controllers

import (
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
	"github.com/capk3s/capk3s/internal/clusternetwork"
	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// state returns the initialization state of the cluster. A first or restored server that is ready counts as initialized at once.
func (s *scope) state() initialization.State {
	var state initialization.State
	if s.liveFacts != nil {
		state = initialization.Of(*s.liveFacts)
	} else {
		state = s.parsed.State(initialization.Facts{Cluster: s.Cluster, ControlPlane: s.ControlPlane, Machines: s.Machines})
	}
	if (state.Phase == initialization.Starting || state.Phase == initialization.Restoring) && s.workload.Ready {
		return initialization.State{Phase: initialization.Served, Reason: "a server is reachable"}
	}
	return state
}

// initialized reports whether the control plane has ever accepted requests.
func (s *scope) initialized() bool {
	phase := s.state().Phase
	return phase == initialization.Served || phase == initialization.Lost
}

func (s *scope) initializedInStatus() bool {
	return ptr.Deref(s.ControlPlane.Status.Initialization.ControlPlaneInitialized, false)
}

// foundRunningServer reports whether a K3s server responds at the endpoint of a cluster that otherwise appears to be new.
func (s *scope) foundRunningServer() bool { return s.liveFacts != nil && s.liveFacts.EndpointAnswers }

// confirmNotStarted verifies that a cluster is new before keys or a first server are created for it. It reads without a cache and
// probes the endpoint: if manifests are applied before a backup is restored, the running servers are the only trace of the cluster.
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

// planInitRole assigns the role to initialize the cluster to the first Machine, and records that before it is assigned.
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
		p.initialize, p.record = machine, &initialization.Record{
			Time: metav1.NewTime(s.now.Truncate(time.Second)), Machine: machine.Name, Reinit: reinit, Network: s.network(),
			Certificates: credentials.InitialFingerprints(s.credentials.Certificates),
		}
		if !s.record.Restores() {
			// A finished restore request may still be in the spec, and must not count as a new one.
			p.record.Restore = s.record.Restore
		}
	case state.Phase == initialization.Starting && state.Machine == machine.Name:
		// The previous reconcile was interrupted between writing the record and assigning the role.
		p.initialize = machine
	}
}

// firstMachine returns the Machine that may initialize the cluster, or nil if any Machine has bootstrap data or is being deleted.
// After a change of leader, two operators may each have created a first Machine. The record decides between them, or else their age.
func (s *scope) firstMachine() *clusterv1.Machine {
	for _, machine := range s.Machines {
		if machine.Spec.Bootstrap.DataSecretName != nil || machine.Status.NodeRef.IsDefined() || !machine.DeletionTimestamp.IsZero() {
			return nil
		}
	}
	if machine := s.Machines[s.record.Machine]; machine != nil {
		return machine
	}
	return s.Machines.Oldest()
}

// planFirstMachine creates a Machine for a control plane that has none, unless the cluster's data was on lost Machines.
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
		return refusal.New(clusterLostReason, "A K3s server responds at the control plane endpoint %s, but this cluster has no Machines. Restore its Secrets "+
			"and Machines from a backup. If the server belongs to a different cluster, stop it or give this Cluster a different endpoint", k3s.EndpointOf(s.Cluster))
	}
	snapshotAdvice := ""
	if s.embeddedEtcd() {
		snapshotAdvice = fmt.Sprintf(", or restore the data from a snapshot: clusterctl k3s restore %s -n %s --from latest", s.Cluster.Name, s.Cluster.Namespace)
	}
	return refusal.New(clusterLostReason, "The cluster was initialized before (%s), but has no Machines. Restore the Machines from a backup%s. As a last "+
		"resort, set the annotation %s=true to initialize a new cluster", state.Reason, snapshotAdvice, controlplanev1.AllowInitAnnotation)
}

// planBootingServer waits for the server that initializes the cluster. If the spec changes meanwhile, it replaces that server,
// which has no data yet.
func planBootingServer(s *scope, p *plan) {
	first := s.Machines[s.state().Machine]
	if first == nil {
		first = s.Machines.Oldest()
	}
	switch {
	case !first.DeletionTimestamp.IsZero():
		p.waitFor(scaleUp, refusal.New(machineDeletingReason, "Waiting for Machine %s to be deleted", first.Name))
	case s.isOutdated(first):
		p.planDelete(s, first)
	case s.LacksServer():
		p.waitFor(scaleUp, refusal.New(serverNotReadyReason, "%s", bootingMessage(initialization.State{Machine: first.Name})))
	}
}

// planRecord adds new facts to the initialization record: that the cluster is initialized or its first server is abandoned, the
// cluster's UID, and the CAs that a server has confirmed. It does nothing if another planner has changed the record.
func planRecord(s *scope, p *plan) {
	// The member list is required because the cached Nodes outlive the last server by almost a minute.
	running := s.workload.Ready && membersKnown(s) == nil
	p.endReinit = initialization.ReinitAllowed(s.ControlPlane) && (running || p.initialize != nil)
	if p.record != nil {
		return
	}
	state, record := s.state(), s.draftRecord()
	// v0.1.0 did not record an abandoned server, and the annotation from which that fact is derived is about to be removed.
	changed := legacy.RecordOf(s.ControlPlane).Abandoned
	switch first := s.Machines[state.Machine]; {
	case first != nil && !record.Abandoned && (!first.DeletionTimestamp.IsZero() || p.delete == first):
		record.Abandoned, changed = true, true
	case state.Phase == initialization.Served && !record.Served && (s.workload.Ready || s.initializedInStatus() || s.onlyHeldServers()):
		// A held first server may never have been reachable, and its replacement gets bootstrap data only once this is recorded.
		record.Served, changed = true, true
	}
	if s.credentials.Certificates != nil && s.workload.Ready {
		if active := s.activeFingerprints(); !maps.Equal(active, record.Certificates) {
			record.Certificates, changed = active, true
		}
	}
	if uid := s.workload.ClusterUID; uid != record.ClusterUID && (record.ClusterUID == "" || p.endReinit) {
		// Allowing a new initialization accepts the cluster at the endpoint. If its UID is unknown now, a later reconcile records it.
		record.ClusterUID, changed = uid, true
	}
	if changed {
		p.record = record
	}
}

// network returns the values of the Cluster's spec.clusterNetwork that the servers get. Only a cluster that was never
// initialized follows the Cluster, and only until its first Machine exists.
func (s *scope) network() clusternetwork.Network {
	if clusternetwork.Annotation(s.record.Network) != "" && !s.record.Abandoned {
		return s.record.Network
	}
	// The record is written after the first Machine is created, and is lost if the user removes both of its copies.
	for _, machine := range s.Active().SortedByCreationTimestamp() {
		if config := s.Configs[machine.Name]; config != nil {
			if network, err := clusternetwork.OfConfig(config); err == nil {
				return network
			}
		}
	}
	// A cluster that is initialized again keeps its network, because its workers and its external datastore may still exist.
	if s.state().Phase == initialization.NotStarted && !s.record.Served && !s.record.Reinit && !initialization.ReinitAllowed(s.ControlPlane) {
		return clusternetwork.OfCluster(s.Cluster)
	}
	return s.record.Network
}
