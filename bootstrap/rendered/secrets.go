package rendered

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/userdata"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// keyMaterialSize is the room that CheckWithSecrets reserves in the bootstrap data Secret for the CAs and the token.
const keyMaterialSize = 32 << 10

// CheckWithSecrets renders the bootstrap data of a restored server with the content of the Secrets that the spec references.
// problem says what the user must correct, and is nil if the data can be rendered. It never quotes a Secret's content. err
// means that a Secret could not be read.
func CheckWithSecrets(
	ctx context.Context, reader client.Reader, namespace string, spec *bootstrapv1.KThreesConfigSpec, version string,
) (problem, err error) {
	secrets := map[string]*corev1.Secret{}
	for _, source := range bootdata.SecretsOf(spec) {
		if source.Name == "" {
			continue
		}
		secret := secrets[source.Name]
		if secret == nil {
			secret = &corev1.Secret{}
			err := reader.Get(ctx, client.ObjectKey{Namespace: namespace, Name: source.Name}, secret)
			if apierrors.IsNotFound(err) {
				return fmt.Errorf("referenced Secret %s does not exist", source.Name), nil
			}
			if err != nil {
				return nil, fmt.Errorf("reading Secret %s: %w", source.Name, err)
			}
			secrets[source.Name] = secret
		}
		if _, found := secret.Data[source.Key]; source.Key != "" && !found {
			return fmt.Errorf("referenced Secret %s has no key %s", source.Name, source.Key), nil
		}
		if HoldsClusterKey(secret, source.Key) {
			return fmt.Errorf("referenced Secret %s contains cluster credentials and cannot be copied to a machine", source.Name), nil
		}
	}
	return renderWithSecrets(spec, version, secrets), nil
}

func renderWithSecrets(spec *bootstrapv1.KThreesConfigSpec, version string, secrets map[string]*corev1.Secret) error {
	value := func(source bootstrapv1.FileSource, inline string) []byte {
		if secret := secrets[source.Secret.Name]; secret != nil {
			return secret.Data[source.Secret.Key]
		}
		return []byte(inline)
	}
	var credentials k3s.S3Credentials
	var err error
	if secret := secrets[spec.ServerConfig.EtcdSnapshots.S3.Secret.Name]; secret != nil {
		if credentials, err = k3s.ParseS3Secret(secret); err != nil {
			return err
		}
	}
	m := bootdata.FromSpec(spec)
	m.Role, m.Version = bootdata.RestoredServer, version
	m.Registries = value(spec.AgentConfig.Registries.ContentFrom, spec.AgentConfig.Registries.Content)
	if m.Config, err = k3s.ServerConfig(k3s.Server{Secret: credentials.Settings}, spec); err != nil {
		return err
	}
	for i := range spec.Files {
		file, err := bootdata.FromAPI(&spec.Files[i], value(spec.Files[i].ContentFrom, ""))
		if err != nil {
			return fmt.Errorf("files[%d]: %w", i, err)
		}
		m.Files = append(m.Files, file)
	}
	data, err := userdata.Render(spec, m)
	if err == nil && len(data) > corev1.MaxSecretSize-keyMaterialSize {
		return fmt.Errorf("files: %d bytes of bootstrap data do not fit into a Secret", len(data))
	}
	return err
}

// HoldsClusterKey reports whether a value of a Secret may be a token, a CA key, a kubeconfig or bootstrap data. An empty key
// stands for all values. The certificate in such a Secret is public.
func HoldsClusterKey(secret *corev1.Secret, key string) bool {
	cluster := secret.Labels[clusterv1.ClusterNameLabel]
	names := append(certs.SecretNames(cluster), token.SecretName(cluster), token.SnapshotSecretName(cluster))
	return key != corev1.TLSCertKey && (secret.Type == clusterv1.ClusterSecretType || slices.Contains(names, secret.Name))
}
