package controllers

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestReconcile_FirstServerInitializesTheCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete()
	config := f.machine("m", bootstrapv1.RoleInit)
	f.mustReconcile(config)
	data := f.requireData(config)

	require.Equal(t, true, data.config["cluster-init"])
	require.NotContains(t, data.config, "server")
	require.Equal(t, f.fullToken(k3s.ServerUser, serverToken), data.config["token"])
	require.Equal(t, agentToken, data.config["agent-token"])
	require.Equal(t, []any{"10.0.0.1"}, data.config["tls-san"])
	require.Equal(t, true, data.config["disable-cloud-controller"])
	require.NotContains(t, data.raw, "anonymous-auth")
	require.Equal(t, []string{"sh", "/etc/cluster-api/k3s/bootstrap.sh", "server", envtest.Version, "/var/lib/rancher/k3s"}, data.run)
	for path, secret := range map[string]string{
		"server-ca": "c-ca", "client-ca": "c-cca", "etcd/server-ca": "c-etcd", "etcd/peer-ca": "c-etcd-peer", "request-header-ca": "c-proxy",
	} {
		ca := f.readSecret(secret)
		require.Equal(t, string(ca.Data["tls.crt"]), data.files["/var/lib/rancher/k3s/server/tls/"+path+".crt"])
		require.Equal(t, string(ca.Data["tls.key"]), data.files["/var/lib/rancher/k3s/server/tls/"+path+".key"])
	}
	require.Equal(t, string(f.readSecret("c-sa").Data["tls.key"]), data.files["/var/lib/rancher/k3s/server/tls/service.key"])
	require.Equal(t, "server: \"https://10.0.0.1:6443\"\n", data.files["/etc/cluster-api/k3s/90-join.yaml"])

	expiry, err := time.Parse(time.RFC3339, config.Annotations[clusterv1.MachineCertificatesExpiryDateAnnotation])
	require.NoError(t, err)
	require.WithinDuration(t, time.Now().AddDate(0, 0, 365), expiry, time.Minute)
	require.Contains(t, strings.Join(f.events(), "\n"), "Normal DataSecretCreated Created Secret m with the bootstrap data of a first server")
}

func TestReconcile_OtherServersJoin(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.machine("m", bootstrapv1.RoleJoin)
	f.mustReconcile(config)
	data := f.requireData(config)

	require.Equal(t, "https://10.0.0.1:6443", data.config["server"])
	require.NotContains(t, data.config, "cluster-init")
	require.Equal(t, f.fullToken(k3s.ServerUser, serverToken), data.config["token"])
	require.Equal(t, agentToken, data.config["agent-token"])
	require.Equal(t, f.serverCA.cert+f.root.cert, data.files["/var/lib/rancher/k3s/server/tls/server-ca.crt"])
	require.NotContains(t, data.all(), "PRIVATE KEY")
	require.Contains(t, config.Annotations, clusterv1.MachineCertificatesExpiryDateAnnotation)
}

func TestReconcile_WorkersJoinWithoutTheServersSecrets(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.machine("m", "worker", func(_ *clusterv1.Machine, config *bootstrapv1.KThreesConfig) {
		config.Spec.ServerConfig.TLSSan = []string{"ignored"}
		config.Spec.AgentConfig.NodeTaints = []string{"mine:NoExecute"}
	})
	f.mustReconcile(config)
	data := f.requireData(config)

	require.Equal(t, map[string]any{
		"server":     "https://10.0.0.1:6443",
		"token":      f.fullToken(k3s.NodeUser, agentToken),
		"node-taint": []any{"mine:NoExecute", "node.cluster.x-k8s.io/uninitialized:NoSchedule"},
	}, data.config)
	require.Equal(t, "agent", data.run[2])
	require.NotContains(t, data.all(), serverToken)
	require.NotContains(t, data.all(), "PRIVATE KEY")
	require.Contains(t, config.Annotations, clusterv1.MachineCertificatesExpiryDateAnnotation)
}

