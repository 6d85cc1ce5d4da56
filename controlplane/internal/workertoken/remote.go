package workertoken

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	bootstrapapi "k8s.io/cluster-bootstrap/token/api"
	bootstraputil "k8s.io/cluster-bootstrap/token/util"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/backoff"
	"github.com/capk3s/capk3s/internal/token/joinsecret"
)

const (
	// retryInterval is the requeue delay while a token is blocked by something that no watch reports.
	retryInterval = 30 * time.Second

	// nodeTokenGroup is the group that "k3s token create" gives to bootstrap tokens.
	nodeTokenGroup = "system:bootstrappers:k3s:default-node-token"
)

var errUnreachable = errors.New("the workload cluster is unreachable")

// remoteToken is a token's bootstrap token Secret in the workload cluster.
type remoteToken struct {
	client client.Client
	token  joinsecret.Token

	// secret is the Secret with the token's ID, or nil if there is none.
	secret *corev1.Secret
}

// workloadClient returns an uncached client for the workload cluster. It returns errUnreachable without a request if the cluster
// is known to be unreachable.
func (r *Reconciler) workloadClient(ctx context.Context, s *scope) (client.Client, error) {
	cluster := client.ObjectKeyFromObject(s.cluster)
	if _, err := workload.HealthyClient(ctx, r.ClusterCache, cluster); err != nil || s.now.Before(r.outages.Get(cluster.String()).Next) {
		return nil, errUnreachable
	}
	// The cached client would start watching all Secrets of the workload cluster.
	uncached, err := r.ClusterCache.GetUncachedClient(ctx, cluster)
	if err != nil {
		return nil, errUnreachable
	}
	return uncached, nil
}

// readRemoteToken reads a token from the workload cluster.
func (r *Reconciler) readRemoteToken(ctx context.Context, s *scope, token joinsecret.Token) (*remoteToken, error) {
	uncached, err := r.workloadClient(ctx, s)
	if err != nil {
		return nil, err
	}
	remote := &remoteToken{client: uncached, token: token}
	secret := &corev1.Secret{}
	if err = uncached.Get(ctx, remote.key(), secret); err == nil {
		remote.secret = secret
	}
	return remote, client.IgnoreNotFound(err)
}

func (t *remoteToken) key() client.ObjectKey {
	return client.ObjectKey{Namespace: metav1.NamespaceSystem, Name: bootstraputil.BootstrapTokenSecretName(t.token.ID)}
}

// isForeign reports whether a different token has the same ID. Such a token is never changed or deleted.
func (t *remoteToken) isForeign() bool {
	return t.secret != nil && string(t.secret.Data[bootstrapapi.BootstrapTokenSecretKey]) != t.token.Secret
}

// setExpiry makes the token valid until the given time. It creates the Secret if it is missing, for example because it expired
// during a pause and Kubernetes deleted it.
func (t *remoteToken) setExpiry(ctx context.Context, machine *clusterv1.Machine, expires time.Time) error {
	expiration := expires.UTC().Format(time.RFC3339)
	if t.secret == nil {
		return t.client.Create(ctx, &corev1.Secret{
			Namespace: t.key().Namespace, Name: t.key().Name,
			Type: bootstrapapi.SecretTypeBootstrapToken,
			Data: map[string][]byte{
				bootstrapapi.BootstrapTokenIDKey:               []byte(t.token.ID),
				bootstrapapi.BootstrapTokenSecretKey:           []byte(t.token.Secret),
				bootstrapapi.BootstrapTokenExpirationKey:       []byte(expiration),
				bootstrapapi.BootstrapTokenUsageAuthentication: []byte("true"),
				bootstrapapi.BootstrapTokenExtraGroupsKey:      []byte(nodeTokenGroup),
				bootstrapapi.BootstrapTokenDescriptionKey:      fmt.Appendf(nil, "Join token of Machine %s/%s", machine.Namespace, machine.Name),
			},
		})
	}
	if string(t.secret.Data[bootstrapapi.BootstrapTokenExpirationKey]) == expiration {
		return nil
	}
	patch := client.MergeFromWithOptions(t.secret.DeepCopy(), client.MergeFromWithOptimisticLock{})
	t.secret.Data[bootstrapapi.BootstrapTokenExpirationKey] = []byte(expiration)
	return t.client.Patch(ctx, t.secret, patch)
}

// revoke deletes the token's Secret, if it exists.
func (t *remoteToken) revoke(ctx context.Context) error {
	if t.secret == nil || t.isForeign() {
		return nil
	}
	return client.IgnoreNotFound(t.client.Delete(ctx, t.secret, client.Preconditions{UID: &t.secret.UID}))
}

// unavailable returns the outcome for an error from the workload cluster. valid tells whether the token was to be made valid or
// to be revoked.
func (r *Reconciler) unavailable(ctx context.Context, s *scope, valid bool, err error) outcome {
	goal := "make the join token valid"
	if !valid {
		goal = "revoke the join token, which otherwise expires within 15 minutes"
	}
	response, found := errors.AsType[*apierrors.StatusError](err)
	switch {
	case isStale(err) || apierrors.IsNotFound(err):
		return waiting(bootstrapv1.WaitingForWorkloadClusterReason, "Waiting to %s, because its Secret in the workload cluster has just changed",
			goal).retryIn(staleRetry)
	case found && response.ErrStatus.Code < http.StatusInternalServerError && !apierrors.IsTooManyRequests(err):
		return blocked(bootstrapv1.WaitingForWorkloadClusterReason, "Waiting for the workload cluster to %s: %v. Check that its admission "+
			"policies and quotas allow bootstrap token Secrets in Namespace kube-system", goal, redact(err)).retryIn(retryInterval)
	case !errors.Is(err, errUnreachable):
		ctrl.LoggerFrom(ctx).Info("Failed to reach the workload cluster", "cause", redact(err).Error())
		r.outages.AddWith(outageBackoff, client.ObjectKeyFromObject(s.cluster).String(), "", s.now)
	}
	return waiting(bootstrapv1.WaitingForWorkloadClusterReason, "Waiting for a connection to the workload cluster to %s. If this persists, "+
		"see the control plane's Available condition", goal).retryIn(retryInterval)
}

// outageBackoff pauses the requests to a cluster in which one has failed. A cluster without etcd quorum passes its health probes
// while its requests time out, so without this its Machines would occupy every reconcile worker.
var outageBackoff = backoff.Policy{First: retryInterval, Limit: retryInterval, Factor: 1}
