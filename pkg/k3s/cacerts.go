package k3s

import (
	"context"
	"errors"
	"net/http"
)

// ReplaceCAs uploads new CA certificates and keys to the cluster. K3s rejects a CA that does not chain to the cluster's current
// root CA. Each server starts to use the new CAs when it is next restarted.
func (s *Supervisor) ReplaceCAs(ctx context.Context, authorities Bootstrap) error {
	_, err := s.send(ctx, s.withCert, http.MethodPut, "/v1-k3s/cert/cacerts", authorities)
	if status, ok := errors.AsType[*StatusError](err); ok && status.Code == http.StatusNoContent {
		return nil
	}
	return err
}

// CAHash downloads the cluster's CA bundle over a verified connection, and returns the hash that K3s expects in a full join
// token.
func (s *Supervisor) CAHash(ctx context.Context) (string, error) {
	bundle, err := s.CABundle(ctx)
	if err != nil {
		return "", err
	}
	return CAHash(bundle)
}

// CABundle downloads the responding server's CA bundle (PEM) over a verified connection.
func (s *Supervisor) CABundle(ctx context.Context) ([]byte, error) {
	return s.getWithRetry(ctx, s.withCert, "/cacerts", nil)
}
