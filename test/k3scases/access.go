package k3scases

import (
	"crypto/x509"
	"testing"

	"github.com/stretchr/testify/assert"
)

// endpointCodes checks the HTTP status by path and caller. Zero means that the combination was not observed.
func endpointCodes(t *testing.T, s *Server) {
	for _, row := range []struct {
		method, path                   string
		anonymous, server, node, wrong int
	}{
		{"GET", "/ping", 200, 200, 200, 200},
		{"POST", "/ping", 200, 0, 0, 0},
		{"GET", "/cacerts", 200, 200, 200, 200},
		{"GET", "/db/info", 403, 200, 403, 401},
		{"POST", "/db/info", 0, 405, 0, 0},
		{"GET", "/v1-k3s/server-bootstrap", 403, 200, 403, 401},
		{"POST", "/v1-k3s/server-bootstrap", 403, 200, 403, 401},
		{"GET", "/v1-k3s/config", 403, 403, 200, 401},
		{"GET", "/v1-k3s/apiservers", 403, 403, 200, 401},
		{"GET", "/v1-k3s/readyz", 403, 403, 200, 401},
		{"GET", "/v1-k3s/encrypt/status", 403, 200, 403, 401},
		{"GET", "/v1-k3s/token", 403, 405, 403, 401},
		{"GET", "/v1-k3s/unknown", 401, 401, 401, 401},
		{"GET", "/healthz", 401, 401, 401, 401},
		{"GET", "/readyz", 401, 401, 401, 401},
		{"GET", "/version", 401, 401, 401, 401},
		{"GET", "/api", 401, 401, 401, 401},
		{"GET", "/metrics", 401, 401, 401, 401},
	} {
		for name, column := range map[string]struct {
			who  Caller
			want int
		}{
			"anonymous": {s.anonymous(), row.anonymous}, "server": {s.asServer(), row.server},
			"node": {s.asNode(), row.node}, "wrong": {s.asWrong(), row.wrong},
		} {
			if column.want == 0 {
				continue
			}
			got := column.who.Do(t, row.method, s.url(row.path), "")
			assert.Equal(t, column.want, got.Code, "%s %s as %s: %s", row.method, row.path, name, got.Body)
		}
	}
	unknown := Caller{Dial: s.Dial, Bearer: "abcdef.0123456789abcdef"}
	assert.Equal(t, 401, unknown.Get(t, s.url("/v1-k3s/config")).Code, "unknown bootstrap token")
}

// certificateRoles checks the access that client certificates give without a token.
func certificateRoles(t *testing.T, s *Server) {
	for _, row := range []struct {
		organization                           string
		info, bootstrap, encrypt, config, kube int
	}{
		{"k3s:server", 200, 200, 200, 403, 200},
		{"system:masters", 403, 403, 403, 403, 200},
		{"k3s:agent", 403, 403, 403, 200, 200},
	} {
		who := s.withCertificate(t, "client-ca", row.organization)
		for path, want := range map[string]int{
			"/db/info": row.info, "/v1-k3s/server-bootstrap": row.bootstrap, "/v1-k3s/encrypt/status": row.encrypt,
			"/v1-k3s/config": row.config, "/version": row.kube, "/readyz": row.kube,
		} {
			got := who.Get(t, s.url(path))
			assert.Equal(t, want, got.Code, "%s with O=%s: %s", path, row.organization, got.Body)
		}
	}
	agent := s.withCertificate(t, "client-ca", "k3s:agent")
	assert.Equal(t, 200, agent.Get(t, s.url("/v1-k3s/readyz")).Code)
	stranger := s.withCertificate(t, "request-header-ca", "k3s:server")
	assert.Equal(t, 401, stranger.Get(t, s.url("/db/info")).Code, "certificate of another CA")
}

func snapshotRoles(t *testing.T, s *Server) {
	for name, row := range map[string]struct {
		who  Caller
		want int
	}{
		"O=k3s:server":     {s.withCertificate(t, "client-ca", "k3s:server"), 200},
		"server token":     {s.asServer(), 200},
		"O=system:masters": {s.withCertificate(t, "client-ca", "system:masters"), 403},
		"O=k3s:agent":      {s.withCertificate(t, "client-ca", "k3s:agent"), 403},
		"node token":       {s.asNode(), 403},
		"anonymous":        {s.anonymous(), 403},
		"wrong token":      {s.asWrong(), 401},
	} {
		assert.Equal(t, row.want, row.who.Do(t, "POST", s.url("/db/snapshot"), `{"operation":"list"}`).Code, name)
	}
}

// loopback checks that 127.0.0.1 opens /db/info with any credentials, and no other path.
func loopback(t *testing.T, s *Server) {
	for _, row := range []struct {
		who  Caller
		url  string
		want int
	}{
		{s.anonymous(), local("/db/info"), 200},
		{s.asWrong(), local("/db/info"), 200},
		{s.anonymous(), local("/v1-k3s/server-bootstrap"), 403},
		{s.anonymous(), local("/v1-k3s/config"), 403},
		{s.anonymous(), s.url("/db/info"), 403},
	} {
		row.who.Dial = s.DialLocal
		assert.Equal(t, row.want, row.who.Get(t, row.url).Code, "%s as %q on the server itself", row.url, row.who.User)
	}
}

// serverNames checks the names of the serving certificate.
func serverNames(t *testing.T, s *Server) {
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(s.read(t, "tls/server-ca.crt")))
	for _, name := range []string{s.IP, "127.0.0.1", "localhost", s.Name, ExtraName, "kubernetes", "kubernetes.default.svc", "10.43.0.1"} {
		_, err := Caller{Dial: s.Dial, Roots: roots, ServerName: name}.Request("GET", s.url("/ping"), nil)
		assert.NoError(t, err, name)
	}
	_, err := Caller{Dial: s.Dial, Roots: roots, ServerName: "other.test"}.Request("GET", s.url("/ping"), nil)
	assert.ErrorContains(t, err, "x509: certificate is valid for")
}
