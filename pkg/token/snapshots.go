package token

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const (
	// agentSuffix is appended to a server token's hash to form the Secret key of the matching agent token.
	agentSuffix = "." + agentKey

	// currentKey is the Secret key that holds the hash of the current server token.
	currentKey = "current"
)

// SnapshotSecretName returns the name of the Secret with a copy of every token that a cluster has used. A snapshot or a database
// backup from before a rotation needs the previous token. Each server token is stored under its hash.
func SnapshotSecretName(cluster string) string { return cluster + "-snapshot-tokens" }

// KeepForSnapshots adds the current tokens to the token history in the Secret <cluster>-snapshot-tokens. It never removes an old
// server token, because a snapshot that needs the token may still exist, for example in a different bucket or on tape.
func KeepForSnapshots(ctx context.Context, keeper clustersecret.Keeper, current *Token) error {
	secret, err := keeper.Get(ctx, SnapshotSecretName(keeper.Cluster.Name))
	if err != nil && !apierrors.IsNotFound(err) {
		return err
	}
	return updateHistory(ctx, keeper, secret, func(data map[string][]byte) {
		current.addTo(data)
		data[currentKey] = []byte(current.Hash())
	})
}

// updateHistory applies a change to the data of the Secret <cluster>-snapshot-tokens. It creates that Secret if secret is nil.
func updateHistory(ctx context.Context, keeper clustersecret.Keeper, secret *corev1.Secret, change func(data map[string][]byte)) error {
	name := SnapshotSecretName(keeper.Cluster.Name)
	data := map[string][]byte{}
	if secret == nil {
		change(data)
		existing, created, err := keeper.Create(ctx, name, data)
		if err != nil || created {
			return err
		}
		return updateHistory(ctx, keeper, existing, change)
	}
	if !clustersecret.IsMarked(secret) {
		return refusal.New(controlplanev1.ForeignSecretReason,
			"Secret %s lacks the label %s, so the operator does not store tokens in it. Add the label to let the operator use the Secret; "+
				"its existing tokens will be kept. Keep the Secret, because it may hold the only copy of a token that a snapshot needs", name, controlplanev1.ManagedLabel)
	}
	// If a different controller keeps claiming ownership of the Secret, EnsureMetadata returns both the Secret and an error. The
	// conflict concerns only the owner references, so still write the tokens to this Secret, and return the error afterwards.
	secret, ownerErr := keeper.EnsureMetadata(ctx, secret)
	if secret == nil {
		return ownerErr
	}
	maps.Copy(data, secret.Data)
	if change(data); !maps.EqualFunc(data, secret.Data, bytes.Equal) {
		if _, err := keeper.Replace(ctx, secret, data); err != nil {
			return err
		}
	}
	return ownerErr
}

// addTo stores t in the data of the Secret <cluster>-snapshot-tokens.
func (t *Token) addTo(data map[string][]byte) {
	hash := t.Hash()
	data[hash] = []byte(t.Server)
	delete(data, hash+agentSuffix)
	if t.Agent != "" {
		data[hash+agentSuffix] = []byte(t.Agent)
	}
}

// Kept is a cluster's token history, as stored in the Secret <cluster>-snapshot-tokens.
type Kept struct {
	// ByHash maps the [k3s.TokenHash] of each server token to the Token. Earlier releases stored only server tokens, so their
	// entries have no agent token.
	ByHash map[string]Token

	// Current is the hash of the most recently stored server token. It is empty if the token history was last written by an
	// earlier release.
	Current string
}

// ReadKept reads the token history from the first reader that has the Secret. The history is empty if the Secret is
// missing.
func ReadKept(ctx context.Context, cluster client.ObjectKey, readers ...client.Reader) (Kept, error) {
	secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: SnapshotSecretName(cluster.Name)}, readers...)
	if err != nil {
		return Kept{}, client.IgnoreNotFound(err)
	}
	kept := Kept{ByHash: map[string]Token{}, Current: string(secret.Data[currentKey])}
	for key, value := range secret.Data {
		if key != currentKey && !strings.HasSuffix(key, agentSuffix) {
			kept.ByHash[key] = Token{Server: string(value), Agent: string(secret.Data[key+agentSuffix])}
		}
	}
	return kept, nil
}

// Candidates returns the tokens to try when the token Secret is lost, the most likely first: the newest token in the history,
// then the given copies from bootstrap data Secrets, then the older tokens in the history.
func (k Kept) Candidates(copies []Token) []Token {
	var candidates []Token
	current, known := k.ByHash[k.Current]
	if known {
		candidates = append(candidates, current)
	}
	candidates = append(candidates, copies...)
	for _, hash := range slices.Sorted(maps.Keys(k.ByHash)) {
		if previous := k.ByHash[hash]; hash != k.Current {
			// If this older server token was stored without an agent token, use the current agent token, because the workers join
			// with it.
			previous.Agent = cmp.Or(previous.Agent, current.Agent)
			candidates = append(candidates, previous)
		}
	}
	return candidates
}

// ForSnapshots returns every token that a cluster has used, keyed by the [k3s.TokenHash] of the server token.
func ForSnapshots(ctx context.Context, reader client.Reader, cluster client.ObjectKey) (map[string]Token, error) {
	kept, err := ReadKept(ctx, cluster, reader)
	return kept.ByHash, err
}
