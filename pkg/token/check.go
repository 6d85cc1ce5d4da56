package token

import (
	"context"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/token/tokenprobe"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// CheckInterval is how long a successful token check is cached. Callers should run [Reconcile] at this interval, because a token
// rotation on the servers causes no watch event. The token is then checked with the servers at least every ten minutes.
const CheckInterval = 5 * time.Minute

// retryInterval is the delay before a failed token check or recovery is retried.
const retryInterval = 30 * time.Second

// CheckFunc reports whether the servers accept a token for a supervisor user, as [k3s.Supervisor.AcceptsToken] does. An error
// means that no server could check the token.
type CheckFunc func(ctx context.Context, user, token string) (accepted bool, err error)

// Checks remembers which tokens were recently checked with the servers. It is keyed by [Token.Signature].
type Checks = clustersecret.Memory[string, struct{}]

// check verifies the server token and the agent token with the servers, and caches a success. It returns reason TokenDrifted if
// the servers reject a token, and TokenUnverified if the result is unknown.
func (r *reconciler) check(ctx context.Context, token *Token) *refusal.Error {
	for _, user := range Users {
		accepted, err := r.CheckToken(ctx, user, token.Of(user))
		if tokenprobe.IsUnrecognized(err) {
			return refusal.New(controlplanev1.TokenUnverifiedReason,
				"The %s token in Secret %s could not be verified, because a server's response shows neither an accepted nor a rejected token: %v. "+
					"New Machines cannot join until it is verified. Check the servers' K3s log", tokenKind(user), r.name(), err).RetryIn(retryInterval)
		}
		if err != nil {
			return refusal.New(controlplanev1.TokenUnverifiedReason,
				"Waiting for a reachable server to verify the %s token in Secret %s. New Machines cannot join until then. "+
					"Check the servers and the control plane endpoint", tokenKind(user), r.name()).RetryIn(retryInterval)
		}
		if !accepted {
			return Refusal(r.Cluster, user)
		}
	}
	r.Checks.Set(token.Signature(r.ServerCA), struct{}{}, r.Now, CheckInterval)
	return nil
}

// Refusal returns the error to report when the servers reject a token. Its message includes recovery instructions. Pass
// [k3s.ServerUser] as user for the server token, or [k3s.NodeUser] for the agent token.
func Refusal(cluster *clusterv1.Cluster, user string) *refusal.Error {
	key := serverKey
	if user == k3s.NodeUser {
		key = agentKey
	}
	name := fileOf(key) // The setting in config.yaml has the same name as the file.
	return refusal.New(controlplanev1.TokenDriftedReason,
		"The servers at %s reject the %s token in Secret %s, so new Machines cannot join. "+
			"Save a copy of the Secret, then set its key %s to the content of /var/lib/rancher/k3s/server/%s on a server. "+
			"If the Secret holds a newly rotated token, leave it unchanged, because the servers will accept the token after a restart. "+
			"In that case, on one server at a time, "+
			"update %s in /etc/rancher/k3s/config.yaml and restart K3s. "+
			"See https://github.com/capk3s/capk3s/blob/main/docs/join-token.md#rotate-the-token-manually",
		k3s.EndpointOf(cluster), tokenKind(user), SecretName(cluster.Name), key, name, name).RetryIn(retryInterval)
}

func tokenKind(user string) string {
	if user == k3s.NodeUser {
		return "agent"
	}
	return "server"
}
