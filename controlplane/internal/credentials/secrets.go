package credentials

import (
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/token"
)

// SecretNames returns the names of all Secrets that a control plane controls.
func SecretNames(cluster string) []string {
	return append(certs.SecretNames(cluster), certs.CopySecretName(cluster),
		token.SecretName(cluster), token.SnapshotSecretName(cluster), clustersecret.RecordsSecretName(cluster))
}
