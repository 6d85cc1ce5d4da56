package controllers

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/kstatus"
)

// withSpec returns a fixture option that applies change to the config's spec.
func withSpec(change func(*bootstrapv1.KThreesConfigSpec)) func(*clusterv1.Machine, *bootstrapv1.KThreesConfig) {
	return func(_ *clusterv1.Machine, c *bootstrapv1.KThreesConfig) { change(&c.Spec) }
}

func sourceOf(secret, key string) bootstrapv1.FileSource {
	return bootstrapv1.FileSource{Secret: bootstrapv1.SecretFileSource{Name: secret, Key: key}}
}

// everySecret references Secrets for the registries file and the datastore.
func everySecret(spec *bootstrapv1.KThreesConfigSpec) {
	spec.AgentConfig.Registries.ContentFrom = sourceOf("registries", "yaml")
	spec.ServerConfig.Datastore = bootstrapv1.DatastoreSpec{
		EndpointFrom: sourceOf("database", "endpoint"), TLSSecret: bootstrapv1.SecretReference{Name: "database-tls"},
	}
}

func (f *fixture) createSecrets() {
	f.t.Helper()
	env.Create(f.t,
		envtest.Secret(f.cluster, "registries", map[string]string{"yaml": "mirrors: {}\n"}, opaque),
		envtest.Secret(f.cluster, "database", map[string]string{"endpoint": "postgres://u:hunter2@db/k3s\n"}, opaque),
		envtest.Secret(f.cluster, "database-tls", map[string]string{"ca.crt": "CA", "tls.crt": "CERT", "tls.key": "KEY"}, opaque),
		envtest.Secret(f.cluster, "s3", map[string]string{
			"etcd-s3-access-key": "A", "etcd-s3-secret-key": "hunter3", "etcd-s3-endpoint-ca": "S3CA",
		}, opaque))
}

func TestReconcile_SettingsFromSecretsReachServersOnly(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	f.createSecrets()
	server := f.machine("server", bootstrapv1.RoleJoin, withSpec(everySecret))
	f.mustReconcile(server)
	data := f.requireData(server)
	require.Equal(t, "postgres://u:hunter2@db/k3s", data.config["datastore-endpoint"])
	require.NotContains(t, data.config, "server")
	for setting, content := range map[string]string{"datastore-cafile": "CA", "datastore-certfile": "CERT", "datastore-keyfile": "KEY"} {
		require.Equal(t, content, data.files[data.config[setting].(string)], setting)
	}
	require.Equal(t, "mirrors: {}\n", data.files["/etc/rancher/k3s/registries.yaml"])

	worker := f.machine("worker", "worker", withSpec(everySecret))
	f.mustReconcile(worker)
	data = f.requireData(worker)
	require.NotContains(t, data.all(), "hunter2")
	require.NotContains(t, data.config, "datastore-endpoint")
	require.Equal(t, "mirrors: {}\n", data.files["/etc/rancher/k3s/registries.yaml"])
	require.NotContains(t, strings.Join(f.events(), "\n"), "hunter2")
}

func TestReconcile_SnapshotsWithCredentials(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	f.createSecrets()
	config := f.machine("server", bootstrapv1.RoleJoin, withSpec(func(s *bootstrapv1.KThreesConfigSpec) {
		s.ServerConfig.EtcdSnapshots.S3 = bootstrapv1.SnapshotS3Spec{Bucket: "b", Secret: bootstrapv1.SecretReference{Name: "s3"}}
	}))
	f.mustReconcile(config)
	data := f.requireData(config)
	require.Equal(t, true, data.config["etcd-s3"])
	require.Equal(t, "A", data.config["etcd-s3-access-key"])
	require.Equal(t, "hunter3", data.config["etcd-s3-secret-key"])
	require.Equal(t, "S3CA", data.files[data.config["etcd-s3-endpoint-ca"].(string)])
}

