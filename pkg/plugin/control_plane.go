package plugin

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// clusterScope holds the Cluster and the control plane that a command operates on.
type clusterScope struct {
	client  *management
	cluster *clusterv1.Cluster

	controlPlane controlPlane
}

// common returns the fields of the control plane as it was last read.
func (s *clusterScope) common() commonFields { return s.controlPlane.Fields() }

// kThrees returns the KThreesControlPlane, or nil if the control plane has a different kind.
func (s *clusterScope) kThrees() *controlplanev1.KThreesControlPlane {
	c, _ := s.controlPlane.(withMachines)
	return c.object
}

// servers lists the control plane's Machines or Pods.
func (s *clusterScope) servers(ctx context.Context) ([]clusterv1.Machine, []corev1.Pod, error) {
	return s.controlPlane.servers(ctx, s)
}

// whyNotRestartable says why the servers cannot or must not be restarted, or returns "".
func (s *clusterScope) whyNotRestartable() string { return s.controlPlane.whyNotRestartable(s) }

// controlPlaneOf returns a reference to a Cluster's control plane, which must have one of this provider's kinds.
func controlPlaneOf(cluster *clusterv1.Cluster) reference {
	if isHosted(cluster) {
		return reference{kindHosted, cluster.Spec.ControlPlaneRef.Name}
	}
	return reference{kindControlPlane, cluster.Spec.ControlPlaneRef.Name}
}

// readControlPlane reads a control plane of either kind into the scope. It keeps the previous object if the read fails.
func (s *clusterScope) readControlPlane(ctx context.Context, namespace string, r reference) error {
	read := newControlPlane(r.kind)
	if err := s.client.get(ctx, r.kind.name, client.ObjectKey{Namespace: namespace, Name: r.name}, read.Fields().object); err != nil {
		return s.client.explainMissingHostedAPI(r.kind, err)
	}
	s.controlPlane = read
	return nil
}

func (s *clusterScope) byCluster(ctx context.Context, key client.ObjectKey) error {
	if err := s.client.get(ctx, "Cluster", key, s.cluster); err != nil {
		return err
	}
	ref := s.cluster.Spec.ControlPlaneRef
	switch {
	case !ref.IsDefined():
		return unlinkedError{fmt.Errorf("there is no control plane in Cluster %s: its spec.controlPlaneRef is not set", key)}
	case !controlplanev1.IsK3sControlPlane(ref):
		return fmt.Errorf("the control plane of Cluster %s is %s %s; this plugin supports only KThreesControlPlane and KThreesHostedControlPlane", key, ref.Kind, ref.Name)
	}
	err := s.readControlPlane(ctx, key.Namespace, controlPlaneOf(s.cluster))
	if apierrors.IsNotFound(err) && !meta.IsNoMatchError(err) {
		return notFound("the control plane of Cluster %s is missing: %s %s does not exist. Pause the Cluster, then restore the control plane with clusterctl k3s backup --restore FILE or from Git",
			key, ref.Kind, ref.Name)
	}
	return err
}

func (s *clusterScope) byControlPlane(ctx context.Context, namespace string, r reference) error {
	if err := s.readControlPlane(ctx, namespace, r); err != nil {
		// A common mistake is to pass the Cluster's name as the control plane's name. If a Cluster with this name exists, suggest
		// its control plane.
		key := client.ObjectKey{Namespace: namespace, Name: r.name}
		if apierrors.IsNotFound(err) && s.client.Get(ctx, key, s.cluster) == nil && controlplanev1.IsK3sControlPlane(s.cluster.Spec.ControlPlaneRef) &&
			controlPlaneOf(s.cluster) != r {
			return notFound("there is no %s %s, but there is a Cluster with that name. To select its control plane, use %s", r.kind.name, key, controlPlaneOf(s.cluster))
		}
		return err
	}
	cp := s.common()
	cluster, err := util.GetOwnerCluster(ctx, s.client, *cp.meta)
	if err != nil {
		return fmt.Errorf("reading the Cluster of %s: %w", cp, err)
	}
	if cluster == nil {
		return unlinkedError{fmt.Errorf("%s is not owned by a Cluster, so it is not reconciled: reference it in spec.controlPlaneRef of its Cluster", cp)}
	}
	s.cluster = cluster
	return nil
}

// refresh reads the Cluster and the control plane again. It keeps the previous objects if a read fails.
func (s *clusterScope) refresh(ctx context.Context) error {
	cluster := &clusterv1.Cluster{}
	if err := s.client.get(ctx, clusterv1.ClusterKind, client.ObjectKeyFromObject(s.cluster), cluster); err != nil {
		return err
	}
	if err := s.readControlPlane(ctx, cluster.Namespace, s.Reference()); err != nil {
		return err
	}
	s.cluster = cluster
	return nil
}

// Reference returns a reference to the control plane.
func (s *clusterScope) Reference() reference {
	cp := s.common()
	return reference{cp.kind, cp.meta.Name}
}

// rolloutCommand returns the command line that runs a rollout verb on the control plane.
func (s *clusterScope) rolloutCommand(verb string) string {
	return s.client.rolloutCommand(verb, s.cluster.Name, s.cluster.Namespace)
}

// isHosted reports whether a Cluster references a KThreesHostedControlPlane.
func isHosted(cluster *clusterv1.Cluster) bool {
	return controlplanev1.IsKThreesHostedControlPlane(cluster.Spec.ControlPlaneRef)
}

// notApplicable returns the error of a command that does not support hosted clusters.
func notApplicable(cluster *clusterv1.Cluster, why string) error {
	return fmt.Errorf("this command does not apply to Cluster %s, which has a %s. %s", client.ObjectKeyFromObject(cluster), kindHosted.name, why)
}

// explainMissingHostedAPI replaces the error about a missing KThreesHostedControlPlane CRD, and returns other errors unchanged.
// It does not wrap the error, because [management.explainMissingAPI] would then report that the providers are not installed.
func (m *management) explainMissingHostedAPI(k resourceKind, err error) error {
	if k != kindHosted || !meta.IsNoMatchError(err) {
		return err
	}
	return fmt.Errorf("the cluster at %s does not serve the kind %s: upgrade the K3s providers, or select a different cluster with --kubeconfig or --kubeconfig-context",
		m.host, k.name)
}
