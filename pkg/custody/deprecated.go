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

// OwnerReplacedEvent is the reason of the event for a replaced controller reference.
const OwnerReplacedEvent = "SecretOwnerReplaced"

// Error is [refusal.Error], so errors.As finds it in the errors of the other packages.
type Error = refusal.Error

// Errorf calls [refusal.New].
func Errorf(reason, format string, args ...any) *Error { return refusal.New(reason, format, args...) }

// ContestedError reports that a different controller took a Secret back after the [Keeper] replaced its reference.
type ContestedError struct {
	// Secret is the Secret's name.
	Secret string

	// By is the kind and name of the other controller.
	By string

	// RetryAfter is the time until the reference is replaced again.
	RetryAfter time.Duration
}

// Error names the Secret and the other controller.
func (e *ContestedError) Error() string {
	return fmt.Sprintf("Secret %s: %s keeps making itself the controller; configure it not to own the Secret, and do not delete the Secret",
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

	// APIReader bypasses the cache. It confirms NotFound.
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

// wrapped returns the equivalent [clustersecret.Keeper]. It leaves Now unset, because only Keep and Inherit need the time.
func (k *Keeper) wrapped() *clustersecret.Keeper {
	return &clustersecret.Keeper{
		Client: k.Client, APIReader: k.APIReader, Recorder: k.Recorder, Cluster: k.Cluster,
		ControlPlane: (*controlplanev1.KThreesControlPlane)(k.ControlPlane),
		// Initialized is always true so that, as in v0.1.0, a Secret with a stale owner UID is adopted.
		Initialized: true,
	}
}

// Entitled calls [clustersecret.CheckControlPlaneRef].
func (k *Keeper) Entitled() error {
	return clustersecret.CheckControlPlaneRef(k.Cluster, (*controlplanev1.KThreesControlPlane)(k.ControlPlane))
}

// Get calls [clustersecret.Keeper.Get], but returns nil without an error if the Secret does not exist.
func (k *Keeper) Get(ctx context.Context, name string) (*corev1.Secret, error) {
	secret, err := k.wrapped().Get(ctx, name)
	return secret, client.IgnoreNotFound(err)
}

// GetLive is [Keeper.Get] without the cache.
func (k *Keeper) GetLive(ctx context.Context, name string) (*corev1.Secret, error) {
	secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: k.Cluster.Namespace, Name: name}, k.APIReader)
	return secret, client.IgnoreNotFound(err)
}

// MayGenerate calls [clustersecret.Keeper.MayGenerate].
func (k *Keeper) MayGenerate(ctx context.Context) error { return k.wrapped().MayGenerate(ctx) }

// Create calls [clustersecret.Keeper.Create].
func (k *Keeper) Create(ctx context.Context, name string, data map[string][]byte) (secret *corev1.Secret, created bool, err error) {
	return k.wrapped().Create(ctx, name, data)
}

// Check calls [clustersecret.Keeper.Check].
func (k *Keeper) Check(secret *corev1.Secret) error { return k.wrapped().Check(secret) }

// Keep calls [clustersecret.Keeper.EnsureMetadata]. A contested Secret is returned with a [*ContestedError].
func (k *Keeper) Keep(ctx context.Context, secret *corev1.Secret) (*corev1.Secret, error) {
	keeper := k.wrapped()
	keeper.Now = k.Now()
	return asContested(keeper.EnsureMetadata(ctx, secret))
}

// Inherit calls [clustersecret.Keeper.Adopt]. A contested Secret is returned with a [*ContestedError].
func (k *Keeper) Inherit(ctx context.Context, secret *corev1.Secret) (*corev1.Secret, error) {
	keeper := k.wrapped()
	keeper.Now = k.Now()
	return asContested(keeper.Adopt(ctx, secret))
}

// asContested converts the error for a contested Secret to a [*ContestedError]. That is the only error that is returned together
// with a Secret.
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

// IsMarked calls [clustersecret.IsMarked].
func IsMarked(secret *corev1.Secret) bool { return clustersecret.IsMarked(secret) }

// Owned calls [clustersecret.Owned].
func Owned(secret *corev1.Secret) bool { return clustersecret.Owned(secret) }

// Reference calls [clustersecret.Reference]. The reference has the current API version, not v1beta3.
func Reference(controlPlane *v1beta3.KThreesControlPlane) metav1.OwnerReference {
	return clustersecret.Reference((*controlplanev1.KThreesControlPlane)(controlPlane))
}

// HasController calls [clustersecret.HasController].
func HasController(secret *corev1.Secret, controlPlane *v1beta3.KThreesControlPlane) bool {
	return clustersecret.HasController(secret, (*controlplanev1.KThreesControlPlane)(controlPlane))
}

// RefersTo calls [clustersecret.RefersTo].
func RefersTo(ref metav1.OwnerReference, controlPlane string) bool {
	return clustersecret.RefersTo(ref, controlPlane)
}