// The waiting message names the Secret and the field that references it.
func TestReconcile_WaitsForEachSecret(t *testing.T) {
	t.Parallel()
	withS3 := func(s *bootstrapv1.KThreesConfigSpec) {
		s.ServerConfig.EtcdSnapshots.S3 = bootstrapv1.SnapshotS3Spec{Bucket: "b", Secret: bootstrapv1.SecretReference{Name: "s3"}}
	}
	tests := map[string]struct {
		change func(*bootstrapv1.KThreesConfigSpec)
		absent string
		drop   string
		want   string
	}{
		"registries":        {everySecret, "registries", "yaml", "spec.agentConfig.registries.contentFrom.secret"},
		"endpoint":          {everySecret, "database", "endpoint", "spec.serverConfig.datastore.endpointFrom.secret"},
		"certificates":      {everySecret, "database-tls", "tls.key", "spec.serverConfig.datastore.tlsSecret"},
		"credentials of S3": {withS3, "s3", "etcd-s3-secret-key", "spec.serverConfig.etcdSnapshots.s3.secret"},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t).complete().initialize()
			f.createSecrets()
			secret := f.readSecret(tt.absent)
			whole := maps.Clone(secret.Data)
			f.update(secret, func() { delete(secret.Data, tt.drop) })
			config := f.machine("m", bootstrapv1.RoleJoin, withSpec(tt.change))
			f.mustReconcile(config)
			f.requireWaiting(config, bootstrapv1.WaitingForSecretReason, tt.want)
			f.requireWaiting(config, bootstrapv1.WaitingForSecretReason, tt.absent)
			require.Contains(t, strings.Join(f.events(), "\n"), tt.want)
			require.Contains(t, secretKeys(config), secret.Name, "its changes are seen")

			require.NoError(t, env.Client.Delete(ctx, secret))
			f.mustReconcile(config)
			f.requireWaiting(config, bootstrapv1.WaitingForSecretReason, tt.absent)

			secret.ResourceVersion, secret.UID, secret.Data = "", "", whole
			env.Create(t, secret)
			f.mustReconcile(config)
			f.requireData(config)
		})
	}
}

