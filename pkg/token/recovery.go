package token

import (
	"bytes"
	"encoding/csv"
	"errors"

	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// copyKey of a server's bootstrap data Secret holds the server token. Beside it is agentKey, as in the token's Secret.
const copyKey = "token"

// Copy returns what a server's bootstrap data Secret holds of the token beside the data themselves. It is for the loss
// of the token's Secret when no server gives the token back: the client CA is lost, too, or the datastore is external.
func (t Token) Copy() map[string][]byte { return t.data(copyKey) }

// FromCopy returns the token in the data of a server's bootstrap data Secret; Server is empty if there is none.
// v0.1.0 and cluster-api-k3s kept no copy, so their token is read from the bootstrap data itself.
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

// FromPasswdFile returns the token in the password file of a K3s server, which the supervisor gives to other servers
// as PasswdFile. Agent is empty when agents use the server token. The errors never quote the file.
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
		return nil, errors.New("the K3s password file has no entry for user " + k3s.ServerUser)
	}
	if token.Agent == token.Server {
		token.Agent = ""
	}
	return token, nil
}
