package nodeconfig

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

var errUnreachable = errors.New("the API server is unreachable")

func getSecret(name string) (*corev1.Secret, error) {
	switch name {
	case "user":
		return &corev1.Secret{Data: map[string][]byte{
			"endpoint": []byte("postgres://u:hunter2@db"), "ca.crt": []byte("CA"), "drop-in": []byte("cluster-domain: mine"),
		}}, nil
	case "ca":
		return &corev1.Secret{Type: clusterv1.ClusterSecretType, Data: map[string][]byte{"tls.crt": []byte("CA"), "tls.key": []byte("hunter2")}}, nil
	case "unreadable":
		return nil, errUnreachable
	}
	return nil, apierrors.NewNotFound(corev1.Resource("secrets"), name)
}

func source(name, key string) bootstrapv1.FileSource {
	return bootstrapv1.FileSource{Secret: bootstrapv1.SecretFileSource{Name: name, Key: key}}
}

func specWithFile(file bootstrapv1.File) *bootstrapv1.KThreesConfigSpec {
	return &bootstrapv1.KThreesConfigSpec{Files: []bootstrapv1.File{file}}
}

func assemble(t *testing.T, spec *bootstrapv1.KThreesConfigSpec, node Node) bootdata.Machine {
	t.Helper()
	var err error
	node.Content, err = ReadContent(spec, node.Role, getSecret)
	require.NoError(t, err)
	m, err := node.Assemble()
	require.NoError(t, err)
	return m
}

func TestAssemble_GivesDatastoreCredentialsOnlyToServers(t *testing.T) {
	spec := &bootstrapv1.KThreesConfigSpec{}
	spec.ServerConfig.Datastore = bootstrapv1.DatastoreSpec{EndpointFrom: source("user", "endpoint"), TLSSecret: bootstrapv1.SecretReference{Name: "user"}}

	server := assemble(t, spec, Node{Role: bootdata.JoiningServer})
	require.Equal(t, "postgres://u:hunter2@db", server.Config.Effective("datastore-endpoint"))
	require.Equal(t, []bootdata.File{bootdata.SecretFile(server.Config.Effective("datastore-cafile"), []byte("CA"))}, server.SettingsFiles)

	worker := assemble(t, spec, Node{Role: bootdata.Worker, WorkerTaints: []string{"a:NoSchedule"}})
	require.NotContains(t, worker.Config, "datastore-endpoint")
	require.Empty(t, worker.SettingsFiles)
	require.Equal(t, []string{"a:NoSchedule"}, worker.Config.Strings("node-taint"))
}

func TestAssemble_DropInFromSecretOverridesInheritedNetwork(t *testing.T) {
	spec := specWithFile(bootstrapv1.File{Path: k3s.DropInDir + "/20-mine.yaml", ContentFrom: source("user", "drop-in")})
	network := clusternetwork.Network{ClusterDomain: "inherited", ServiceCidr: []string{"10.96.0.0/12"}}

	m := assemble(t, spec, Node{Role: bootdata.FirstServer, Network: network})
	require.NotContains(t, m.Config, "cluster-domain")
	require.Equal(t, network.ServiceCidr, m.Config.Strings("service-cidr"))
	require.Empty(t, spec.Files[0].Content, "the content of a Secret must not reach the caller's spec")
}

func TestAssemble_RejectsTokenInNodeLabel(t *testing.T) {
	content, err := InlineContent(&bootstrapv1.KThreesConfigSpec{AgentConfig: bootstrapv1.AgentConfig{NodeLabels: []string{"a=b", "t=hunter2"}}})
	require.NoError(t, err)
	node := Node{Role: bootdata.Worker, Content: content, Token: &token.Token{Server: "hunter2"}}

	_, err = node.Assemble()
	require.ErrorAs(t, err, new(*SpecError))
	require.ErrorContains(t, err, "agentConfig.nodeLabels[1]")
	require.NotContains(t, err.Error(), "hunter2")
}

func TestReadContent_DistinguishesMissingForbiddenAndUnreadableSecrets(t *testing.T) {
	read := func(name, key string) error {
		_, err := ReadContent(specWithFile(bootstrapv1.File{Path: "/f", ContentFrom: source(name, key)}), bootdata.Worker, getSecret)
		return err
	}
	var problem *SpecError
	require.ErrorAs(t, read("absent", "k"), &problem)
	require.Equal(t, "Secret absent", problem.Missing)
	require.Equal(t, "files[0].contentFrom.secret", problem.Field)

	require.ErrorAs(t, read("user", "k"), &problem)
	require.Equal(t, "key k of Secret user", problem.Missing)

	require.ErrorAs(t, read("ca", "tls.key"), &problem)
	require.Empty(t, problem.Missing)
	require.NoError(t, read("ca", "tls.crt"), "a certificate is public")

	require.Equal(t, errUnreachable, read("unreadable", "k"))
}

func TestInlineContent_DiffersByEncodingOfFileFromSecret(t *testing.T) {
	files := func(encoding bootstrapv1.Encoding) []bootdata.File {
		content, err := InlineContent(specWithFile(bootstrapv1.File{Path: "/f", ContentFrom: source("absent", "k"), Encoding: encoding}))
		require.NoError(t, err)
		return content.Files
	}
	require.NotEqual(t, files(bootstrapv1.Base64), files(bootstrapv1.Gzip))
}
