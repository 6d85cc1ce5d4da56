package fakek3s

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
)

// The users in cred/passwd.
const (
	serverUser = "server"
	nodeUser   = "node"
)

var (
	errNotAuthorized = errors.New("not authorized")
	errForbidden     = errors.New("forbidden")
	errOtherToken    = errors.New("bootstrap data already found and encrypted with different token")
)

// passwords are the contents of cred/passwd. An empty agent means that agents use the server's password.
type passwords struct {
	server, agent string
}

func (p passwords) accept(user, password string) bool {
	return user == serverUser && password == p.server || user == nodeUser && password == cmp.Or(p.agent, p.server)
}

func (p passwords) file() []byte {
	return fmt.Appendf(nil, "%s,server,server,k3s:server\n%s,node,node,k3s:agent\n", p.server, cmp.Or(p.agent, p.server))
}

// Tokens returns the passwords that the servers accept. The agent token is empty if agents use the server token.
func (c *Cluster) Tokens() (server, agent string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.accepted.server, c.accepted.agent
}

// RotateToken is "k3s token rotate" on every server. Running servers accept only the previous token until [Cluster.Restart].
func (c *Cluster) RotateToken(password string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.stored.passwords.server = password
	for _, s := range c.servers {
		s.token, c.stored.files = password, s.files
	}
}

// SetAgentToken changes agent-token on all servers, with immediate effect. Empty removes the setting.
func (c *Cluster) SetAgentToken(password string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.stored.passwords.agent, c.accepted.agent = password, password
}

// serveToken follows pkg/server/handlers/token.go.
func (c *Cluster) serveToken(w http.ResponseWriter, r *http.Request, s *server) {
	var request struct {
		NewToken *string `json:"newToken"`
	}
	if err := json.NewDecoder(r.Body).Decode(&request); err != nil {
		sendError(w, r, http.StatusBadRequest, err.Error())
		return
	}
	if request.NewToken == nil {
		// K3s dereferences the nil pointer, which aborts the request.
		panic(http.ErrAbortHandler)
	}
	password := cmp.Or(*request.NewToken, rand.Text())
	// The server can re-encrypt the data only if it has the current token. It then stores its own files, including the CAs.
	if s.token == c.stored.passwords.server {
		c.stored.passwords.server = password
	}
	s.token = password
	if c.save(s, s.files) != nil {
		sendErrorID(w, r, http.StatusInternalServerError, "token")
	}
}

// checkToken verifies the CA hash and the password of a joining node, and returns the password.
func (c *Cluster) checkToken(token, user string) (string, error) {
	s := c.answering()
	if s == nil {
		return "", ErrNoServer
	}
	hash, password, err := parseToken(token)
	switch {
	case err != nil:
		return "", err
	case hash != "" && hash != caHash(s.files[serverCA+".crt"]):
		return "", errors.New("token CA hash does not match the Cluster CA certificate hash")
	case !c.accepted.accept(user, password) && c.allowsAnonymous(s):
		return "", errForbidden
	case !c.accepted.accept(user, password):
		return "", errNotAuthorized
	}
	return password, nil
}

// parseToken follows pkg/clientaccess/token.go. The user of a full token is ignored, because K3s overrides it.
func parseToken(token string) (hash, password string, err error) {
	full, isFull := strings.CutPrefix(token, "K10")
	if !isFull {
		return "", token, nil
	}
	hash, credentials, _ := strings.Cut(full, "::")
	_, password, _ = strings.Cut(credentials, ":")
	switch {
	case password == "":
		return "", "", errors.New("invalid token format")
	case hash != "" && len(hash) != 2*sha256.Size:
		return "", "", errors.New("invalid token CA hash length")
	}
	return hash, password, nil
}

// caHash is the SHA-256 of the root certificate for a chain, and of the file for a single certificate.
func caHash(bundle []byte) string {
	if chain := parseBundle(bundle); len(chain) > 1 {
		for _, certificate := range chain {
			if bytes.Equal(certificate.RawIssuer, certificate.RawSubject) {
				return hexDigest(string(certificate.Raw))
			}
		}
	}
	return hexDigest(string(bundle))
}

func hexDigest(content string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(content))) }
