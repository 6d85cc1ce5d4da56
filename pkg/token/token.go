// Package token manages the join token of a K3s cluster, which is stored in the Secret <cluster>-token.
//
// K3s encrypts its CA keys with the server token, so the token is generated once, restored if lost, and replaced only in a
// rotation that the user requested.
//
// The KThreesControlPlane controller calls [Reconcile] to look up or create the Secret, and to take controlling ownership of it from
// a KThreesConfig. It rotates the token through a [Secret]. The bootstrap controller only reads the token, with [Lookup].
package token

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const (
	// serverKey is the Secret key that holds the server token.
	serverKey = "value"

	// agentKey is the Secret key that holds the agent token.
	agentKey = "agent-token"

	// tokenBytes is the number of random bytes in a generated token, before hex encoding.
	tokenBytes = 16
)

// SecretName returns the name of the Secret with a cluster's token.
func SecretName(cluster string) string { return cluster + "-token" }

// Token holds the passwords with which machines join a cluster, in the K3s short form. Formatting and JSON encoding redact the
// values.
type Token struct {
	// Server is the server token. It grants access to the cluster's CA keys.
	Server string

	// Agent is the token for workers. If it is empty, workers use Server.
	Agent string
}

// Users lists the user names with which servers and workers authenticate to the K3s supervisor when they join.
var Users = []string{k3s.ServerUser, k3s.NodeUser}

// Of returns the password for a supervisor user, [k3s.ServerUser] or [k3s.NodeUser].
func (t Token) Of(user string) string {
	if user == k3s.NodeUser && t.Agent != "" {
		return t.Agent
	}
	return t.Server
}

const redacted = "[redacted token]"

// String returns a placeholder instead of the token.
func (Token) String() string { return redacted }

// Format writes a placeholder instead of the token, for every verb.
func (Token) Format(f fmt.State, _ rune) { _, _ = io.WriteString(f, redacted) }

// MarshalJSON returns a placeholder instead of the token.
func (Token) MarshalJSON() ([]byte, error) { return []byte(`"` + redacted + `"`), nil }

// Lookup returns the token that a cluster's Machines join with, and never writes. If the Secret is missing, the error satisfies
// apierrors.IsNotFound. It returns a [*refusal.Error] with reason TokenInvalid if the Secret has no usable token, and with
// reason TokenUnverified if [Reconcile] has not verified the token with serverCA, or if a rotation is replacing the token.
func Lookup(ctx context.Context, reader client.Reader, cluster client.ObjectKey, serverCA certs.KeyPair) (*Token, error) {
	return lookup(ctx, reader, cluster, serverCA, forMachine)
}

// LookupInSecret is like [Lookup], but fails while the history's token replaces the token in the Secret. Use it to confirm that a
// backup of the Secret has the right token.
func LookupInSecret(ctx context.Context, reader client.Reader, cluster client.ObjectKey, serverCA certs.KeyPair) (*Token, error) {
	return lookup(ctx, reader, cluster, serverCA, forBackup)
}

// LookupForRestore is like [Lookup], but for the server that restores a snapshot. Unlike Lookup, it succeeds during a token rotation,
// because the restore pauses that rotation. The reader must bypass the cache, because the control plane may have just written the
// snapshot's token to the Secret.
func LookupForRestore(ctx context.Context, reader client.Reader, cluster client.ObjectKey, serverCA certs.KeyPair) (*Token, error) {
	return lookup(ctx, reader, cluster, serverCA, forRestore)
}

// use is the purpose of a lookup.
type use int

const (
	forMachine use = iota
	forBackup
	forRestore
)

