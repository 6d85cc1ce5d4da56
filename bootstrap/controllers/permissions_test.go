package controllers

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/cache/cachetrim"
	"github.com/capk3s/capk3s/test/envtest"
)

// restrict limits the reconciler to the permissions of the provider's role.
func (f *fixture) restrict() *fixture {
	f.t.Helper()
	config := rest.CopyConfig(env.Config)
	config.Impersonate = rest.ImpersonationConfig{UserName: f.grantRole()}
	restricted, err := client.NewWithWatch(config, client.Options{Scheme: env.Scheme})
	require.NoError(f.t, err)
	restricted, f.counter = envtest.Count(restricted)
	f.r.Client, f.r.APIReader = trimmed(restricted, cachetrim.ForBootstrap), restricted
	return f
}

// keptByAControlPlane are the Secrets of cluster c as its control plane leaves them.
func (f *fixture) keptByAControlPlane() *fixture {
	f.t.Helper()
	f.complete()
	controlPlane := envtest.ControlPlane(f.cluster)
	env.Create(f.t, controlPlane)
	secrets := f.secrets()
	for _, name := range clusterSecretNames("c") {
		secret, found := secrets[name]
		if !found { // The root and the kubeconfig, which the bootstrap provider doesn't need.
			secret = *envtest.Secret(f.cluster, name, map[string]string{"tls.key": "PRIVATE KEY", "value": "PRIVATE KEY"})
			env.Create(f.t, &secret)
		}
		f.update(&secret, func() {
			secret.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(controlPlane, controlplanev1.GroupVersion.WithKind("KThreesControlPlane"))}
		})
	}
	return f
}

func (f *fixture) secrets() map[string]corev1.Secret {
	f.t.Helper()
	found := &corev1.SecretList{}
	require.NoError(f.t, env.Client.List(ctx, found, client.InNamespace(f.cluster.Namespace)))
	secrets := map[string]corev1.Secret{}
	for _, secret := range found.Items {
		secrets[secret.Name] = secret
	}
	return secrets
}

// hostile is an action of a tenant who cannot write Secrets. It returns the config to reconcile.
type hostile func(f *fixture) *bootstrapv1.KThreesConfig

// No KThreesConfig can make the bootstrap provider create or change a control plane Secret.
func TestReconcile_NeverModifiesTokenOrCASecrets(t *testing.T) {
	tests := map[string]hostile{
		"that uses a token as its bootstrap data": func(f *fixture) *bootstrapv1.KThreesConfig {
			config := f.machine("c-token", "worker", func(m *clusterv1.Machine, _ *bootstrapv1.KThreesConfig) {
				m.Spec.Bootstrap.DataSecretName = new("c-token")
			})
			f.updateStatus(config, func() { config.Status.DataSecretName = "c-token" })
			return config
		},
		"that says to have a token as its bootstrap data": func(f *fixture) *bootstrapv1.KThreesConfig {
			config := f.machine("m", "worker", func(m *clusterv1.Machine, _ *bootstrapv1.KThreesConfig) {
				m.Spec.Bootstrap.DataSecretName = new("c-token")
			})
			f.updateStatus(config, func() { config.Status.DataSecretName = "c-token" })
			return config
		},
		"that is controlled by the control plane and marked as its work": func(f *fixture) *bootstrapv1.KThreesConfig {
			config := f.machine("c-token", "worker")
			f.update(config, func() {
				config.Labels = map[string]string{bootstrapv1.DataSecretLabel: "", controlplanev1.ManagedLabel: ""}
				owner := f.secrets()["c-token"].OwnerReferences[0]
				owner.Controller = nil
				config.OwnerReferences = append(config.OwnerReferences, owner)
			})
			return config
		},
	}
	for _, suffix := range clusterSecretNames("") {
		for _, cluster := range []string{"c", "another"} {
			name := cluster + suffix
			tests["named "+name] = func(f *fixture) *bootstrapv1.KThreesConfig { return f.machine(name, "worker") }
		}
	}
	for name, attack := range tests {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t).keptByAControlPlane().initialize().restrict()
			before := f.secrets()
			config := attack(f)
			for range 3 {
				f.mustReconcile(config)
			}
			after := f.secrets()
			for name := range before {
				require.Equal(t, before[name].ResourceVersion, after[name].ResourceVersion, name)
			}
			require.ElementsMatch(t, slices.Collect(maps.Keys(before)), slices.Collect(maps.Keys(after)))
		})
	}
}

