package v1beta4

// SecretsEncryptionAnnotation on a control plane records, as JSON, whether the cluster's data has encrypted Secrets. It is the
// default of serverConfig.secretsEncryption.
const SecretsEncryptionAnnotation = "controlplane.cluster.x-k8s.io/k3s-secrets-encryption"

// TokenGeneratedForAnnotation on the token Secret holds the UID of the control plane for which the token was generated, and a hash
// of that token. Any other token may open existing data.
const TokenGeneratedForAnnotation = "controlplane.cluster.x-k8s.io/k3s-token-generated-for"
