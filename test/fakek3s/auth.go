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
func (c *Cluster) authorize(w http.ResponseWriter, r *http.Request, allowed []string) bool {
	user, password, hasPassword := r.BasicAuth()
	hasCredentials := hasPassword || len(r.TLS.PeerCertificates) > 0 || strings.HasPrefix(r.Header.Get("Authorization"), "Bearer ")
	groups, valid := c.certificateGroups(r)
	if hasPassword && c.accepted.accept(user, password) {
		groups, valid = []string{groupAgent}, true
		if user == serverUser {
			groups = []string{groupServer}
		}
	}
	switch {
	case hasCredentials && !valid:
		sendError(w, r, http.StatusUnauthorized, errNotAuthorized.Error())
	case !slices.ContainsFunc(groups, func(group string) bool { return slices.Contains(allowed, group) }):
		sendError(w, r, http.StatusForbidden, "forbidden")
	default:
		return true
	}
	return false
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

// authorizeAPI is kube-apiserver with anonymous-auth=false and the default RBAC rules. It does not accept K3s' passwords.
func (c *Cluster) authorizeAPI(w http.ResponseWriter, r *http.Request) bool {
	groups, valid := c.certificateGroups(r)
	switch {
	case !valid:
		sendAPIError(w, r, http.StatusUnauthorized, "Unauthorized")
	case !slices.Contains(groups, groupMasters) && (r.Method != http.MethodGet || !isPublic(r.URL.Path)):
		sendAPIError(w, r, http.StatusForbidden, "forbidden")
	default:
		return true
	}
	return false
}

var healthPaths = []string{"/healthz", "/livez", "/readyz"}

// isPublic reports whether every authenticated client may read a path.
func isPublic(path string) bool {
	return slices.Contains(healthPaths, path) || path == "/version" || path == "/api" || path == "/apis"
}
