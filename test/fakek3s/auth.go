package fakek3s

import (
	"crypto/x509"
	"net/http"
	"slices"
	"strings"
)

// The groups that routes require.
const (
	groupServer  = "k3s:server"
	groupAgent   = "k3s:agent"
	groupNodes   = "system:nodes"
	groupMasters = "system:masters"
)

// authorize follows pkg/server/auth/auth.go. Invalid credentials get 401 unless other credentials of the request are valid.
// An anonymous client, and one that is in none of the groups, gets 403.
func (c *Cluster) authorize(w http.ResponseWriter, r *http.Request, s *server, allowed []string) bool {
	user, password, hasPassword := r.BasicAuth()
	groups, valid := c.certificateGroups(r)
	if hasPassword && c.accepted.accept(user, password) {
		groups, valid = []string{groupAgent}, true
		if user == serverUser {
			groups = []string{groupServer}
		}
	}
	switch {
	case !valid && (hasPassword || hasAPICredentials(r)) && !c.isAnonymous(r, s):
		sendError(w, r, http.StatusUnauthorized, errNotAuthorized.Error())
	case !slices.ContainsFunc(groups, func(group string) bool { return slices.Contains(allowed, group) }):
		sendError(w, r, http.StatusForbidden, errForbidden.Error())
	default:
		return true
	}
	return false
}

// allowsAnonymous reports whether a server has kube-apiserver's anonymous authenticator. K3s appends kube-apiserver's
// authenticators to its own once kube-apiserver has started; see pkg/daemons/control/server.go.
func (c *Cluster) allowsAnonymous(s *server) bool { return s.anonymousAuth && c.phase >= APIReady }

// isAnonymous reports whether a request is authenticated as system:anonymous. kube-apiserver ignores passwords, but never treats an
// invalid certificate or bearer token as anonymous.
func (c *Cluster) isAnonymous(r *http.Request, s *server) bool {
	return c.allowsAnonymous(s) && !hasAPICredentials(r)
}

func hasAPICredentials(r *http.Request) bool {
	return len(r.TLS.PeerCertificates) > 0 || strings.HasPrefix(r.Header.Get("Authorization"), "Bearer ")
}

// certificateGroups returns the organizations of the client certificate, if every running server trusts it.
func (c *Cluster) certificateGroups(r *http.Request) (groups []string, valid bool) {
	if len(r.TLS.PeerCertificates) == 0 {
		return nil, false
	}
	leaf := r.TLS.PeerCertificates[0]
	options := x509.VerifyOptions{Intermediates: x509.NewCertPool(), KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}}
	for _, intermediate := range r.TLS.PeerCertificates[1:] {
		options.Intermediates.AddCert(intermediate)
	}
	for _, s := range c.servers {
		if s.clients.Equal(options.Roots) {
			continue
		}
		options.Roots = s.clients
		if _, err := leaf.Verify(options); err != nil {
			return nil, false
		}
	}
	return leaf.Subject.Organization, leaf.Subject.CommonName != ""
}

// authorizeAPI is kube-apiserver with the default RBAC rules. It does not accept K3s' passwords.
func (c *Cluster) authorizeAPI(w http.ResponseWriter, r *http.Request, s *server) bool {
	groups, valid := c.certificateGroups(r)
	switch {
	case !valid && !c.isAnonymous(r, s):
		sendAPIError(w, r, http.StatusUnauthorized, "Unauthorized")
	case !slices.Contains(groups, groupMasters) && (r.Method != http.MethodGet || !isPublic(r.URL.Path, valid)):
		sendAPIError(w, r, http.StatusForbidden, "forbidden")
	default:
		return true
	}
	return false
}

var healthPaths = []string{"/healthz", "/livez", "/readyz"}

// isPublic reports whether every authenticated client, or every anonymous client, may read a path.
func isPublic(path string, authenticated bool) bool {
	return slices.Contains(healthPaths, path) || path == "/version" || authenticated && (path == "/api" || path == "/apis")
}
