// Package token keeps the join token of a K3s cluster: the Secret <cluster>-token in the Cluster's namespace.
//
// K3s encrypts what a cluster can't lose with its server token, so a token is state: it is made once, put back when
// it is lost, and never replaced. [Reconcile] does that for the control plane; everybody else uses [Lookup].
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
	// serverKey of the Secret holds the server token.
	serverKey = "value"

	// agentKey of the Secret holds the agent token.
	agentKey = "agent-token"

	// tokenBytes of randomness make a token of twice as many characters.
	tokenBytes = 16
)

// SecretName returns the name of the Secret with a cluster's token.
func SecretName(cluster string) string { return cluster + "-token" }

// Token is what machines join a cluster with, in K3s' short form. However it is formatted or encoded, its values
// don't show.
type Token struct {
	// Server is the server token. Who has it can read the cluster's CA keys.
	Server string

	// Agent is the token for workers. It is empty for clusters whose Secret has none; their workers use Server.
	Agent string
}

// Users are the users of the supervisor that machines join as, servers and workers.
var Users = []string{k3s.ServerUser, k3s.NodeUser}

// Of returns what machines join with as a user of the supervisor, [k3s.ServerUser] or [k3s.NodeUser].
func (t Token) Of(user string) string {
	if user == k3s.NodeUser && t.Agent != "" {
		return t.Agent
	}
	return t.Server
}

const redacted = "[redacted token]"

// String returns a placeholder.
func (Token) String() string { return redacted }

// Format writes a placeholder for every verb.
func (Token) Format(f fmt.State, _ rune) { _, _ = io.WriteString(f, redacted) }

// MarshalJSON returns a placeholder.
func (Token) MarshalJSON() ([]byte, error) { return []byte(`"` + redacted + `"`), nil }

// Lookup reads the token of a cluster for its machines; it writes nothing and makes nothing. While there is no Secret,
// the error is NotFound in the sense of apierrors.IsNotFound. A Secret without a usable token gives a [*refusal.Error]
// with reason TokenInvalid, and one with a token that [Reconcile] hasn't verified, or not with this server CA, a
// [*refusal.Error] with reason TokenUnverified.
func Lookup(ctx context.Context, reader client.Reader, cluster client.ObjectKey, serverCA certs.KeyPair) (*Token, error) {
	secret, readings, err := read(ctx, reader, cluster)
	if err != nil {
		return nil, err
	}
	signed := signedReading(readings, secret, serverCA)
	// An earlier release recorded no hash.
	if hash := secret.Annotations[controlplanev1.TokenCAHashAnnotation]; signed < 0 || hash != "" && hash != caHash(serverCA) {
		return nil, refusal.New(controlplanev1.TokenUnverifiedReason,
			"Waiting for the control plane to verify the token in Secret %s. If this persists, see the control plane's TokenAvailable condition",
			secret.Name)
	}
	if err := readings[signed].checkCA(secret, serverCA, cluster.Name); err != nil {
		return nil, err
	}
	return readings[signed].token(), nil
}

// Stored reads the token of a cluster as [Lookup] does, verified or not. It is for asking the servers with it, not for
// machines.
func Stored(ctx context.Context, reader client.Reader, cluster client.ObjectKey) (*Token, error) {
	secret, readings, err := read(ctx, reader, cluster)
	if err != nil {
		return nil, err
	}
	var serverCA certs.KeyPair
	if len(readings) > 1 || len(readings[0].caHashes()) > 0 {
		// A lost or invalid CA is no error here: the token is needed to recover it.
		if serverCA, err = certs.LookupPair(ctx, reader, cluster, certs.ServerCA); client.IgnoreNotFound(err) != nil && refusal.In(err) == nil {
			return nil, err
		}
	}
	recorded, err := recordedReading(ctx, readings, secret, serverCA, cluster, reader)
	if err != nil {
		return nil, err
	}
	chosen := readings[max(recorded, 0)]
	if err := chosen.checkCA(secret, serverCA, cluster.Name); err != nil {
		return nil, err
	}
	return chosen.token(), nil
}

func read(ctx context.Context, reader client.Reader, cluster client.ObjectKey) (*corev1.Secret, []reading, error) {
	secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: SecretName(cluster.Name)}, reader)
	if err != nil {
		return nil, nil, err
	}
	readings, err := readingsOf(secret)
	return secret, readings, err
}

// Signature returns the value of [controlplanev1.TokenVerifiedAnnotation] for a token: an HMAC with the private key of
// the cluster's server CA, so that who may see annotations can't try out tokens. It is empty without a key.
func (t Token) Signature(serverCA certs.KeyPair) string {
	if len(serverCA.Key) == 0 {
		return ""
	}
	mac := hmac.New(sha256.New, serverCA.Key)
	mac.Write([]byte(t.Server + "\n" + t.Agent)) // No token contains a line break.
	return hex.EncodeToString(mac.Sum(nil))
}

// caHash returns the hash of the server CA that is part of a machine's full token; empty without a certificate.
func caHash(serverCA certs.KeyPair) string {
	hash, _ := k3s.CAHash(serverCA.Cert)
	return hash
}

// data returns the token as a Secret holds it, with the server token under the key.
func (t Token) data(key string) map[string][]byte {
	data := map[string][]byte{key: []byte(t.Server)}
	if t.Agent != "" {
		data[agentKey] = []byte(t.Agent)
	}
	return data
}

func random() Token { return Token{Server: randomHex(), Agent: randomHex()} }

func randomHex() string {
	buffer := make([]byte, tokenBytes)
	_, _ = rand.Read(buffer) // Never fails.
	return hex.EncodeToString(buffer)
}
