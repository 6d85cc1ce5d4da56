package token

import (
	"bytes"
	"encoding/csv"
	"errors"

	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// copyKey is the Secret key that holds a backup of the server token in a server's bootstrap data Secret.
const copyKey = "token"

// Copy returns the token as Secret data. Add this data to a server's bootstrap data Secret as a backup; [FromCopy] reads it.
//
// The backup is needed if the token Secret is lost and the token cannot be read from a server. A server does not provide the
// token if the cluster uses an external datastore. Reading the token also fails if the client CA is lost, because the operator
// authenticates to the server with a certificate from that CA.
func (t Token) Copy() map[string][]byte { return t.data(copyKey) }

// FromCopy returns the token that is backed up in a server's bootstrap data Secret. Server is empty if the Secret has no token.
// Secrets written by v0.1.0 or cluster-api-k3s have no separate key for the token, so it is parsed from their bootstrap data.
func FromCopy(data map[string][]byte) Token {
	if server, kept := data[copyKey]; kept {
		return Token{Server: string(server), Agent: string(data[agentKey])}
	}
	server, agent, err := legacy.TokensIn(data[serverKey])
	if err != nil || k3s.ValidateToken(server) != nil {
		return Token{}
	}
	return Token{Server: server, Agent: agent}
}

// FromPasswdFile parses the join token from a K3s server's password file (the PasswdFile entry in [k3s.Bootstrap]). The token's
// Agent field is empty if agents use the server token. Errors never include the file's content.
func FromPasswdFile(content []byte) (*Token, error) {
	reader := csv.NewReader(bytes.NewReader(content))
	reader.FieldsPerRecord = -1
	records, err := reader.ReadAll()
	if err != nil {
		return nil, errors.New("the K3s password file is not valid CSV")
	}
	token := &Token{}
	for _, record := range records {
		if len(record) < 2 {
			continue
		}
		switch password, user := record[0], record[1]; user {
		case k3s.ServerUser:
			token.Server = password
		case k3s.NodeUser:
			token.Agent = password
		}
	}
	if token.Server == "" {
		return nil, errors.New("the K3s password file that the server returned contains no server token: it has no entry for user " + k3s.ServerUser)
	}
	if token.Agent == token.Server {
		token.Agent = ""
	}
	return token, nil
}
