package files

import (
	"context"
	"crypto/x509"
	"fmt"
	"path/filepath"
	"time"

	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/capk3s/capk3s/plugin/internal/output"
)

// RenewalRule reports whether a client certificate must be replaced.
type RenewalRule func(certificate *x509.Certificate, now time.Time) bool

// IsPastHalfLife is the rule for a backup that was just written, whose CAs are current.
func IsPastHalfLife(certificate *x509.Certificate, now time.Time) bool {
	return now.Sub(certificate.NotBefore) > certificate.NotAfter.Sub(now)
}

// IsInvalid is the rule for an earlier backup. Its CAs may be outdated, so it must not replace a certificate that works.
func IsInvalid(certificate *x509.Certificate, now time.Time) bool {
	return now.After(certificate.NotAfter) || now.Before(certificate.NotBefore)
}

// RenewKubeconfig replaces the administrator's certificate in NAME.kubeconfig if it is due, and the CA bundle with it. It keeps the user's
// changes, such as a proxy, and changes nothing if the user has put different credentials into the file.
func (d *Directory) RenewKubeconfig(ctx context.Context, b *Blueprint, now time.Time, isDue RenewalRule) (renewed bool, err error) {
	config, err := clientcmd.LoadFromFile(d.KubeconfigFile())
	if err != nil {
		return false, nil //nolint:nilerr // The connection reports an unusable file.
	}
	cluster, user, certificate := currentAccess(config)
	if certificate == nil || !isDue(certificate, now) {
		return false, nil
	}
	defer func() {
		if err != nil {
			err = fmt.Errorf("renewing the certificate in %s: %w", d.KubeconfigFile(), err)
		}
	}()
	content, err := b.kubeconfigAt(ctx, now)
	if err != nil {
		return false, err
	}
	fresh, err := clientcmd.Load(content)
	if err != nil {
		return false, err
	}
	freshCluster, freshUser, freshCertificate := currentAccess(fresh)
	if freshCertificate == nil || certificate.Subject.String() != freshCertificate.Subject.String() {
		return false, nil
	}
	user.ClientCertificateData = freshUser.ClientCertificateData
	user.ClientKeyData = freshUser.ClientKeyData
	if len(cluster.CertificateAuthorityData) > 0 {
		cluster.CertificateAuthorityData = freshCluster.CertificateAuthorityData
	}
	if content, err = clientcmd.Write(*config); err != nil {
		return false, err
	}
	file, err := filepath.EvalSymlinks(d.KubeconfigFile())
	if err == nil {
		err = output.ReplaceFile(file, content)
	}
	return err == nil, err
}

// currentAccess returns the entries of the current context. The certificate is nil unless both exist, and the user has an embedded one.
func currentAccess(config *clientcmdapi.Config) (*clientcmdapi.Cluster, *clientcmdapi.AuthInfo, *x509.Certificate) {
	current := config.Contexts[config.CurrentContext]
	if current == nil || config.Clusters[current.Cluster] == nil || config.AuthInfos[current.AuthInfo] == nil {
		return nil, nil, nil
	}
	cluster, user := config.Clusters[current.Cluster], config.AuthInfos[current.AuthInfo]
	if chain := parseBundle(user.ClientCertificateData); len(chain) > 0 {
		return cluster, user, chain[0]
	}
	return cluster, user, nil
}
