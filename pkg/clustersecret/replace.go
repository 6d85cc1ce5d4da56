package clustersecret

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// legacyManagers lists the field manager names of cluster-api-k3s and of clusterctl, which recreates Secrets during a move.
var legacyManagers = []string{"manager", "clusterctl"}

// HoldsOlderProvidersData reports whether a Secret's managed fields show that only cluster-api-k3s wrote its data.
func HoldsOlderProvidersData(secret *corev1.Secret) bool {
	return secret.Type == clusterv1.ClusterSecretType && !IsMarked(secret) &&
		!slices.ContainsFunc(secret.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
			var fields struct {
				Data map[string]any `json:"f:data"`
			}
			known := entry.FieldsV1 != nil && json.Unmarshal(entry.FieldsV1.GetRawBytes(), &fields) == nil
			otherManagerWroteData := fields.Data != nil && !slices.Contains(legacyManagers, entry.Manager)
			return !known || otherManagerWroteData
		})
}

// Replace overwrites a Secret's data. The same write adds [controlplanev1.ManagedLabel] and applies k.Annotations. Use it only on
// data that this operator wrote, on a token that is being rotated, or on a wrong key or token from cluster-api-k3s. That provider
// fills a lost Secret with a newly generated value, which the servers do not use.
func (k *Keeper) Replace(ctx context.Context, secret *corev1.Secret, data map[string][]byte) (*corev1.Secret, error) {
	replaced := secret.DeepCopy()
	replaced.Data = data
	metav1.SetMetaDataLabel(&replaced.ObjectMeta, controlplanev1.ManagedLabel, "")
	k.setAnnotations(replaced)
	if err := k.Client.Patch(ctx, replaced, client.MergeFromWithOptions(secret, client.MergeFromWithOptimisticLock{})); err != nil {
		return nil, fmt.Errorf("replacing the data of Secret %s: %w", secret.Name, err)
	}
	return replaced, nil
}
