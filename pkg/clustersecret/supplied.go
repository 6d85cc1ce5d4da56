package clustersecret

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// suppliedRetry is the interval at which a supplied Secret is looked up. It is not watched until it has the cluster name label.
const suppliedRetry = 10 * time.Second

// Supplies reports whether the control plane's spec.suppliedSecrets declares that the user supplies these keys.
func (k *Keeper) Supplies(keys controlplanev1.SuppliedSecret) bool {
	// A read-only check, such as that before a CA rotation, may use a Keeper without an owner.
	hasOwner := k.Owner.Object != nil || k.ControlPlane != nil
	return hasOwner && slices.Contains(k.EffectiveOwner().Supplied, keys)
}

// AwaitSupplied returns the refusal for supplied keys that are missing. secrets names them, as in "Secrets prod-ca, prod-etcd".
func (k *Keeper) AwaitSupplied(keys controlplanev1.SuppliedSecret, secrets string) *refusal.Error {
	return refusal.Wait(controlplanev1.WaitingForSuppliedSecretReason,
		"Waiting for %s in namespace %s, because spec.suppliedSecrets lists %s", secrets, k.Cluster.Namespace, keys).RetryIn(suppliedRetry)
}

// CreateSupplied is like [Keeper.Create], but the Secret is Opaque and has neither an owner nor [controlplanev1.ManagedLabel], so
// the tool that supplied it can adopt it again.
func (k *Keeper) CreateSupplied(ctx context.Context, name string, data map[string][]byte) (secret *corev1.Secret, created bool, err error) {
	secret = &corev1.Secret{Namespace: k.Cluster.Namespace, Name: name, Type: corev1.SecretTypeOpaque, Data: data}
	k.setMetadata(secret, false)
	return k.create(ctx, secret)
}
