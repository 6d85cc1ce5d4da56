package k3s

import (
	"context"
	"errors"
	"net/http"
)

// ReplaceCAs uploads new certificate authorities to the cluster, keyed as in [Bootstrap]. K3s rejects CAs that do not chain to the current
// root. Each server uses the new CAs after its next restart.
func (s *Supervisor) ReplaceCAs(ctx context.Context, authorities Bootstrap) error {
	_, err := s.send(ctx, s.withCert, http.MethodPut, "/v1-k3s/cert/cacerts", authorities)
	var status *StatusError
	if errors.As(err, &status) && status.Code == http.StatusNoContent {
		return nil
	}
	return err
}

// CAHash returns the [CAHash] of the CA bundle that a verified server sends to joining machines.
func (s *Supervisor) CAHash(ctx context.Context) (string, error) {
	bundle, err := s.getWithRetry(ctx, s.withCert, "/cacerts", nil)
	if err != nil {
		return "", err
	}
	return CAHash(bundle)
}