// The control plane recovers a lost token from this copy.
func TestReconcile_AServersDataSecretHoldsACopyOfTheToken(t *testing.T) {
	t.Parallel()
	for _, format := range []bootstrapv1.Format{bootstrapv1.CloudConfig, bootstrapv1.Ignition} {
		for order, want := range map[string]token.Token{
			bootstrapv1.RoleInit: {Server: serverToken, Agent: agentToken},
			bootstrapv1.RoleJoin: {Server: serverToken, Agent: agentToken},
			"worker":             {},
		} {
			t.Run(order+", "+string(format), func(t *testing.T) {
				f := newFixture(t).complete()
				if order != bootstrapv1.RoleInit {
					f.initialize()
				}
				config := f.machine("m", order, func(_ *clusterv1.Machine, c *bootstrapv1.KThreesConfig) { c.Spec.Format = format })
				f.mustReconcile(config)
				secret := f.secret(config)
				require.NotNil(t, secret)
				require.Equal(t, string(format), string(secret.Data["format"]))
				require.True(t, want == token.FromCopy(secret.Data))
			})
		}
	}
}

func TestReconcile_WorkersOfAClusterWithoutAgentTokenUseTheServers(t *testing.T) {
	t.Parallel()
	f := newFixture(t).initialize()
	f.createCAs()
	env.Create(t, envtest.Secret(f.cluster, "c-token", map[string]string{"value": serverToken}, f.verify))
	config := f.machine("m", "worker")
	f.mustReconcile(config)
	require.Equal(t, f.fullToken(k3s.NodeUser, serverToken), f.requireData(config).config["token"])

	server := f.machine("s", bootstrapv1.RoleJoin)
	f.mustReconcile(server)
	require.NotContains(t, f.requireData(server).config, "agent-token")
}

func TestReconcile_SecretIsWhatTheContractAsksFor(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.machine("m", "worker")
	f.mustReconcile(config)
	secret := f.secret(config)
	require.Equal(t, clusterv1.ClusterSecretType, secret.Type)
	require.Equal(t, "c", secret.Labels[clusterv1.ClusterNameLabel])
	require.Equal(t, "cloud-config", string(secret.Data["format"]))
	require.True(t, metav1.IsControlledBy(secret, config))
	require.Equal(t, "bootstrap.cluster.x-k8s.io/v1beta4", secret.OwnerReferences[0].APIVersion)
	require.Len(t, secret.Data, 2)
}

func TestReconcile_IPv6Endpoint(t *testing.T) {
	t.Parallel()
	for _, host := range []string{"fd12::250", "[fd12::250]"} {
		t.Run(host, func(t *testing.T) {
			f := newFixture(t).complete().initialize()
			f.update(f.cluster, func() { f.cluster.Spec.ControlPlaneEndpoint.Host = host })
			config := f.machine("m", bootstrapv1.RoleJoin)
			f.mustReconcile(config)
			data := f.requireData(config)
			require.Equal(t, "https://[fd12::250]:6443", data.config["server"])
			require.Equal(t, []any{"fd12::250"}, data.config["tls-san"])
		})
	}
}

func TestReconcile_FilesAndCommandsArrive(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	env.Create(t, envtest.Secret(f.cluster, "content", map[string]string{"key": "{{ v1.region }} from a Secret"}, opaque))
	config := f.machine("m", "worker", func(_ *clusterv1.Machine, config *bootstrapv1.KThreesConfig) {
		config.Spec.Files = []bootstrapv1.File{
			{Path: "/inline", Content: "{{range .items}}"},
			{Path: "/secret", ContentFrom: bootstrapv1.FileSource{Secret: bootstrapv1.SecretFileSource{Name: "content", Key: "key"}}},
		}
		config.Spec.PreK3sCommands = []string{"echo before"}
		config.Spec.PostK3sCommands = []string{"echo after"}
	})
	f.mustReconcile(config)
	data := f.requireData(config)
	require.Equal(t, "{{range .items}}", data.files["/inline"])
	require.Equal(t, "{{ v1.region }} from a Secret", data.files["/secret"])
	require.Equal(t, "echo before", data.files["/etc/cluster-api/k3s/preK3sCommands/000"])
	require.Equal(t, "echo after", data.files["/etc/cluster-api/k3s/postK3sCommands/000"])
}

