package token

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// createOrRestore creates the token Secret. It generates a token only if the cluster was never initialized, and otherwise restores
// the lost token. It waits for a supplied token that it cannot restore.
func (r *reconciler) createOrRestore(ctx context.Context) (*corev1.Secret, error) {
	supplied := r.Supplies(controlplanev1.SuppliedToken)
	if r.Initialized {
		secret, err := r.restore(ctx, nil)
		if refused := refusal.In(err); supplied && refused != nil && refused.Reason == controlplanev1.TokenLostReason {
			// In a new management cluster, the tool has not written the Secret yet.
			wait := r.AwaitSupplied(controlplanev1.SuppliedToken, "Secret "+r.name())
			wait.Message += ". The operator has no copy of the token. " + r.manualRecovery()
			return nil, wait
		}
		return secret, err
	}
	if supplied {
		return nil, r.AwaitSupplied(controlplanev1.SuppliedToken, "Secret "+r.name())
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
	switch {
	case stored:
		secret, err = r.Keeper.Replace(ctx, old, token.data(serverKey))
	case r.Supplies(controlplanev1.SuppliedToken):
		secret, stored, err = r.Keeper.CreateSupplied(ctx, r.name(), token.data(serverKey))
	default:
		secret, stored, err = r.Keeper.Create(ctx, r.name(), token.data(serverKey))
	}
	if stored && err == nil {
		r.Recorder.Eventf(r.EffectiveOwner().Object, secret, corev1.EventTypeNormal, event, "Provide", note, secret.Name)
	}
	return secret, err
}

// restore writes a lost join token back to the token Secret. It first tries the copies in the management cluster, and uses a copy
// that the servers accept. Otherwise it reads the token from a running server, which is not possible with an external datastore.
//
// To overwrite a token Secret that cluster-api-k3s recreated with a wrong token, pass that Secret. Pass nil if the Secret is
// missing.
func (r *reconciler) restore(ctx context.Context, rejected *corev1.Secret) (*corev1.Secret, error) {
	copies, err := r.Copies(ctx)
	if err != nil {
		return nil, fmt.Errorf("reading the copies of the token: %w", err)
	}
	unreachable := false
	for i, candidate := range copies {
		if k3s.ValidateToken(candidate.Server) != nil || slices.Contains(copies[:i], candidate) {
			continue
		}
		var refused *refusal.Error
		if !r.Unverifiable {
			refused = r.check(ctx, &candidate)
		}
		if refused == nil {
			return r.store(ctx, rejected, candidate, RestoredEvent, "Restored the lost join token in Secret %s from a copy in the management cluster")
		}
		if unreachable = refused.Reason == controlplanev1.TokenUnverifiedReason; unreachable {
			break
		}
	}
	recovered, err := r.Recover(ctx)
	if err != nil {
		return nil, fmt.Errorf("reading the join token from a server: %w", err)
	}
	if recovered != nil && k3s.ValidateToken(recovered.Server) == nil {
		return r.store(ctx, rejected, *recovered, RestoredEvent, "Restored the lost join token in Secret %s from a server")
	}
	if unreachable {
		return nil, refusal.New(controlplanev1.TokenUnverifiedReason,
			"Secret %s is missing. A copy of the join token exists, but no server is reachable to verify it. "+
				"The Secret will be recreated from that copy when a server accepts it, or when a snapshot restore starts. %s",
			r.name(), r.manualRecovery()).RetryIn(retryInterval)
	}
	return nil, refusal.New(controlplanev1.TokenLostReason,
		"Secret %s is missing, and the join token could not be recovered from Secret %s, bootstrap data or a server. "+
			"No new token is generated, because the cluster's data is encrypted with the lost token. %s",
		r.name(), SnapshotSecretName(r.Cluster.Name), r.manualRecovery()).RetryIn(retryInterval)
}

// manualRecovery returns the instructions for recreating a lost token Secret. The command comes last so that it is easy to copy.
func (r *reconciler) manualRecovery() string {
	return fmt.Sprintf("To recover manually, restore the Secret from a backup "+
		"(see https://github.com/capk3s/capk3s/blob/main/docs/disaster-recovery.md#recover-the-join-token). "+
		"Without a backup, copy the files token and agent-token from /var/lib/rancher/k3s/server on any server. "+
		"Then run this command, without the last flag if the two files are identical: "+
		"kubectl create secret generic %s -n %s --type=cluster.x-k8s.io/secret --from-file=%s=token --from-file=%s",
		r.name(), r.Cluster.Namespace, serverKey, agentKey)
}
