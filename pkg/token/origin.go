package token

import (
	"context"
	"crypto/sha256"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

// IsSupplied reports whether the token Secret exists, and its token was not generated for the keeper's control plane. Only such a
// token can open data that is older than the control plane. A token that was restored from a backup counts as supplied.
func IsSupplied(ctx context.Context, keeper clustersecret.Keeper) (bool, error) {
	secret, err := keeper.Get(ctx, SecretName(keeper.Cluster.Name))
	if err != nil {
		return false, client.IgnoreNotFound(err)
	}
	return secret.Annotations[controlplanev1.TokenGeneratedForAnnotation] != origin(keeper, secret.Data[serverKey]), nil
}

// origin includes a hash of the token, because kubectl apply keeps the annotation when it replaces the token.
func origin(keeper clustersecret.Keeper, server []byte) string {
	return fmt.Sprintf("%s/%.8x", keeper.EffectiveOwner().Object.GetUID(), sha256.Sum256(server))
}
