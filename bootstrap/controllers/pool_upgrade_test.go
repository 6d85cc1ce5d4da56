package controllers

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/tier"
)

// releasedPool is a MachinePool with bootstrap data that a release rendered. The README beside the data lists the inputs.
type releasedPool struct {
	*fixture
	pool   *clusterv1.MachinePool
	config *bootstrapv1.KThreesConfig
	data   []byte
}

func releasedFile(t *testing.T, name string) []byte {
	t.Helper()
	content, err := os.ReadFile(filepath.Join("../../internal/legacy/testdata", name))
	require.NoError(t, err)
	return content
}

func newReleasedPool(t *testing.T, release, specName string) *releasedPool {
	t.Helper()
	var specs map[string]bootstrapv1.KThreesConfigSpec
	require.NoError(t, yaml.Unmarshal(releasedFile(t, "specs.yaml"), &specs))
	spec := specs[specName]
	if release == "v0.1.0" && len(spec.PreK3sCommands) > 0 {
		spec.CommandShell = bootstrapv1.SharedCommandShell // The conversion from v1beta3 sets it.
	}

	f := newFixture(t).initialize()
	f.update(f.cluster, func() { f.cluster.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: "c.example", Port: 6443} })
	f.serverCA = &testCA{cert: string(releasedFile(t, "ca.crt")), keyPEM: string(releasedFile(t, "ca.key"))}
	f.createToken()
	for _, name := range []string{"c-ca", "c-cca", "c-etcd", "c-etcd-peer", "c-proxy"} {
		env.Create(t, envtest.Secret(f.cluster, name, map[string]string{"tls.crt": f.serverCA.cert, "tls.key": f.serverCA.keyPEM}))
	}
	env.Create(t, envtest.Secret(f.cluster, "c-sa", map[string]string{"tls.key": f.serverCA.keyPEM}),
		envtest.Secret(f.cluster, "content", map[string]string{"key": "old", "registries": "mirrors: {docker.io: {endpoint: [https://mirror.example]}}\n"}, opaque))

	p := &releasedPool{fixture: f, pool: f.machinePool("v1.35.1+k3s1"), data: releasedFile(t, release+"/worker-"+specName)}
	p.config = f.poolConfig(p.pool, "p", spec)
	env.Create(t, envtest.Secret(f.cluster, "p", map[string]string{"value": string(p.data), "format": string(formatOf(&spec))}, func(secret *corev1.Secret) {
		secret.Labels[bootstrapv1.DataSecretLabel] = ""
		secret.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(p.config, kind)}
	}))
	return p
}

// keepsData reconciles the pool, and reports whether it still has the release's data.
func (p *releasedPool) keepsData() bool {
	p.t.Helper()
	p.mustReconcile(p.config)
	require.True(p.t, conditions.IsTrue(p.config, bootstrapv1.DataSecretAvailableCondition), "%v", p.config.Status.Conditions)
	return bytes.Equal(p.data, p.secret(p.config).Data["value"])
}

func TestReconcile_PoolKeepsTheDataOfEveryRelease(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	common := []string{"default", "gzip", "templated", "full", "ignition"}
	for release, specs := range map[string][]string{"v0.1.0": common, "v0.6.0": append(common, "corrected")} {
		for _, spec := range specs {
			t.Run(release+"/"+spec, func(t *testing.T) {
				p := newReleasedPool(t, release, spec)
				require.True(t, p.keepsData())
				p.counter.Reset()
				require.True(t, p.keepsData())
				require.Empty(t, p.counter.Writes())
				require.Empty(t, p.events())
			})
		}
	}
}

// The conversion sets spec.compatibility when a manifest of cluster-api-k3s replaces the object, before or after the upgrade.
func TestReconcile_PoolKeepsItsDataWhenCompatibilityIsSet(t *testing.T) {
	t.Parallel()
	p := newReleasedPool(t, "v0.6.0", "full")
	for _, compatibility := range []bootstrapv1.Compatibility{bootstrapv1.ClusterAPIK3sCompatibility, ""} {
		p.update(p.config, func() { p.config.Spec.Compatibility = compatibility })
		require.True(t, p.keepsData())
	}
}

