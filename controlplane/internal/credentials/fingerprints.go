package credentials

import (
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/initialization"
)

// The functions in this file compute [initialization.Record.Certificates]. Their argument servedHash is the CA hash that the
// servers report, or empty if it is unknown.

// InitialFingerprints returns the fingerprints for a cluster that is about to be initialized with set.
func InitialFingerprints(set *certs.Set) map[string]string { return withCAHash(set, set.CAHash()) }

// UploadedFingerprints returns the fingerprints to record once K3s has accepted set.
func UploadedFingerprints(set *certs.Set, record *initialization.Record, servedHash string) map[string]string {
	if record.Certificates[certs.CAHashKey] != "" {
		// Once a hash is recorded, pkg/certs accepts a different one only if a server confirms it.
		servedHash = set.CAHash()
	}
	return withCAHash(set, servedHash)
}

// ActiveFingerprints returns the fingerprints of the CAs in the datastore. They are the recorded ones until K3s has accepted the
// CAs of a rotation.
func ActiveFingerprints(set *certs.Set, record *initialization.Record, servedHash string) map[string]string {
	if set.Rotates(record.Certificates) {
		return record.Certificates
	}
	fingerprints := UploadedFingerprints(set, record, servedHash)
	if root := lostRoot(set, record); root != "" {
		fingerprints[string(certs.Root)] = root
	}
	return fingerprints
}

func withCAHash(set *certs.Set, caHash string) map[string]string {
	fingerprints := set.Fingerprints()
	if caHash != "" {
		fingerprints[certs.CAHashKey] = caHash
	}
	return fingerprints
}

// lostRoot returns the recorded fingerprint of the root CA if its Secret is missing, or "". No server has the root's key, so the
// record is the only evidence of the loss.
func lostRoot(set *certs.Set, record *initialization.Record) string {
	recorded := record.Certificates[string(certs.Root)]
	if _, found := set.Pair(certs.Root); found || certs.CertificateOf(set.ServerCABundle(), recorded) == nil {
		return ""
	}
	return recorded
}
