package token

import (
	"bytes"
	"context"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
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

// Reconcile returns a cluster's join token. It generates a token for a new cluster, restores a lost token, and maintains the
// Secret's owner references and labels. It overwrites an existing token only if cluster-api-k3s wrote that token and the servers
// reject it. If nothing has changed, Reconcile reads only from the cache and writes nothing.
//
// Reconcile marks a verified token with an annotation on the Secret. [Lookup] requires that annotation, so Machines never get a
// token that the servers have rejected.
//
// If the token is not usable, Reconcile returns a [*refusal.Error] that says why. An ownership conflict on the Secret leaves the
// token usable, so Reconcile then returns both the token and an error with reason TokenContested.
func Reconcile(ctx context.Context, in Input) (*Token, error) {
	r := &reconciler{in}
	if err := r.EffectiveOwner().CheckControlPlaneRef(r.Cluster); err != nil {
		return nil, err
	}
	secret, err := r.get(ctx)
	if apierrors.IsNotFound(err) {
		secret, err = r.createMissing(ctx)
	}
	if err != nil {
		return nil, err
	}
	return r.reconcileExisting(ctx, secret)
}

type reconciler struct{ Input }

func (r *reconciler) name() string { return SecretName(r.Cluster.Name) }

func (r *reconciler) get(ctx context.Context) (*corev1.Secret, error) {
	if r.Secret != nil && r.Secret.object != nil {
		return r.Secret.object, nil
	}
	return r.Keeper.Get(ctx, r.name())
}

// reconcileExisting verifies the token in an existing Secret and updates the Secret's metadata. It returns the token only if
// Machines may use it.
func (r *reconciler) reconcileExisting(ctx context.Context, secret *corev1.Secret) (*Token, error) {
	if err := r.Keeper.Check(secret); err != nil {
		return nil, err
	}
	interpretations, err := r.interpretations(ctx, secret)
	if err != nil {
		return nil, err
	}
	var chosen interpretation
	var signature string
	var unverified *refusal.Error
	for i, candidate := range interpretations {
		if err := candidate.checkCA(secret, r.ServerCA, r.Cluster.Name); err != nil {
			return nil, err
		}
		// A Secret with a byte order mark yields several candidate tokens. Use the first candidate, unless the servers reject it
		// and accept a later candidate.
		if signed, refused := r.verify(ctx, candidate.token(), secret); i == 0 || refused == nil {
			chosen = candidate
			signature = signed
			unverified = refused
		}
		if unverified == nil || unverified.Reason != controlplanev1.TokenDriftedReason {
			break
		}
	}
	if unverified != nil && unverified.Reason == controlplanev1.TokenDriftedReason && clustersecret.HoldsOlderProvidersData(secret) {
		restored, err := r.restore(ctx, secret)
		if err == nil {
			return r.reconcileExisting(ctx, restored)
		}
		if refusal.In(err) == nil {
			return nil, err
		}
	}
	r.annotate(signature, chosen.caHashes()...)
	kept, err := r.Keeper.EnsureMetadata(ctx, secret)
	switch {
	case kept == nil:
		return nil, err
	case !maps.EqualFunc(kept.Data, secret.Data, bytes.Equal):
		// The Secret's data changed while its metadata was being patched. Start over, so that the new token is verified.
		return r.reconcileExisting(ctx, kept)
	case unverified != nil:
		return nil, unverified
	}
	if contested := refusal.In(err); contested != nil {
		contested.Reason = controlplanev1.TokenContestedReason
	}
	return chosen.token(), err
}

// interpretations returns the candidate tokens in the Secret, in the order in which to check them with the servers. There are
// several candidates only if a value starts with a byte order mark. A candidate that the cluster is known to use comes first.
func (r *reconciler) interpretations(ctx context.Context, secret *corev1.Secret) ([]interpretation, error) {
	interpretations, err := parseSecret(secret)
	if err != nil {
		return nil, err
	}
	first, err := recordedIndex(ctx, interpretations, secret, r.ServerCA, client.ObjectKeyFromObject(r.Cluster), r.APIReader)
	switch {
	case err != nil:
		return nil, err
	case first >= 0:
		interpretations[0], interpretations[first] = interpretations[first], interpretations[0]
	case !r.Initialized:
		// A value that starts with a byte order mark can be read with or without the mark. parseSecret puts the token with the
		// mark first, because an earlier release may have configured existing servers with that token. This cluster is new, so
		// prefer the token without the mark.
		slices.Reverse(interpretations)
	}
	return interpretations, nil
}

// annotate sets the annotations that the next write will apply to the token Secret. [Lookup] uses them to check that the token
// was verified. If the server CA is unavailable, the annotations that hold CA hashes are left unchanged.
func (r *reconciler) annotate(signature string, matchedCAHashes ...string) {
	r.Annotations = map[string]string{controlplanev1.TokenVerifiedAnnotation: signature}
	hash := r.ServerCAHash
	if hash == "" {
		hash = caHash(r.ServerCA)
	}
	if hash != "" {
		r.Annotations[controlplanev1.TokenCAHashAnnotation] = hash
		r.Annotations[controlplanev1.TokenMatchedCAHashesAnnotation] = strings.Join(matchedCAHashes, ",")
	}
}

// verify checks the token with the servers, and returns an error if Machines must not use the token.
//
// The caller must store the returned string in [controlplanev1.TokenVerifiedAnnotation] even if there is an error. The string is
// then empty if the servers rejected the token, which removes the annotation. If the token could not be checked, the string is
// the annotation's current value.
func (r *reconciler) verify(ctx context.Context, token *Token, secret *corev1.Secret) (string, *refusal.Error) {
	if r.Rotating {
		return "", refusal.New(controlplanev1.TokenRotatingReason, "Waiting for the token rotation to finish. See status.token.rotation")
	}
	signature := token.Signature(r.ServerCA)
	current := secret.Annotations[controlplanev1.TokenVerifiedAnnotation]
	if signature == "" {
		return current, refusal.New(controlplanev1.TokenUnverifiedReason,
			"Waiting for the server CA, which is needed to verify the join token in Secret %s. See the CertificatesAvailable condition", r.name())
	}
	if !r.Initialized || r.Unverifiable {
		// No server is running yet that could check the token.
		return signature, nil
	}
	verified := current == signature
	if _, cached := r.Checks.Get(signature, r.Now); cached && verified {
		return signature, nil
	}
	unverified := r.check(ctx, token)
	switch {
	case unverified == nil:
		return signature, nil
	case unverified.Reason == controlplanev1.TokenDriftedReason:
		return "", unverified
	case verified || r.verifiedByFirstRelease(secret, token):
		// No server is reachable. The token was verified earlier, so keep using it.
		r.Checks.Set(signature, struct{}{}, r.Now, retryInterval)
		return signature, nil
	}
	return current, unverified
}

// verifiedByFirstRelease reports whether v0.1.0 of this operator verified the token. It returns false if the owner is not a
// KThreesControlPlane, because v0.1.0 supported no other kind.
func (r *reconciler) verifiedByFirstRelease(secret *corev1.Secret, token *Token) bool {
	controlPlane, ok := r.EffectiveOwner().Object.(*controlplanev1.KThreesControlPlane)
	return ok && legacy.TokenWasVerified(controlPlane, secret, token.Server)
}

// createMissing creates the token Secret. It generates a token only if the cluster was never initialized, and otherwise restores
// the lost token.
func (r *reconciler) createMissing(ctx context.Context) (*corev1.Secret, error) {
	if r.Initialized {
		return r.restore(ctx, nil)
	}
	if err := r.Keeper.MayGenerate(ctx); err != nil {
		return nil, err
	}
	return r.store(ctx, nil, generate(), CreatedEvent, "Created the join token in Secret %s")
}

// store writes a token to the token Secret and records an event. It creates the Secret if old is nil.
func (r *reconciler) store(ctx context.Context, old *corev1.Secret, token Token, event, note string) (secret *corev1.Secret, err error) {
	signature := token.Signature(r.ServerCA)
	if r.Rotating {
		signature = ""
	}
	r.annotate(signature)
	if event == CreatedEvent {
		r.Annotations[controlplanev1.TokenGeneratedForAnnotation] = origin(r.Keeper, []byte(token.Server))
	}
	stored := old != nil
	if stored {
		secret, err = r.Keeper.Replace(ctx, old, token.data(serverKey))
	} else {
		secret, stored, err = r.Keeper.Create(ctx, r.name(), token.data(serverKey))
	}
	if stored && err == nil {
		r.Recorder.Eventf(r.EffectiveOwner().Object, secret, corev1.EventTypeNormal, event, "Provide", note, secret.Name)
	}
	return secret, err
}
