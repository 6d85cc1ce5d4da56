package speccheck

import (
	"crypto/sha256"
	"crypto/x509"
	"fmt"

	"k8s.io/client-go/util/cert"

	"github.com/capk3s/capk3s/internal/spec/k3srelease"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// ServerCA is the public part of a cluster's server CA.
type ServerCA struct {
	// Cluster is the name of the Cluster.
	Cluster string

	// Bundle is the PEM data. It is nil if the CA is unknown or does not exist yet, and then counts as a generated CA.
	Bundle []byte
}

// ServerCAOf returns the server CA in a set, which may be nil.
func ServerCAOf(cluster string, set *certs.Set) ServerCA {
	if set == nil {
		return ServerCA{Cluster: cluster}
	}
	return ServerCA{Cluster: cluster, Bundle: set.ServerCABundle()}
}

// Workers describes the workers of the CA's cluster for [k3srelease.Warnings].
func (ca ServerCA) Workers() k3srelease.Nodes {
	certificates, _ := cert.ParseCertsPEM(ca.Bundle) // CertificatesAvailable reports an invalid bundle.
	return k3srelease.Nodes{SingleCA: len(certificates) == 1}
}

// Servers describes the servers of the CA's cluster for [k3srelease.Warnings]. settings includes the drop-in files.
func (ca ServerCA) Servers(settings k3s.Config, hosted bool) k3srelease.Nodes {
	return k3srelease.Nodes{Servers: true, Hosted: hosted, Setting: settings.Canonical().Strings, CADefect: ca.defect()}
}

// defect says why the releases that validate a bundle strictly reject this one, or returns "".
func (ca ServerCA) defect() string {
	certificates, _ := cert.ParseCertsPEM(ca.Bundle)
	if len(certificates) < 2 {
		return ""
	}
	secret := certs.ServerCA.SecretName(ca.Cluster)
	for i, certificate := range certificates {
		if certificate.KeyUsage&x509.KeyUsageCertSign == 0 {
			return fmt.Sprintf("Certificate %d in Secret %s lacks keyCertSign", i+1, secret)
		}
	}
	// K3s hashes the whole bundle only if it finds no root.
	if hash, _ := k3s.CAHash(ca.Bundle); hash == fmt.Sprintf("%x", sha256.Sum256(ca.Bundle)) {
		return fmt.Sprintf("The first certificate in Secret %s does not chain to a root in that Secret", secret)
	}
	return ""
}
