package fakek3s

import (
	"bytes"
	"crypto"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"

	"k8s.io/client-go/util/keyutil"
)

// ReplaceCAs is "k3s certificate rotate-ca"; force skips the validation. Each server uses the new files from its next start.
func (c *Cluster) ReplaceCAs(changed Files, force bool) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.answering()
	if s == nil {
		return ErrNoServer
	}
	return c.storeCAs(s, changed, force)
}

// serveCAs follows pkg/server/handlers/cert.go.
func (c *Cluster) serveCAs(w http.ResponseWriter, r *http.Request, s *server) {
	// As in K3s, FormValue consumes the body if its content type is a form.
	force, _ := strconv.ParseBool(r.FormValue("force"))
	var data map[string]bootstrapFile
	err := json.NewDecoder(r.Body).Decode(&data)
	if err == nil {
		changed := Files{}
		for name, file := range bootstrapNames {
			if content := data[name].Content; len(content) > 0 {
				changed[file] = content
			}
		}
		err = c.storeCAs(s, changed, force)
	}
	if err != nil {
		sendErrorID(w, r, http.StatusInternalServerError, "certificate")
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

// storeCAs takes omitted files from the server's disk, not from the datastore. A second partial request therefore reverts
// the first.
func (c *Cluster) storeCAs(s *server, changed Files, force bool) error {
	files := maps.Clone(s.files)
	maps.Copy(files, changed)
	errs := []error{checkServiceKey(s.files[serviceKey], files[serviceKey])}
	for _, name := range authorities {
		if bundle := changed[name+".crt"]; bundle != nil {
			errs = append(errs, checkChain(s.files[name+".crt"], bundle))
		}
		_, err := tls.X509KeyPair(files[name+".crt"], files[name+".key"])
		errs = append(errs, err)
	}
	if err := errors.Join(errs...); err != nil && !force {
		return fmt.Errorf("validating the new CAs: %w", err)
	}
	return c.save(s, files)
}

// save overwrites the files in the datastore. It fails if they are encrypted with a different token than the server's.
func (c *Cluster) save(s *server, files Files) error {
	if s.token != c.stored.passwords.server {
		return errOtherToken
	}
	c.stored.files = files
	return nil
}

// checkChain requires a bundle with a chain that leads to a root in the current bundle.
func checkChain(current, bundle []byte) error {
	chain := parseBundle(bundle)
	if len(chain) < 2 {
		return errors.New("the new CA has no chain")
	}
	options := x509.VerifyOptions{Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool()}
	for _, certificate := range parseBundle(current) {
		if len(certificate.AuthorityKeyId) == 0 || bytes.Equal(certificate.AuthorityKeyId, certificate.SubjectKeyId) {
			options.Roots.AddCert(certificate)
		} else {
			options.Intermediates.AddCert(certificate)
		}
	}
	for _, certificate := range chain[1:] {
		if len(certificate.AuthorityKeyId) > 0 {
			options.Intermediates.AddCert(certificate)
		}
	}
	_, err := chain[0].Verify(options)
	return err
}

// checkServiceKey requires that the current signing key stays in the list, so issued tokens remain valid.
func checkServiceKey(current, list []byte) error {
	signing, currentErr := keyutil.ParsePublicKeysPEM(current)
	keys, err := keyutil.ParsePublicKeysPEM(list)
	if err := errors.Join(currentErr, err); err != nil {
		return err
	}
	active, ok := signing[0].(interface{ Equal(crypto.PublicKey) bool })
	if !ok || !slices.ContainsFunc(keys, func(key any) bool { return active.Equal(key) }) {
		return errors.New("the new service account keys lack the current signing key")
	}
	return nil
}
