package target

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

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// ControlPlane is a control plane of either kind. Commands use it instead of the API types, unless they apply to only one kind.
type ControlPlane interface {
	// Fields returns the control plane as it was last read.
	Fields() Fields

	// Record returns the initialization record, or nil if there is none.
	Record() (*initialization.Record, error)

	// ServerSpec returns the servers' settings, including the network that they inherited.
	ServerSpec() *bootstrapv1.KThreesConfigSpec

	// ExtraSecrets returns the names of the Secrets that a cluster has only with this kind.
	ExtraSecrets(cluster string) []string

	// servers lists the servers, which are either Machines or Pods.
	servers(context.Context, *Scope) ([]clusterv1.Machine, []corev1.Pod, error)

	// whyNotRestartable says why the servers cannot or must not be restarted, or returns "".
	whyNotRestartable(*Scope) string
}

// ConditionedObject is a Kubernetes object with conditions.
type ConditionedObject interface {
	client.Object
	conditions.Getter
}

// Fields describes a control plane of either kind. A field that a kind does not have is zero.
type Fields struct {
	Kind   Kind
	Object ConditionedObject

	// These fields point into the object, so that a command can change them and patch the object.
	Meta                  *metav1.ObjectMeta
	Version               *string
	After, RotateCAsAfter *metav1.Time
	Endpoint              *clusterv1.APIEndpoint

	// These fields come from the spec.
	ExternalDatastore, EmbeddedEtcd, AirGapped bool
	Strategy                                   controlplanev1.RolloutStrategy
	Templates                                  []clusterv1.ContractVersionedObjectReference
	RotateTokensAfter                          metav1.Time

	// These fields come from the status.
	Replicas           Replicas
	ObservedGeneration int64
	LowestVersion      string
	Versions           []clusterv1.StatusVersion
	Token              controlplanev1.TokenStatus

	// RunsPods is true if the servers are Pods. claim then names the PersistentVolumeClaim with their data, if they have one.
	RunsPods bool
	Claim    string

	// OutageNote is a sentence, with a leading space, if replacing a server interrupts the API.
	OutageNote string

	// Unreconciled says why the control plane has no status. dormant is true in that case, and if it is scaled to zero.
	Unreconciled string
	Dormant      bool
}

// Replicas holds the desired number of servers, and the counters in the status.
type Replicas struct {
	Desired   *int32 `json:"desired,omitempty"`
	Current   *int32 `json:"current,omitempty"`
	Ready     *int32 `json:"ready,omitempty"`
	Available *int32 `json:"available,omitempty"`
	UpToDate  *int32 `json:"upToDate,omitempty"`
}

// String returns the control plane's kind, namespace and name, for use in messages.
func (c Fields) String() string {
	return c.Kind.Name + " " + client.ObjectKeyFromObject(c.Object).String()
}

// NewControlPlane returns an empty control plane of a kind.
func NewControlPlane(kind Kind) ControlPlane {
	if kind == KindHosted {
		return withPods{&controlplanev1.KThreesHostedControlPlane{}}
	}
	return WithMachines{&controlplanev1.KThreesControlPlane{}}
}

// WithMachines is the [ControlPlane] of a KThreesControlPlane.
type WithMachines struct {
	Object *controlplanev1.KThreesControlPlane
}

// Fields implements [ControlPlane].
func (c WithMachines) Fields() Fields {
	spec, status := &c.Object.Spec, &c.Object.Status
	external := k3s.UsesDatastore(&spec.KThreesConfigSpec)
	return Fields{
		Kind: KindControlPlane, Object: c.Object, Meta: &c.Object.ObjectMeta,
		Version: &spec.Version, After: &spec.Rollout.After, RotateCAsAfter: &spec.Rollout.RotateCAsAfter,
		ExternalDatastore: external, EmbeddedEtcd: !external, AirGapped: ptr.Deref(spec.KThreesConfigSpec.Install.AirGapped, false),
		Strategy: spec.Rollout.Strategy, RotateTokensAfter: spec.Rollout.RotateTokensAfter,
		Templates:          []clusterv1.ContractVersionedObjectReference{spec.MachineTemplate.Spec.InfrastructureRef},
		Replicas:           Replicas{spec.Replicas, status.Replicas, status.ReadyReplicas, status.AvailableReplicas, status.UpToDateReplicas},
		ObservedGeneration: status.ObservedGeneration, LowestVersion: status.Version, Versions: status.Versions, Token: status.Token,
	}
}

