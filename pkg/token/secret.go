package token

import (
	"context"
	"errors"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/token/tokentext"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

var errAgentToken = errors.New("the value is an agent token (K10<CA hash>::node:<password>), which belongs in key " + agentKey)

// interpretation is one possible result of parsing the token Secret: a server token and an agent token.
//
// Most Secrets have exactly one interpretation. But a value that starts with a byte order mark can be read with or without the
// mark, because earlier releases treated the mark as part of the token; see [tokentext.Parse].
type interpretation struct {
	server, agent tokentext.Reading
}

func (r interpretation) token() *Token {
	return &Token{Server: r.server.Password, Agent: r.agent.Password}
}

// parseSecret returns the possible pairs of server token and agent token in a token Secret. There is usually one pair. A value
// that starts with a byte order mark can be read with or without the mark, and every combination is returned. The first pair
// keeps the marks, and the last pair omits them.
func parseSecret(secret *corev1.Secret) ([]interpretation, error) {
	servers, err := tokentext.Parse(secret.Data[serverKey])
	if err == nil && servers[0].User == k3s.NodeUser {
		err = errAgentToken
	}
	if err != nil {
		return nil, invalidToken(secret.Name, serverKey, err)
	}
	// The agent token may contain any user name, including "server": in a cluster without an agent token, K3s makes the file
	// agent-token a link to the server token, and users may copy that file.
	agents := []tokentext.Reading{{}}
	if value, found := secret.Data[agentKey]; found {
		if agents, err = tokentext.Parse(value); err != nil {
			return nil, invalidToken(secret.Name, agentKey, err)
		}
	}
	var interpretations []interpretation
	for _, server := range servers {
		for _, agent := range agents {
			interpretations = append(interpretations, interpretation{server, agent})
		}
	}
	return interpretations, nil
}

func invalidToken(secret, key string, err error) error {
	return refusal.New(controlplanev1.TokenInvalidReason,
		"Secret %s, key %s is invalid: %v. Store the cluster's join token under that key. If the cluster already has servers, "+
			"copy the token from /var/lib/rancher/k3s/server/%s on any server", secret, key, err, fileOf(key))
}

// fileOf maps a key of the token Secret to the file in which a K3s server stores that token.
func fileOf(key string) string {
	if key == agentKey {
		return "agent-token"
	}
	return "token"
}

// signedIndex returns the index of the candidate token whose signature matches the Secret's
// [controlplanev1.TokenVerifiedAnnotation], or -1 if there is no match.
func signedIndex(interpretations []interpretation, secret *corev1.Secret, serverCA certs.KeyPair) int {
	return slices.IndexFunc(interpretations, func(r interpretation) bool { return r.token().isSigned(secret, serverCA) })
}

// recordedIndex chooses among the token pairs that parseSecret returned. It returns the index of the pair that the cluster is
// known to use, or -1 if that is unknown.
func recordedIndex(ctx context.Context, interpretations []interpretation, secret *corev1.Secret, serverCA certs.KeyPair,
	cluster client.ObjectKey, reader client.Reader,
) (int, error) {
	if len(interpretations) == 1 {
		return 0, nil
	}
	// Prefer the pair that was verified earlier. [controlplanev1.TokenVerifiedAnnotation] on the token Secret holds the
	// [Token.Signature] of that pair.
	if signed := signedIndex(interpretations, secret, serverCA); signed >= 0 {
		return signed, nil
	}
	// The annotation matches no pair after a CA rotation, and it is missing from a recreated token Secret. Fall back to the
	// Secret <cluster>-snapshot-tokens, which holds every token that the cluster has used. Choose the first pair that is stored
	// there.
	kept, err := ReadKept(ctx, cluster, reader)
	return slices.IndexFunc(interpretations, func(r interpretation) bool {
		copied, found := kept.ByHash[k3s.TokenHash(r.server.Password)]
		agentFits := copied.Agent == "" || r.agent.Password == "" || copied.Agent == r.agent.Password
		return found && agentFits
	}), err
}

// caHashes returns the CA hashes of the tokens that have the full form, K10<CA hash>::<user>:<password>.
func (r interpretation) caHashes() []string {
	return slices.Compact(slices.DeleteFunc([]string{r.server.CAHash, r.agent.CAHash}, func(hash string) bool { return hash == "" }))
}

// checkCA returns a [*refusal.Error] if a token contains a CA hash that does not match the server CA. A hash that matched a
// previous server CA is still accepted, so that a CA rotation does not invalidate the token. Nothing is checked if serverCA is
// empty.
func (r interpretation) checkCA(secret *corev1.Secret, serverCA certs.KeyPair, cluster string) error {
	if len(r.caHashes()) == 0 {
		return nil
	}
	current := caHash(serverCA)
	matched := strings.Split(secret.Annotations[controlplanev1.TokenMatchedCAHashesAnnotation], ",")
	for i, hash := range []string{r.server.CAHash, r.agent.CAHash} {
		if hash == "" || current == "" || hash == current || slices.Contains(matched, hash) {
			continue
		}
		return refusal.New(controlplanev1.TokenInvalidReason,
			"Secret %s, key %s: the CA hash in the token (K10<CA hash>::<user>:<password>) does not match the server CA in Secret %s. "+
				"If the cluster has servers, copy the current token from a server into the Secret. "+
				"For a new cluster, either supply the CAs that match the token, or keep only the token's <password> part to use it with the current CAs",
			secret.Name, []string{serverKey, agentKey}[i], certs.ServerCA.SecretName(cluster))
	}
	return nil
}