// The docker provider replaces instances only for a different image, so its pools can get the provider's mark at once.
func TestReconcile_DockerPoolOfAReleaseIsRenderedAgainOnce(t *testing.T) {
	t.Parallel()
	p := newReleasedPool(t, "v0.6.0", "default")
	p.update(p.pool, func() { p.pool.Spec.Template.Spec.InfrastructureRef.Kind = "DevMachinePool" })
	require.False(t, p.keepsData())
	p.data = p.secret(p.config).Data["value"]
	require.True(t, bytes.Contains(p.data, []byte("capd.bootstrap.started")))
	p.counter.Reset()
	require.True(t, p.keepsData())
	require.Empty(t, p.counter.Writes())
}

// The data of a release stands for data that a later operator would render differently. Its digest is pinned because it is stored:
// a different result would render the data of every MachinePool again.
func TestReconcile_PoolDigestIsStable(t *testing.T) {
	t.Parallel()
	p := newReleasedPool(t, "v0.6.0", "full")
	require.True(t, p.keepsData())
	require.Equal(t, "fb39ed42409c85272b2788178b405b3caabe45ce4d45d0b1a090108dcd489944", p.secret(p.config).Annotations["bootstrap.cluster.x-k8s.io/k3s-inputs"])

	p.update(p.config, func() { p.config.Spec.ServerConfig.ClusterDomain = "ignored.example" })
	require.True(t, p.keepsData(), "workers do not use serverConfig")
}

func TestReconcile_ChangesReachThePoolDataOfARelease(t *testing.T) {
	t.Parallel()
	spec := func(change func(*bootstrapv1.KThreesConfigSpec)) func(*releasedPool) {
		return func(p *releasedPool) { p.update(p.config, func() { change(&p.config.Spec) }) }
	}
	secret := func(name string, change func(map[string][]byte)) func(*releasedPool) {
		return func(p *releasedPool) {
			secret := p.readSecret(name)
			p.update(secret, func() { change(secret.Data) })
		}
	}
	changes := map[string]func(*releasedPool){
		"version": func(p *releasedPool) { p.update(p.pool, func() { p.pool.Spec.Template.Spec.Version = "v1.35.1+k3s2" }) },
		"token":   func(p *releasedPool) { p.rotate(p.readSecret("c-token")) },
		"endpoint": func(p *releasedPool) {
			p.update(p.cluster, func() { p.cluster.Spec.ControlPlaneEndpoint.Port = 443 })
		},
		"CA hash":         secret("c-ca", func(data map[string][]byte) { data["tls.crt"] = append(data["tls.crt"], '\n') }),
		"file's Secret":   secret("content", func(data map[string][]byte) { data["key"] = []byte("new") }),
		"registries":      secret("content", func(data map[string][]byte) { data["registries"] = []byte("mirrors: {}") }),
		"damaged data":    secret("p", func(data map[string][]byte) { data["value"] = []byte("#cloud-config\n") }),
		"setting":         spec(func(s *bootstrapv1.KThreesConfigSpec) { s.AgentConfig.NodeLabels = nil }),
		"removed command": spec(func(s *bootstrapv1.KThreesConfigSpec) { s.PostK3sCommands = nil }),
		"permissions":     spec(func(s *bootstrapv1.KThreesConfigSpec) { s.Files[0].Permissions = "0600" }),
		"appended text":   spec(func(s *bootstrapv1.KThreesConfigSpec) { s.Files[1].Content = "new" }),
		"shell": spec(func(s *bootstrapv1.KThreesConfigSpec) {
			s.CommandShell = map[bool]bootstrapv1.CommandShell{true: bootstrapv1.SharedCommandShell}[s.CommandShell == ""]
		}),
		"additional config": spec(func(s *bootstrapv1.KThreesConfigSpec) {
			if s.Ignition.AdditionalConfig = ""; s.Format == "" {
				s.CloudConfig.AdditionalConfig = "timezone: UTC"
			}
		}),
	}
	for name, change := range changes {
		for when, tc := range map[string]struct {
			release, spec string
			upgraded      bool
		}{
			"during the upgrade from v0.1.0": {"v0.1.0", "full", false},
			"during the upgrade from v0.6.0": {"v0.6.0", "ignition", false},
			"after the upgrade":              {"v0.6.0", "full", true},
		} {
			t.Run(name+"/"+when, func(t *testing.T) {
				p := newReleasedPool(t, tc.release, tc.spec)
				if tc.upgraded {
					require.True(t, p.keepsData())
				}
				change(p)
				p.data = p.secret(p.config).Data["value"]
				require.False(t, p.keepsData())
			})
		}
	}
}
