// Package tokenprobe interprets what the servers reveal about a token.
package tokenprobe

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// ErrAccepted means that a server appeared to accept a random token.
var ErrAccepted = errors.New("the response to a wrong token equals the response to a valid token")

// Server checks tokens, as [k3s.Supervisor.AcceptsToken] does.
type Server interface {
	AcceptsToken(ctx context.Context, user, token string) (bool, error)
}

// CheckRejection returns nil if the server rejects a random server token and a random agent token. K3s logs each as an error.
// A token rotation depends on that only after its point of no return, when it confirms that each server rejects the previous tokens.
func CheckRejection(ctx context.Context, server Server) error {
	for _, user := range []string{k3s.ServerUser, k3s.NodeUser} {
		switch accepted, err := server.AcceptsToken(ctx, user, rand.Text()); {
		case err != nil:
			return fmt.Errorf("checking a wrong token: %w", err)
		case accepted:
			return ErrAccepted
		}
	}
	return nil
}

// IsUnrecognized reports whether an error of a token check is a response that shows neither an accepted nor a rejected token. A
// connection error is not, and neither is a status that K3s sends while it is starting or overloaded.
func IsUnrecognized(err error) bool {
	if status, ok := errors.AsType[*k3s.StatusError](err); ok {
		return status.Code != http.StatusServiceUnavailable && status.Code != http.StatusTooManyRequests
	}
	return errors.Is(err, ErrAccepted)
}

// DatastoreDrift returns the error for a token that the running servers accept, but that does not open their datastore.
func DatastoreDrift(secret string) *refusal.Error {
	return refusal.New(controlplanev1.TokenDriftedReason, "The datastore is encrypted with a different token than the one in Secret %s, as after "+
		"k3s token rotate on a server. No server can join or restart, so do not restart or delete any. Undo or finish that rotation: "+
		"https://github.com/capk3s/capk3s/blob/main/docs/join-token.md#undo-a-manual-rotation", secret)
}
