// Package credentials reconciles the join token, the CAs and the kubeconfig of a cluster for a control plane of any kind. It
// connects pkg/token and pkg/certs to the running servers, and reports the result as conditions. It uses no Machine type.
package credentials

import (
	"context"
	"errors"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/backupmetrics"
	"github.com/capk3s/capk3s/controlplane/internal/rotation"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// Input is the input of [Reconcile].
type Input struct {
	// Keeper reads and writes the cluster's Secrets.
	clustersecret.Keeper

	// Memory is the cluster's state from earlier reconciles.
	Memory *Memory

	// Phase is the cluster's initialization phase. Record is the content of the control plane's initialization record annotation.
	Phase  initialization.Phase
	Record *initialization.Record

	// RotateCAsAfter requests a rotation of the CAs that were created before this time. Zero requests none.
	RotateCAsAfter time.Time

	// Rotation is the record of the running or most recent token rotation.
	Rotation rotation.Record

	// OnlySecretsLeft is true if only the cluster's Secrets have survived and the user has requested a snapshot restore. The
	// cluster has no Machines, and Record has no CA fingerprints. The CA Secrets are then used without verification, because
	// there is nothing to compare them with.
	OnlySecretsLeft bool

	// RestoreRequested is true if a snapshot restore is pending. Its checks must see the token in the token Secret.
	RestoreRequested bool

	// NeedsNewServer is true if all servers are deleted, but a new server could bring the cluster's data back. While the cluster is
	// unreachable, the token is then used without a check, because no server could ever perform one.
	NeedsNewServer bool

	// SnapshotTokenHash is the token hash of the snapshot that is being restored, or empty if it is unknown.
	SnapshotTokenHash string

	// Proxy is the proxy for the kubeconfig.
	Proxy Proxy

	// Reachable returns an error if the cluster is known to be unreachable. It must not block.
	Reachable func(ctx context.Context) error

	// TokenServers checks and recovers the token. Nil means the supervisor at the control plane endpoint.
	TokenServers TokenServers

	// TokenCopies returns the join tokens found in the servers' bootstrap data, oldest first. It is called only if the token
	// Secret or a CA Secret was lost.
	TokenCopies func(ctx context.Context) ([]token.Token, error)

	// CACopies returns copies of the CAs, from which a lost CA Secret is restored. Nil means that they are read from a server.
	CACopies func(ctx context.Context) (map[certs.Purpose]certs.KeyPair, error)

	// OldestWorker returns the creation time of the cluster's oldest worker, or zero if there are no workers.
	//
	// A CA rotation can give the client CA its own root CA, but the certificates of old workers might then no longer be trusted.
	// The rotation therefore skips that step if the oldest worker predates [certs.Set.ReplaceWorkersBefore].
	OldestWorker func(ctx context.Context) (time.Time, error)
}

// Result holds a cluster's credentials and the error from reconciling each of them. A [*refusal.Error] may be only a warning, so
// check the credential itself to see whether it is usable.
type Result struct {
	// Token is the join token, or nil if no token is safe to give to new machines.
	Token    *token.Token
	TokenErr error

	// TokenSecrets holds the stored tokens, including those that are not safe to give to machines.
	TokenSecrets rotation.Secrets

	// Certificates holds the cluster's CAs. It is nil if they are missing, invalid or unverified and have no usable copy, or could not be read.
	// CertificatesErr then gives the cause.
	Certificates    *certs.Set
	CertificatesErr error

	// KubeconfigExpiry is zero if there is no kubeconfig.
	KubeconfigExpiry time.Time
	KubeconfigErr    error
}

// Reconcile creates, verifies or restores the CAs, the token and the kubeconfig. It continues if one of them fails, and always
// returns a valid Result. The returned error includes only the failures that an immediate retry may fix.
func Reconcile(ctx context.Context, in Input) (Result, error) {
	var r Result
	r.Certificates, r.CertificatesErr = certs.Reconcile(ctx, in.CertificatesInput())
	in.ReconcileToken(ctx, &r)
	in.keepFirstToken(ctx, &r)
	backupmetrics.Update(in.EffectiveOwner().Object, in.Cluster.Name, r.Token, r.Certificates)
	r.KubeconfigErr = in.reconcileKubeconfig(ctx, r.Certificates)
	var expiryErr error
	r.KubeconfigExpiry, expiryErr = in.Memory.parsed.KubeconfigExpiry(ctx, in.Client, in.key())
	return r, errors.Join(transient(r.CertificatesErr), transient(r.TokenErr), transient(r.KubeconfigErr), expiryErr)
}

// Refusals returns the errors in the Result that an immediate retry will not fix, because they need time or an action by the
// user.
func (r *Result) Refusals() []*refusal.Error {
	var refusals []*refusal.Error
	for _, err := range []error{r.TokenErr, r.CertificatesErr, r.KubeconfigErr} {
		if refused := refusal.In(err); refused != nil {
			refusals = append(refusals, refused)
		}
	}
	return refusals
}

// Rotating reports whether the token is withheld only because a token rotation is in progress.
func (r *Result) Rotating() bool {
	return hasReason(r.TokenErr, controlplanev1.TokenRotatingReason)
}

// TokenSecretUsable reports whether Token is the token in the token Secret, and not the history's replacement for it.
func (r *Result) TokenSecretUsable() bool {
	return r.Token != nil && !hasReason(r.TokenErr, controlplanev1.TokenDriftedReason, controlplanev1.TokenInvalidReason)
}

// caSecretsUsable reports whether Certificates holds the CAs in the CA Secrets, and not those in the copy.
func (r *Result) caSecretsUsable() bool {
	return r.Certificates != nil && !r.Certificates.FromCopy()
}

func hasReason(err error, reasons ...string) bool {
	refused := refusal.In(err)
	return refused != nil && slices.Contains(reasons, refused.Reason)
}

// transient returns err if an immediate retry may fix it. It returns nil for a [*refusal.Error], which is reported in a condition
// instead.
func transient(err error) error {
	if refusal.In(err) != nil {
		return nil
	}
	return err
}

func (in *Input) key() client.ObjectKey { return client.ObjectKeyFromObject(in.Cluster) }

func (in *Input) reconcileKubeconfig(ctx context.Context, set *certs.Set) error {
	if set == nil || !in.Cluster.Spec.ControlPlaneEndpoint.IsValid() {
		return nil
	}
	return certs.ReconcileKubeconfig(ctx, certs.KubeconfigInput{
		Keeper: in.Keeper, Certificates: set, Cache: &in.Memory.parsed, Proxy: in.Proxy.url, ProxyErr: in.Proxy.err,
		HasEndpointName: func(ctx context.Context) (bool, error) {
			supervisor, err := in.Memory.Supervisor(in.Cluster, set, in.Record, in.Now)
			if err != nil {
				return false, err
			}
			return supervisor.HasEndpointName(ctx)
		},
	})
}
