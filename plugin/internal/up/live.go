package up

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
)

func withCause(state, cause string) string {
	if cause == "" {
		return state
	}
	return state + ": " + cause
}

// liveCluster is the state of the cluster's objects.
type liveCluster struct {
	*target.Scope
	hosts       infrav1.KThreesSSHHostList
	machines    clusterv1.MachineList
	sshMachines infrav1.KThreesSSHMachineList
	deployments clusterv1.MachineDeploymentList
}

func readCluster(ctx context.Context, m *target.Management, name string) (_ *liveCluster, err error) {
	live := &liveCluster{}
	if live.Scope, err = m.Find(ctx, target.Reference{Kind: target.KindCluster, Name: name}); err != nil {
		return nil, err
	}
	namespace, own := client.InNamespace(live.Cluster.Namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: name}
	return live, cmp.Or(m.List(ctx, &live.hosts, namespace), m.List(ctx, &live.machines, namespace, own), m.List(ctx, &live.sshMachines, namespace, own),
		m.List(ctx, &live.deployments, namespace, own))
}

// host returns nil if the cluster has no such KThreesSSHHost.
func (l *liveCluster) host(name string) *infrav1.KThreesSSHHost {
	if i := slices.IndexFunc(l.hosts.Items, func(object infrav1.KThreesSSHHost) bool { return object.Name == name }); i >= 0 {
		return &l.hosts.Items[i]
	}
	return nil
}

func mergePatch(ctx context.Context, c client.Client, object client.Object, format string, args ...any) error {
	return c.Patch(ctx, object, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, format, args...)))
}

// ignoreAbsent also ignores a missing kind, because a snapshot can be older than the providers.
func ignoreAbsent(err error) error {
	if meta.IsNoMatchError(err) {
		return nil
	}
	return client.IgnoreNotFound(err)
}

// comesFrom reports whether the objects are those of an unfinished backup, and not those of the snapshot or of the previous cluster.
func (l *liveCluster) comesFrom(b *blueprint) bool {
	if b.snapshot() == "" {
		return true
	}
	record, _ := initialization.RecordOf(l.KThrees()) // An invalid record is nil.
	return record != nil && record.Restore != nil && record.Restore.RequestedAt.Equal(&b.record.Restore.RequestedAt)
}

// isRecorded reports whether the operator has seen the cluster, and ended any restore.
func (l *liveCluster) isRecorded() bool {
	record, _ := initialization.RecordOf(l.KThrees()) // An invalid record is nil.
	return record != nil && record.ClusterUID != "" && !record.Restores()
}

// serversByHealth returns the servers that have a host, the ready ones first.
func (l *liveCluster) serversByHealth() []*clusterv1.Machine {
	var ready, others []*clusterv1.Machine
	for i := range l.machines.Items {
		machine := &l.machines.Items[i]
		switch {
		case !isServer(machine) || machine.Spec.ProviderID == "":
		case conditions.IsTrue(machine, clusterv1.MachineReadyCondition):
			ready = append(ready, machine)
		default:
			others = append(others, machine)
		}
	}
	return slices.Concat(ready, others)
}

// hostWith returns the name of the host that has a claim, or "".
func (l *liveCluster) hostWith(claim string) string {
	for _, machine := range l.sshMachines.Items {
		if claim != "" && machine.Spec.ProviderID == claim {
			return machine.Spec.Host
		}
	}
	return ""
}
