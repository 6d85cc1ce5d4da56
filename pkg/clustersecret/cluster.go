package clustersecret

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// ClusterReference returns the second, non-controlling owner reference of a cluster's keys and servers. The garbage collector
// deletes an object only when all of its owners are deleted, so this reference keeps it through any deletion of the control plane.
func ClusterReference(cluster *clusterv1.Cluster) metav1.OwnerReference {
	return metav1.OwnerReference{APIVersion: clusterv1.GroupVersion.String(), Kind: clusterv1.ClusterKind, Name: cluster.Name, UID: cluster.UID}
}

// OwnedByCluster reports whether an object has an owner reference with the Cluster's UID.
func OwnedByCluster(object metav1.Object, cluster *clusterv1.Cluster) bool {
	return slices.ContainsFunc(object.GetOwnerReferences(), func(ref metav1.OwnerReference) bool { return ref.UID == cluster.UID })
}

// OwnedByPreviousCluster reports whether an object is owned by a deleted Cluster with the same name, and not by this Cluster.
func OwnedByPreviousCluster(object metav1.Object, cluster *clusterv1.Cluster) bool {
	ours := ClusterReference(cluster)
	hasName := slices.ContainsFunc(object.GetOwnerReferences(), func(ref metav1.OwnerReference) bool { return sameName(ref, ours) })
	return hasName && !OwnedByCluster(object, cluster)
}

// WithCluster returns a copy of the references that includes [ClusterReference], in place of any reference to a previous Cluster
// with the same name.
func WithCluster(references []metav1.OwnerReference, cluster *clusterv1.Cluster) []metav1.OwnerReference {
	return util.EnsureOwnerRef(slices.Clone(references), ClusterReference(cluster))
}

// KeepWithCluster adds [ClusterReference] to those of the named Secrets that depend on the owner alone, as earlier releases left
// them. Call it before a deleted control plane's finalizer is removed. It skips missing Secrets, and adopts none.
func (k *Keeper) KeepWithCluster(ctx context.Context, names ...string) error {
	isOwner := func(ref metav1.OwnerReference) bool { return ref.UID == k.EffectiveOwner().Object.GetUID() }
	for _, name := range names {
		secret, err := k.Get(ctx, name)
		if client.IgnoreNotFound(err) != nil {
			return err
		}
		if err != nil || OwnedByCluster(secret, k.Cluster) || !slices.ContainsFunc(secret.OwnerReferences, isOwner) {
			continue
		}
		kept := secret.DeepCopy()
		kept.OwnerReferences = WithCluster(secret.OwnerReferences, k.Cluster)
		if err := k.Client.Patch(ctx, kept, client.MergeFromWithOptions(secret, client.MergeFromWithOptimisticLock{})); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("adding Cluster %s as an owner of Secret %s: %w", k.Cluster.Name, name, err)
		}
	}
	return nil
}
