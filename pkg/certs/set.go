package certs

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// Set holds the key pairs of one cluster. Callers must not modify the values that its methods return.
type Set struct {
	pairs        map[Purpose]KeyPair
	fingerprints map[string]string

	// previous holds the fingerprints of the CAs that a rotation replaced. An entry exists for as long as servers may still use
	// the replaced CA.
	previous map[string]string

	// renewing is true if a rotation had not replaced all CAs that are due when the Secrets were read.
	renewing bool

	// previousBundles holds the certificate bundles of the CAs that a rotation replaced.
	previousBundles map[Purpose][]byte

	// previousServerKey has only the private key of the server CA that a rotation replaced. It is zero at other times.
	previousServerKey KeyPair

	// roots holds the root CA of each CA except the server CA, whose root is in pairs.
	roots map[Purpose]KeyPair

	// managedRoot is true if the root Secret exists and the operator may change its data.
	managedRoot bool

	// fromCopy is true if [Reconcile] has read the key pairs from the copy.
	fromCopy bool

	// summary holds precomputed results if the set was read through a [Cache]. Otherwise it is nil.
	summary *summary
}

func newSet(pairs map[Purpose]KeyPair) (*Set, error) {
	set := &Set{pairs: pairs, fingerprints: make(map[string]string, len(pairs)), previous: map[string]string{}, previousBundles: map[Purpose][]byte{}}
	for purpose, pair := range pairs {
		fingerprint, err := Fingerprint(pair.Cert)
		if err != nil {
			return nil, err
		}
		set.fingerprints[string(purpose)] = fingerprint
	}
	return set, nil
}

// File is a certificate or key file that is written to the first server.
type File struct {
	// Path is relative to K3s' data directory, which is /var/lib/rancher/k3s unless configured.
	Path string

	// Content is the PEM data.
	Content []byte

	// Mode holds the permission bits.
	Mode uint32
}

// Pair returns the key pair for a purpose, and whether the set contains it.
func (s *Set) Pair(purpose Purpose) (KeyPair, bool) {
	pair, ok := s.pairs[purpose]
	return pair, ok
}

// FromCopy reports whether [Reconcile] has read the key pairs from the Secret [CopySecretName], because the CA Secrets are unusable.
func (s *Set) FromCopy() bool { return s.fromCopy }

// ClientCA returns the CA that signs client certificates.
func (s *Set) ClientCA() KeyPair { return s.pairs[ClientCA] }

// ServerCABundle returns the server CA followed by its chain. These are the exact bytes that a server stores in server-ca.crt
// and serves at /cacerts.
func (s *Set) ServerCABundle() []byte { return s.pairs[ServerCA].Cert }

// ServerCAKeys returns the private keys that a server may have in server-ca.key: the current key and, until a rotation has replaced
// all servers, the previous one.
func (s *Set) ServerCAKeys() [][]byte {
	return slices.DeleteFunc([][]byte{s.pairs[ServerCA].Key, s.previousServerKey.Key}, func(key []byte) bool { return len(key) == 0 })
}

func (s *Set) keepPreviousKey(purpose Purpose, secret *corev1.Secret) {
	if purpose == ServerCA {
		s.previousServerKey = KeyPair{Key: secret.Data[previousKeyKey]}
	}
}

// TrustedServerCAs returns the CA certificates with which a client should verify the cluster's servers.
func (s *Set) TrustedServerCAs() []byte {
	_, ownRoot := s.pairs[Root]
	return trustedCAs(s.pairs[ServerCA], ownRoot)
}

// trustedCAs returns the CA certificates that a client should trust when it connects to the servers. If ownRoot is true, the root
// CA is used only by this cluster, and the result includes it so that both the old and the new server CA are trusted during a
// rotation. Otherwise the root CA is omitted, because it may also have signed other clusters' CAs.
func trustedCAs(serverCA KeyPair, ownRoot bool) []byte {
	if ownRoot {
		return serverCA.Cert
	}
	fingerprint, err := Fingerprint(serverCA.Cert)
	if err != nil {
		return nil
	}
	return CertificateOf(serverCA.Cert, fingerprint)
}

// Fingerprints returns the [Fingerprint] of each key pair, keyed by purpose.
func (s *Set) Fingerprints() map[string]string { return maps.Clone(s.fingerprints) }

// CAHashKey is the map key in [Input.Fingerprints] for the hash of the server CA that the servers use; see [Set.CAHash].
const CAHashKey = "ca-hash"

// CAHash returns the hash with which a joining machine verifies the server CA, or "" if the set has no server CA. The hash covers
// a certificate rather than a key, so it can change while the CA's fingerprint stays the same. See [k3s.CAHash].
func (s *Set) CAHash() string {
	if s.summary != nil {
		return s.summary.caHash
	}
	hash, _ := k3s.CAHash(s.ServerCABundle())
	return hash
}

// SeedFiles returns the certificate and key files to write to the first server, so that K3s uses the key pairs in the set. The
// private keys of the root CAs are never included.
func (s *Set) SeedFiles() []File {
	const public, private = 0o644, 0o600
	var files []File
	for _, profile := range profiles {
		pair, ok := s.pairs[profile.purpose]
		if !ok {
			continue
		}
		if profile.cert != "" {
			files = append(files, File{Path: profile.cert, Content: pair.Cert, Mode: public})
		}
		files = append(files, File{Path: profile.key, Content: pair.Key, Mode: private})
	}
	return files
}

// FromSeedFiles returns the key pairs in files that [Set.SeedFiles] returned. The map is keyed by [File.Path]. The ServiceAccount
// pair has no public key.
func FromSeedFiles(files map[string][]byte) map[Purpose]KeyPair {
	pairs := map[Purpose]KeyPair{}
	for _, profile := range profiles {
		if key := files[profile.key]; len(key) > 0 {
			pairs[profile.purpose] = KeyPair{Cert: files[profile.cert], Key: key}
		}
	}
	return pairs
}

// FromServerBootstrap returns the key pairs in the bootstrap response that a K3s server sends to joining servers. The
// ServiceAccount pair has no public key.
func FromServerBootstrap(bootstrap k3s.Bootstrap) map[Purpose]KeyPair {
	pairs := map[Purpose]KeyPair{}
	for _, profile := range profiles {
		if key := bootstrap[profile.bootstrap+"Key"].Content; len(key) > 0 {
			pairs[profile.purpose] = KeyPair{Cert: bootstrap[profile.bootstrap].Content, Key: key}
		}
	}
	return pairs
}