func TestReconcile_RejectsInvalidContent(t *testing.T) {
	t.Parallel()
	tests := map[string]struct {
		change func(*bootstrapv1.KThreesConfigSpec)
		want   string
	}{
		"registries": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.AgentConfig.Registries.Content = "mirrors:\n  a: hunter2\n"
		}, "spec.agentConfig.registries: line 2 is not valid in a K3s registries file"},
		"kubelet configuration": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.AgentConfig.KubeletConfiguration = apiextensionsv1.JSON{Raw: []byte(`{"kind":"Kubelet"}`)}
		}, "spec.agentConfig.kubeletConfiguration.kind must be KubeletConfiguration"},
		"empty endpoint": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.ServerConfig.Datastore.EndpointFrom = sourceOf("odd", "empty")
		}, "spec.serverConfig.datastore.endpointFrom: key empty of Secret odd is empty"},
		"endpoint of two lines": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.ServerConfig.Datastore.EndpointFrom = sourceOf("odd", "lines")
		}, "spec.serverConfig.datastore.endpointFrom: key lines of Secret odd must be a single line"},
		"registries from a Secret": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.AgentConfig.Registries.ContentFrom = sourceOf("odd", "yaml")
		}, "spec.agentConfig.registries: line 1 is not valid in a K3s registries file"},
		"registries at a relative path": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.AgentConfig.Registries.Content, s.AgentConfig.PrivateRegistry = "mirrors: {}", "registries.yaml"
		}, "spec.agentConfig.privateRegistry must be an absolute path"},
		"token as a label": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.AgentConfig.NodeLabels = []string{"a=b", "t=" + serverToken}
		}, "spec.agentConfig.nodeLabels[1] appears to contain a join token"},
		"token as an argument": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.AgentConfig.KubeletArgs = []string{"node-labels=t=" + agentToken}
		}, "spec.agentConfig.kubeletArgs[0] appears to contain a join token"},
		"another token as a name": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.AgentConfig.NodeName = "{{ v1.region }}K10" + strings.Repeat("0a", 32) + "::server:x"
		}, "spec.agentConfig.nodeName appears to contain a join token"},
		"file of the operator": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.Files = []bootstrapv1.File{{Path: "/a", Content: "a"}, {Path: "/etc/rancher/k3s/registries.yaml", Content: "a"}}
			s.AgentConfig.Registries.Content = "mirrors: {}"
		}, "spec.files[1].path: /etc/rancher/k3s/registries.yaml is written by the operator. Remove this entry"},
		"file in the place of a directory": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.Files = []bootstrapv1.File{{Path: "/opt/a", Content: "a"}, {Path: "/opt/a/b", Content: "a"}}
		}, "spec.files[0].path: /opt/a is a parent directory of /opt/a/b"},
		"file beside the commands": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.Files = []bootstrapv1.File{{Path: "/etc/cluster-api/k3s/preK3sCommands/999", Content: "reboot"}}
		}, "spec.files[0].path: /etc/cluster-api/k3s/preK3sCommands/999 is in a directory that is reserved for the operator"},
		"volatile file in Ignition": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.Format, s.Files = bootstrapv1.Ignition, []bootstrapv1.File{{Path: "/run/a", Content: "a"}}
		}, "spec.files[0].path: /run/a would be lost, because Ignition writes it before /run/ is mounted"},
		"more than a Secret holds": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.Files = []bootstrapv1.File{{Path: "/a", ContentFrom: sourceOf("large", "a")}, {Path: "/b", ContentFrom: sourceOf("large", "a")}}
		}, "spec.files: the bootstrap data is "},
		"more than is read": {func(s *bootstrapv1.KThreesConfigSpec) {
			for i := range 40 {
				s.Files = append(s.Files, bootstrapv1.File{Path: fmt.Sprintf("/%d", i), ContentFrom: sourceOf("large", "a")})
			}
		}, "spec.files: the total size exceeds 16 MiB"},
		"expression in Ignition": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.Format, s.AgentConfig.NodeName = bootstrapv1.Ignition, "{{ ds.meta_data.hostname }}"
		}, "spec.agentConfig.nodeName contains a cloud-init instance data expression"},
		"cloud-config": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.CloudConfig.AdditionalConfig = "hunter2"
		}, "spec.cloudConfig.additionalConfig: line 1 is invalid"},
		"config for Ignition": {func(s *bootstrapv1.KThreesConfigSpec) {
			s.Format, s.Ignition.AdditionalConfig = bootstrapv1.Ignition, "hunter2"
		}, "spec.ignition.additionalConfig must be a valid Ignition config"},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t).complete().initialize()
			env.Create(t,
				envtest.Secret(f.cluster, "odd", map[string]string{"empty": "\n", "lines": "hunter2\nx", "yaml": "mirrors: hunter2"}, opaque),
				envtest.Secret(f.cluster, "large", map[string]string{"a": incompressible(500 << 10)}, opaque))
			config := f.machine("m", bootstrapv1.RoleJoin, withSpec(tt.change))
			f.mustReconcile(config)
			f.requireWaiting(config, bootstrapv1.InvalidConfigReason, tt.want)
			require.NotContains(t, config.Annotations, clusterv1.MachineCertificatesExpiryDateAnnotation, "nothing is half written")
			said := strings.Join(f.events(), "\n")
			require.Contains(t, said, "Warning InvalidConfig "+tt.want)
			for _, secret := range []string{"hunter2", serverToken} {
				require.NotContains(t, said, secret)
			}
		})
	}
}

func TestReconcile_FailsKStatusOnlyIfNoSecretCanCorrectTheSpec(t *testing.T) {
	f := newFixture(t).complete().initialize()
	config := f.machine("m", bootstrapv1.RoleJoin, withSpec(func(s *bootstrapv1.KThreesConfigSpec) {
		s.Format, s.Ignition.AdditionalConfig = bootstrapv1.Ignition, "invalid"
	}))
	f.mustReconcile(config)
	kstatus.Require(t, config, kstatus.Failed, "spec.ignition.additionalConfig")

	env.Create(t, envtest.Secret(f.cluster, "registries", map[string]string{"yaml": "mirrors: invalid"}, opaque))
	f.update(config, func() {
		config.Spec = bootstrapv1.KThreesConfigSpec{}
		config.Spec.AgentConfig.Registries.ContentFrom.Secret = bootstrapv1.SecretFileSource{Name: "registries", Key: "yaml"}
	})
	f.mustReconcile(config)
	f.requireWaiting(config, bootstrapv1.InvalidConfigReason, "registries")
	kstatus.Require(t, config, kstatus.InProgress, "registries")
}

// incompressible returns random bytes that do not compress.
func incompressible(size int) string {
	out := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{}).Read(out) // never fails
	return string(out)
}