func lookup(ctx context.Context, reader client.Reader, cluster client.ObjectKey, serverCA certs.KeyPair, purpose use) (*Token, error) {
	secret, interpretations, invalid := read(ctx, reader, cluster)
	if secret == nil {
		return nil, invalid
	}
	// A restore verifies the token during a rotation. If the previous servers come back, the rotation continues and invalidates it.
	if purpose != forRestore && clustersecret.IsMarked(secret) && parseNext(secret) != nil {
		return nil, refusal.New(controlplanev1.TokenUnverifiedReason,
			"Waiting for the token rotation to finish. See the control plane's status.token.rotation")
	}
	// Accept a missing CA hash annotation, because earlier releases did not set it.
	hash := secret.Annotations[controlplanev1.TokenCAHashAnnotation]
	if caUnchanged := hash == "" || hash == caHash(serverCA); caUnchanged {
		if signed := signedIndex(interpretations, secret, serverCA); signed >= 0 {
			if err := interpretations[signed].checkCA(secret, serverCA, cluster.Name); err != nil {
				return nil, err
			}
			return interpretations[signed].token(), nil
		}
		if purpose == forMachine {
			if kept, err := lookUpReplacement(ctx, reader, cluster, secret, serverCA); kept != nil || err != nil {
				return kept, err
			}
		}
	}
	if invalid != nil {
		return nil, invalid
	}
	return nil, refusal.New(controlplanev1.TokenUnverifiedReason,
		"Waiting for the control plane to verify the token in Secret %s. If this persists, see the control plane's TokenAvailable condition",
		secret.Name)
}

// Stored returns the token in a cluster's token Secret. Unlike [Lookup], it does not require the token to be verified, so use the
// result only for requests to the servers, never in bootstrap data.
func Stored(ctx context.Context, reader client.Reader, cluster client.ObjectKey) (*Token, error) {
	secret, interpretations, err := read(ctx, reader, cluster)
	if err != nil {
		return nil, err
	}
	var serverCA certs.KeyPair
	if len(interpretations) > 1 || len(interpretations[0].caHashes()) > 0 {
		// If the server CA's Secret is missing or invalid, continue without the CA. Stored must still return the token then,
		// because the operator needs the token to recover the CA from a server.
		if serverCA, err = certs.LookupPair(ctx, reader, cluster, certs.ServerCA); client.IgnoreNotFound(err) != nil && refusal.In(err) == nil {
			return nil, err
		}
	}
	recorded, err := recordedIndex(ctx, interpretations, secret, serverCA, cluster, reader)
	if err != nil {
		return nil, err
	}
	chosen := interpretations[max(recorded, 0)]
	if err := chosen.checkCA(secret, serverCA, cluster.Name); err != nil {
		return nil, err
	}
	return chosen.token(), nil
}

func read(ctx context.Context, reader client.Reader, cluster client.ObjectKey) (*corev1.Secret, []interpretation, error) {
	secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: SecretName(cluster.Name)}, reader)
	if err != nil {
		return nil, nil, err
	}
	interpretations, err := parseSecret(secret)
	return secret, interpretations, err
}

// Signature returns the value of [controlplanev1.TokenVerifiedAnnotation] for the token, or "" if serverCA has no key. The value
// is an HMAC keyed with the server CA's private key, so a reader of the annotation cannot test guessed tokens.
func (t Token) Signature(serverCA certs.KeyPair) string {
	if len(serverCA.Key) == 0 {
		return ""
	}
	mac := hmac.New(sha256.New, serverCA.Key)
	mac.Write([]byte(t.Server + "\n" + t.Agent)) // No token contains a line break.
	return hex.EncodeToString(mac.Sum(nil))
}

// caHash returns the hash of the server CA, as it appears in a token of the form K10<CA hash>::<user>:<password>. It returns ""
// if serverCA has no certificate.
func caHash(serverCA certs.KeyPair) string {
	hash, _ := k3s.CAHash(serverCA.Cert)
	return hash
}

// data returns the data of a Secret that stores t. The key parameter names the entry for t.Server. If t.Agent is set, it is
// stored under agentKey.
func (t Token) data(key string) map[string][]byte {
	data := map[string][]byte{key: []byte(t.Server)}
	if t.Agent != "" {
		data[agentKey] = []byte(t.Agent)
	}
	return data
}

func generate() Token { return Token{Server: randomHex(), Agent: randomHex()} }

func randomHex() string {
	buffer := make([]byte, tokenBytes)
	_, _ = rand.Read(buffer) // rand.Read never returns an error.
	return hex.EncodeToString(buffer)
}
