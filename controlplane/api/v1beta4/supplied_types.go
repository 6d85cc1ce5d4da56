package v1beta4

// SuppliedSecret identifies keys that the user supplies instead of the operator.
// +kubebuilder:validation:Enum=Token;CertificateAuthorities
type SuppliedSecret string

const (
	// SuppliedToken is the Secret <cluster>-token.
	SuppliedToken SuppliedSecret = "Token"

	// SuppliedCertificateAuthorities are the Secrets <cluster>-ca, -cca, -etcd, -etcd-peer, -proxy and -sa.
	SuppliedCertificateAuthorities SuppliedSecret = "CertificateAuthorities"
)