// After the user corrects one field, an event reports the next invalid field.
func TestReconcile_RecordsOneEventPerProblem(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete()
	config := f.machine("m", bootstrapv1.RoleInit, withSpec(func(s *bootstrapv1.KThreesConfigSpec) {
		s.Files = []bootstrapv1.File{
			{Path: "/a", Content: "!", Encoding: bootstrapv1.Base64}, {Path: "/b", Content: "!", Encoding: bootstrapv1.Base64},
		}
	}))
	f.mustReconcile(config)
	require.Contains(t, strings.Join(f.events(), "\n"), "Warning InvalidConfig spec.files[0]: the content of file /a is not valid base64")
	f.mustReconcile(config)
	require.Empty(t, f.events(), "once is enough")
	f.update(config, func() { config.Spec.Files[0].Content = "YQ==" })
	f.mustReconcile(config)
	require.Contains(t, strings.Join(f.events(), "\n"), "Warning InvalidConfig spec.files[1]: the content of file /b is not valid base64")
	require.False(t, f.lockIsHeld())
}

func TestReconcile_SetsFormatKeyForIgnition(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete()
	config := f.machine("m", bootstrapv1.RoleInit, withSpec(func(s *bootstrapv1.KThreesConfigSpec) { s.Format = bootstrapv1.Ignition }))
	f.mustReconcile(config)
	secret := f.secret(config)
	require.Equal(t, "ignition", string(secret.Data["format"]))
	var data struct {
		Ignition struct{ Version string }
	}
	require.NoError(t, json.Unmarshal(secret.Data["value"], &data))
	require.Equal(t, "3.4.0", data.Ignition.Version)
}

func TestReconcile_CompressedCloudConfig(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete()
	config := f.machine("m", bootstrapv1.RoleInit, withSpec(func(s *bootstrapv1.KThreesConfigSpec) {
		s.Compression = bootstrapv1.CompressionGzip
	}))
	f.mustReconcile(config)
	secret := f.secret(config)
	require.Equal(t, "cloud-config", string(secret.Data["format"]))
	reader, err := gzip.NewReader(bytes.NewReader(secret.Data["value"]))
	require.NoError(t, err)
	plain, err := io.ReadAll(reader)
	require.NoError(t, err)
	require.Equal(t, true, parseUserData(t, plain).config["cluster-init"])
}

func TestReconcile_WarnsAboutLargeData(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.machine("m", "worker", withSpec(func(s *bootstrapv1.KThreesConfigSpec) {
		s.Files = []bootstrapv1.File{{Path: "/f", ContentFrom: sourceOf("big", "key")}}
	}))
	env.Create(t, envtest.Secret(f.cluster, "big", map[string]string{"key": incompressible(20 << 10)}, opaque))
	f.mustReconcile(config)
	f.requireData(config)
	const warning = "The bootstrap data is "
	require.Contains(t, strings.Join(f.events(), "\n"), "Warning LargeBootstrapData "+warning)
	for range 2 { // it is said as long as it is true
		require.Contains(t, conditions.GetMessage(config, bootstrapv1.DataSecretAvailableCondition), warning)
		f.mustReconcile(config)
	}
}

// The uncompressed data of every first server on docker exceeds Amazon EC2's limit.
func TestReconcile_DoesNotWarnOfSizeOnDocker(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.machine("m", "worker", func(machine *clusterv1.Machine, config *bootstrapv1.KThreesConfig) {
		machine.Spec.InfrastructureRef.Kind = "DevMachine"
		config.Spec.Files = []bootstrapv1.File{{Path: "/f", Content: strings.Repeat("x", 10<<10)}, {Path: "/g", Content: strings.Repeat("y", 10<<10)}}
	})
	for range 2 {
		f.mustReconcile(config)
		require.Empty(t, conditions.GetMessage(config, bootstrapv1.DataSecretAvailableCondition))
	}
	require.NotEmpty(t, sizeWarning(len(f.secret(config).Data["value"])))
	require.NotContains(t, strings.Join(f.events(), "\n"), "LargeBootstrapData")
}

func TestSizeWarning(t *testing.T) {
	require.Empty(t, sizeWarning(16384))
	require.Contains(t, sizeWarning(16385), "is 16385 bytes, which exceeds the user data limit of Amazon EC2 (16384). Reduce the size of spec.files")
	require.Contains(t, sizeWarning(40000), "Amazon EC2 (16384), Hetzner Cloud (32768). ")
}
