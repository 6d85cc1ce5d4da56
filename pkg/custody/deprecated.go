// Package custody provides the v0.1.0 API for the Secrets that a K3s cluster must not lose.
//
// Deprecated: Use [clustersecret] for Secrets and [refusal] for errors.
package custody

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/controlplane/api/v1beta3" //nolint:staticcheck // This package keeps the signatures of v0.1.0.
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// OwnerReplacedEvent is the event reason used when a Secret's controller reference is replaced.
const OwnerReplacedEvent = "SecretOwnerReplaced"

// Error explains why an operation is blocked. It is an alias of [refusal.Error], so errors.As also matches the errors that the
// certs and token packages return.
type Error = refusal.Error

// Errorf returns an Error with the given condition reason and a formatted message. See [refusal.New].
func Errorf(reason, format string, args ...any) *Error { return refusal.New(reason, format, args...) }

// ContestedError reports that a different controller claimed a Secret again after the [Keeper] had replaced its controller
// reference.
type ContestedError struct {
	// Secret is the Secret's name.
	Secret string

	// By is the kind and name of the controller that keeps setting its own controller reference on the Secret.
	By string

	// RetryAfter is how long to wait before calling [Keeper.Keep] or [Keeper.Inherit] again. Until then, these methods leave the
	// other controller's owner reference in place, so that the two controllers do not overwrite each other in a tight loop.
	RetryAfter time.Duration
}

// Error names the Secret and the other controller.
func (e *ContestedError) Error() string {
	return fmt.Sprintf("Secret %s: %s keeps making itself the controller in the Secret's ownerReferences; "+
		"configure that owner not to set an owner reference, and do not delete the Secret",
		e.Secret, e.By)
}

// WithReason converts the error to an [*Error] with the given condition reason.
func (e *ContestedError) WithReason(reason string) *Error {
	return &Error{Reason: reason, Message: e.Error(), RetryAfter: e.RetryAfter}
}

// IsContested returns the [*ContestedError] in err, or nil.
func IsContested(err error) *ContestedError {
	contested, _ := errors.AsType[*ContestedError](err)
	return contested
}

// Keeper wraps [clustersecret.Keeper]. All fields are required.
type Keeper struct {
	// Client reads from the cache and writes.
	Client client.Client

	// APIReader bypasses the cache. It is used to confirm that a Secret does not exist, because the cache may be stale.
	APIReader client.Reader

	// Recorder records events on ControlPlane.
	Recorder events.EventRecorder

	// Cluster is the Cluster that the Secrets belong to.
	Cluster *clusterv1.Cluster

	// ControlPlane becomes the controller of the Secrets.
	ControlPlane *v1beta3.KThreesControlPlane

	// Now returns the current time.
	Now func() time.Time
}

// wrapped returns the [clustersecret.Keeper] to which this Keeper's methods delegate. The result's Now field is zero, so a method
// that depends on the current time must set that field.
func (k *Keeper) wrapped() *clustersecret.Keeper {
	return &clustersecret.Keeper{
		Client: k.Client, APIReader: k.APIReader, Recorder: k.Recorder, Cluster: k.Cluster,
		ControlPlane: (*controlplanev1.KThreesControlPlane)(k.ControlPlane),
		// If Initialized is false, clustersecret.Keeper assumes a new cluster. It then rejects a Secret whose owner reference has
		// a stale UID, as left over from a deleted cluster. v0.1.0 adopted such a Secret, so always set the field to keep that
		// behavior.
		Initialized: true,
	}
}

// Entitled checks that the control plane is entitled to manage the Cluster's Secrets. It returns an error if the Cluster's
// spec.controlPlaneRef does not reference the control plane. See [clustersecret.CheckControlPlaneRef].
func (k *Keeper) Entitled() error {
	return clustersecret.CheckControlPlaneRef(k.Cluster, (*controlplanev1.KThreesControlPlane)(k.ControlPlane))
}

// Get reads a Secret from the cache, and falls back to the API server. It returns nil without an error if the Secret does not
// exist.
func (k *Keeper) Get(ctx context.Context, name string) (*corev1.Secret, error) {
	secret, err := k.wrapped().Get(ctx, name)
	return secret, client.IgnoreNotFound(err)
}