// fileFrom returns files whose content comes from the keys of a Secret.
func fileFrom(secret string, keys ...string) []bootstrapv1.File {
	var files []bootstrapv1.File
	for _, key := range keys {
		source := bootstrapv1.FileSource{Secret: bootstrapv1.SecretFileSource{Name: secret, Key: key}}
		files = append(files, bootstrapv1.File{Path: "/" + key, ContentFrom: source})
	}
	return files
}

// The owner references of a Secret may have been lost in a restore.
func TestReconcile_ProtectsControlPlaneSecretsWithoutOwnerReferences(t *testing.T) {
	f := newFixture(t).complete().initialize().restrict()
	config := f.machine("c-token", "worker")
	before := f.readSecret("c-token")
	f.mustReconcile(config)
	require.Equal(t, bootstrapv1.ForeignSecretReason, conditions.GetReason(config, bootstrapv1.DataSecretAvailableCondition))
	require.Equal(t, before.ResourceVersion, f.readSecret("c-token").ResourceVersion)
}

func TestReconcile_RejectsFilesFromClusterCredentials(t *testing.T) {
	ofAnother := func(s *corev1.Secret) { opaque(s); s.Labels[clusterv1.ClusterNameLabel] = "d" }
	for name, tt := range map[string]struct {
		secret, key string
		change      func(*corev1.Secret)
		refused     bool
	}{
		"a token of Cluster API's type":    {"d-token", "value", func(*corev1.Secret) {}, true},
		"a user's token for a cluster":     {"d-token", "value", ofAnother, true},
		"the bootstrap data of a server":   {"server-0", "value", func(*corev1.Secret) {}, true},
		"a CA's key":                       {"d-ca", "tls.key", ofAnother, true},
		"a CA's certificate":               {"d-ca", "tls.crt", func(*corev1.Secret) {}, false},
		"another Secret that ends in -ca":  {"registry-ca", "ca.crt", opaque, false},
		"another Secret without any label": {"other", "key", func(s *corev1.Secret) { opaque(s); s.Labels = nil }, false},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t).complete().initialize().restrict()
			env.Create(t, envtest.Secret(f.cluster, tt.secret, map[string]string{tt.key: "content of the Secret"}, tt.change))
			config := f.machine("m", "worker", func(_ *clusterv1.Machine, c *bootstrapv1.KThreesConfig) { c.Spec.Files = fileFrom(tt.secret, tt.key) })
			f.mustReconcile(config)
			if tt.refused {
				f.requireWaiting(config, bootstrapv1.InvalidConfigReason, "Secret "+tt.secret+" contains cluster credentials")
				return
			}
			require.Equal(t, "content of the Secret", f.requireData(config).files["/"+tt.key])
		})
	}
}

// Like files, the other fields that reference Secrets must reject cluster credentials.
func TestReconcile_RejectsSettingsFromClusterCredentials(t *testing.T) {
	token := bootstrapv1.FileSource{Secret: bootstrapv1.SecretFileSource{Name: "d-token", Key: "value"}}
	for field, set := range map[string]func(*bootstrapv1.KThreesConfigSpec){
		"agentConfig.registries.contentFrom":  func(s *bootstrapv1.KThreesConfigSpec) { s.AgentConfig.Registries.ContentFrom = token },
		"serverConfig.datastore.endpointFrom": func(s *bootstrapv1.KThreesConfigSpec) { s.ServerConfig.Datastore.EndpointFrom = token },
		"serverConfig.datastore.tlsSecret": func(s *bootstrapv1.KThreesConfigSpec) {
			s.ServerConfig.Datastore = bootstrapv1.DatastoreSpec{Endpoint: "postgres://db", TLSSecret: bootstrapv1.SecretReference{Name: "d-token"}}
		},
		"serverConfig.etcdSnapshots.s3.secret": func(s *bootstrapv1.KThreesConfigSpec) {
			s.ServerConfig.EtcdSnapshots.S3 = bootstrapv1.SnapshotS3Spec{Bucket: "b", Secret: bootstrapv1.SecretReference{Name: "d-token"}}
		},
	} {
		t.Run(field, func(t *testing.T) {
			f := newFixture(t).complete().initialize().restrict()
			env.Create(t, envtest.Secret(f.cluster, "d-token", map[string]string{"value": "content of the Secret", "ca.crt": "content of the Secret"}))
			config := f.machine("m", bootstrapv1.RoleJoin, func(_ *clusterv1.Machine, c *bootstrapv1.KThreesConfig) { set(&c.Spec) })
			f.mustReconcile(config)
			f.requireWaiting(config, bootstrapv1.InvalidConfigReason, "spec."+field)
			f.requireWaiting(config, bootstrapv1.InvalidConfigReason, "Secret d-token contains cluster credentials")
		})
	}
}

