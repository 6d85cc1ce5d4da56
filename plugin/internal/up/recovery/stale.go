package recovery

import (
	"cmp"
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

// A snapshot contains the providers, and the cluster's objects as they were. No provider may act on those. The restored server therefore
// registers with a taint, and K3s is stopped on the workers, so that no Node can run a provider until the objects are deleted. The taint
// is removed last, and tells a later call whether that has happened.

// deleteStale deletes the snapshot's copy of the cluster, and then lets Pods run again on the first host.
func (r *Recovery) deleteStale(ctx context.Context, first *access.Host) error {
	stale := r.staleObjects()
	key := client.ObjectKey{Name: claim.NodeName(first.Name, r.state.attempt().First)}
	isTaint := func(taint corev1.Taint) bool { return taint.Key == files.RecoveryTaint }
	attempt := func(ctx context.Context) error {
		node := &corev1.Node{}
		if err := r.client.Get(ctx, key, node); err != nil || !slices.ContainsFunc(node.Spec.Taints, isTaint) {
			return err
		}
		for _, step := range []func() error{
			func() error { return setBypass(ctx, r.client, true, isProviders) },
			func() error { return stale.deleteClusterObjects(ctx, r.blueprint.Cluster.Namespace) },
			func() error { return stale.deleteMovedCluster(ctx) },
			func() error { return setBypass(ctx, r.client, false, isProviders) },
			func() error { return stale.deleteStaleNodes(ctx) },
			func() error { return r.client.Get(ctx, key, node) },
		} {
			if err := step(); err != nil {
				return err
			}
		}
		node.Spec.Taints = slices.DeleteFunc(node.Spec.Taints, isTaint)
		return r.client.Update(ctx, node)
	}
	err := r.Watch(ctx, stall.Cluster, func(ctx context.Context) error {
		return r.await(ctx, "Deleting the stale objects of the snapshot", func() error { return attempt(ctx) })
	})
	if err != nil {
		return err
	}
	return first.Shell().EndRecovery(ctx, files.RecoveryDropIn)
}

func (r *Recovery) staleObjects() staleObjects {
	return staleObjects{name: r.Name, blueprint: r.blueprint, client: r.client}
}

// staleObjects deletes the objects of a restored snapshot that the blueprint replaces.
type staleObjects struct {
	name      string
	blueprint *files.Blueprint
	client    *target.Management
}

// deleteClusterObjects keeps only the Cluster, because the garbage collector would delete the add-ons that it owns.
func (s staleObjects) deleteClusterObjects(ctx context.Context, namespace string) error {
	cluster := &clusterv1.Cluster{Namespace: namespace, Name: s.name}
	err := livecluster.MergePatch(ctx, s.client, cluster, `{"metadata":{"annotations":{%q:""}},"spec":{"paused":true}}`, files.RecoveringAnnotation)
	if livecluster.IgnoreAbsent(err) != nil {
		return err
	}
	stale, err := s.listStaleObjects(ctx, namespace)
	for i := range stale {
		err = cmp.Or(err, livecluster.ForceDelete(ctx, s.client, &stale[i]))
	}
	if err == nil && len(stale) > 0 {
		// Confirm that all of them are gone.
		return s.deleteClusterObjects(ctx, namespace)
	}
	return err
}

// listStaleObjects returns the objects that the backup has too, and the Machines and hosts that it lacks.
func (s staleObjects) listStaleObjects(ctx context.Context, namespace string) (stale []metav1.PartialObjectMetadata, _ error) {
	b := s.blueprint
	replaced := []schema.GroupVersionKind{
		clusterv1.GroupVersion.WithKind("Machine"), clusterv1.GroupVersion.WithKind("MachineSet"), clusterv1.GroupVersion.WithKind("MachineDeployment"),
		bootstrapv1.GroupVersion.WithKind(bootstrapv1.KThreesConfigKind), infrav1.GroupVersion.WithKind(infrav1.MachineKind),
	}
	kinds := slices.Clone(replaced)
	for i := range b.Objects {
		if kind := b.Objects[i].GroupVersionKind(); kind.Kind != clusterv1.ClusterKind && !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	lost, err := s.listLostObjects(ctx, client.InNamespace(namespace))
	if err != nil {
		return nil, err
	}
	for _, kind := range kinds {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		if err := s.client.List(ctx, list, client.InNamespace(namespace)); livecluster.IgnoreAbsent(err) != nil {
			return nil, err
		}
		for _, object := range list.Items {
			isOwn := object.Labels[clusterv1.ClusterNameLabel] == s.name && slices.Contains(replaced, kind)
			object.SetGroupVersionKind(kind)
			if isOwn || slices.Contains(lost, kind.Kind+"/"+object.Name) || replaces(b, &object) {
				stale = append(stale, object)
			}
		}
	}
	return stale, nil
}

// replaces reports whether the backup has a successor for an object of the snapshot. Nothing is restored into a previous namespace, so
// a Secret or a ConfigMap that an application may share stays there.
func replaces(b *files.Blueprint, object *metav1.PartialObjectMetadata) bool {
	isData := object.GroupVersionKind().Group == ""
	isOfHost := slices.ContainsFunc(b.Hosts, func(h *infrav1.KThreesSSHHost) bool { return files.HostSecretName(h) == object.Name })
	isOfCluster := isOfHost || object.Labels[clusterv1.ClusterNameLabel] == b.Cluster.Name
	mayBeShared := object.Namespace != b.Cluster.Namespace && isData && !isOfCluster
	return b.Find(object.Kind, object.Name) != nil && !mayBeShared
}

// listLostObjects returns KIND/NAME for the hosts in the cluster's pools, and for the Secrets that the providers have written for it.
func (s staleObjects) listLostObjects(ctx context.Context, namespace client.InNamespace) (lost []string, _ error) {
	b := s.blueprint
	hosts, secrets := &infrav1.KThreesSSHHostList{}, &corev1.SecretList{}
	own := client.MatchingLabels{clusterv1.ClusterNameLabel: s.name}
	err := cmp.Or(livecluster.IgnoreAbsent(s.client.List(ctx, hosts, namespace)), s.client.List(ctx, secrets, namespace, own))
	for _, object := range hosts.Items {
		if object.Spec.Pool == b.ServerPool() || object.Spec.Pool == b.WorkerPool {
			lost = append(lost, infrav1.HostKind+"/"+object.Name)
		}
	}
	for _, secret := range secrets.Items {
		if secret.Type == clusterv1.ClusterSecretType {
			lost = append(lost, "Secret/"+secret.Name)
		}
	}
	return lost, err
}

// deleteStaleNodes deletes the Nodes of the cluster's hosts that have no Machine in the backup, and their Pods. Kubernetes would
// otherwise wait five minutes before it moves the providers.
func (s staleObjects) deleteStaleNodes(ctx context.Context) error {
	nodes := &corev1.NodeList{}
	if err := s.client.List(ctx, nodes); err != nil {
		return err
	}
	stale := slices.DeleteFunc(nodes.Items, func(node corev1.Node) bool {
		return !claim.IsID(node.Spec.ProviderID) || s.blueprint.MachineWith(node.Spec.ProviderID) != nil
	})
	// The scheduler must not use any of them for the successors of the Pods.
	for i := range stale {
		if err := livecluster.MergePatch(ctx, s.client, &stale[i], `{"spec":{"unschedulable":true}}`); err != nil {
			return err
		}
	}
	for i := range stale {
		pods := &corev1.PodList{}
		if err := s.client.List(ctx, pods, client.MatchingFields{"spec.nodeName": stale[i].Name}); err != nil {
			return err
		}
		for j := range pods.Items {
			if err := s.client.Delete(ctx, &pods.Items[j], client.GracePeriodSeconds(0)); client.IgnoreNotFound(err) != nil {
				return err
			}
		}
		if err := s.client.Delete(ctx, &stale[i]); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	return nil
}
