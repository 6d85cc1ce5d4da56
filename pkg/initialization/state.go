// Package initialization answers, for everybody who asks, whether a cluster was initialized, by which Machine, and
// whether it ever served. Keys are made, a cluster is initialized and servers are given up according to [Of] alone.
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

// Phase is how far the initialization of a cluster has come.
type Phase string

const (
	// NotStarted means that no server was ever given the keys of the cluster: they may be made, and one Machine may
	// initialize the cluster.
	NotStarted Phase = "NotStarted"

	// Starting means that a Machine has the role to initialize the cluster and hasn't served yet. Nothing is lost
	// with it.
	Starting Phase = "Starting"

	// Restoring means that a Machine has the role to start the cluster again from a snapshot and hasn't served yet. The
	// Machines of older servers are kept until it has.
	Restoring Phase = "Restoring"

	// Served means that the control plane answered once. No key is ever made again, and every server counts.
	Served Phase = "Served"

	// Lost means that the cluster was initialized, but has no Machine of a server that ran: they are still to be
	// restored, or gone for good, which only a user can tell.
	Lost Phase = "Lost"
)

// State is what is known of a cluster's initialization.
type State struct {
	Phase

	// Machine is the name of the Machine that initializes or restores the cluster while the phase is Starting or
	// Restoring.
	Machine string

	// Reason is what the phase rests on, to be put in brackets; empty for NotStarted.
	Reason string
}

// Facts are all that speaks for an initialization.
type Facts struct {
	Cluster      *clusterv1.Cluster
	ControlPlane *controlplanev1.KThreesControlPlane

	// Machines of the cluster. Those of workers count, too, since they get bootstrap data only from a cluster that
	// served.
	Machines collections.Machines

	// EndpointAnswers reports that a K3s server responds at the control plane endpoint.
	EndpointAnswers bool
}

// Of returns the state of a cluster's initialization. Metadata and specs survive backups, so that a missing status
// proves nothing.
func Of(facts Facts) State {
	record, err := RecordOf(facts.ControlPlane)
	if err != nil {
		return servedOrLost(facts, err.Error())
	}
	if record != nil && record.Restores() && !record.Served {
		return State{
			Phase: Restoring, Machine: record.Machine,
			Reason: "Machine " + record.Machine + " is restoring the cluster from snapshot " + record.Restore.Snapshot,
		}
	}
	if reason := whyServed(facts, record); reason != "" {
		return servedOrLost(facts, reason)
	}
	switch {
	case record == nil:
		return State{Phase: NotStarted}
	case facts.Machines[record.Machine] != nil:
		return State{Phase: Starting, Machine: record.Machine, Reason: "Machine " + record.Machine + " is initializing the cluster"}
	case record.Abandoned:
		return State{Phase: NotStarted}
	}
	// It may have served after the backup that all this comes from.
	return servedOrLost(facts, "annotation "+controlplanev1.InitializedAnnotation+" names Machine "+record.Machine)
}

func servedOrLost(facts Facts, reason string) State {
	servers := facts.Machines.Filter(collections.ControlPlaneMachines(facts.Cluster.Name), hasKeys)
	switch {
	case len(servers) > 0:
		return State{Phase: Served, Reason: reason}
	case !facts.EndpointAnswers && ReinitAllowed(facts.ControlPlane) && RequestedRestore(facts.ControlPlane) == nil:
		return State{Phase: NotStarted}
	}
	return State{Phase: Lost, Reason: reason}
}

// ReinitAllowed reports whether the user says that a lost cluster may be initialized again.
func ReinitAllowed(controlPlane *controlplanev1.KThreesControlPlane) bool {
	return controlPlane.Annotations[controlplanev1.AllowInitAnnotation] == "true"
}

// hasKeys reports whether a Machine was given bootstrap data, and with them keys of the cluster.
func hasKeys(machine *clusterv1.Machine) bool {
	return machine.Spec.Bootstrap.DataSecretName != nil || machine.Spec.ProviderID != "" || machine.Status.NodeRef.IsDefined()
}

// whyServed returns what shows that the control plane answered once; empty when nothing does.
func whyServed(facts Facts, record *Record) string {
	switch {
	case record != nil && record.Served:
		return "according to annotation " + controlplanev1.InitializedAnnotation
	case ptr.Deref(facts.ControlPlane.Status.Initialization.ControlPlaneInitialized, false):
		return "according to the status of the KThreesControlPlane"
	case ptr.Deref(facts.Cluster.Status.Initialization.ControlPlaneInitialized, false),
		conditions.IsTrue(facts.Cluster, clusterv1.ClusterControlPlaneInitializedCondition):
		return "according to the status of the Cluster"
	case facts.EndpointAnswers:
		return "a K3s server responds at the control plane endpoint"
	case RequestedRestore(facts.ControlPlane) != nil:
		return "spec.restore requests a snapshot restore"
	}
	for _, machine := range facts.Machines.SortedByCreationTimestamp() {
		// The first server has data before it serves, the others get them from a cluster that does.
		first := record != nil && record.Machine == machine.Name
		if first && record.GaveUp(machine) {
			continue
		}
		if machine.Status.NodeRef.IsDefined() || !first && hasKeys(machine) {
			return "Machine " + machine.Name + " has bootstrap data"
		}
	}
	return ""
}

// Read reads the facts from the API server, without a cache: only so it is believed that nothing was started.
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
