package certs

import (
	"crypto/sha256"
	"encoding/binary"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/pkg/clustersecret"
)

// maxCacheAge limits how long a [Cache] uses a result, so that no check that depends on the time is skipped for long.
const maxCacheAge = time.Hour

// Cache remembers what was computed from one cluster's CA and kubeconfig Secrets, so that unchanged certificates are not parsed
// and verified in every reconcile. It identifies Secrets by a hash of their data, and stores no private key.
//
// The zero value is ready to use, and a nil Cache remembers nothing. It is not safe for concurrent use.
type Cache struct {
	cas     validity
	summary *summary

	// kubeconfig identifies a kubeconfig that needed no renewal, and the endpoint and CAs that it was compared with.
	kubeconfig validity

	expiryOf digest
	expiry   time.Time
}

// summary holds the values of a [Set] that are expensive to compute. It is never modified.
type summary struct {
	fingerprints, previous map[string]string
	caHash                 string
	sharedTrust            []Purpose
	expiries               map[Purpose]time.Time

	// serviceAccountPublicKey is set if the Secret omits the public key.
	serviceAccountPublicKey []byte
}

type digest [sha256.Size]byte

func digestOf(parts ...[]byte) digest {
	hash := sha256.New()
	for _, part := range parts {
		hash.Write(binary.BigEndian.AppendUint64(nil, uint64(len(part))))
		hash.Write(part)
	}
	return digest(hash.Sum(nil))
}

// validity states for which input, and during which period, a remembered result is valid.
type validity struct {
	input       digest
	from, until time.Time
}

// validUntil returns a validity that starts now, and ends at the first of the deadlines that is not zero, or after maxCacheAge.
func validUntil(input digest, now time.Time, deadlines ...time.Time) validity {
	v := validity{input: input, from: now, until: now.Add(maxCacheAge)}
	for _, deadline := range deadlines {
		if !deadline.IsZero() && deadline.Before(v.until) {
			v.until = deadline
		}
	}
	return v
}

func (v validity) covers(input digest, now time.Time) bool {
	return v.input == input && !now.Before(v.from) && now.Before(v.until)
}

// setOf is like the function [setOf], but skips the validation of Secrets that have already passed it.
func (c *Cache) setOf(secrets map[Purpose]*corev1.Secret, now time.Time) (*Set, error) {
	if c == nil {
		return setOf(secrets, now)
	}
	var parts [][]byte
	for _, purpose := range slices.Sorted(maps.Keys(secrets)) {
		data := secrets[purpose].Data
		parts = append(parts, []byte(purpose), data[certKey], data[keyKey], data[previousCertKey])
	}
	input := digestOf(parts...)
	if !c.cas.covers(input, now) {
		set, err := setOf(secrets, now)
		if err != nil {
			return nil, err
		}
		c.summary = summarize(set, secrets)
		c.cas = validUntil(input, now, slices.Collect(maps.Values(c.summary.expiries))...)
	}
	return c.summary.setOf(secrets), nil
}

func summarize(set *Set, secrets map[Purpose]*corev1.Secret) *summary {
	s := &summary{fingerprints: set.fingerprints, previous: set.previous, caHash: set.CAHash(), sharedTrust: set.SharedTrust(), expiries: set.expiries()}
	if secret := secrets[ServiceAccount]; secret != nil && len(secret.Data[certKey]) == 0 {
		s.serviceAccountPublicKey = set.pairs[ServiceAccount].Cert
	}
	return s
}

// setOf returns the Set in the Secrets that s summarizes.
func (s *summary) setOf(secrets map[Purpose]*corev1.Secret) *Set {
	set := &Set{
		pairs: make(map[Purpose]KeyPair, len(secrets)), previousBundles: map[Purpose][]byte{},
		fingerprints: s.fingerprints, previous: s.previous, summary: s,
	}
	for purpose, secret := range secrets {
		pair := KeyPair{Cert: secret.Data[certKey], Key: secret.Data[keyKey]}
		if purpose == ServiceAccount && len(pair.Cert) == 0 {
			pair.Cert = s.serviceAccountPublicKey
		}
		set.pairs[purpose] = pair
		if s.previous[string(purpose)] != "" {
			set.previousBundles[purpose] = secret.Data[previousCertKey]
			set.keepPreviousKey(purpose, secret)
		}
	}
	if root := secrets[Root]; root != nil {
		set.roots = rootsIn(root.Data)
		set.managedRoot = clustersecret.IsMarked(root)
	}
	return set
}

// kubeconfigSecretExpiry is like [KubeconfigSecretExpiry], but parses an unchanged kubeconfig only once.
func (c *Cache) kubeconfigSecretExpiry(secret *corev1.Secret) time.Time {
	if c == nil {
		return KubeconfigSecretExpiry(secret)
	}
	if input := digestOf(secret.Data[kubeconfigKey]); input != c.expiryOf {
		c.expiryOf = input
		c.expiry = KubeconfigSecretExpiry(secret)
	}
	return c.expiry
}
