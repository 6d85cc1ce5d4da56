package manifests

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

type controlPlaneCase struct {
	name   string
	change func(*controlplanev1.KThreesControlPlane)
	want   refusal
}

// controlPlaneCases hold for a control plane on create and on update.
var controlPlaneCases = []controlPlaneCase{
	{"one replica", replicas(1), refusal{}},
	{"three replicas", replicas(3), refusal{}},
	{"no replicas", replicas(0), refusal{"spec.replicas", "replicas must be 1 or more"}},
	{"fewer than no replicas", replicas(-1), refusal{"spec.replicas", "replicas must be 1 or more"}},
	{"two replicas", replicas(2), refusal{"spec.replicas", "replicas must be odd"}},

	{"surge", surge(3, intstr.FromInt32(1)), refusal{}},
	{"no surge", surge(3, intstr.FromInt32(0)), refusal{}},
	{"no surge with one replica", surge(1, intstr.FromInt32(0)), refusal{"spec", "requires at least 3 replicas"}},
	{"surge of two", surge(3, intstr.FromInt32(2)), refusal{maxSurgePath, "must be the number 0 or 1"}},
	{"surge in percent", surge(3, intstr.FromString("50%")), refusal{maxSurgePath, "must be the number 0 or 1"}},
	{"surge as text", surge(3, intstr.FromString("1")), refusal{maxSurgePath, "must be the number 0 or 1"}},

	{"in place", inPlace(controlplanev1.InPlace, 60), refusal{}},
	{"in place with a short timeout", inPlace(controlplanev1.InPlace, 59), refusal{inPlacePath + ".timeoutSeconds", "greater than or equal to 60"}},
	{"inPlace without its type", inPlace("", 60), refusal{inPlacePath, "only be set when type is InPlace"}},
	{"inPlace with a rolling update", inPlace(controlplanev1.RollingUpdate, 60), refusal{inPlacePath, "only be set when type is InPlace"}},

	{"version", version("v1.36.3+k3s1"), refusal{}},
	{"release candidate", version("v1.37.0-rc2+k3s1"), refusal{}},
	{"version without v", version("1.36.3+k3s1"), refusal{"spec.version", versionForm}},
	{"version of Kubernetes", version("v1.36.3"), refusal{"spec.version", versionForm}},
	{"version of RKE2", version("v1.36.3+rke2r1"), refusal{"spec.version", versionForm}},
	{"image tag", version("v1.36.3-k3s1"), refusal{"spec.version", versionForm}},
	{"version without patch", version("v1.36+k3s1"), refusal{"spec.version", versionForm}},
	{"version with leading zero", version("v1.036.3+k3s1"), refusal{"spec.version", versionForm}},
	{"channel", version("stable"), refusal{"spec.version", versionForm}},
	{"text after the version", version("v1.36.3+k3s1 "), refusal{"spec.version", versionForm}},

	{"task image", taskImage("rancher/k3s-upgrade"), refusal{}},
	{"task image in a registry with a port", taskImage("registry.example.com:5000/mirror/k3s-upgrade"), refusal{}},
	{"task image with a tag", taskImage("rancher/k3s-upgrade:latest"), refusal{taskImagePath, "without a tag or digest"}},
	{"task image with a digest", taskImage("rancher/k3s-upgrade@sha256:0"), refusal{taskImagePath, "without a tag or digest"}},

	{"naming", naming("k3s.{{.cluster.name}}-{{ .kthreesControlPlane.name }}--cp0-{{ .random }}"), refusal{}},
	{"naming without random", naming("{{ .cluster.name }}"), refusal{namingPath, "must contain {{ .random }}"}},
	{"naming in upper case", naming("{{ .cluster.name }}-CP-{{ .random }}"), refusal{namingPath, hostNames}},
	{"naming with an unknown variable", naming("{{ .machine.name }}-{{ .random }}"), refusal{namingPath, hostNames}},
	{"naming with a function", naming(`{{ range 3 }}{{ end }}{{ .random }}`), refusal{namingPath, hostNames}},
	{"naming with an open brace", naming("{{ .cluster.name -{{ .random }}"), refusal{namingPath, hostNames}},
	{"naming with a space", naming("cp {{ .random }}"), refusal{namingPath, hostNames}},
	{"naming with a dash first", naming("-{{ .random }}"), refusal{namingPath, hostNames}},
	{"naming with a dot last", naming("{{ .random }}."), refusal{namingPath, hostNames}},
	{"naming with a dash before a dot", naming("cp-.{{ .random }}"), refusal{namingPath, hostNames}},

	{"snapshot in the bucket", restore("etcd-snapshot-a-1"), refusal{}},
	{"snapshot in a file", restore("/srv/snapshot"), refusal{}},
	{"snapshot with a folder", restore("folder/snapshot"), refusal{"spec.restore.snapshot", "without the folder"}},

	{"shared join token", func(c *controlplanev1.KThreesControlPlane) { c.Spec.KThreesConfigSpec.JoinToken = "Shared" }, refusal{}},
	{
		"join token per machine", func(c *controlplanev1.KThreesControlPlane) { c.Spec.KThreesConfigSpec.JoinToken = "PerMachine" },
		refusal{"spec.kthreesConfigSpec.joinToken", "cannot be PerMachine"},
	},

	{"node name of the instance", nodeName("cp-{{ ds.meta_data.local_hostname }}"), refusal{}},
	{"one node name for all", nodeName("server"), refusal{"spec", "must be unique per machine"}},

	{
		"taint that Cluster API manages", func(c *controlplanev1.KThreesControlPlane) {
			c.Spec.MachineTemplate.Spec.Taints = []clusterv1.MachineTaint{{
				Key: "a", Effect: "NoSchedule", Propagation: clusterv1.MachineTaintPropagationAlways,
			}}
		}, refusal{},
	},
	{
		"certificates that expire soon when they are new", func(c *controlplanev1.KThreesControlPlane) {
			c.Spec.Rollout.Before.CertificatesExpiryDays = 365
		}, refusal{"spec.rollout.before.certificatesExpiryDays", "less than or equal to 300"},
	},
	{
		"infrastructure without kind", func(c *controlplanev1.KThreesControlPlane) {
			c.Spec.MachineTemplate.Spec.InfrastructureRef.Kind = ""
		}, refusal{"spec.machineTemplate.spec.infrastructureRef.kind", "Required value"},
	},
}

