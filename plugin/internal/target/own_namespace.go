package target

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// OwnNamespace is where "up" stores the objects and keys of a new cluster. The kubeconfig's namespace stays "default", so that applications
// are not installed beside the keys.
//
// A command that selects no namespace therefore also looks here, but only for the Cluster that is the management cluster itself. It
// never selects a different Cluster in this way, such as one that was restored from a backup.
const OwnNamespace = "capk3s-cluster"

// NamespaceOf returns the namespace in which to read an object. That is OwnNamespace if the user has selected none, "default" has no such
// object, and it belongs to the cluster that manages itself.
func (m *Management) NamespaceOf(ctx context.Context, r Reference) (string, error) {
	if !m.hasImplicitNamespace {
		return m.Namespace, nil
	}
	object := &metav1.PartialObjectMetadata{}
	object.SetGroupVersionKind(schema.GroupVersionKind{Group: r.Kind.group, Version: r.Kind.version, Kind: r.Kind.Name})
	if err := m.Read(ctx, r.Kind.Name, client.ObjectKey{Namespace: m.Namespace, Name: r.Name}, object); !apierrors.IsNotFound(err) {
		return m.Namespace, ignoreUnreadable(err)
	}
	isOwn, err := m.isOwnObject(ctx, r)
	if isOwn {
		return OwnNamespace, nil
	}
	return m.Namespace, ignoreUnreadable(err)
}

func (m *Management) isOwnObject(ctx context.Context, r Reference) (bool, error) {
	if r.Kind == KindMachineDeployment {
		deployment := &clusterv1.MachineDeployment{}
		if err := m.Read(ctx, r.Kind.Name, client.ObjectKey{Namespace: OwnNamespace, Name: r.Name}, deployment); err != nil {
			return false, err
		}
		r = Reference{KindCluster, deployment.Spec.ClusterName}
	}
	clusters, err := m.clustersIn(ctx, OwnNamespace)
	for i := range clusters {
		if cluster := &clusters[i]; r == (Reference{KindCluster, cluster.Name}) || r == ControlPlaneOf(cluster) {
			return m.isOwnCluster(ctx, cluster)
		}
	}
	return false, err
}

// PreferOwnNamespace is [Management.NamespaceOf] for a command that lists objects. It switches to OwnNamespace only if "default" has no
// Cluster, and the cluster that manages itself is the only one in OwnNamespace.
func (m *Management) PreferOwnNamespace(ctx context.Context) error {
	if !m.hasImplicitNamespace {
		return nil
	}
	clusters, err := m.clustersIn(ctx, m.Namespace)
	if err != nil || len(clusters) > 0 {
		return ignoreUnreadable(err)
	}
	if clusters, err = m.clustersIn(ctx, OwnNamespace); len(clusters) != 1 {
		return ignoreUnreadable(err)
	}
	isOwn, err := m.isOwnCluster(ctx, &clusters[0])
	if isOwn {
		m.Namespace = OwnNamespace
		m.hasImplicitNamespace = false
	}
	return ignoreUnreadable(err)
}

func (m *Management) clustersIn(ctx context.Context, namespace string) ([]clusterv1.Cluster, error) {
	clusters := &clusterv1.ClusterList{}
	if err := m.List(ctx, clusters, client.InNamespace(namespace)); err != nil {
		return nil, fmt.Errorf("listing the Clusters: %w", err)
	}
	return clusters.Items, nil
}

func (m *Management) isOwnCluster(ctx context.Context, cluster *clusterv1.Cluster) (bool, error) {
	if !controlplanev1.IsK3sControlPlane(cluster.Spec.ControlPlaneRef) {
		return false, nil
	}
	s := &Scope{Client: m, Cluster: cluster}
	if err := s.ReadControlPlane(ctx, cluster.Namespace, ControlPlaneOf(cluster)); err != nil {
		return false, err
	}
	return s.isManagementCluster(ctx)
}

// ignoreUnreadable keeps only the errors that a retry can resolve. After the others, the command reads "default", and reports its own error.
func ignoreUnreadable(err error) error {
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) || meta.IsNoMatchError(err) {
		return nil
	}
	return err
}
