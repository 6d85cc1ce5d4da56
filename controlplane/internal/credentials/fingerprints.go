package credentials

import (
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
)

// The functions in this file compute the CA fingerprints that are stored in [initialization.Record.Certificates]. The servedHash
// parameter is the server CA hash that the running servers expect in a join token, or empty if it is unknown.

// InitialFingerprints returns the CA fingerprints to record for a new cluster that will use the given CAs.
func InitialFingerprints(set *certs.Set) map[string]string { return withCAHash(set, set.CAHash()) }

// UploadedFingerprints returns the CA fingerprints to record after the given CAs have been uploaded to K3s.
func UploadedFingerprints(set *certs.Set, record *initialization.Record, servedHash string) map[string]string {
	if record.Certificates[certs.CAHashKey] != "" {
		// The initialization record already has a hash of the server CA, so compute the new hash from set and ignore the hash
		// that the servers report. The computed hash can be trusted: if it differs from the recorded hash, pkg/certs has verified
		// the server CA with a running server before returning set.
		servedHash = set.CAHash()
	}
	return withCAHash(set, servedHash)
}

// ActiveFingerprints returns the fingerprints of the CAs in the cluster's datastore. If the Secrets hold new CAs that have not
// been uploaded to K3s yet, it returns the previously recorded fingerprints.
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

// lostRoot detects a deleted root CA Secret. It returns the recorded fingerprint of the root CA if the Secret is missing, and ""
// otherwise. The fingerprint is the only evidence that the Secret existed, because the servers do not store the root CA key.
func lostRoot(set *certs.Set, record *initialization.Record) string {
	recorded := record.Certificates[string(certs.Root)]
	if _, found := set.Pair(certs.Root); found || certs.CertificateOf(set.ServerCABundle(), recorded) == nil {
		return ""
	}
	return recorded
}