// Record implements [ControlPlane].
func (c WithMachines) Record() (*initialization.Record, error) {
	return initialization.RecordOf(c.Object)
}

// ServerSpec implements [ControlPlane].
func (c WithMachines) ServerSpec() *bootstrapv1.KThreesConfigSpec {
	return clusternetwork.Apply(c.Object.Status.InheritedNetwork, encryption.ApplyRecord(c.Object, &c.Object.Spec.KThreesConfigSpec))
}

// ExtraSecrets implements [ControlPlane].
func (WithMachines) ExtraSecrets(string) []string { return nil }

func (WithMachines) servers(ctx context.Context, s *Scope) ([]clusterv1.Machine, []corev1.Pod, error) {
	machines, err := s.Machines(ctx, client.HasLabels{clusterv1.MachineControlPlaneLabel})
	return machines, nil, err
}

func (WithMachines) whyNotRestartable(*Scope) string { return "" }

// withPods is the [ControlPlane] of a KThreesHostedControlPlane.
type withPods struct {
	object *controlplanev1.KThreesHostedControlPlane
}

// Fields implements [ControlPlane].
func (c withPods) Fields() Fields {
	spec, status := &c.object.Spec, &c.object.Status
	fields := Fields{
		Kind: KindHosted, Object: c.object, Meta: &c.object.ObjectMeta, Endpoint: &spec.ControlPlaneEndpoint,
		Version: &spec.Version, After: &spec.Rollout.After, RotateCAsAfter: &spec.Rollout.RotateCAsAfter,
		ExternalDatastore: spec.ServerConfig.HasDatastore(), RunsPods: true, Dormant: len(status.Conditions) == 0 || ptr.Deref(spec.Replicas, 1) == 0,
		Replicas:           Replicas{spec.Replicas, status.Replicas, status.ReadyReplicas, status.AvailableReplicas, status.UpToDateReplicas},
		ObservedGeneration: status.ObservedGeneration, LowestVersion: status.Version, Versions: status.Versions,
	}
	if !fields.ExternalDatastore {
		fields.Claim = hostedserver.ClaimName(c.object.Name)
	}
	if ptr.Deref(spec.Replicas, 1) == 1 {
		fields.OutageNote = " The Kubernetes API is unavailable while the only server restarts."
	}
	if len(status.Conditions) == 0 {
		fields.Unreconciled = "The operator has not reconciled this control plane. Its feature gate HostedControlPlane is probably off, " +
			"or the role in hosted-control-plane-rbac.yaml is not installed; " +
			"see https://github.com/capk3s/capk3s/blob/main/docs/installation.md#enable-hosted-control-planes"
	}
	return fields
}

// Record implements [ControlPlane].
func (c withPods) Record() (*initialization.Record, error) { return initialization.Decode(c.object) }

// ServerSpec implements [ControlPlane].
func (c withPods) ServerSpec() *bootstrapv1.KThreesConfigSpec {
	return encryption.ApplyRecord(c.object, speccheck.HostedSpec(&c.object.Spec, c.object.Status.InheritedNetwork))
}

// ExtraSecrets implements [ControlPlane].
func (withPods) ExtraSecrets(cluster string) []string { return hostedserver.SecretNames(cluster) }

// servers returns no Pods if the user lacks permission to list them, which Cluster API does not otherwise require.
func (c withPods) servers(ctx context.Context, s *Scope) ([]clusterv1.Machine, []corev1.Pod, error) {
	pods := &corev1.PodList{}
	err := s.Client.List(ctx, pods, client.InNamespace(c.object.Namespace),
		client.MatchingLabels{controlplanev1.HostedLabel: c.object.Name, clusterv1.ClusterNameLabel: s.Cluster.Name})
	if err != nil && !apierrors.IsForbidden(err) {
		return nil, nil, fmt.Errorf("listing the Pods of %s: %w", c.Fields(), err)
	}
	return nil, pods.Items, nil
}

func (c withPods) whyNotRestartable(s *Scope) string {
	switch {
	case conditions.GetReason(c.object, controlplanev1.ResourcesReadyCondition) == controlplanev1.ClaimDeletingReason:
		return "the claim with the cluster's data is being deleted, and would be lost in a restart. For details, run: " + s.Command("status")
	case ptr.Deref(c.object.Spec.Replicas, 1) == 0:
		return "no server is running, because spec.replicas is 0: scale the control plane up first"
	}
	return ""
}
