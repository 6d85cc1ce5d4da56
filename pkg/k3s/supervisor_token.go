package k3s

import (
	"context"
	"errors"
	"net/http"
)

// AcceptsToken reports whether the servers accept a short-form token for user, which is [ServerUser] or [NodeUser]. It works with any
// datastore, and with anonymous authentication on or off. An error means that the result is unknown. It is a [*StatusError] if a
// server responded.
func (s *Supervisor) AcceptsToken(ctx context.Context, user, token string) (bool, error) {
	// Each path admits only the role of one user. /db/info is unsuitable, because it ignores the token of a local client, and
	// without embedded etcd.
	authenticate := func(r *http.Request) { r.SetBasicAuth(user, token) }
	if user == NodeUser {
		const path = "/v1-k3s/config"
		_, err := s.getWithRetry(ctx, s.anonymous, path, authenticate)
		return tokenVerdict(path, http.StatusOK, err)
	}
	// Try the path first for which K3s logs nothing. It fails while K3s starts and, with secrets encryption, on a server without a
	// Node or a quorum. GET /v1-k3s/token depends only on the token, but K3s logs its 405 response as an error.
	const quietPath, path = "/v1-k3s/encrypt/status", "/v1-k3s/token"
	_, err := s.get(ctx, s.anonymous, quietPath, authenticate)
	if accepted, err := tokenVerdict(quietPath, http.StatusOK, err); err == nil {
		return accepted, nil
	}
	s.anonymous.CloseIdleConnections()
	_, err = s.getWithRetry(ctx, s.anonymous, path, authenticate)
	return tokenVerdict(path, http.StatusMethodNotAllowed, err)
}

// tokenVerdict interprets the result of a request for a path that responds to a valid token with the status accepted.
func tokenVerdict(path string, accepted int, err error) (bool, error) {
	if err == nil {
		err = &StatusError{Code: http.StatusOK, Path: path}
	}
	status, responded := errors.AsType[*StatusError](err)
	switch {
	case !responded:
		return false, err
	case status.Code == accepted:
		return true, nil
	case status.Rejected():
		return false, nil
	}
	return false, status
}
