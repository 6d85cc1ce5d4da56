package token

import (
	"context"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// CheckInterval is how long the servers' answer counts. Whoever calls [Reconcile] as often has them asked at least
// every ten minutes, which takes a timer: a rotation on the servers can't be watched.
const CheckInterval = 5 * time.Minute

// retry is when a server is asked again.
const retry = 30 * time.Second

// CheckFunc asks the servers whether they accept a token as that of a user, as [k3s.Supervisor.AcceptsToken] does. An error
// means that none could be asked.
type CheckFunc func(ctx context.Context, user, token string) (accepted bool, err error)

// Checks remembers which tokens needn't be checked again yet, by their signatures.
type Checks = clustersecret.Memory[string, struct{}]

// check asks the servers about what servers and what workers would join with, and remembers if they accept both. Else
// the reason is TokenDrifted for a token that they refuse, and TokenUnverified while none answers.
func (r *reconciler) check(ctx context.Context, token *Token) *refusal.Error {
	for _, user := range Users {
		accepted, err := r.CheckToken(ctx, user, token.Of(user))
		if err != nil {
			return refusal.New(controlplanev1.TokenUnverifiedReason,
				"Waiting for a reachable server to verify the %s token in Secret %s. New Machines cannot join until then. "+
					"Check the servers and the control plane endpoint", tokenKind(user), r.name()).RetryIn(retry)
		}
		if !accepted {
			return Refusal(r.Cluster, user)
		}
	}
	r.Checks.Set(token.Signature(r.ServerCA), struct{}{}, r.Now, CheckInterval)
	return nil
}

// Refusal returns a [*refusal.Error] for a token that the servers of a cluster refuse as that of user, [k3s.ServerUser]
// or [k3s.NodeUser]. It says what to do about it.
func Refusal(cluster *clusterv1.Cluster, user string) *refusal.Error {
	key := serverKey
	if user == k3s.NodeUser {
		key = agentKey
	}
	name := fileOf(key) // K3s' setting has the same name as the file.
	return refusal.New(controlplanev1.TokenDriftedReason,
		"The servers at %s reject the %s token in Secret %s, so new Machines cannot join. "+
			"Save a copy of the Secret, then set its key %s to the content of /var/lib/rancher/k3s/server/%s on a server. "+
			"If you just rotated the token, the servers reject it until they restart: on one server at a time, "+
			"update %s in /etc/rancher/k3s/config.yaml and restart K3s. See docs/join-token.md",
		k3s.EndpointOf(cluster), tokenKind(user), SecretName(cluster.Name), key, name, name).RetryIn(retry)
}

func tokenKind(user string) string {
	if user == k3s.NodeUser {
		return "agent"
	}
	return "server"
}
