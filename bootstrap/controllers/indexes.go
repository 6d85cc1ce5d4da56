package controllers

import (
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/internal/token/joinsecret"
)

// secretIndex is the name of the cache index that maps a Secret to the configs that render their bootstrap data from it.
const secretIndex = "secrets"

// credentialsKey returns the key in [secretIndex] for a cluster's token and CAs. The slash prevents a collision with a Secret name.
func credentialsKey(cluster string) string { return "cluster/" + cluster }

// secretKeys returns the keys in [secretIndex] for a KThreesConfig: the token, the CAs, the Machine's join Secret and the Secrets
// referenced in the spec. It returns none once the bootstrap data will not be rendered again.
func secretKeys(object client.Object) []string {
	config := object.(*bootstrapv1.KThreesConfig)
	if conditions.IsTrue(config, bootstrapv1.DataSecretAvailableCondition) && !isOwnedByMachinePool(config) {
		return nil
	}
	var keys []string
	if cluster := config.Labels[clusterv1.ClusterNameLabel]; cluster != "" {
		keys = append(keys, credentialsKey(cluster))
	}
	for _, ref := range config.OwnerReferences {
		if ref.Kind == machineKind && joinsecret.IsRequestedBy(config) {
			keys = append(keys, joinsecret.Name(ref.Name))
		}
	}
	for _, source := range bootdata.SecretsOf(&config.Spec) {
		if source.Name != "" {
			keys = append(keys, source.Name)
		}
	}
	return keys
}
