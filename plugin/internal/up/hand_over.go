package up

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/plugin/internal/command/backup"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// handOver restores the objects of an unfinished backup into the cluster. From then on, its own providers manage it.
func (r *run) handOver(ctx context.Context) error {
	b := r.blueprint
	return r.await(ctx, "Handing the cluster over to its own providers", func() error {
		cluster := &clusterv1.Cluster{}
		switch err := r.client.Get(ctx, client.ObjectKeyFromObject(b.cluster), cluster); {
		case apierrors.IsNotFound(err):
			return backup.Restore(ctx, r.client, b.file, b.objects)
		case err != nil || !metav1.HasAnnotation(cluster.ObjectMeta, recoveringAnnotation):
			return err
		}
		if err := backup.Restore(ctx, r.client, b.file, b.objects); err != nil {
			return err
		}
		return mergePatch(ctx, r.client, cluster, `{"metadata":{"annotations":{%q:null}},"spec":{"paused":null}}`, recoveringAnnotation)
	})
}

func mergePatch(ctx context.Context, c client.Client, object client.Object, format string, args ...any) error {
	return c.Patch(ctx, object, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, format, args...)))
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
