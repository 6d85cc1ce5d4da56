package k3s

import (
	"bytes"
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"k8s.io/client-go/util/cert"
)

// User names in a full K3s token, which has the form K10<CA hash>::<user>:<password>. A joining node authenticates to a K3s
// server with that user name and password.
const (
	// ServerUser is the user name in the server token.
	ServerUser = "server"

	// NodeUser is the user name in the agent token.
	NodeUser = "node"
)

const fullTokenPrefix = "K10"

var (
	errTokenEmpty     = errors.New("token is empty")
	errTokenSpace     = errors.New("token starts or ends with white space, which K3s strips when it reads a token file")
	errTokenControl   = errors.New("token contains a control character")
	errTokenFormat    = errors.New("token starts with K10 but does not have the form K10<CA hash>::<user>:<password>")
	errTokenHash      = errors.New("token's CA hash is not 64 hexadecimal digits")
	errTokenBootstrap = errors.New("token has the form of a bootstrap token (six characters, a dot, sixteen characters), which no server accepts")
	errNotBootstrap   = errors.New("token does not have the form of a bootstrap token (six characters, a dot, sixteen characters)")
	errTokenFull      = errors.New("token is in the full form K10<CA hash>::<user>:<password>, but only the password is allowed")

	bootstrapToken = regexp.MustCompile(`^[a-z0-9]{6}\.[a-z0-9]{16}$`)
	hexHash        = regexp.MustCompile(`^[0-9a-f]{64}$`)
)

// ValidateToken returns an error unless password is a valid short-form server or agent token. Errors name the broken rule and never quote
// the token.
func ValidateToken(password string) error {
	switch {
	case password == "":
		return errTokenEmpty
	case strings.TrimSpace(password) != password:
		return errTokenSpace
	case strings.ContainsFunc(password, isControl):
		return errTokenControl
	case bootstrapToken.MatchString(password):
		return errTokenBootstrap
	case strings.HasPrefix(password, fullTokenPrefix):
		if _, _, _, err := ParseToken(password); err != nil {
			return err
		}
		return errTokenFull
	}
	return nil
}

func isControl(r rune) bool {
	return r < ' ' || r == 0x7f
}

// CAHash returns K3s' hash of a cluster's CA, as 64 hexadecimal digits. bundle is the PEM that a server returns for /cacerts: its
// server-ca.crt, byte for byte. If the first certificate chains to a root in the bundle, the hash is the SHA-256 of that root, so it stays
// the same when the leaf CA is rotated. Otherwise it is the SHA-256 of the whole bundle.
func CAHash(bundle []byte) (string, error) {
	certificates, err := cert.ParseCertsPEM(bundle)
	if err != nil {
		return "", fmt.Errorf("hashing the CA bundle: %w", err)
	}
	if root := rootOf(certificates[0], certificates[1:]); root != nil {
		return hexSum(root.Raw), nil
	}
	return hexSum(bundle), nil
}

func hexSum(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:])
}

// TokenHash returns the first 12 hexadecimal digits of the SHA-256 of a short-form server token. K3s records this hash on each snapshot to
// identify the token that can restore it.
func TokenHash(password string) string {
	return hexSum([]byte(password))[:12]
}

// rootOf returns the root CA that the certificate chains to, or nil if that root is not among the other certificates. It must
// choose the same root as K3s. Otherwise the CA hash in the join token would be wrong, and machines could not join.
func rootOf(certificate *x509.Certificate, others []*x509.Certificate) *x509.Certificate {
	roots, intermediates := x509.NewCertPool(), x509.NewCertPool()
	for _, other := range others {
		if len(other.AuthorityKeyId) == 0 || bytes.Equal(other.AuthorityKeyId, other.SubjectKeyId) {
			roots.AddCert(other)
		} else {
			intermediates.AddCert(other)
		}
	}
	chains, err := certificate.Verify(x509.VerifyOptions{Roots: roots, Intermediates: intermediates})
	if err != nil {
		return nil
	}
	return chains[0][len(chains[0])-1]
}

// FullToken returns the full form of a token, K10<CA hash>::<user>:<password>, with which a machine verifies the
// server that it joins. The password must satisfy [ValidateToken]; user is [ServerUser] or [NodeUser].
func FullToken(caBundle []byte, user, password string) (string, error) {
	if err := ValidateToken(password); err != nil {
		return "", err
	}
	hash, err := CAHash(caBundle)
	if err != nil {
		return "", err
	}
	return fullTokenPrefix + hash + "::" + user + ":" + password, nil
}

// FullBootstrapToken returns the full form of a bootstrap token, K10<CA hash>::<id>.<secret>, with which an agent verifies the
// server that it joins. Servers cannot join with a bootstrap token. Errors never quote the token.
func FullBootstrapToken(caBundle []byte, token string) (string, error) {
	if !bootstrapToken.MatchString(token) {
		return "", errNotBootstrap
	}
	hash, err := CAHash(caBundle)
	if err != nil {
		return "", err
	}
	return fullTokenPrefix + hash + "::" + token, nil
}

// ParseToken splits a token into its parts. The short form is only a password, so caHash and user are empty. K3s also accepts a full form
// with an empty hash, which disables verification of the server. Errors never quote the token.
func ParseToken(s string) (caHash, user, password string, err error) {
	if s == "" {
		return "", "", "", errTokenEmpty
	}
	rest, full := strings.CutPrefix(s, fullTokenPrefix)
	if !full {
		return "", "", s, nil
	}
	caHash, credentials, found := strings.Cut(rest, "::")
	if !found {
		return "", "", "", errTokenFormat
	}
	if caHash != "" && !hexHash.MatchString(caHash) {
		return "", "", "", errTokenHash
	}
	user, password, found = strings.Cut(credentials, ":")
	if !found || user == "" || password == "" {
		return "", "", "", errTokenFormat
	}
	return caHash, user, password, nil
}
