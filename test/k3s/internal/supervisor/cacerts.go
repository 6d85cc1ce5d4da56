package supervisor

import (
	"bytes"
	"context"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"time"

	"github.com/sirupsen/logrus"

	"github.com/capk3s/capk3s/test/k3s/internal/bootstrap"
	"github.com/capk3s/capk3s/test/k3s/internal/pki"
	"github.com/capk3s/capk3s/test/k3s/internal/token"
)

// replaceCAs stores new CAs in the cluster. Servers take them from there when
// they start the next time; nothing changes on disk until then.
func (s *Supervisor) replaceCAs(w http.ResponseWriter, r *http.Request, _ *identity) {
	if r.Method != http.MethodPut {
		sendError(w, r, http.StatusMethodNotAllowed, errMethod)
		return
	}
	// As in K3s, this takes the body away if its type is that of a form.
	force, _ := strconv.ParseBool(r.FormValue("force"))
	if err := s.storeCAs(r.Context(), r.Body, force); err != nil {
		sendErrorID(w, r, http.StatusInternalServerError, "certificate", err)
		return
	}
	logrus.Infof("certificate: Cluster Certificate Authority data has been updated, k3s must be restarted.")
	w.WriteHeader(http.StatusNoContent)
}

func (s *Supervisor) storeCAs(ctx context.Context, body io.Reader, force bool) error {
	var changes bootstrap.Data
	if err := json.NewDecoder(body).Decode(&changes); err != nil {
		return err
	}
	data, err := bootstrap.FromDisk(s.files)
	if err != nil {
		return err
	}
	for _, name := range []string{"ServerCA", "ClientCA", "RequestHeaderCA", "ETCDServerCA", "ETCDPeerCA"} {
		cert, key := changed(data, changes, name), changed(data, changes, name+"Key")
		if err := checkCA(data[name].Content, cert.Content, key.Content); err != nil && !force {
			return fmt.Errorf("failed to validate new CA certificates and keys: %s: %w", name, err)
		}
		data[name], data[name+"Key"] = cert, key
	}
	data["ServiceKey"] = changed(data, changes, "ServiceKey")
	return bootstrap.Replace(ctx, s.etcd.Client(), s.token.Password(), data)
}

// changed is the new file if there is one, else the old one.
func changed(data, changes bootstrap.Data, name string) bootstrap.File {
	file := changes[name]
	if len(file.Content) == 0 {
		return data[name]
	}
	if file.Timestamp.IsZero() {
		file.Timestamp = time.Now().UTC()
	}
	return file
}

// checkCA lets a new CA pass that has its key, and that clients of the old one
// trust. It follows validateCA in pkg/server/handlers/cert.go: the chain may
// lead to the old root through the old CA.
func checkCA(oldBundle, bundle, key []byte) error {
	if bytes.Equal(oldBundle, bundle) {
		return nil
	}
	ca, err := pki.ParseCA(bundle, key)
	if err != nil {
		return err
	}
	if len(ca.Chain) == 1 {
		return errors.New("new CA bundle contains only a single certificate but should include root or intermediate CA certificates")
	}
	old, err := token.ParseBundle(oldBundle)
	if err != nil {
		return err
	}
	options := x509.VerifyOptions{Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool()}
	for _, cert := range old {
		if len(cert.AuthorityKeyId) == 0 || bytes.Equal(cert.AuthorityKeyId, cert.SubjectKeyId) {
			options.Roots.AddCert(cert)
		} else {
			options.Intermediates.AddCert(cert)
		}
	}
	for _, cert := range ca.Chain[1:] {
		if len(cert.AuthorityKeyId) > 0 {
			options.Intermediates.AddCert(cert)
		}
	}
	if _, err := ca.Chain[0].Verify(options); err != nil {
		return fmt.Errorf("new CA cert cannot be verified using old CA chain: %w", err)
	}
	return nil
}
