package plugin

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// clusterScope holds the Cluster and the control plane that a command operates on.
type clusterScope struct {
	client  *management
	cluster *clusterv1.Cluster

	// Exactly one of controlPlane and hosted is set. Code that handles both kinds uses [clusterScope.common].
	controlPlane *controlplanev1.KThreesControlPlane
	hosted       *controlplanev1.KThreesHostedControlPlane
}

// conditionedObject is a Kubernetes object with conditions.
type conditionedObject interface {
	client.Object
	conditions.Getter
}

// commonFields holds the fields that a KThreesControlPlane and a KThreesHostedControlPlane share.
type commonFields struct {
	kind   resourceKind
	object conditionedObject

	// These fields point into the object, so that a command can change them and patch the object.
	meta                  *metav1.ObjectMeta
	version               *string
	after, rotateCAsAfter *metav1.Time

	externalDatastore bool
	replicas          replicas

	// These fields are copies of status.observedGeneration, status.version and status.versions.
	observedGeneration int64
	lowestVersion      string
	versions           []clusterv1.StatusVersion
}

// String returns the control plane's kind, namespace and name, for use in messages.
func (c commonFields) String() string {
	return c.kind.name + " " + client.ObjectKeyFromObject(c.object).String()
}

// record returns the control plane's initialization record, or nil if it has none.
func (c commonFields) record() (*initialization.Record, error) {
	if controlPlane, ok := c.object.(*controlplanev1.KThreesControlPlane); ok {
		return initialization.RecordOf(controlPlane)
	}
	return initialization.Decode(c.object)
}

// common returns the shared fields of the control plane as it was last read.
func (s *clusterScope) common() commonFields {
	if s.hosted != nil {
		spec, status := &s.hosted.Spec, &s.hosted.Status
		return commonFields{
			kind: kindHosted, object: s.hosted, meta: &s.hosted.ObjectMeta,
			version: &spec.Version, after: &spec.Rollout.After, rotateCAsAfter: &spec.Rollout.RotateCAsAfter,
			externalDatastore:  spec.ServerConfig.HasDatastore(),
			replicas:           replicas{spec.Replicas, status.Replicas, status.ReadyReplicas, status.AvailableReplicas, status.UpToDateReplicas},
			observedGeneration: status.ObservedGeneration, lowestVersion: status.Version, versions: status.Versions,
		}
	}
	spec, status := &s.controlPlane.Spec, &s.controlPlane.Status
	return commonFields{
		kind: kindControlPlane, object: s.controlPlane, meta: &s.controlPlane.ObjectMeta,
		version: &spec.Version, after: &spec.Rollout.After, rotateCAsAfter: &spec.Rollout.RotateCAsAfter,
		externalDatastore:  k3s.UsesDatastore(&spec.KThreesConfigSpec),
		replicas:           replicas{spec.Replicas, status.Replicas, status.ReadyReplicas, status.AvailableReplicas, status.UpToDateReplicas},
		observedGeneration: status.ObservedGeneration, lowestVersion: status.Version, versions: status.Versions,
	}
}

// usesEtcd reports whether the servers run K3s' embedded etcd.
func (s *clusterScope) usesEtcd() bool { return s.hosted == nil && !s.common().externalDatastore }

// controlPlaneOf returns a reference to a Cluster's control plane, which must have one of this provider's kinds.
func controlPlaneOf(cluster *clusterv1.Cluster) reference {
	if isHosted(cluster) {
		return reference{kindHosted, cluster.Spec.ControlPlaneRef.Name}
	}
	return reference{kindControlPlane, cluster.Spec.ControlPlaneRef.Name}
}

// readControlPlane reads a control plane of either kind into the scope. It keeps the previous object if the read fails.
func (s *clusterScope) readControlPlane(ctx context.Context, namespace string, r reference) error {
	read := clusterScope{client: s.client, cluster: s.cluster}
	if r.kind == kindHosted {
		read.hosted = &controlplanev1.KThreesHostedControlPlane{}
	} else {
		read.controlPlane = &controlplanev1.KThreesControlPlane{}
	}
	if err := s.get(ctx, r.kind.name, client.ObjectKey{Namespace: namespace, Name: r.name}, read.common().object); err != nil {
		return s.client.explainMissingHostedAPI(r.kind, err)
	}
	*s = read
	return nil
}

func (s *clusterScope) byCluster(ctx context.Context, key client.ObjectKey) error {
	if err := s.get(ctx, "Cluster", key, s.cluster); err != nil {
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
	if err := s.get(ctx, clusterv1.ClusterKind, client.ObjectKeyFromObject(s.cluster), cluster); err != nil {
		return err
	}
	if err := s.readControlPlane(ctx, cluster.Namespace, s.reference()); err != nil {
		return err
	}
	s.cluster = cluster
	return nil
}
