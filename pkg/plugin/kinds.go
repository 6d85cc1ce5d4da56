package plugin

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hostedserver"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// controlPlane is a control plane of either kind. Everything in which the kinds differ for more than one command is behind it.
type controlPlane interface {
	// Fields returns the control plane as it was last read.
	Fields() commonFields

	// Record returns the initialization record, or nil if there is none.
	Record() (*initialization.Record, error)

	// ExtraSecrets returns the names of the Secrets that a cluster has only with this kind.
	ExtraSecrets(cluster string) []string

	// servers lists the servers, which are either Machines or Pods.
	servers(context.Context, *clusterScope) ([]clusterv1.Machine, []corev1.Pod, error)

	// whyNotRestartable says why the servers cannot or must not be restarted, or returns "".
	whyNotRestartable(*clusterScope) string
}

// conditionedObject is a Kubernetes object with conditions.
type conditionedObject interface {
	client.Object
	conditions.Getter
}

// commonFields describes a control plane of either kind. A field that a kind does not have is zero.
type commonFields struct {
	kind   resourceKind
	object conditionedObject

	// These fields point into the object, so that a command can change them and patch the object.
	meta                  *metav1.ObjectMeta
	version               *string
	after, rotateCAsAfter *metav1.Time
	endpoint              *clusterv1.APIEndpoint

	// These fields come from the spec.
	externalDatastore, embeddedEtcd, airGapped bool
	strategy                                   controlplanev1.RolloutStrategy
	templates                                  []clusterv1.ContractVersionedObjectReference
	rotateTokensAfter                          metav1.Time

	// These fields come from the status.
	replicas           replicas
	observedGeneration int64
	lowestVersion      string
	versions           []clusterv1.StatusVersion
	token              controlplanev1.TokenStatus

	// runsPods is true if the servers are Pods. claim then names the PersistentVolumeClaim with their data, if they have one.
	runsPods bool
	claim    string

	// outageNote is a sentence, with a leading space, if replacing a server interrupts the API.
	outageNote string

	// unreconciled says why the control plane has no status. dormant is true in that case, and if it is scaled to zero.
	unreconciled string
	dormant      bool
}

// replicas holds the desired number of servers, and the counters in the status.
type replicas struct {
	Desired   *int32 `json:"desired,omitempty"`
	Current   *int32 `json:"current,omitempty"`
	Ready     *int32 `json:"ready,omitempty"`
	Available *int32 `json:"available,omitempty"`
	UpToDate  *int32 `json:"upToDate,omitempty"`
}

// String returns the control plane's kind, namespace and name, for use in messages.
func (c commonFields) String() string {
	return c.kind.name + " " + client.ObjectKeyFromObject(c.object).String()
}

// newControlPlane returns an empty control plane of a kind.
func newControlPlane(kind resourceKind) controlPlane {
	if kind == kindHosted {
		return withPods{&controlplanev1.KThreesHostedControlPlane{}}
	}
	return withMachines{&controlplanev1.KThreesControlPlane{}}
}

// withMachines is the [controlPlane] of a KThreesControlPlane.
type withMachines struct {
	object *controlplanev1.KThreesControlPlane
}

// Fields implements [controlPlane].
func (c withMachines) Fields() commonFields {
	spec, status := &c.object.Spec, &c.object.Status
	external := k3s.UsesDatastore(&spec.KThreesConfigSpec)
	return commonFields{
		kind: kindControlPlane, object: c.object, meta: &c.object.ObjectMeta,
		version: &spec.Version, after: &spec.Rollout.After, rotateCAsAfter: &spec.Rollout.RotateCAsAfter,
		externalDatastore: external, embeddedEtcd: !external, airGapped: ptr.Deref(spec.KThreesConfigSpec.Install.AirGapped, false),
		strategy: spec.Rollout.Strategy, rotateTokensAfter: spec.Rollout.RotateTokensAfter,
		templates: []clusterv1.ContractVersionedObjectReference{spec.MachineTemplate.Spec.InfrastructureRef},
		replicas:           replicas{spec.Replicas, status.Replicas, status.ReadyReplicas, status.AvailableReplicas, status.UpToDateReplicas},
		observedGeneration: status.ObservedGeneration, lowestVersion: status.Version, versions: status.Versions, token: status.Token,
	}
}

