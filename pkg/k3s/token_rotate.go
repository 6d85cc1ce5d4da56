package k3s

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"
)

// rotateTimeout limits a token rotation request, for which K3s reads from and writes to the datastore several times.
const rotateTimeout = 30 * time.Second

// RotateToken has a server encrypt the cluster's bootstrap data with a new server token, which must be in the short form (only the
// password). Call it on the client that [Supervisor.Server] returns, because the request also changes files on the server that
// receives it. All servers keep accepting the previous token until they restart.
//
// It sends the request once, and returns a [*StatusError] if the server responds with a status other than 200. K3s does not
// rotate atomically and continues after the client has given up, so the datastore may use either token after any error.
func (s *Supervisor) RotateToken(ctx context.Context, password string) error {
	// For an empty token, K3s would generate one that only this server knows.
	if err := ValidateToken(password); err != nil {
		return fmt.Errorf("the new server token is invalid: %w", err)
	}
	rotateClient := *s.withCert
	rotateClient.Timeout = rotateTimeout
	_, err := s.send(ctx, &rotateClient, http.MethodPut, "/v1-k3s/token", struct {
		NewToken string `json:"newToken"`
	}{password})
	if status, ok := errors.AsType[*StatusError](err); ok {
		status.Message = strings.ReplaceAll(status.Message, password, "<token>")
	}
	return err
}
