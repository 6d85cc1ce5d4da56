package livecluster

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// WithCause appends a cause to a state, unless the cause is empty.
func WithCause(state, cause string) string {
	if cause == "" {
		return state
	}
	return state + ": " + cause
}

// State is the state of the cluster's objects.
type State struct {
	*target.Scope
	Hosts       infrav1.KThreesSSHHostList
	Machines    clusterv1.MachineList
	SSHMachines infrav1.KThreesSSHMachineList
	Deployments clusterv1.MachineDeploymentList
}

// Read returns the objects of a Cluster, and all hosts in its namespace.
func Read(ctx context.Context, m *target.Management, name string) (_ *State, err error) {
	live := &State{}
	if live.Scope, err = m.Find(ctx, target.Reference{Kind: target.KindCluster, Name: name}); err != nil {
		return nil, err
	}
	namespace, own := client.InNamespace(live.Cluster.Namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: name}
	return live, cmp.Or(m.List(ctx, &live.Hosts, namespace), m.List(ctx, &live.Machines, namespace, own), m.List(ctx, &live.SSHMachines, namespace, own),
		m.List(ctx, &live.Deployments, namespace, own))
}

// Host returns nil if the cluster has no such KThreesSSHHost.
func (l *State) Host(name string) *infrav1.KThreesSSHHost {
	if i := slices.IndexFunc(l.Hosts.Items, func(object infrav1.KThreesSSHHost) bool { return object.Name == name }); i >= 0 {
		return &l.Hosts.Items[i]
	}
	return nil
}

// MergePatch sends a JSON merge patch that is formatted as by [fmt.Sprintf].
func MergePatch(ctx context.Context, c client.Client, object client.Object, format string, args ...any) error {
	return c.Patch(ctx, object, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, format, args...)))
}

// IgnoreAbsent also ignores a missing kind, because a snapshot can be older than the providers.
func IgnoreAbsent(err error) error {
	if meta.IsNoMatchError(err) {
		return nil
	}
	return client.IgnoreNotFound(err)
}

// ComesFrom reports whether the objects are those of an unfinished backup, and not those of the snapshot or of the previous cluster.
func (l *State) ComesFrom(b *files.Blueprint) bool {
	if b.Snapshot() == "" {
		return true
	}
	record, _ := initialization.RecordOf(l.KThrees()) // An invalid record is nil.
	return record != nil && record.Restore != nil && record.Restore.RequestedAt.Equal(&b.Record.Restore.RequestedAt)
}

// IsRecorded reports whether the operator has seen the cluster, and ended any restore.
func (l *State) IsRecorded() bool {
	record, _ := initialization.RecordOf(l.KThrees()) // An invalid record is nil.
	return record != nil && record.ClusterUID != "" && !record.Restores()
}

// ServersByHealth returns the servers that have a host, the ready ones first.
func (l *State) ServersByHealth() []*clusterv1.Machine {
	var ready, others []*clusterv1.Machine
	for i := range l.Machines.Items {
		machine := &l.Machines.Items[i]
		switch {
		case !IsServer(machine) || machine.Spec.ProviderID == "":
		case conditions.IsTrue(machine, clusterv1.MachineReadyCondition):
			ready = append(ready, machine)
		default:
			others = append(others, machine)
		}
	}
	return slices.Concat(ready, others)
}

// HostWith returns the name of the host that has a claim, or "".
func (l *State) HostWith(claim string) string {
	for _, machine := range l.SSHMachines.Items {
		if claim != "" && machine.Spec.ProviderID == claim {
			return machine.Spec.Host
		}
	}
	return ""
}
