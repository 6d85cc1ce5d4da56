// Package certs manages the certificate authorities (CAs) and the kubeconfig of a K3s cluster.
//
// A new cluster gets five CAs, each under its own root. Each CA is stored in a Secret <cluster>-<purpose> in the Cluster API
// format: tls.crt holds the CA and its root, and tls.key holds the CA's key. Root keys never leave the management cluster. The
// control plane controller calls [Reconcile]. All other code uses [Lookup].
package certs

// Purpose identifies one of a cluster's key pairs. It is also the suffix of the Secret's name.
type Purpose string

const (
	// Root identifies the root CA that signs the server CA. Its Secret, <cluster>-root, also stores four more root CAs: one for
	// each of ClientCA, EtcdCA, EtcdPeerCA and RequestHeaderCA.
	Root Purpose = "root"

	// ServerCA signs the serving certificates of the API server and the supervisor.
	ServerCA Purpose = "ca"

	// ClientCA signs the certificates of all clients.
	ClientCA Purpose = "cca"

	// EtcdCA signs etcd's serving and client certificates.
	EtcdCA Purpose = "etcd"

	// EtcdPeerCA signs the certificates with which etcd members authenticate to each other.
	EtcdPeerCA Purpose = "etcd-peer"

	// RequestHeaderCA signs the client certificate of the API aggregation layer.
	RequestHeaderCA Purpose = "proxy"

	// ServiceAccount is the key that signs the tokens of service accounts. It has a public key and no certificate.
	ServiceAccount Purpose = "sa"
)

// SecretName returns the name of the Secret with a cluster's key pair.
func (p Purpose) SecretName(cluster string) string { return cluster + "-" + string(p) }

// SecretNames returns the names of a cluster's CA Secrets and of its kubeconfig Secret. It omits [CopySecretName].
func SecretNames(cluster string) []string {
	names := []string{KubeconfigSecretName(cluster)}
	for _, purpose := range allPurposes {
		names = append(names, purpose.SecretName(cluster))
	}
	return names
}

// profile describes how K3s names a key pair in certificates, on disk and in its bootstrap data.
type profile struct {
	purpose Purpose

	// commonName is the prefix of the CA's common name. As in K3s, the creation time is appended.
	commonName string

	// cert and key are the paths of the certificate and private key files, relative to the K3s data directory.
	cert, key string

	// bootstrap is the name of the certificate's entry in [k3s.Bootstrap]. The private key's entry has the same name followed by
	// "Key".
	bootstrap string
}

// rootProfile describes the root CA that signs the server CA. It has no file paths, because it is not stored in separate files on
// the servers.
var rootProfile = profile{purpose: Root, commonName: "k3s-root-ca"}

// profiles lists the key pairs that K3s needs, in the order in which they are generated.
var profiles = []profile{
	{ServerCA, "k3s-server-ca", "server/tls/server-ca.crt", "server/tls/server-ca.key", "ServerCA"},
	{ClientCA, "k3s-client-ca", "server/tls/client-ca.crt", "server/tls/client-ca.key", "ClientCA"},
	{EtcdCA, "etcd-server-ca", "server/tls/etcd/server-ca.crt", "server/tls/etcd/server-ca.key", "ETCDServerCA"},
	{EtcdPeerCA, "etcd-peer-ca", "server/tls/etcd/peer-ca.crt", "server/tls/etcd/peer-ca.key", "ETCDPeerCA"},
	{RequestHeaderCA, "k3s-request-header-ca", "server/tls/request-header-ca.crt", "server/tls/request-header-ca.key", "RequestHeaderCA"},
	{ServiceAccount, "", "", "server/tls/service.key", "Service"},
}

// requiredPurposes lists the key pairs that every cluster needs.
var requiredPurposes = []Purpose{ServerCA, ClientCA, EtcdCA, EtcdPeerCA, RequestHeaderCA, ServiceAccount}

// allPurposes lists the optional root CA and all required key pairs. The root CA comes first because it signs the other CAs.
var allPurposes = append([]Purpose{Root}, requiredPurposes...)
