package token

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// If a tool overwrites the token Secret of a running cluster, Machines keep joining with the current token of the token history.
// The Secret is not corrected, because the tool would revert that, and because it may hold the token of a manual rotation.
// [controlplanev1.TokenVerifiedAnnotation] on the token Secret then holds [Token.replacementSignature], which directs [Lookup] to
// the history.

// fallBack returns the verification of the history's current token if Machines may use it instead of the token in the Secret. own is
// the verification of the Secret's token, whose token is nil if the Secret is invalid. fallBack returns own if nothing replaces it.
func (r *reconciler) fallBack(ctx context.Context, own verification) (verification, error) {
	confirmed := own.refused == nil && !r.Unverifiable
	if confirmed || !r.Initialized || r.Rotating {
		return own, nil
	}
	history, err := ReadKept(ctx, client.ObjectKeyFromObject(r.Cluster), r.Client)
	kept, found := history.ByHash[history.Current]
	if same := own.token != nil && *own.token == kept; !found || same {
		return own, err
	}
	replaced := kept.replaces(own.secret, r.ServerCA)
	if r.Restoring {
		// A restore uses the token in the Secret, so it must not start with one that the cluster has never had.
		if _, known := history.ByHash[own.token.Hash()]; replaced && !known {
			own.signature, own.refused = kept.replacementSignature(own.secret, r.ServerCA), r.keptRefusal(nil)
		}
		return own, nil
	}
	if !r.mayReplace(ctx, &kept, own, replaced) {
		return own, nil
	}
	return verification{
		secret: own.secret, token: &kept, signature: kept.replacementSignature(own.secret, r.ServerCA), refused: r.keptRefusal(own.refused), fromHistory: true,
	}, nil
}

// mayReplace reports whether Machines may use the history's token. replaced is true if that was decided earlier for the same data.
func (r *reconciler) mayReplace(ctx context.Context, kept *Token, own verification, replaced bool) bool {
	signature := kept.Signature(r.ServerCA)
	if signature == "" {
		return false
	}
	if r.Unverifiable {
		return replaced
	}
	if _, recentlyAccepted := r.Checks.Get(signature, r.Now); recentlyAccepted && replaced {
		return true
	}
	refused := r.check(ctx, kept)
	if refused == nil || refused.Reason == controlplanev1.TokenDriftedReason {
		return refused == nil
	}
	// No server is reachable. A changed token can be that of a manual rotation, unless no server has started yet.
	onlyCandidate := own.token == nil && kept.isSigned(own.secret, r.ServerCA)
	return replaced || onlyCandidate || r.Starting
}

// keptRefusal reports the use of the history's token. unusable is the refusal of the Secret's token, or nil if it was not checked again.
func (r *reconciler) keptRefusal(unusable *refusal.Error) *refusal.Error {
	reason, cause := controlplanev1.TokenDriftedReason, "Secret "+r.name()+" holds a token that the servers do not use"
	if unusable != nil && unusable.Reason == controlplanev1.TokenInvalidReason {
		reason, cause = unusable.Reason, unusable.Message
	}
	return refusal.New(reason, "%s. Machines keep joining with the previous token from Secret %s, but backups, restores and token rotations are blocked. "+
		"To keep that token, stop the tool that writes the changed Secret, save the Secret, and delete it. "+
		"If you are rotating the token manually, leave the Secret unchanged, and finish the rotation. "+
		"See https://github.com/capk3s/capk3s/blob/main/docs/join-token.md#a-token-that-the-servers-reject",
		cause, SnapshotSecretName(r.Cluster.Name)).RetryIn(retryInterval)
}

// lookUpReplacement returns the history's current token if it replaces the token in the Secret, and nil otherwise.
func lookUpReplacement(ctx context.Context, reader client.Reader, cluster client.ObjectKey, secret *corev1.Secret, serverCA certs.KeyPair) (*Token, error) {
	if secret.Annotations[controlplanev1.TokenVerifiedAnnotation] == "" {
		return nil, nil
	}
	history, err := ReadKept(ctx, cluster, reader)
	if kept, found := history.ByHash[history.Current]; found && kept.replaces(secret, serverCA) {
		return &kept, nil
	}
	return nil, err
}

// replacementSignature signs t together with the data of the token Secret, so that each change of that data needs a new decision.
func (t Token) replacementSignature(secret *corev1.Secret, serverCA certs.KeyPair) string {
	t.Agent += fmt.Sprintf("\n%x\n%x", sha256.Sum256(secret.Data[serverKey]), sha256.Sum256(secret.Data[agentKey]))
	return t.Signature(serverCA)
}

// replaces reports whether Machines use t instead of the present data of the token Secret.
func (t Token) replaces(secret *corev1.Secret, serverCA certs.KeyPair) bool {
	return hasSignature(secret, t.replacementSignature(secret, serverCA))
}

// isSigned reports whether t was verified as the token in the Secret.
func (t Token) isSigned(secret *corev1.Secret, serverCA certs.KeyPair) bool {
	return hasSignature(secret, t.Signature(serverCA))
}

func hasSignature(secret *corev1.Secret, signature string) bool {
	return signature != "" && hmac.Equal([]byte(signature), []byte(secret.Annotations[controlplanev1.TokenVerifiedAnnotation]))
}
