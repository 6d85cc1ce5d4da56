package target

import (
	"context"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/conversion"
	"github.com/capk3s/capk3s/internal/outdated"
)

// Machines lists the cluster's Machines that match the label filter.
func (s *Scope) Machines(ctx context.Context, filter client.ListOption) ([]clusterv1.Machine, error) {
	machines := &clusterv1.MachineList{}
	err := s.Client.List(ctx, machines, client.InNamespace(s.Cluster.Namespace), filter, client.MatchingLabels{clusterv1.ClusterNameLabel: s.Cluster.Name})
	if err != nil {
		return nil, fmt.Errorf("listing the Machines of Cluster %s: %w", s.Cluster.Name, err)
	}
	return machines.Items, nil
}

// GetReferenced reads the referenced object in the API server's preferred version.
func (s *Scope) GetReferenced(ctx context.Context, ref clusterv1.ContractVersionedObjectReference) (*unstructured.Unstructured, error) {
	mapping, err := s.Client.RESTMapper().RESTMapping(ref.GroupKind())
	if err != nil {
		return nil, fmt.Errorf("looking up the kind %s: %w", ref.Kind, err)
	}
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(mapping.GroupVersionKind)
	if err := s.Client.Get(ctx, client.ObjectKey{Namespace: s.Cluster.Namespace, Name: ref.Name}, object); err != nil {
		return nil, fmt.Errorf("reading %s %s: %w", ref.Kind, ref.Name, err)
	}
	return object, nil
}

// GetConverted reads the referenced object, which may have an API version of cluster-api-k3s, and converts it to the current version.
func (s *Scope) GetConverted(ctx context.Context, ref clusterv1.ContractVersionedObjectReference, into client.Object) error {
	object, err := s.GetReferenced(ctx, ref)
	if err != nil {
		return err
	}
	converted, err := conversion.Convert(object, controlplanev1.GroupVersion.Version)
	if err != nil {
		return err
	}
	return runtime.DefaultUnstructuredConverter.FromUnstructured(converted.Object, into)
}

// BootstrapSpec returns the spec of a referenced KThreesConfig or KThreesConfigTemplate. It returns nil for other kinds, and if the
// object is missing or the user may not read it.
func (s *Scope) BootstrapSpec(ctx context.Context, ref clusterv1.ContractVersionedObjectReference) (*bootstrapv1.KThreesConfigSpec, error) {
	if ref.APIGroup != bootstrapv1.GroupVersion.Group || !strings.HasPrefix(ref.Kind, bootstrapv1.KThreesConfigKind) {
		return nil, nil
	}
	object, err := s.GetReferenced(ctx, ref)
	if apierrors.IsNotFound(err) || LacksPermission(err) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	return SpecOf[bootstrapv1.KThreesConfigSpec](object)
}

// SpecOf returns the spec of one of this project's objects, or of its template, in the current API version.
func SpecOf[Spec bootstrapv1.KThreesConfigSpec | controlplanev1.KThreesControlPlaneSpec | controlplanev1.KThreesHostedControlPlaneSpec](
	object *unstructured.Unstructured,
) (*Spec, error) {
	converted, err := conversion.Convert(object, controlplanev1.GroupVersion.Version)
	if err != nil {
		return nil, err
	}
	fields, _, err := unstructured.NestedMap(converted.Object, strings.Split(SpecPath(object.GetKind()), ".")...)
	if err != nil {
		return nil, err
	}
	spec := new(Spec)
	return spec, runtime.DefaultUnstructuredConverter.FromUnstructured(fields, spec)
}

// SpecPath returns the path of the spec that [SpecOf] returns for a kind.
func SpecPath(kind string) string {
	if strings.HasSuffix(kind, clusterv1.TemplateSuffix) {
		return "spec.template.spec"
	}
	return "spec"
}

// ReadServer reads the objects that a control plane Machine references. It omits those that do not exist.
func (s *Scope) ReadServer(ctx context.Context, machine *clusterv1.Machine) (outdated.Server, error) {
	server := outdated.Server{Machine: machine, Config: &bootstrapv1.KThreesConfig{}}
	if err := s.GetConverted(ctx, machine.Spec.Bootstrap.ConfigRef, server.Config); apierrors.IsNotFound(err) {
		server.Config = nil
	} else if err != nil {
		return server, err
	}
	var err error
	server.Infrastructure, err = s.GetReferenced(ctx, machine.Spec.InfrastructureRef)
	return server, client.IgnoreNotFound(err)
}

// LacksPermission reports whether authorization denied a request. It checks the message, because admission webhooks also return Forbidden.
func LacksPermission(err error) bool {
	return apierrors.IsForbidden(err) && strings.Contains(err.Error(), "is forbidden: User ")
}

// IsCluster reports whether an object is a Cluster.
func IsCluster(object *unstructured.Unstructured) bool {
	return object.GroupVersionKind().GroupKind() == clusterv1.GroupVersion.WithKind(clusterv1.ClusterKind).GroupKind()
}

// AsCluster decodes a Cluster.
func AsCluster(object *unstructured.Unstructured) (*clusterv1.Cluster, error) {
	cluster := &clusterv1.Cluster{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, cluster); err != nil {
		return nil, fmt.Errorf("decoding Cluster %s: %w", object.GetName(), err)
	}
	return cluster, nil
}