const (
	maxSurgePath = "spec.rollout.strategy.rollingUpdate.maxSurge"
	versionForm  = "for example v1.36.5+k3s1"
	namingPath   = "spec.machineNaming.template"
	hostNames    = "must produce valid host names"
)

func replicas(n int32) func(*controlplanev1.KThreesControlPlane) {
	return func(c *controlplanev1.KThreesControlPlane) { c.Spec.Replicas = new(n) }
}

func version(v string) func(*controlplanev1.KThreesControlPlane) {
	return func(c *controlplanev1.KThreesControlPlane) { c.Spec.Version = v }
}

func surge(n int32, maxSurge intstr.IntOrString) func(*controlplanev1.KThreesControlPlane) {
	return func(c *controlplanev1.KThreesControlPlane) {
		c.Spec.Replicas = new(n)
		c.Spec.Rollout.Strategy.RollingUpdate.MaxSurge = &maxSurge
	}
}

func naming(template string) func(*controlplanev1.KThreesControlPlane) {
	return func(c *controlplanev1.KThreesControlPlane) { c.Spec.MachineNaming.Template = template }
}

const inPlacePath = "spec.rollout.strategy.inPlace"

func inPlace(strategy controlplanev1.RolloutStrategyType, timeoutSeconds int32) func(*controlplanev1.KThreesControlPlane) {
	return func(c *controlplanev1.KThreesControlPlane) {
		c.Spec.Rollout.Strategy = controlplanev1.RolloutStrategy{Type: strategy, InPlace: controlplanev1.InPlaceSpec{TimeoutSeconds: timeoutSeconds}}
	}
}

const taskImagePath = "spec.nodeTasks.imageRepository"

func taskImage(repository string) func(*controlplanev1.KThreesControlPlane) {
	return func(c *controlplanev1.KThreesControlPlane) { c.Spec.NodeTasks.ImageRepository = repository }
}

func restore(snapshot string) func(*controlplanev1.KThreesControlPlane) {
	return func(c *controlplanev1.KThreesControlPlane) {
		c.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: snapshot, RequestedAt: metav1.Now()}
	}
}

func nodeName(name string) func(*controlplanev1.KThreesControlPlane) {
	return func(c *controlplanev1.KThreesControlPlane) { c.Spec.KThreesConfigSpec.AgentConfig.NodeName = name }
}

// externalDatastore makes the servers use a datastore other than the embedded etcd.
func externalDatastore(c *controlplanev1.KThreesControlPlane) {
	c.Spec.KThreesConfigSpec.ServerConfig.Datastore.Endpoint = "mysql://db"
}

// extraDatastore does so in the way there was before the field.
func extraDatastore(c *controlplanev1.KThreesControlPlane) {
	c.Spec.KThreesConfigSpec.ServerConfig.Datastore = bootstrapv1.DatastoreSpec{}
	c.Spec.KThreesConfigSpec.ServerConfig.ExtraConfig = bootstrapv1.ExtraConfig{
		"datastore-endpoint": apiextensionsv1.JSON{Raw: []byte(`"mysql://db"`)},
	}
}

