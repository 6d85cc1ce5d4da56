// Package initialization determines whether a cluster was initialized, and by which Machine. [Of] is the basis for every decision
// to generate keys, to initialize a cluster, or to replace a first server that never responded.
package initialization

import (
	"context"
	"fmt"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// Phase is the stage of a cluster's initialization.
type Phase string

const (
	// NotStarted means that no server has received the cluster's keys. Keys may be generated, and one Machine may initialize the
	// cluster.
	NotStarted Phase = "NotStarted"

	// Starting means that a Machine was chosen to initialize the cluster, but its API server has not responded yet. The cluster
	// has no data yet, so that Machine can be replaced safely.
	Starting Phase = "Starting"

	// Restoring means that a Machine was chosen to restore the cluster from a snapshot, and its server has not responded yet. The
	// previous control plane Machines are kept until that server responds.
	Restoring Phase = "Restoring"

	// Served means that the cluster's API server has served at least one request, so the cluster is initialized. In this phase, a
	// lost CA key or join token is never regenerated, and every server is assumed to hold cluster data.
	Served Phase = "Served"

	// Lost means that the cluster was initialized, but no control plane Machine with bootstrap data exists. Only the user can
	// decide whether the Machines will be restored from a backup or are permanently lost.
	Lost Phase = "Lost"
)

// State is the initialization phase of a cluster, with the evidence for that phase.
type State struct {
	Phase

	// Machine is the name of the Machine that initializes or restores the cluster. It is set only in the phases Starting and
	// Restoring.
	Machine string

	// Reason explains how the phase was determined, for example "a K3s server responds at the control plane endpoint". Messages
	// include it in parentheses. It is empty for NotStarted.
	Reason string
}

// Facts are the inputs from which [Of] derives the initialization state.
type Facts struct {
	Cluster      *clusterv1.Cluster
	ControlPlane *controlplanev1.KThreesControlPlane

	// Machines holds all Machines of the cluster. Workers are included because they get bootstrap data only after the control
	// plane is initialized, which makes them evidence of initialization.
	Machines collections.Machines

	// EndpointAnswers is true if a K3s server responds at the control plane endpoint.
	EndpointAnswers bool
}

// Of returns a cluster's initialization state. It does not rely on status alone, because objects that are restored from a backup
// have no status. It also checks the control plane's annotations and the Machines' specs.
func Of(facts Facts) State { return Parse(facts.ControlPlane).State(facts) }

// Parsed holds the [Record] that [Parse] decoded from a control plane's [controlplanev1.InitializedAnnotation]. Callers can keep
// it to avoid decoding the annotation repeatedly.
type Parsed struct {
	// Record is nil if the annotation is missing or invalid. Err is set if it is invalid.
	Record *Record
	Err    error
}

// Parse decodes a control plane's initialization record annotation.
func Parse(controlPlane *controlplanev1.KThreesControlPlane) Parsed {
	record, err := RecordOf(controlPlane)
	return Parsed{Record: record, Err: err}
}

// State is like [Of], but uses the record that is already decoded in p. The caller must have obtained p by calling [Parse] on
// facts.ControlPlane.
func (p Parsed) State(facts Facts) State {
	record := p.Record
	if p.Err != nil {
		return p.servedOrLost(facts, p.Err.Error())
	}
	if record != nil && record.Restores() && !record.Served {
		return State{
			Phase: Restoring, Machine: record.Machine,
			Reason: "Machine " + record.Machine + " is restoring the cluster from snapshot " + record.Restore.Snapshot,
		}
	}
	if reason := p.initializationEvidence(facts); reason != "" {
		return p.servedOrLost(facts, reason)
	}
	switch {
	case record == nil:
		return State{Phase: NotStarted}
	case facts.Machines[record.Machine] != nil:
		return State{Phase: Starting, Machine: record.Machine, Reason: "Machine " + record.Machine + " is initializing the cluster"}
	case record.Abandoned:
		return State{Phase: NotStarted}
	}
	// The Machine that was chosen to initialize the cluster is missing. Assume that it did initialize the cluster: the objects
	// may have been restored from a backup that was taken before the Machine finished.
	return p.servedOrLost(facts, "annotation "+controlplanev1.InitializedAnnotation+" names Machine "+record.Machine)
}

func (p Parsed) servedOrLost(facts Facts, reason string) State {
	for _, machine := range facts.Machines {
		_, server := machine.Labels[clusterv1.MachineControlPlaneLabel]
		_, retired := machine.Annotations[controlplanev1.RetiredAnnotation]
		if server && !retired && machine.Labels[clusterv1.ClusterNameLabel] == facts.Cluster.Name && hasBootstrapData(machine) {
			return State{Phase: Served, Reason: reason}
		}
	}
	if !facts.EndpointAnswers && ReinitAllowed(facts.ControlPlane) && p.RequestedRestore(facts.ControlPlane) == nil {
		return State{Phase: NotStarted}
	}
	return State{Phase: Lost, Reason: reason}
}

// ReinitAllowed reports whether the user set [controlplanev1.AllowInitAnnotation] to let a lost cluster be initialized again.
func ReinitAllowed(controlPlane *controlplanev1.KThreesControlPlane) bool {
	return controlPlane.Annotations[controlplanev1.AllowInitAnnotation] == "true"
}

// hasBootstrapData reports whether a Machine has received bootstrap data, which contains cluster credentials.
func hasBootstrapData(machine *clusterv1.Machine) bool {
	return machine.Spec.Bootstrap.DataSecretName != nil || machine.Spec.ProviderID != "" || machine.Status.NodeRef.IsDefined()
}

// initializationEvidence describes the evidence that the control plane has responded at least once, or returns "" if there is
// none.
func (p Parsed) initializationEvidence(facts Facts) string {
	record := p.Record
	switch {
	case record != nil && record.Served:
		return "according to annotation " + controlplanev1.InitializedAnnotation
	case ptr.Deref(facts.ControlPlane.Status.Initialization.ControlPlaneInitialized, false):
		return "the status of the KThreesControlPlane reports an initialized control plane"
	case ptr.Deref(facts.Cluster.Status.Initialization.ControlPlaneInitialized, false),
		conditions.IsTrue(facts.Cluster, clusterv1.ClusterControlPlaneInitializedCondition):
		return "the status of the Cluster reports an initialized control plane"
	case facts.EndpointAnswers:
		return "a K3s server responds at the control plane endpoint"
	case p.RequestedRestore(facts.ControlPlane) != nil:
		return "spec.restore requests a snapshot restore"
	}
	for _, machine := range facts.Machines.SortedByCreationTimestamp() {
		// A Machine with bootstrap data shows that the cluster is initialized, because joining Machines get that data only after
		// initialization. This does not hold for the first server, which needs its bootstrap data to initialize the cluster.
		first := record != nil && record.Machine == machine.Name
		if first && record.GaveUp(machine) {
			continue
		}
		joins := !first && hasBootstrapData(machine)
		if machine.Status.NodeRef.IsDefined() || joins {
			return "Machine " + machine.Name + " has bootstrap data"
		}
	}
	return ""
}

// Read reads the Facts, except EndpointAnswers. Pass an uncached reader, because a stale cache can make an initialized cluster
// look new.
func Read(ctx context.Context, reader client.Reader, cluster, controlPlane client.ObjectKey) (Facts, error) {
	facts := Facts{Cluster: &clusterv1.Cluster{}, ControlPlane: &controlplanev1.KThreesControlPlane{}}
	if err := reader.Get(ctx, cluster, facts.Cluster); err != nil {
		return Facts{}, fmt.Errorf("reading Cluster %s from the API server: %w", cluster.Name, err)
	}
	if err := reader.Get(ctx, controlPlane, facts.ControlPlane); err != nil {
		return Facts{}, fmt.Errorf("reading KThreesControlPlane %s from the API server: %w", controlPlane.Name, err)
	}
	machines, err := collections.GetFilteredMachinesForCluster(ctx, reader, facts.Cluster)
	if err != nil {
		return Facts{}, fmt.Errorf("listing the Machines of Cluster %s from the API server: %w", cluster.Name, err)
	}
	facts.Machines = machines
	return facts, nil
}
