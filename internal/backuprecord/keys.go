package backuprecord

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/token"
)

// Keys identifies a cluster's tokens and CAs.
type Keys struct {
	// Token is an HMAC of the server and agent tokens, so a reader cannot test guessed tokens. Its key is the private key that signs
	// ServiceAccount tokens, which a CA rotation does not change.
	Token string `json:"token"`

	// CAs is a hash of the public keys and of the server CA's certificate. It omits the root CA, which a restore does not need.
	CAs string `json:"cas"`
}

// KeysOf returns the fingerprints of a token and of a cluster's key pairs.
func KeysOf(tokens *token.Token, set *certs.Set) Keys {
	fingerprints := set.Fingerprints()
	delete(fingerprints, string(certs.Root))
	var cas strings.Builder
	cas.WriteString(set.CAHash())
	for _, purpose := range slices.Sorted(maps.Keys(fingerprints)) {
		cas.WriteString("\n" + purpose + "=" + fingerprints[purpose])
	}
	serviceAccount, _ := set.Pair(certs.ServiceAccount)
	return Keys{Token: fmt.Sprintf("%.16s", tokens.Signature(serviceAccount)), CAs: fmt.Sprintf("%.8x", sha256.Sum256([]byte(cas.String())))}
}

// ReadKeys returns the fingerprints of the keys in a cluster's Secrets. Call it before a backup collects those Secrets: after a
// rotation in between, the backup then counts as outdated and never wrongly as current.
func ReadKeys(ctx context.Context, reader client.Reader, cluster client.ObjectKey) (Keys, error) {
	tokens, err := token.Stored(ctx, reader, cluster)
	if err != nil {
		return Keys{}, err
	}
	set, err := certs.Lookup(ctx, reader, cluster)
	if err != nil {
		return Keys{}, err
	}
	return KeysOf(tokens, set), nil
}
