package token

import (
	"context"
	"crypto/hmac"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// If a tool overwrites the token Secret of a running cluster, Machines keep joining with the current token of the token history.
// The Secret is not corrected, because the tool would revert that, and because it may hold the token of a manual rotation.
// [controlplanev1.TokenVerifiedAnnotation] on the token Secret then signs the history's token, which directs [Lookup] to it.

// fallBack verifies the current token of the history, because the token Secret is unusable for the given reason. secretToken is
// nil if the Secret is invalid. It reports false if the history has no different token that Machines may use.
func (r *reconciler) fallBack(ctx context.Context, secret *corev1.Secret, secretToken *Token, unusable *refusal.Error) (verification, bool, error) {
	if !r.FallsBack || !r.Initialized || r.Rotating || r.Unverifiable {
		return verification{}, false, nil
	}
	history, err := ReadKept(ctx, client.ObjectKeyFromObject(r.Cluster), r.Client)
	kept, found := history.ByHash[history.Current]
	if same := secretToken != nil && *secretToken == kept; !found || same {
		return verification{}, false, err
	}
	signature, refused := r.verifyToken(ctx, &kept, secret)
	if refused != nil {
		return verification{}, false, nil
	}
	return verification{secret: secret, token: &kept, signature: signature, refused: r.keptRefusal(unusable), fromHistory: true}, true, nil
}

func (r *reconciler) keptRefusal(unusable *refusal.Error) *refusal.Error {
	cause := unusable.Message
	switch unusable.Reason {
	case controlplanev1.TokenDriftedReason:
		cause = fmt.Sprintf("The servers reject a token in Secret %s", r.name())
	case controlplanev1.TokenUnverifiedReason:
		cause = fmt.Sprintf("Waiting for a server to verify the changed token in Secret %s", r.name())
	}
	return refusal.New(unusable.Reason, "%s. Machines keep joining with the previous token from Secret %s, but backups, restores and token rotations are blocked. "+
		"To keep that token, stop the tool that writes the changed Secret, save the Secret, and delete it. "+
		"If you are rotating the token manually, leave the Secret unchanged, and finish the rotation. "+
		"See https://github.com/capk3s/capk3s/blob/main/docs/join-token.md#a-token-that-the-servers-reject",
		cause, SnapshotSecretName(r.Cluster.Name)).RetryIn(retryInterval)
}

// signedInHistory returns the current token of the history if the token Secret's annotation signs it, and nil otherwise.
func signedInHistory(ctx context.Context, reader client.Reader, cluster client.ObjectKey, secret *corev1.Secret, serverCA certs.KeyPair) (*Token, error) {
	if secret.Annotations[controlplanev1.TokenVerifiedAnnotation] == "" {
		return nil, nil
	}
	history, err := ReadKept(ctx, cluster, reader)
	if kept, found := history.ByHash[history.Current]; found && kept.isSigned(secret, serverCA) {
		return &kept, nil
	}
	return nil, err
}

// isSigned reports whether the token Secret's [controlplanev1.TokenVerifiedAnnotation] is the signature of t.
func (t Token) isSigned(secret *corev1.Secret, serverCA certs.KeyPair) bool {
	signature := t.Signature(serverCA)
	return signature != "" && hmac.Equal([]byte(signature), []byte(secret.Annotations[controlplanev1.TokenVerifiedAnnotation]))
}
