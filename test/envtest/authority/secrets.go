package authority

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/keyutil"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// SharedRootSecrets returns the CA Secrets of a cluster as earlier releases generated them: one root signs all five CAs. If
// the CAs were created after the root, they have been rotated.
func SharedRootSecrets(t testing.TB, namespace, cluster string, rootCreated, casCreated time.Time) []*corev1.Secret {
	t.Helper()
	const backdating = 5 * time.Minute
	root := newCA(t, nil, ECDSA(t), rootCreated.Add(-backdating), rootCreated.AddDate(30, 0, 0))
	var secrets []*corev1.Secret
	for _, suffix := range []string{"root", "ca", "cca", "etcd", "etcd-peer", "proxy", "sa"} {
		ca := root
		if suffix != "root" {
			ca = newCA(t, root, ECDSA(t), casCreated.Add(-backdating), casCreated.AddDate(10, 0, 0))
		}
		// Kubernetes reads an ECDSA service account key only in this encoding, not in PKCS #8.
		key, err := keyutil.MarshalPrivateKeyToPEM(ca.signer)
		require.NoError(t, err)
		secret := &corev1.Secret{
			Namespace: namespace, Name: cluster + "-" + suffix,
			Labels: map[string]string{clusterv1.ClusterNameLabel: cluster, controlplanev1.ManagedLabel: ""},
			Type:   clusterv1.ClusterSecretType,
			Data:   map[string][]byte{"tls.crt": ca.Cert, "tls.key": key},
		}
		if suffix == "sa" {
			delete(secret.Data, "tls.crt")
		}
		secrets = append(secrets, secret)
	}
	return secrets
}

// Secrets returns the Secrets with which a user supplies this CA for every purpose.
func (ca *CA) Secrets(namespace, cluster string) (secrets []client.Object) {
	for _, suffix := range []string{"ca", "cca", "etcd", "etcd-peer", "proxy", "sa"} {
		data := map[string][]byte{"tls.crt": ca.Cert, "tls.key": ca.Key}
		if suffix == "sa" {
			delete(data, "tls.crt")
		}
		secrets = append(secrets, &corev1.Secret{Namespace: namespace, Name: cluster + "-" + suffix, Data: data})
	}
	return secrets
}
