package token

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

// Event reasons for the join token.
const (
	// CreatedEvent is the event reason used when a token is generated for a new cluster.
	CreatedEvent = "TokenCreated"

	// RestoredEvent is the event reason used when a lost token is restored.
	RestoredEvent = "TokenRestored"
)

// Input holds the arguments of [Reconcile].
type Input struct {
	// Keeper reads and writes the token Secret.
	clustersecret.Keeper

	// ServerCA is the cluster's server CA, or empty while that CA is unavailable. Its key signs the annotation that marks the
	// token as verified.
	ServerCA certs.KeyPair

	// Unverifiable is true if no server can check the token until a new server has started with it, as in a snapshot restore. The
	// token is then used without a check. If it is wrong, that server fails to start.
	Unverifiable bool

	// Rotating is true while the servers are switching to a new token. No token is then safe to join with, so Reconcile only
	// maintains the Secret and marks its token as unverified.
	Rotating bool

	// Starting is true while the first server has not responded yet. That server has the history's current token; see [KeepForSnapshots].
	Starting bool

	// Restoring is true if a snapshot restore is requested or running. The history's token then never replaces that in the Secret.
	Restoring bool

	// Secret is used instead of the cached token Secret if it is not nil. Set it after a write that the cache may not show yet.
	Secret *Secret

	// ServerCAHash is the result of [certs.Set.CAHash] for ServerCA. If it is empty, Reconcile computes it, which verifies a signature.
	ServerCAHash string

	// CheckToken verifies a token with the servers. It is not called before the cluster is initialized.
	CheckToken CheckFunc

	// Checks caches successful checks across reconciles.
	Checks *Checks

	// Copies returns the backup copies of the token, starting with the copy that is most likely to be current; see
	// [Kept.Candidates]. It is called only if the token of an initialized cluster is lost, or was replaced by cluster-api-k3s.
	Copies func(ctx context.Context) ([]Token, error)

	// Recover reads the token from a running server, or returns nil without an error if no server provides the token. It is
	// called only if the token is lost and no copy could be restored.
	Recover func(ctx context.Context) (*Token, error)
}

// Reconcile returns a cluster's join token. The control plane controller calls it, and it takes four steps:
//
//  1. Look up the Secret <cluster>-token.
//  2. If it is missing, create it for a new cluster, or restore the lost token of an initialized cluster. If the control plane's
//     spec.suppliedSecrets lists the token, wait for the Secret instead of generating a token.
//  3. Verify the token with the servers.
//  4. Take controlling ownership of the Secret from a KThreesConfig or any other controller.
//
// It overwrites an existing token only if cluster-api-k3s wrote that token and the servers reject it. If nothing has changed,
// Reconcile reads only from the cache and writes nothing.
//
// Reconcile marks a verified token with an annotation on the Secret. [Lookup] requires that annotation, so Machines never get a
// token that the servers have rejected.
//
// If the token is not usable, Reconcile returns a [*refusal.Error] that says why. An ownership conflict on the Secret leaves the
// token usable, so Reconcile then returns both the token and an error with reason TokenContested. It also returns both if the Secret was
// overwritten, and Machines keep joining with the current token of the history.
func Reconcile(ctx context.Context, in Input) (*Token, error) {
	r := &reconciler{in}
	if err := r.EffectiveOwner().CheckControlPlaneRef(r.Cluster); err != nil {
		return nil, err
	}
	secret, err := r.lookUp(ctx)
	if apierrors.IsNotFound(err) {
		secret, err = r.createOrRestore(ctx)
	}
	if err != nil {
		return nil, err
	}
	verified, err := r.verify(ctx, secret)
	if err != nil {
		return nil, err
	}
	return r.takeOwnership(ctx, verified)
}

type reconciler struct{ Input }

func (r *reconciler) name() string { return SecretName(r.Cluster.Name) }

// lookUp returns the token Secret. It returns NotFound only after the API server has confirmed that the Secret is missing.
func (r *reconciler) lookUp(ctx context.Context) (*corev1.Secret, error) {
	if r.Secret != nil && r.Secret.object != nil {
		return r.Secret.object, nil
	}
	return r.Keeper.Get(ctx, r.name())
}
