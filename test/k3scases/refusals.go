package k3scases

import (
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func refusedSnapshots(t *testing.T, s *Server) {
	for name, row := range map[string]struct {
		body string
		code int
		text string
	}{
		"other operation":   {`{"operation":"restore"}`, 400, ""},
		"missing directory": {`{"operation":"save","dir":"/missing"}`, 500, "etcd-snapshot error ID "},
	} {
		got := s.asServer().Do(t, "POST", s.url("/db/snapshot"), row.body)
		assert.Equal(t, row.code, got.Code, name)
		assert.Contains(t, got.Body, row.text, name)
	}
	for _, method := range []string{http.MethodGet, http.MethodPost} {
		_, err := s.asServer().Request(method, s.url("/db/snapshot"), nil)
		assert.Error(t, err, "%s without a body gets no response", method)
	}
}

// refusedCAs checks that a new CA needs the server role, a chain to the current CA, and the matching key.
func refusedCAs(t *testing.T, s *Server) {
	current, foreign := s.ca(t, "server-ca"), NewCA(t, "foreign", nil)
	valid := NewCA(t, "valid", &current)
	for name, row := range map[string]struct {
		who    Caller
		method string
		ca     KeyPair
		code   int
		text   string
	}{
		"agent":          {s.asNode(), "PUT", valid, 403, "forbidden"},
		"POST":           {s.asServer(), "POST", valid, 405, "method not allowed"},
		"no chain":       {s.asServer(), "PUT", foreign, 500, "certificate error ID "},
		"different root": {s.asServer(), "PUT", NewCA(t, "other", &foreign), 500, "certificate error ID "},
		"wrong key":      {s.asServer(), "PUT", KeyPair{Cert: valid.Cert, Key: foreign.Key}, 500, "certificate error ID "},
	} {
		body, err := json.Marshal(map[string]struct{ Content []byte }{"ServerCA": {row.ca.Cert}, "ServerCAKey": {row.ca.Key}})
		require.NoError(t, err)
		got := row.who.Do(t, row.method, s.url("/v1-k3s/cert/cacerts"), string(body))
		assert.Equal(t, row.code, got.Code, name)
		assert.Contains(t, got.Body, row.text, name)
	}
}
