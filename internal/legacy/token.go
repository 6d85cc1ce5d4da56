package legacy

import (
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"
	"sync"

	"golang.org/x/crypto/scrypt"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// withheldAnnotation is the annotation with which v0.1.0 marked a token Secret whose token must not be given to new machines.
const withheldAnnotation = "controlplane.cluster.x-k8s.io/k3s-token-withheld"

// TokenWasVerified reports whether v0.1.0 initialized the cluster with serverToken. Such a token counts as verified, unless
// v0.1.0 marked the token Secret as unusable for new machines.
//
// Later releases record verification in [controlplanev1.TokenVerifiedAnnotation]. If the Secret has that annotation,
// TokenWasVerified returns false, and the caller must check the annotation instead.
//
// TokenWasVerified may call [TokenDigest], which is slow.
func TokenWasVerified(controlPlane *controlplanev1.KThreesControlPlane, secret *corev1.Secret, serverToken string) bool {
	if secret.Annotations[withheldAnnotation] != "" || secret.Annotations[controlplanev1.TokenVerifiedAnnotation] != "" {
		return false
	}
	record, ok := storedRecordOf(controlPlane)
	return ok && MatchesTokenDigest(record.Token, serverToken)
}

const (
	scryptN, scryptR, scryptP = 1 << 15, 8, 1
	digestBytes               = 32
	digestScheme              = "scrypt-15-8-1"
)

// digestMutex serializes scrypt calls, to bound memory use when many clusters are reconciled at once after an operator upgrade.
var digestMutex sync.Mutex

// TokenDigest returns the salted scrypt digest of a token, in the format that v0.1.0 stored. A call takes about 0.1 s and 32 MiB
// of memory.
func TokenDigest(token string, salt []byte) string {
	digestMutex.Lock()
	defer digestMutex.Unlock()
	sum, err := scrypt.Key([]byte(token), salt, scryptN, scryptR, scryptP, digestBytes)
	if err != nil { // Only invalid cost parameters cause an error.
		panic(err)
	}
	return digestScheme + ":" + base64.RawStdEncoding.EncodeToString(salt) + ":" + base64.RawStdEncoding.EncodeToString(sum)
}

// MatchesTokenDigest reports whether digest is a [TokenDigest] of token.
func MatchesTokenDigest(digest, token string) bool {
	parts := strings.Split(digest, ":")
	if len(parts) != 3 || parts[0] != digestScheme {
		return false
	}
	salt, err := base64.RawStdEncoding.DecodeString(parts[1])
	return err == nil && subtle.ConstantTimeCompare([]byte(TokenDigest(token, salt)), []byte(digest)) == 1
}

var errNoToken = errors.New("the bootstrap data contains no K3s token")

// TokensIn extracts the server token and the agent token from bootstrap data, in K3s' short form. It is needed because v0.1.0 and
// cluster-api-k3s kept no other copy of these tokens. The data is a cloud-config, plain or gzipped, or an Ignition config.
//
// The server token is empty if the data is for a worker that joins with an agent token. The agent token is empty if the cluster
// has none. Errors never quote the data.
func TokensIn(data []byte) (server, agent string, err error) {
	doc, err := parseDocument(data)
	if err != nil {
		return "", "", fmt.Errorf("reading the bootstrap data: %w", err)
	}
	content, err := doc.contentOf(k3s.ConfigPath)
	if err != nil {
		return "", "", fmt.Errorf("reading %s in the bootstrap data: %w", k3s.ConfigPath, err)
	}
	var config struct {
		Token      string `json:"token"`
		AgentToken string `json:"agent-token"`
	}
	if yaml.Unmarshal(content, &config) != nil {
		return "", "", fmt.Errorf("%s in the bootstrap data is not valid YAML, or a token in it is not a string", k3s.ConfigPath)
	}
	if config.Token == "" {
		return "", "", errNoToken
	}
	_, user, password, err := k3s.ParseToken(config.Token)
	switch {
	case err != nil:
		return "", "", fmt.Errorf("reading the token in the bootstrap data: %w", err)
	case user == k3s.NodeUser:
		return "", password, nil
	}
	return password, config.AgentToken, nil
}