func TestControlPlane_IsCheckedOnCreateAndUpdate(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	for _, c := range controlPlaneCases {
		t.Run(c.name, func(t *testing.T) {
			requireOnCreateAndUpdate(t, c.want,
				func() client.Object { return controlPlane(namespace) },
				func(obj client.Object) { c.change(obj.(*controlplanev1.KThreesControlPlane)) })
		})
	}
}

// The API server checks a field only when it changes.
func TestControlPlane_CanBeEditedWithANamingFromBeforeTheRules(t *testing.T) {
	ctx, namespace := context.Background(), env.Namespace(t)
	setRules := func(rules apiextensionsv1.ValidationRules) (before apiextensionsv1.ValidationRules) {
		crd := getCRD(t, "KThreesControlPlane")
		fields := stored(crd).Schema.OpenAPIV3Schema.Properties["spec"].Properties
		machineNaming := fields["machineNaming"]
		before, machineNaming.XValidations = machineNaming.XValidations, rules
		fields["machineNaming"] = machineNaming
		require.NoError(t, env.Client.Update(ctx, crd))
		return before
	}
	invalid := func() *controlplanev1.KThreesControlPlane {
		obj := controlPlane(namespace)
		naming("CP-{{ .random }}")(obj)
		return obj
	}

	rules, old := setRules(nil), invalid()
	require.Eventually(t, func() bool { return env.Client.Create(ctx, old) == nil }, time.Minute, 100*time.Millisecond)
	setRules(rules)
	require.Eventually(t, func() bool { return env.Client.Create(ctx, invalid()) != nil }, time.Minute, 100*time.Millisecond)

	replicas(3)(old)
	require.NoError(t, env.Client.Update(ctx, old))
	naming("SERVER-{{ .random }}")(old)
	requireRefusal(t, refusal{namingPath, hostNames}, env.Client.Update(ctx, old))
}

// templateCases are those of a control plane that a template has the fields for.
var templateCases = []struct {
	name   string
	change func(*controlplanev1.KThreesControlPlaneTemplateResourceSpec)
	want   refusal
}{
	{"surge", func(s *controlplanev1.KThreesControlPlaneTemplateResourceSpec) {
		s.Rollout.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(0))
	}, refusal{}},
	{"surge of two", func(s *controlplanev1.KThreesControlPlaneTemplateResourceSpec) {
		s.Rollout.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(2))
	}, refusal{"spec.template." + maxSurgePath, "must be the number 0 or 1"}},
	{"inPlace without its type", func(s *controlplanev1.KThreesControlPlaneTemplateResourceSpec) {
		s.Rollout.Strategy.InPlace.Fallback = controlplanev1.FallbackReplace
	}, refusal{"spec.template." + inPlacePath, "only be set when type is InPlace"}},
	{"task image with a tag", func(s *controlplanev1.KThreesControlPlaneTemplateResourceSpec) {
		s.NodeTasks.ImageRepository = "rancher/k3s-upgrade:latest"
	}, refusal{"spec.template." + taskImagePath, "without a tag or digest"}},
	{"naming", func(s *controlplanev1.KThreesControlPlaneTemplateResourceSpec) {
		s.MachineNaming.Template = "{{ .random }}"
	}, refusal{}},
	{"naming without random", func(s *controlplanev1.KThreesControlPlaneTemplateResourceSpec) {
		s.MachineNaming.Template = "random"
	}, refusal{"spec.template." + namingPath, "must contain {{ .random }}"}},
	{"expiry days", func(s *controlplanev1.KThreesControlPlaneTemplateResourceSpec) {
		s.Rollout.Before.CertificatesExpiryDays = controlplanev1.MaxCertificatesExpiryDays + 1
	}, refusal{"spec.template.spec.rollout.before.certificatesExpiryDays", "less than or equal to 300"}},
	{"naming in upper case", func(s *controlplanev1.KThreesControlPlaneTemplateResourceSpec) {
		s.MachineNaming.Template = "CP-{{ .random }}"
	}, refusal{"spec.template." + namingPath, hostNames}},
	{"join token per machine", func(s *controlplanev1.KThreesControlPlaneTemplateResourceSpec) {
		s.KThreesConfigSpec.JoinToken = "PerMachine"
	}, refusal{"spec.template.spec.kthreesConfigSpec.joinToken", "cannot be PerMachine"}},
	{"one node name for all", func(s *controlplanev1.KThreesControlPlaneTemplateResourceSpec) {
		s.KThreesConfigSpec.AgentConfig.NodeName = "server"
	}, refusal{"spec.template.spec", "must be unique per machine"}},
}