// A Secret reference is always resolved in the config's own namespace.
func TestReconcile_DoesNotReadOtherNamespaces(t *testing.T) {
	other := newFixture(t).complete().initialize()
	foreign := other.machine("m", "worker")
	env.Create(t, envtest.Secret(other.cluster, "content", map[string]string{"key": "theirs"}, opaque))
	theirs := other.cluster.Namespace

	for _, name := range []string{"content", theirs + "/content", "../" + theirs + "/content", "../../" + theirs + "/secrets/content", "%2e%2e/" + theirs} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t).complete().initialize().restrict()
			config := f.machine("m", "worker", func(_ *clusterv1.Machine, c *bootstrapv1.KThreesConfig) { c.Spec.Files = fileFrom(name, "key") })
			_, _ = f.reconcile(config)
			require.Nil(t, f.secret(config))
			require.False(t, conditions.IsTrue(config, bootstrapv1.DataSecretAvailableCondition))
		})
	}

	t.Run("the Machine of another namespace as owner", func(t *testing.T) {
		f := newFixture(t).restrict()
		config := envtest.Config(other.machineOf(foreign))
		config.Namespace = f.cluster.Namespace
		env.Create(t, config)
		f.mustReconcile(config)
		require.Nil(t, f.secret(config))
		require.Empty(t, f.counter.Writes())
	})
}

// The provider's role must deny operations that the provider never needs.
func TestRole_AllowsNothingButBootstrapData(t *testing.T) {
	f := newFixture(t)
	user := f.grantRole()
	for name, tt := range map[string]struct {
		group    string
		resource string
		verbs    []string
		allowed  bool
	}{
		"reads and writes Secrets": {"", "secrets", []string{"get", "list", "watch", "create", "patch"}, true},
		// Needed to change owners where OwnerReferencesPermissionEnforcement is on; no Secret is ever deleted.
		"owns Secrets":         {"", "secrets", []string{"delete"}, true},
		"replaces no Secret":   {"", "secrets", []string{"update", "deletecollection"}, false},
		"reads Machines":       {"cluster.x-k8s.io", "machines", []string{"get", "list", "watch"}, true},
		"changes no Machine":   {"cluster.x-k8s.io", "machines", []string{"create", "update", "patch", "delete"}, false},
		"changes no Cluster":   {"cluster.x-k8s.io", "clusters", []string{"create", "update", "patch", "delete"}, false},
		"makes no config":      {"bootstrap.cluster.x-k8s.io", "kthreesconfigs", []string{"create", "delete"}, false},
		"has no control plane": {"controlplane.cluster.x-k8s.io", "kthreescontrolplanes", []string{"get", "create", "update", "patch", "delete"}, false},
		"gets no more rights":  {"rbac.authorization.k8s.io", "clusterrolebindings", []string{"get", "create", "patch", "bind", "escalate"}, false},
		"is nobody else":       {"", "serviceaccounts", []string{"get", "create", "impersonate"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			for _, verb := range tt.verbs {
				require.Equal(t, tt.allowed, f.allowed(user, tt.group, tt.resource, verb), verb)
			}
		})
	}
}
