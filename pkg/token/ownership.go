package token

import (
	"bytes"
	"context"
	"maps"
	"strings"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// takeOwnership makes the control plane the controller of the token Secret, and removes every reference to a KThreesConfig. A
// KThreesConfig is deleted with its Machine, and the garbage collector would then delete the token. A user's Secret of a type other
// than cluster.x-k8s.io/secret keeps its owners.
//
// The same patch stores the result of the verification. takeOwnership returns the token only if Machines may use it.
func (r *reconciler) takeOwnership(ctx context.Context, verified verification) (*Token, error) {
	r.annotate(verified.signature, verified.caHashes...)
	if verified.fromHistory {
		// The previous value needs its hashes again when the user restores it.
		delete(r.Annotations, controlplanev1.TokenMatchedCAHashesAnnotation)
	}
	owned, err := r.Keeper.EnsureMetadata(ctx, verified.secret)
	switch {
	case owned == nil:
		return nil, err
	case !maps.EqualFunc(owned.Data, verified.secret.Data, bytes.Equal):
		// The Secret's data changed while its metadata was being patched, so the new token must be verified.
		if verified, err = r.verify(ctx, owned); err != nil {
			return nil, err
		}
		return r.takeOwnership(ctx, verified)
	case verified.fromHistory:
		return verified.token, verified.refused
	case verified.refused != nil:
		return nil, verified.refused
	}
	if contested := refusal.In(err); contested != nil {
		contested.Reason = controlplanev1.TokenContestedReason
	}
	return verified.token, err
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
