package token

import (
	"context"

	corev1 "k8s.io/api/core/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// verification is the result of verifying the token in a Secret.
type verification struct {
	secret *corev1.Secret
	token  *Token

	// signature is the value to store in [controlplanev1.TokenVerifiedAnnotation], also if the token is refused.
	signature string

	// caHashes holds the CA hashes that the Secret's values contain.
	caHashes []string

	// refused says why Machines must not use the Secret's token. It is nil if they may.
	refused *refusal.Error

	// fromHistory is true if token is the history's current token, which Machines use instead of the refused token.
	fromHistory bool
}

// isRejected reports whether the servers rejected the token, as opposed to being unable to check it.
func (v verification) isRejected() bool {
	return v.refused != nil && v.refused.Reason == controlplanev1.TokenDriftedReason
}

// verify determines whether Machines may use the token in a Secret. A rejected or unchecked token is a result and not an error,
// because its Secret still needs its owner and its annotations.
func (r *reconciler) verify(ctx context.Context, secret *corev1.Secret) (verification, error) {
	if err := r.Keeper.Check(secret); err != nil {
		return verification{}, err
	}
	result, err := r.verifySecret(ctx, secret)
	if invalid := refusal.In(err); invalid != nil {
		if kept, err := r.fallBack(ctx, verification{secret: secret, refused: invalid}); err != nil || kept.fromHistory {
			return kept, err
		}
	}
	if err != nil || result.fromHistory {
		return result, err
	}
	return r.fallBack(ctx, result)
}

// verifySecret verifies the token in a Secret, and first restores a token that cluster-api-k3s has replaced.
func (r *reconciler) verifySecret(ctx context.Context, secret *corev1.Secret) (verification, error) {
	result, err := r.verifyInterpretations(ctx, secret)
	if err != nil {
		return verification{}, err
	}
	if !result.isRejected() || !clustersecret.HoldsOlderProvidersData(secret) {
		return result, nil
	}
	// cluster-api-k3s replaces a lost token with a new token, which the servers do not know. Restore the lost token.
	restored, err := r.restore(ctx, secret)
	switch {
	case err == nil:
		return r.verify(ctx, restored)
	case refusal.In(err) != nil:
		return result, nil
	}
	return verification{}, err
}

// verifyToken checks the token with the servers, and returns an error if Machines must not use the token.
//
// The caller must store the returned string in [controlplanev1.TokenVerifiedAnnotation] even if there is an error. The string is
// then empty if the servers rejected the token, which removes the annotation. If the token could not be checked, the string is
// the annotation's current value.
func (r *reconciler) verifyToken(ctx context.Context, token *Token, secret *corev1.Secret) (string, *refusal.Error) {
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
