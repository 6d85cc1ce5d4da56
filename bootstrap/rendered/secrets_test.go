package rendered

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
)

func TestCheckWithSecrets_ReportsUnusableSecrets(t *testing.T) {
	data := map[string][]byte{"key": []byte("hunter2!")}
	reader := fake.NewClientBuilder().WithObjects(
		&corev1.Secret{Namespace: "ns", Name: "plain", Data: data},
		&corev1.Secret{Namespace: "ns", Name: "ca", Data: data, Type: clusterv1.ClusterSecretType},
	).Build()
	source := func(name, key string) bootstrapv1.FileSource {
		return bootstrapv1.FileSource{Secret: bootstrapv1.SecretFileSource{Name: name, Key: key}}
	}
	file := func(f bootstrapv1.File) bootstrapv1.KThreesConfigSpec {
		f.Path = "/etc/f"
		return bootstrapv1.KThreesConfigSpec{Files: []bootstrapv1.File{f}}
	}
	var s3, registries bootstrapv1.KThreesConfigSpec
	s3.ServerConfig.EtcdSnapshots.S3 = bootstrapv1.SnapshotS3Spec{Bucket: "b", Secret: bootstrapv1.SecretReference{Name: "plain"}}
	registries.AgentConfig.Registries.ContentFrom = source("plain", "key")
	for want, spec := range map[string]bootstrapv1.KThreesConfigSpec{
		"":                       file(bootstrapv1.File{ContentFrom: source("plain", "key")}),
		"does not exist":         file(bootstrapv1.File{ContentFrom: source("missing", "key")}),
		"key other of Secret":    file(bootstrapv1.File{ContentFrom: source("plain", "other")}),
		"cluster credentials":    file(bootstrapv1.File{ContentFrom: source("ca", "key")}),
		"base64":                 file(bootstrapv1.File{ContentFrom: source("plain", "key"), Encoding: bootstrapv1.Base64}),
		"etcd-s3-access-key":     s3,
		"agentConfig.registries": registries,
	} {
		problem, err := CheckWithSecrets(t.Context(), reader, "ns", &spec, "v1.36.3+k3s1")
		require.NoError(t, err)
		if want == "" {
			require.NoError(t, problem)
			continue
		}
		require.ErrorContains(t, problem, want)
		require.NotContains(t, problem.Error(), "hunter2")
	}
}

func TestHoldsClusterKey_ProtectsTheKeyOfExistingHosts(t *testing.T) {
	assert.True(t, HoldsClusterKey(&corev1.Secret{Type: infrav1.SecretType}, infrav1.PrivateKeyKey))
}
