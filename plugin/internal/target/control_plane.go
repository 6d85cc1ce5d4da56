package target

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

// Scope holds the Cluster and the control plane that a command operates on.
type Scope struct {
	Client  *Management
	Cluster *clusterv1.Cluster

	ControlPlane ControlPlane
}

// Fields returns the fields of the control plane as it was last read.
func (s *Scope) Fields() Fields { return s.ControlPlane.Fields() }

// KThrees returns the KThreesControlPlane, or nil if the control plane has a different kind.
func (s *Scope) KThrees() *controlplanev1.KThreesControlPlane {
	c, _ := s.ControlPlane.(WithMachines)
	return c.Object
}

// Servers lists the control plane's Machines or Pods.
func (s *Scope) Servers(ctx context.Context) ([]clusterv1.Machine, []corev1.Pod, error) {
	return s.ControlPlane.servers(ctx, s)
}

// WhyNotRestartable says why the servers cannot or must not be restarted, or returns "".
func (s *Scope) WhyNotRestartable() string { return s.ControlPlane.whyNotRestartable(s) }

// ControlPlaneOf returns a reference to a Cluster's control plane, which must have one of this provider's kinds.
func ControlPlaneOf(cluster *clusterv1.Cluster) Reference {
	if IsHosted(cluster) {
		return Reference{KindHosted, cluster.Spec.ControlPlaneRef.Name}
	}
	return Reference{KindControlPlane, cluster.Spec.ControlPlaneRef.Name}
}

// ReadControlPlane reads a control plane of either kind into the scope. It keeps the previous object if the read fails.
func (s *Scope) ReadControlPlane(ctx context.Context, namespace string, r Reference) error {
	read := NewControlPlane(r.Kind)
	if err := s.Client.Read(ctx, r.Kind.Name, client.ObjectKey{Namespace: namespace, Name: r.Name}, read.Fields().Object); err != nil {
		return s.Client.explainMissingHostedAPI(r.Kind, err)
	}
	s.ControlPlane = read
	return nil
}

// ByCluster reads a Cluster into s.Cluster, and then its control plane.
func (s *Scope) ByCluster(ctx context.Context, key client.ObjectKey) error {
	if err := s.Client.Read(ctx, "Cluster", key, s.Cluster); err != nil {
		return err
	}
	ref := s.Cluster.Spec.ControlPlaneRef
	switch {
	case !ref.IsDefined():
		return UnlinkedError{fmt.Errorf("there is no control plane in Cluster %s: its spec.controlPlaneRef is not set", key)}
	case !controlplanev1.IsK3sControlPlane(ref):
		return fmt.Errorf("the control plane of Cluster %s is %s %s; "+
			"this plugin supports only KThreesControlPlane and KThreesHostedControlPlane", key, ref.Kind, ref.Name)
	}
	err := s.ReadControlPlane(ctx, key.Namespace, ControlPlaneOf(s.Cluster))
	if apierrors.IsNotFound(err) && !meta.IsNoMatchError(err) {
		return notFound("the control plane of Cluster %s is missing: %s %s does not exist. "+
			"Pause the Cluster, then restore the control plane with clusterctl k3s backup --restore FILE or from Git", key, ref.Kind, ref.Name)
	}
	return err
}

func (s *Scope) byControlPlane(ctx context.Context, namespace string, r Reference) error {
	if err := s.ReadControlPlane(ctx, namespace, r); err != nil {
		// A common mistake is to pass the Cluster's name as the control plane's name. If a Cluster with this name exists, suggest
		// its control plane.
		key := client.ObjectKey{Namespace: namespace, Name: r.Name}
		if apierrors.IsNotFound(err) && s.Client.Get(ctx, key, s.Cluster) == nil && controlplanev1.IsK3sControlPlane(s.Cluster.Spec.ControlPlaneRef) &&
			ControlPlaneOf(s.Cluster) != r {
			return notFound("there is no %s %s, but there is a Cluster with that name. To select its control plane, use %s", r.Kind.Name, key, ControlPlaneOf(s.Cluster))
		}
		return err
	}
	cp := s.Fields()
	cluster, err := util.GetOwnerCluster(ctx, s.Client, *cp.Meta)
	if err != nil {
		return fmt.Errorf("reading the Cluster of %s: %w", cp, err)
	}
	if cluster == nil {
		return UnlinkedError{fmt.Errorf("%s is not owned by a Cluster, so it is not reconciled: reference it in spec.controlPlaneRef of its Cluster", cp)}
	}
	s.Cluster = cluster
	return nil
}

// Refresh reads the Cluster and the control plane again. It keeps the previous objects if a read fails.
func (s *Scope) Refresh(ctx context.Context) error {
	cluster := &clusterv1.Cluster{}
	if err := s.Client.Read(ctx, clusterv1.ClusterKind, client.ObjectKeyFromObject(s.Cluster), cluster); err != nil {
		return err
	}
	if err := s.ReadControlPlane(ctx, cluster.Namespace, s.Reference()); err != nil {
		return err
	}
	s.Cluster = cluster
	return nil
}

// Reference returns a reference to the control plane.
func (s *Scope) Reference() Reference {
	cp := s.Fields()
	return Reference{cp.Kind, cp.Meta.Name}
}

// RolloutCommand returns the command line that runs a rollout verb on the control plane.
func (s *Scope) RolloutCommand(verb string) string {
	return s.Client.RolloutCommand(verb, s.Cluster.Name, s.Cluster.Namespace)
}

// IsHosted reports whether a Cluster references a KThreesHostedControlPlane.
func IsHosted(cluster *clusterv1.Cluster) bool {
	return controlplanev1.IsKThreesHostedControlPlane(cluster.Spec.ControlPlaneRef)
}

// NotApplicable returns the error of a command that does not support hosted clusters.
func NotApplicable(cluster *clusterv1.Cluster, why string) error {
	return fmt.Errorf("this command does not apply to Cluster %s, which has a %s. %s", client.ObjectKeyFromObject(cluster), KindHosted.Name, why)
}

// explainMissingHostedAPI replaces the error about a missing KThreesHostedControlPlane CRD, and returns other errors unchanged.
// It does not wrap the error, because [Management.ExplainMissingAPI] would then report that the providers are not installed.
func (m *Management) explainMissingHostedAPI(k Kind, err error) error {
	if k != KindHosted || !meta.IsNoMatchError(err) {
		return err
	}
	return fmt.Errorf("the cluster at %s does not serve the kind %s: "+
		"upgrade the K3s providers, or select a different cluster with --kubeconfig or --kubeconfig-context", m.Host, k.Name)
}
