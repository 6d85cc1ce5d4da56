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

// Reasons of the events about the token.
const (
	// CreatedEvent says that a token was made for a new cluster.
	CreatedEvent = "TokenCreated"

	// RestoredEvent says that a lost token was put back.
	RestoredEvent = "TokenRestored"
)

// Input is what [Reconcile] needs.
type Input struct {
	// Keeper keeps the Secret.
	clustersecret.Keeper

	// ServerCA is the cluster's server CA, with whose key a verified token is signed; empty while it isn't available.
	ServerCA certs.KeyPair

	// Unverifiable reports whether there is no server that could be asked, since the cluster is being restored from a
	// snapshot: that can be read only with the right token.
	Unverifiable bool

	// CheckToken asks the servers. It isn't called before the cluster is initialized.
	CheckToken CheckFunc

	// Checks remembers the answers from one pass to the next, so that not each of them asks.
	Checks *Checks

	// Copies returns the stored copies, the most likely first; see [Kept.Candidates]. It is called only when the
	// token of an initialized cluster is lost, or was replaced by cluster-api-k3s.
	Copies func(ctx context.Context) ([]Token, error)

	// Recover reads the token from a live server; nil without error when it can't. It is called only when the token
	// is lost and the copies don't help.
	Recover func(ctx context.Context) (*Token, error)
}

// Reconcile returns the token of a cluster and sees to it that it isn't lost: it makes one for a new cluster, puts
// back a lost one, and keeps the Secret's owner and labels. It never changes the value of a Secret that exists, but for
// one that cluster-api-k3s made and the servers refuse.
//
// Only a token that the servers accept is given to machines: by the annotation that [Lookup] asks for.
//
// A [*refusal.Error] says why there is no token that machines could join with; with reason TokenContested there is one
// all the same. A pass that finds all well reads the Secret from the cache and writes nothing.
func Reconcile(ctx context.Context, in Input) (*Token, error) {
	r := &reconciler{in}
	if err := r.EffectiveOwner().CheckControlPlaneRef(r.Cluster); err != nil {
		return nil, err
	}
	secret, err := r.Keeper.Get(ctx, r.name())
	if apierrors.IsNotFound(err) {
		secret, err = r.provide(ctx)
	}
	if err != nil {
		return nil, err
	}
	return r.use(ctx, secret)
}

type reconciler struct{ Input }

func (r *reconciler) name() string { return SecretName(r.Cluster.Name) }

// use returns the token of a Secret that exists, if machines may be given it.
func (r *reconciler) use(ctx context.Context, secret *corev1.Secret) (*Token, error) {
	if err := r.Keeper.Check(secret); err != nil {
		return nil, err
	}
	readings, err := r.readings(ctx, secret)
	if err != nil {
		return nil, err
	}
	var chosen reading
	var signature string
	var unverified *refusal.Error
	for i, candidate := range readings {
		if err := candidate.checkCA(secret, r.ServerCA, r.Cluster.Name); err != nil {
			return nil, err
		}
		// A later reading counts only if the servers accept it.
		if signed, refused := r.verify(ctx, candidate.token(), secret); i == 0 || refused == nil {
			chosen, signature, unverified = candidate, signed, refused
		}
		if unverified == nil || unverified.Reason != controlplanev1.TokenDriftedReason {
			break
		}
	}
	if unverified != nil && unverified.Reason == controlplanev1.TokenDriftedReason && clustersecret.HoldsOlderProvidersData(secret) {
		restored, err := r.restore(ctx, secret)
		if err == nil {
			return r.use(ctx, restored)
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
		// After a conflict this isn't the Secret that was read before.
		return r.use(ctx, kept)
	case unverified != nil:
		return nil, unverified
	}
	if contested := refusal.In(err); contested != nil {
		contested.Reason = controlplanev1.TokenContestedReason
	}
	return chosen.token(), err
}

// readings returns the meanings of the Secret in the order in which to check them with the servers. Without a record, a new cluster
// gets the cleaned value, and an initialized one starts with the literal value, which an earlier release may have used.
func (r *reconciler) readings(ctx context.Context, secret *corev1.Secret) ([]reading, error) {
	readings, err := readingsOf(secret)
	if err != nil {
		return nil, err
	}
	first, err := recordedReading(ctx, readings, secret, r.ServerCA, client.ObjectKeyFromObject(r.Cluster), r.APIReader)
	switch {
	case err != nil:
		return nil, err
	case first >= 0:
		readings[0], readings[first] = readings[first], readings[0]
	case !r.Initialized:
		slices.Reverse(readings)
	}
	return readings, nil
}

// annotate sets the annotations that [Lookup] checks. While the server CA is unavailable, the Secret keeps its CA hashes.
func (r *reconciler) annotate(signature string, matchedCAHashes ...string) {
	r.Annotations = map[string]string{controlplanev1.TokenVerifiedAnnotation: signature}
	if hash := caHash(r.ServerCA); hash != "" {
		r.Annotations[controlplanev1.TokenCAHashAnnotation] = hash
		r.Annotations[controlplanev1.TokenMatchedCAHashesAnnotation] = strings.Join(matchedCAHashes, ",")
	}
}

// verify returns the signature that the Secret shall have in place of the current one, and an error while machines may
// not be given the token.
func (r *reconciler) verify(ctx context.Context, token *Token, secret *corev1.Secret) (string, *refusal.Error) {
	signature, current := token.Signature(r.ServerCA), secret.Annotations[controlplanev1.TokenVerifiedAnnotation]
	if signature == "" {
		return current, refusal.New(controlplanev1.TokenUnverifiedReason,
			"Waiting for the server CA, which is needed to verify the join token in Secret %s. See the CertificatesAvailable condition", r.name())
	}
	if !r.Initialized || r.Unverifiable {
		// There is no server yet.
		return signature, nil
	}
	verified := current == signature
	if _, asked := r.Checks.Get(signature, r.Now); asked && verified {
		return signature, nil
	}
	unverified := r.check(ctx, token)
	switch {
	case unverified == nil:
		return signature, nil
	case unverified.Reason == controlplanev1.TokenDriftedReason:
		return "", unverified
	case verified || r.verifiedByFirstRelease(secret, token):
		// What was right when a server was last asked goes on being used.
		r.Checks.Set(signature, struct{}{}, r.Now, retry)
		return signature, nil
	}
	return current, unverified
}

// verifiedByFirstRelease reports whether v0.1.0 verified the token. KThreesControlPlane was that release's only control plane kind.
func (r *reconciler) verifiedByFirstRelease(secret *corev1.Secret, token *Token) bool {
	controlPlane, ok := r.EffectiveOwner().Object.(*controlplanev1.KThreesControlPlane)
	return ok && legacy.TokenWasVerified(controlPlane, secret, token.Server)
}

// provide creates the Secret that doesn't exist: with a new token for a cluster that was never initialized, else with
// the one that the cluster uses.
func (r *reconciler) provide(ctx context.Context) (*corev1.Secret, error) {
	if r.Initialized {
		return r.restore(ctx, nil)
	}
	if err := r.Keeper.MayGenerate(ctx); err != nil {
		return nil, err
	}
	return r.store(ctx, nil, random(), CreatedEvent, "Created the join token in Secret %s")
}

// store puts a token into the Secret, which doesn't exist yet if old is nil.
func (r *reconciler) store(ctx context.Context, old *corev1.Secret, token Token, event, note string) (secret *corev1.Secret, err error) {
	r.annotate(token.Signature(r.ServerCA))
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
