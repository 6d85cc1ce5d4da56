package credentials

import (
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/initialization"
)

// The functions in this file compute the CA fingerprints that are stored in [initialization.Record.Certificates]. Their
// servedHash argument is the CA hash that the servers report, or empty if it is unknown.

// InitialFingerprints returns the CA fingerprints to record for a new cluster that will use the given CAs.
func InitialFingerprints(set *certs.Set) map[string]string { return withCAHash(set, set.CAHash()) }

// UploadedFingerprints returns the CA fingerprints to record after the given CAs have been uploaded to K3s.
func UploadedFingerprints(set *certs.Set, record *initialization.Record, servedHash string) map[string]string {
	if record.Certificates[certs.CAHashKey] != "" {
		// If a CA hash is already recorded, the hash of these CAs can be trusted: pkg/certs accepts CAs with a different hash
		// only after a server has confirmed them.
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

// lostRoot returns the recorded fingerprint of the root CA if the root CA Secret is missing, and "" otherwise. The servers have
// no copy of the root key, so only this fingerprint shows that the Secret once existed.
func lostRoot(set *certs.Set, record *initialization.Record) string {
	recorded := record.Certificates[string(certs.Root)]
	if _, found := set.Pair(certs.Root); found || certs.CertificateOf(set.ServerCABundle(), recorded) == nil {
		return ""
	}
	return recorded
}