// Record implements [controlPlane].
func (c withMachines) Record() (*initialization.Record, error) { return initialization.RecordOf(c.object) }

// ExtraSecrets implements [controlPlane].
func (withMachines) ExtraSecrets(string) []string { return nil }

func (withMachines) servers(ctx context.Context, s *clusterScope) ([]clusterv1.Machine, []corev1.Pod, error) {
	machines, err := s.machines(ctx, client.HasLabels{clusterv1.MachineControlPlaneLabel})
	return machines, nil, err
}

func (withMachines) whyNotRestartable(*clusterScope) string { return "" }

// withPods is the [controlPlane] of a KThreesHostedControlPlane.
type withPods struct {
	object *controlplanev1.KThreesHostedControlPlane
}

// Fields implements [controlPlane].
func (c withPods) Fields() commonFields {
	spec, status := &c.object.Spec, &c.object.Status
	fields := commonFields{
		kind: kindHosted, object: c.object, meta: &c.object.ObjectMeta, endpoint: &spec.ControlPlaneEndpoint,
		version: &spec.Version, after: &spec.Rollout.After, rotateCAsAfter: &spec.Rollout.RotateCAsAfter,
		externalDatastore:  spec.ServerConfig.HasDatastore(), runsPods: true, dormant: len(status.Conditions) == 0 || ptr.Deref(spec.Replicas, 1) == 0,
		replicas:           replicas{spec.Replicas, status.Replicas, status.ReadyReplicas, status.AvailableReplicas, status.UpToDateReplicas},
		observedGeneration: status.ObservedGeneration, lowestVersion: status.Version, versions: status.Versions,
	}
	if !fields.externalDatastore {
		fields.claim = hostedserver.ClaimName(c.object.Name)
	}
	if ptr.Deref(spec.Replicas, 1) == 1 {
		fields.outageNote = " The Kubernetes API is unavailable while the only server restarts."
	}
	if len(status.Conditions) == 0 {
		fields.unreconciled = "The operator has not reconciled this control plane. Its feature gate HostedControlPlane is probably off, " +
			"or the role in hosted-control-plane-rbac.yaml is not installed; see docs/hosted.md"
	}
	return fields
}

// Record implements [controlPlane].
func (c withPods) Record() (*initialization.Record, error) { return initialization.Decode(c.object) }

// ExtraSecrets implements [controlPlane].
func (withPods) ExtraSecrets(cluster string) []string { return hostedserver.SecretNames(cluster) }

// servers returns no Pods if the user lacks permission to list them, which Cluster API does not otherwise require.
func (c withPods) servers(ctx context.Context, s *clusterScope) ([]clusterv1.Machine, []corev1.Pod, error) {
	pods := &corev1.PodList{}
	err := s.client.List(ctx, pods, client.InNamespace(c.object.Namespace),
		client.MatchingLabels{controlplanev1.HostedLabel: c.object.Name, clusterv1.ClusterNameLabel: s.cluster.Name})
	if err != nil && !apierrors.IsForbidden(err) {
		return nil, nil, fmt.Errorf("listing the Pods of %s: %w", c.Fields(), err)
	}
	return nil, pods.Items, nil
}

func (c withPods) whyNotRestartable(s *clusterScope) string {
	switch {
	case conditions.GetReason(c.object, controlplanev1.ResourcesReadyCondition) == controlplanev1.ClaimDeletingReason:
		return "the claim with the cluster's data is being deleted, and would be lost in a restart. For details, run: " + s.command("status")
	case ptr.Deref(c.object.Spec.Replicas, 1) == 0:
		return "no server is running, because spec.replicas is 0: scale the control plane up first"
	}
	return ""
}