func TestControlPlaneTemplate_IsCheckedOnCreateAndUpdate(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	for _, c := range templateCases {
		t.Run(c.name, func(t *testing.T) {
			requireOnCreateAndUpdate(t, c.want,
				func() client.Object { return controlPlaneTemplate(namespace) },
				func(obj client.Object) {
					c.change(&obj.(*controlplanev1.KThreesControlPlaneTemplate).Spec.Template.Spec)
				})
		})
	}
}

// configTemplateRefusal is what a template for workers refuses besides configCases.
var configTemplateRefusal = refusal{"spec.template", "must be unique per machine"}

func TestConfigTemplate_RefusesOneNodeNameForAll(t *testing.T) {
	t.Parallel()
	template := kinds[1]
	obj := template.object(env.Namespace(t))
	template.config(obj).AgentConfig.NodeName = "worker"
	requireRefusal(t, configTemplateRefusal, env.Client.Create(context.Background(), obj))
	template.config(obj).AgentConfig.NodeName = "{{ ds.meta_data.local_hostname }}"
	require.NoError(t, env.Client.Create(context.Background(), obj))
}

func TestControlPlane_DefaultsToOneReplica(t *testing.T) {
	t.Parallel()
	obj := controlPlane(env.Namespace(t))
	obj.Spec.Replicas = nil
	require.NoError(t, env.Client.Create(context.Background(), obj))
	require.Equal(t, new(int32(1)), obj.Spec.Replicas)
}

// scaleCases change the replicas of an existing control plane, as kubectl scale and autoscalers do.
var scaleCases = []struct {
	name  string
	given func(*controlplanev1.KThreesControlPlane)
	to    int32
	want  refusal
}{
	{"up", replicas(1), 3, refusal{}},
	{"down", replicas(3), 1, refusal{}},
	{"to an even number", replicas(3), 2, refusal{"spec.replicas", "replicas must be odd"}},
	{"to zero", replicas(1), 0, refusal{"spec.replicas", "replicas must be 1 or more"}},
	{"to an even number with an external datastore", externalDatastore, 2, refusal{}},
	{"to zero with an external datastore", externalDatastore, 0, refusal{"spec.replicas", "replicas must be 1 or more"}},
	{"down without surge", surge(5, intstr.FromInt32(0)), 3, refusal{}},
	{"down to one without surge", surge(3, intstr.FromInt32(0)), 1, refusal{"spec", "requires at least 3 replicas"}},
}

func TestControlPlane_IsCheckedOnScale(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	for _, c := range scaleCases {
		t.Run(c.name, func(t *testing.T) {
			ctx := context.Background()
			obj := controlPlane(namespace)
			c.given(obj)
			require.NoError(t, env.Client.Create(ctx, obj))

			scale := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: c.to}}
			requireRefusal(t, c.want, env.Client.SubResource("scale").Update(ctx, obj, client.WithSubResourceBody(scale)))

			env.Refresh(t, obj)
			require.Equal(t, c.want == refusal{}, *obj.Spec.Replicas == c.to, "replicas changed")
		})
	}
}

// datastoreCases change where an existing control plane keeps its data.
var datastoreCases = []struct {
	name          string
	given, change func(*controlplanev1.KThreesControlPlane)
	want          refusal
}{
	{"to an external datastore", nothing, externalDatastore, refusal{"spec", "cannot switch between"}},
	{"to the embedded etcd", externalDatastore, func(c *controlplanev1.KThreesControlPlane) {
		c.Spec.KThreesConfigSpec.ServerConfig.Datastore = bootstrapv1.DatastoreSpec{}
	}, refusal{"spec", "cannot switch between"}},
	{"to another endpoint", externalDatastore, func(c *controlplanev1.KThreesControlPlane) {
		c.Spec.KThreesConfigSpec.ServerConfig.Datastore = bootstrapv1.DatastoreSpec{EndpointFrom: fromSecret}
	}, refusal{}},
	{"to an external datastore in extraConfig", nothing, extraDatastore, refusal{"spec", "cannot switch between"}},
	{"from extraConfig to the field", extraDatastore, func(c *controlplanev1.KThreesControlPlane) {
		c.Spec.KThreesConfigSpec.ServerConfig.ExtraConfig = nil
		externalDatastore(c)
	}, refusal{}},
	{"from the field to extraConfig", externalDatastore, extraDatastore, refusal{}},
	{"to that of a snapshot", externalDatastore, restore("snapshot"), refusal{"spec.restore", "restore an external datastore with its own tools"}},
}

func nothing(*controlplanev1.KThreesControlPlane) {}

func TestControlPlane_KeepsItsDatastore(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	for _, c := range datastoreCases {
		t.Run(c.name, func(t *testing.T) {
			obj := controlPlane(namespace)
			c.given(obj)
			require.NoError(t, env.Client.Create(context.Background(), obj))
			c.change(obj)
			requireRefusal(t, c.want, env.Client.Update(context.Background(), obj))
		})
	}
}