// GetLive reads a Secret from the API server. It returns nil without an error if the Secret does not exist.
func (k *Keeper) GetLive(ctx context.Context, name string) (*corev1.Secret, error) {
	secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: k.Cluster.Namespace, Name: name}, k.APIReader)
	return secret, client.IgnoreNotFound(err)
}

// MayGenerate returns an error if it is not safe to generate new keys for the cluster. See [clustersecret.Keeper.MayGenerate].
func (k *Keeper) MayGenerate(ctx context.Context) error { return k.wrapped().MayGenerate(ctx) }

// Create creates a Secret with the managed label. If the Secret already exists, it is returned unchanged, and created is false.
func (k *Keeper) Create(ctx context.Context, name string, data map[string][]byte) (secret *corev1.Secret, created bool, err error) {
	return k.wrapped().Create(ctx, name, data)
}

// Check returns an error if a Secret belongs to a different cluster. See [clustersecret.Keeper.Check].
func (k *Keeper) Check(secret *corev1.Secret) error { return k.wrapped().Check(secret) }

// Keep updates a Secret's labels and owner references; see [clustersecret.Keeper.EnsureMetadata]. If a different controller keeps
// making itself the Secret's controller, Keep returns both the Secret and a [*ContestedError].
func (k *Keeper) Keep(ctx context.Context, secret *corev1.Secret) (*corev1.Secret, error) {
	keeper := k.wrapped()
	keeper.Now = k.Now()
	return asContested(keeper.EnsureMetadata(ctx, secret))
}

// Inherit adopts a Secret that cluster-api-k3s created. It sets the cluster's labels and [controlplanev1.ManagedLabel], and
// points the Secret's controller reference to the control plane; see [clustersecret.Keeper.Adopt].
//
// If another application keeps pointing that reference to its own object, Inherit returns both the Secret and a
// [*ContestedError].
func (k *Keeper) Inherit(ctx context.Context, secret *corev1.Secret) (*corev1.Secret, error) {
	keeper := k.wrapped()
	keeper.Now = k.Now()
	return asContested(keeper.Adopt(ctx, secret))
}

// asContested converts an ownership conflict to a [*ContestedError], and returns any other result unchanged. The clustersecret
// package signals such a conflict by returning a Secret together with a [*refusal.Error].
func asContested(secret *corev1.Secret, err error) (*corev1.Secret, error) {
	refused := refusal.In(err)
	if secret == nil || refused == nil {
		return secret, err
	}
	contested := &ContestedError{Secret: secret.Name, RetryAfter: refused.RetryAfter}
	if owner := metav1.GetControllerOf(secret); owner != nil {
		contested.By = owner.Kind + " " + owner.Name
	}
	return secret, contested
}

// IsMarked reports whether a Secret has the label that marks its data as written by this operator. See [clustersecret.IsMarked].
func IsMarked(secret *corev1.Secret) bool { return clustersecret.IsMarked(secret) }

// Owned reports whether a Secret should have an owner reference to the control plane. That is true if the Secret has the type
// cluster.x-k8s.io/secret or the label [controlplanev1.ManagedLabel].
func Owned(secret *corev1.Secret) bool { return clustersecret.Owned(secret) }

// Reference returns a controller reference to the control plane. The reference has the API version v1beta4, although the argument
// is a v1beta3 object.
func Reference(controlPlane *v1beta3.KThreesControlPlane) metav1.OwnerReference {
	return clustersecret.Reference((*controlplanev1.KThreesControlPlane)(controlPlane))
}

// HasController reports whether the control plane is the Secret's controller. See [clustersecret.HasController].
func HasController(secret *corev1.Secret, controlPlane *v1beta3.KThreesControlPlane) bool {
	return clustersecret.HasController(secret, (*controlplanev1.KThreesControlPlane)(controlPlane))
}

// RefersTo reports whether ref references the KThreesControlPlane with the given name. See [clustersecret.RefersTo].
func RefersTo(ref metav1.OwnerReference, controlPlane string) bool {
	return clustersecret.RefersTo(ref, controlPlane)
}
