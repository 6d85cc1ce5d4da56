package recovery

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
)

// deleteMovedCluster deletes the cluster's objects from other namespaces. A snapshot has them there if the user has moved the cluster
// between the snapshot and the backup. The providers would otherwise manage the hosts twice.
func (s staleObjects) deleteMovedCluster(ctx context.Context) error {
	own, clusters := s.blueprint.Cluster, &clusterv1.ClusterList{}
	if err := s.client.List(ctx, clusters); err != nil {
		return livecluster.IgnoreAbsent(err)
	}
	for i := range clusters.Items {
		cluster := &clusters.Items[i]
		isCopy, err := s.isMovedCluster(ctx, cluster)
		if err != nil {
			return err
		}
		if !isCopy {
			continue
		}
		if err := s.deleteClusterObjects(ctx, cluster.Namespace); err != nil {
			return err
		}
		if err := s.moveExtension(ctx, cluster.Namespace); err != nil {
			return err
		}
		// The Cluster is deleted last, so that a repeated call finds the namespace.
		object := &metav1.PartialObjectMetadata{Namespace: cluster.Namespace, Name: own.Name}
		object.SetGroupVersionKind(clusterv1.GroupVersion.WithKind(clusterv1.ClusterKind))
		if err := livecluster.ForceDelete(ctx, s.client, object); err != nil {
			return err
		}
	}
	return nil
}

// movedAnnotation marks the Cluster in a previous namespace before its keys are deleted.
const movedAnnotation = "infrastructure.cluster.x-k8s.io/k3s-moved"

// isMovedCluster recognizes the cluster by its server CA, because a cluster at a different site can have its name and its endpoint. It
// records the result, because that CA is deleted next.
func (s staleObjects) isMovedCluster(ctx context.Context, cluster *clusterv1.Cluster) (bool, error) {
	own := s.blueprint.Cluster
	if cluster.Namespace == own.Namespace || cluster.Name != own.Name || cluster.Spec.ControlPlaneEndpoint != own.Spec.ControlPlaneEndpoint {
		return false, nil
	}
	if metav1.HasAnnotation(cluster.ObjectMeta, movedAnnotation) {
		return true, nil
	}
	serverCA := &corev1.Secret{}
	err := s.client.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: certs.ServerCA.SecretName(own.Name)}, serverCA)
	if err != nil || !s.blueprint.HasServerCA(serverCA.Data[corev1.TLSCertKey]) {
		return false, client.IgnoreNotFound(err)
	}
	return true, livecluster.MergePatch(ctx, s.client, cluster, `{"metadata":{"annotations":{%q:""}}}`, movedAnnotation)
}

// moveExtension enables the workers' updates in place for the cluster's namespace, if they were enabled for its previous one.
func (s staleObjects) moveExtension(ctx context.Context, previous string) error {
	namespace, extension := s.blueprint.Cluster.Namespace, &runtimev1.ExtensionConfig{}
	err := s.client.Get(ctx, client.ObjectKey{Name: existinghosts.NewExtension("", namespace).Name}, extension)
	if err != nil || extension.Spec.NamespaceSelector == nil {
		return livecluster.IgnoreAbsent(err)
	}
	before := extension.DeepCopy()
	for i, e := range before.Spec.NamespaceSelector.MatchExpressions {
		if e.Operator == metav1.LabelSelectorOpIn && slices.Contains(e.Values, previous) && !slices.Contains(e.Values, namespace) {
			extension.Spec.NamespaceSelector.MatchExpressions[i].Values = append(slices.Clone(e.Values), namespace)
		}
	}
	return s.client.Patch(ctx, extension, client.MergeFrom(before))
}
