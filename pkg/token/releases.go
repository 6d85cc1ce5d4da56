package token

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/legacy"
)

// This file verifies the tokens of clusters that earlier releases created.

// verifyInterpretations verifies the token in a Secret. There is one [interpretation], unless a value starts with a byte order mark.
// The result is that of the first interpretation, unless the servers reject it and accept a later interpretation.
func (r *reconciler) verifyInterpretations(ctx context.Context, secret *corev1.Secret) (verification, error) {
	interpretations, err := r.interpretations(ctx, secret)
	if err != nil {
		return verification{}, err
	}
	var result verification
	for i, candidate := range interpretations {
		if err := candidate.checkCA(secret, r.ServerCA, r.Cluster.Name); err != nil {
			return verification{}, err
		}
		signature, refused := r.verifyToken(ctx, candidate.token(), secret)
		if i == 0 || refused == nil {
			result = verification{secret: secret, token: candidate.token(), signature: signature, caHashes: candidate.caHashes(), refused: refused}
		}
		if !result.isRejected() {
			break
		}
	}
	return result, nil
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

// verifiedByFirstRelease reports whether v0.1.0 of this operator verified the token. It returns false if the owner is not a
// KThreesControlPlane, because v0.1.0 supported no other kind.
func (r *reconciler) verifiedByFirstRelease(secret *corev1.Secret, token *Token) bool {
	controlPlane, ok := r.EffectiveOwner().Object.(*controlplanev1.KThreesControlPlane)
	return ok && legacy.TokenWasVerified(controlPlane, secret, token.Server)
}
