package k3scases

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/test/k3scases/basis"
)

// AnonymousAuth checks the responses to invalid credentials for both values of the kube-apiserver argument anonymous-auth. start
// returns a server that has started completely with that value, [Password] and no CA files.
func AnonymousAuth(t *testing.T, start func(t *testing.T, enabled bool) *Server) {
	basis.Run(t, "off", basis.Observed(basis.SuiteRun, "a wrong password gets 401, and so does an anonymous health check"),
		func(t *testing.T) { invalidCredentials(t, start(t, false), false) })
	basis.Run(t, "on", basis.Observed(basis.SuiteRun, "a wrong password gets 403; an invalid certificate or bearer token still gets 401"),
		func(t *testing.T) { invalidCredentials(t, start(t, true), true) })
}

func invalidCredentials(t *testing.T, s *Server, anonymousAuth bool) {
	wrongPassword, message, health, discovery := 401, "not authorized", 401, 401
	if anonymousAuth {
		wrongPassword, message, health, discovery = 403, "forbidden", 200, 403
	}
	wrongNode := Caller{Dial: s.Dial, User: "node", Password: "wrong"}
	wrongBearer := Caller{Dial: s.Dial, Bearer: "abcdef.0123456789abcdef"}
	wrongCertificate := Caller{Dial: s.Dial, Cert: NewCA(t, "foreign", nil).ClientCertificate(t, "someone", "k3s:server")}
	for _, row := range []struct {
		method, path                   string
		anonymous, server, node, wrong int
	}{
		{"GET", "/v1-k3s/encrypt/status", 403, 200, 403, wrongPassword},
		{"GET", "/v1-k3s/token", 403, 405, 403, wrongPassword},
		{"GET", "/v1-k3s/config", 403, 403, 200, wrongPassword},
		{"GET", "/v1-k3s/server-bootstrap", 403, 200, 403, wrongPassword},
		{"GET", "/v1-k3s/cert/cacerts", 403, 405, 403, wrongPassword},
		{"GET", "/db/info", 403, 200, 403, wrongPassword},
		{"POST", "/db/snapshot", 403, 200, 403, wrongPassword},
		// kube-apiserver ignores passwords.
		{"GET", "/healthz", health, health, health, health},
		{"GET", "/readyz", health, health, health, health},
		{"GET", "/version", health, health, health, health},
		{"GET", "/api", discovery, discovery, discovery, discovery},
		{"GET", "/", discovery, discovery, discovery, discovery},
	} {
		body := ""
		if row.method == "POST" {
			body = `{"operation":"list"}`
		}
		for name, column := range map[string]struct {
			who  Caller
			want int
		}{
			"anonymous": {s.anonymous(), row.anonymous}, "server": {s.asServer(), row.server}, "node": {s.asNode(), row.node},
			"wrong server token": {s.asWrong(), row.wrong}, "wrong agent token": {wrongNode, row.wrong},
			"wrong bearer token": {wrongBearer, 401}, "certificate of a different CA": {wrongCertificate, 401},
		} {
			got := column.who.Do(t, row.method, s.url(row.path), body)
			assert.Equal(t, column.want, got.Code, "%s %s as %s: %s", row.method, row.path, name, got.Body)
		}
	}
	assert.Equal(t, message, wrongNode.Get(t, s.url("/v1-k3s/config")).Status(t).Message)

	both := s.withCertificate(t, "client-ca", "k3s:server")
	both.User, both.Password = "server", "wrong"
	assert.Equal(t, 200, both.Get(t, s.url("/v1-k3s/encrypt/status")).Code, "a valid certificate hides a wrong password")
	both.User, both.Password = "node", Password
	assert.Equal(t, 403, both.Get(t, s.url("/v1-k3s/encrypt/status")).Code, "a valid password takes precedence over a certificate")
}