// userDataLimit is the smallest limit of the clouds that people use.
const userDataLimit = 16384

func TestReconcile_DataFitEverywhere(t *testing.T) {
	t.Parallel()
	f := newFixture(t).withGeneratedSecrets()
	for _, role := range []string{"first-server", "restored-server", "joining-server", "worker"} {
		size := userDataSize(f, role, bootstrapv1.KThreesConfigSpec{})
		t.Logf("%s: %d bytes", role, size)
		require.LessOrEqual(t, size, userDataLimit, role)
	}
}

func TestReconcile_InlineFilesArePackedOnlyForCloudsWithALimit(t *testing.T) {
	t.Parallel()
	f := newFixture(t).withGeneratedSecrets().initialize()
	line := "a line of a long file\n"
	for infrastructure, visible := range map[string]bool{"TinkerbellMachine": true, "AWSMachine": false} {
		config := f.machine(strings.ToLower(infrastructure), "worker", func(m *clusterv1.Machine, c *bootstrapv1.KThreesConfig) {
			m.Spec.InfrastructureRef.Kind = infrastructure
			c.Spec.Files = []bootstrapv1.File{{Path: "/a", Content: strings.Repeat(line, 400)}}
		})
		f.mustReconcile(config)
		require.Equal(t, visible, strings.Contains(string(f.secret(config).Data["value"]), line), infrastructure)
	}
}

// withGeneratedSecrets adds the CAs and the token as the control plane generates them, so that they have their real size.
func (f *fixture) withGeneratedSecrets() *fixture {
	f.t.Helper()
	controlPlane := envtest.ControlPlane(f.cluster)
	env.Create(f.t, controlPlane)
	keeper := clustersecret.Keeper{
		Client: env.Client, APIReader: env.Client, Recorder: &events.FakeRecorder{}, Cluster: f.cluster, ControlPlane: controlPlane, Now: time.Now(),
	}
	set, err := certs.Reconcile(ctx, certs.Input{Keeper: keeper})
	require.NoError(f.t, err)
	serverCA, _ := set.Pair(certs.ServerCA)
	_, err = token.Reconcile(ctx, token.Input{Keeper: keeper, ServerCA: serverCA})
	require.NoError(f.t, err)
	return f
}

// userDataSize returns the bytes of the bootstrap data of a role with that spec. The first server must be first.
func userDataSize(f *fixture, role string, spec bootstrapv1.KThreesConfigSpec) int {
	order := map[string]string{
		"first-server": bootstrapv1.RoleInit, "joining-server": bootstrapv1.RoleJoin, "worker": "worker",
		"restored-server": bootstrapv1.RoleRestore,
	}[role]
	if role != "first-server" {
		f.initialize()
	}
	changes := []func(*clusterv1.Machine, *bootstrapv1.KThreesConfig){withSpec(func(s *bootstrapv1.KThreesConfigSpec) { *s = spec })}
	if order == bootstrapv1.RoleRestore {
		changes = append(changes, bucket, restores("etcd-snapshot-production-control-plane-x7k2p-1767225600.zip"))
	}
	config := f.machine(role, order, changes...)
	f.mustReconcile(config)
	return len(f.secret(config).Data["value"])
}

func (f *fixture) readSecret(name string) *corev1.Secret {
	f.t.Helper()
	secret := &corev1.Secret{}
	require.NoError(f.t, env.Client.Get(ctx, client.ObjectKey{Namespace: f.cluster.Namespace, Name: name}, secret))
	return secret
}

func (f *fixture) fullToken(user, password string) string {
	f.t.Helper()
	full, err := k3s.FullToken(f.readSecret("c-ca").Data["tls.crt"], user, password)
	require.NoError(f.t, err)
	return full
}
