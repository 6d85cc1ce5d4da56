package token

import (
	"bytes"
	"context"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/token/tokentext"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// nextPrefix is prepended to the token Secret's keys to form the keys of the tokens that a rotation has not committed yet.
const nextPrefix = "next-"

// Hash returns the [k3s.TokenHash] of the server token, or "" if t is nil.
func (t *Token) Hash() string {
	if t == nil {
		return ""
	}
	return k3s.TokenHash(t.Server)
}

// Secret is the token Secret as a rotation reads and changes it.
type Secret struct {
	// Current is the token that machines join with. It is nil if the Secret is missing or invalid.
	Current *Token

	// Next is the token that a rotation is switching to, or nil.
	Next *Token

	// object is nil if the Secret does not exist.
	object *corev1.Secret
}

// ReadSecret reads a cluster's token Secret. A missing or invalid Secret is not an error.
func ReadSecret(ctx context.Context, reader client.Reader, cluster client.ObjectKey) (*Secret, error) {
	object, interpretations, err := read(ctx, reader, cluster)
	if object == nil {
		return &Secret{}, client.IgnoreNotFound(err)
	}
	s := &Secret{object: object, Next: parseNext(object)}
	if err == nil {
		chosen, err := recordedIndex(ctx, interpretations, object, certs.KeyPair{}, cluster, reader)
		if err != nil {
			return nil, err
		}
		s.Current = interpretations[max(chosen, 0)].token()
	}
	return s, nil
}

// parseNext returns the uncommitted token in a token Secret, or nil if there is no valid one.
func parseNext(secret *corev1.Secret) *Token {
	server, serverErr := tokentext.Parse(secret.Data[nextPrefix+serverKey])
	agent, agentErr := tokentext.Parse(secret.Data[nextPrefix+agentKey])
	if serverErr != nil || agentErr != nil {
		return nil
	}
	return &Token{Server: server[0].Password, Agent: agent[0].Password}
}

// UserSupplied reports whether the Secret exists, and its data came from neither this operator nor cluster-api-k3s.
func (s *Secret) UserSupplied() bool {
	return s.object != nil && !clustersecret.IsMarked(s.object) && !clustersecret.HoldsOlderProvidersData(s.object)
}

// Prepare generates the next token and stores it beside the current one, unless the Secret has a next token already.
func (s *Secret) Prepare(ctx context.Context, keeper clustersecret.Keeper) error {
	next := s.Next
	if next == nil {
		next = new(generate())
	}
	return s.Set(ctx, keeper, s.Current, next)
}

// Set makes the Secret hold the given tokens, in one write that also applies keeper.Annotations. next may be nil. A missing Secret
// is created, and a Secret that a user supplied is an error.
//
// The token history gets the tokens that are overwritten before that write, and the new tokens after it. No token is ever lost.
func (s *Secret) Set(ctx context.Context, keeper clustersecret.Keeper, current, next *Token) error {
	name := SecretName(keeper.Cluster.Name)
	if s.UserSupplied() {
		return fmt.Errorf("changing Secret %s: a user supplied its data", name)
	}
	if data := s.dataFor(current, next); s.object == nil || !maps.EqualFunc(data, s.object.Data, bytes.Equal) {
		if err := addToHistory(ctx, keeper, s.Current, s.Next); err != nil {
			return err
		}
		written, err := s.write(ctx, keeper, data)
		if err != nil {
			return err
		}
		s.object = written
	}
	s.Current, s.Next = current, next
	return addToHistory(ctx, keeper, current, next)
}

// dataFor returns the Secret's data with the given tokens. An unchanged token keeps its bytes, and other keys are kept.
func (s *Secret) dataFor(current, next *Token) map[string][]byte {
	data := map[string][]byte{}
	if s.object != nil {
		maps.Copy(data, s.object.Data)
	}
	set := func(prefix string, stored, wanted *Token) {
		if stored != nil && wanted != nil && *stored == *wanted {
			return
		}
		delete(data, prefix+serverKey)
		delete(data, prefix+agentKey)
		if wanted != nil {
			for key, value := range wanted.data(serverKey) {
				data[prefix+key] = value
			}
		}
	}
	set("", s.Current, current)
	set(nextPrefix, s.Next, next)
	return data
}

func (s *Secret) write(ctx context.Context, keeper clustersecret.Keeper, data map[string][]byte) (*corev1.Secret, error) {
	if s.object != nil {
		if err := keeper.Check(s.object); err != nil {
			return nil, err
		}
		return keeper.Replace(ctx, s.object, data)
	}
	secret, created, err := keeper.Create(ctx, SecretName(keeper.Cluster.Name), data)
	if err == nil && !created {
		err = fmt.Errorf("creating Secret %s: it already exists", secret.Name)
	}
	return secret, err
}

// addToHistory adds the tokens that the history lacks, and ignores nil tokens. It bypasses the cache, because a rotation relies on
// these copies.
func addToHistory(ctx context.Context, keeper clustersecret.Keeper, tokens ...*Token) error {
	keeper.Annotations = nil
	secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: keeper.Cluster.Namespace, Name: SnapshotSecretName(keeper.Cluster.Name)}, keeper.APIReader)
	if err != nil && !apierrors.IsNotFound(err) {
		return err
	}
	return updateHistory(ctx, keeper, secret, func(data map[string][]byte) {
		for _, t := range tokens {
			if t != nil && data[t.Hash()] == nil {
				t.addTo(data)
			}
		}
	})
}
