package controllers

import (
	"context"
	"strings"
	"unicode"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/nodeconfig"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// isForeignWorker reports whether the machine is a worker of a different provider's control plane. No controller of this project
// creates CAs or verifies the token for such a cluster.
func (s *scope) isForeignWorker() bool {
	ref := s.cluster.Spec.ControlPlaneRef
	return !s.owner.controlPlane && ref.IsDefined() && !controlplanev1.IsK3sControlPlane(ref)
}

// readForeignToken reads the token that a different control plane provider supplies. The worker gets it in the form in which it is
// stored, so a CA hash in it still authenticates the servers.
func (r *Reconciler) readForeignToken(ctx context.Context, s *scope, node *nodeconfig.Node) error {
	secret, err := r.secretGetter(ctx, s)(token.SecretName(s.cluster.Name))
	if err != nil {
		return err
	}
	if cluster := secret.Labels[clusterv1.ClusterNameLabel]; cluster != "" && cluster != s.cluster.Name {
		return refusal.New(bootstrapv1.ForeignSecretReason, "Secret %s belongs to Cluster %s. Correct its label %s", secret.Name, cluster, clusterv1.ClusterNameLabel)
	}
	key := "agent-token"
	if len(secret.Data[key]) == 0 {
		key = "value"
	}
	s.joinToken = legacy.SecretText(secret.Data[key])
	if s.joinToken == "" || strings.ContainsFunc(s.joinToken, unicode.IsControl) {
		return refusal.New(controlplanev1.TokenInvalidReason, "Secret %s has no valid token in the key %s. "+
			"Store the join token there, as a single line", secret.Name, key)
	}
	// The node gets the password, so that assembling it checks that the spec exposes no token.
	node.Token = &token.Token{Agent: s.joinToken}
	if _, _, password, err := k3s.ParseToken(s.joinToken); err == nil {
		node.Token.Agent = password
	}
	return nil
}
