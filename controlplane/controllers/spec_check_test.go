package controllers

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest"
)

// Older API versions accept these specs. The only effect must be a condition.
func TestReconcile_ToleratesStoredSpecThatValidationRejects(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change  func(spec map[string]any)
		reason  string
		message string
	}{
		"valid": {func(map[string]any) {}, controlplanev1.SpecValidReason, ""},
		"an even number of servers": {
			func(spec map[string]any) { spec["replicas"] = 2 }, controlplanev1.ReplicasInvalidReason, "spec.replicas is 2",
		},
		"no servers": {
			func(spec map[string]any) { spec["replicas"] = 0 }, controlplanev1.ReplicasInvalidReason, "spec.replicas is 0",
		},
		"negative replicas": {
			func(spec map[string]any) { spec["replicas"] = -1 }, controlplanev1.ReplicasInvalidReason, "spec.replicas is -1",
		},
		"a version that is not a K3s release": {
			func(spec map[string]any) { spec["version"] = "v1.36.3" }, controlplanev1.SpecInvalidReason, "v1.36.3",
		},
		"a Go template for names": {func(spec map[string]any) {
			spec["machineNaming"] = map[string]any{"template": "cp- {{- .random }}", "validation": "Relaxed"}
		}, controlplanev1.SpecValidReason, ""},
		"a Go template that fails": {func(spec map[string]any) {
			spec["machineNaming"] = map[string]any{"template": "CP-{{ .random }}", "validation": "Relaxed"}
		}, controlplanev1.SpecInvalidReason, `spec.machineNaming.template is invalid: "CP-xxxxx" is not a host name`},
		"certificatesExpiryDays covers the whole lifetime": {func(spec map[string]any) {
			spec["rollout"] = map[string]any{"before": map[string]any{"certificatesExpiryDays": 365, "validation": "Relaxed"}}
		}, controlplanev1.SettingsIgnoredReason, "is 365, which would replace every new server at once, so 300 is used"},
		"a large file": {func(spec map[string]any) {
			spec["kthreesConfigSpec"] = map[string]any{"files": []any{map[string]any{"path": "/large", "content": strings.Repeat("x", 20000)}}}
		}, controlplanev1.SpecInvalidReason, "spec.files[0].content"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			env.Create(t, standalone(f, func(m *clusterv1.Machine) { m.Labels[clusterv1.MachineControlPlaneNameLabel] = "" }))
			env.Store(t, controlplanev1.GroupVersion.Group, "kthreescontrolplanes", f.controlPlane, tc.change)
			f.run(t, 3)

			machines := f.listMachines(t)
			require.Len(t, machines, 1)
			assert.Zero(t, machines[0].DeletionTimestamp)
			assert.True(t, metav1.IsControlledBy(&machines[0], f.controlPlane), "the Machine's metadata is written")
			condition := conditions.Get(f.controlPlane, controlplanev1.SpecValidCondition)
			require.NotNil(t, condition, "the status is written")
			assert.Equal(t, tc.reason, condition.Reason)
			assert.Contains(t, condition.Message, tc.message)
			assert.Equal(t, f.controlPlane.Generation, f.controlPlane.Status.ObservedGeneration)

			f.counter.Reset()
			f.run(t, 1)
			dryRun := slices.ContainsFunc(f.counter.Writes(), func(call envtest.Call) bool { return call.Verb == envtest.Create })
			assert.Equal(t, tc.reason == controlplanev1.SpecInvalidReason, dryRun, "the dry run is repeated only after a rejection")
			assert.Equal(t, condition, conditions.Get(f.controlPlane, controlplanev1.SpecValidCondition), "a changing condition would trigger another reconcile")
		})
	}
}

// changeSettings patches the control plane's serverConfig.
func (f *fixture) changeSettings(t *testing.T, change func(*bootstrapv1.ServerConfig)) {
	t.Helper()
	before := f.controlPlane.DeepCopy()
	change(&f.controlPlane.Spec.KThreesConfigSpec.ServerConfig)
	require.NoError(t, env.Client.Patch(context.Background(), f.controlPlane, client.MergeFrom(before)))
}

func TestReconcile_ReplacesNoServerForASettingThatK3sIgnores(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 3)
	require.True(t, conditions.IsTrue(f.controlPlane, controlplanev1.SpecValidCondition))
	f.changeSettings(t, func(c *bootstrapv1.ServerConfig) {
		c.ExtraConfig = bootstrapv1.ExtraConfig{"snapshoter": jsonValue{Raw: []byte(`"native"`)}}
		c.DisableComponents = []string{"trafik"}
	})
	f.run(t, 2)
	condition := conditions.Get(f.controlPlane, controlplanev1.SpecValidCondition)
	require.NotNil(t, condition)
	assert.Equal(t, controlplanev1.SettingsIgnoredReason, condition.Reason)
	assert.Equal(t, "* extraConfig: K3s has no setting snapshoter (did you mean snapshotter?)\n"+
		"* disableComponents: K3s has no component trafik (did you mean traefik?)", condition.Message)
	assert.True(t, conditions.IsTrue(&f.listMachines(t)[0], controlplanev1.MachineUpToDateCondition))

	f.changeSettings(t, func(c *bootstrapv1.ServerConfig) { c.ExtraConfig, c.DisableComponents = nil, []string{"traefik"} })
	f.run(t, 1)
	assert.True(t, conditions.IsTrue(f.controlPlane, controlplanev1.SpecValidCondition))
	assert.True(t, conditions.IsTrue(f.controlPlane, controlplanev1.RollingOutCondition), "a setting that K3s uses starts a rollout")
}

func TestReconcile_CreatesNoMachineIfTheSpecCannotBeRendered(t *testing.T) {
	t.Parallel()
	f := newFixture(t, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.ServerConfig.ExtraConfig = bootstrapv1.ExtraConfig{"--write-kubeconfig-mode": jsonValue{Raw: []byte(`"644"`)}}
	})
	f.run(t, 3)
	assert.Empty(t, f.listMachines(t))
	condition := conditions.Get(f.controlPlane, controlplanev1.SpecValidCondition)
	require.NotNil(t, condition)
	assert.Equal(t, controlplanev1.SpecInvalidReason, condition.Reason)
	assert.Contains(t, condition.Message, "is not a valid config.yaml key")
	assert.Contains(t, condition.Message, "(did you mean write-kubeconfig-mode?)")

	f.changeSettings(t, func(c *bootstrapv1.ServerConfig) { c.ExtraConfig = nil })
	f.run(t, 2)
	assert.Len(t, f.listMachines(t), 1)
}

func TestReconcile_CreatesNoMachineWithAnInvalidLabel(t *testing.T) {
	t.Parallel()
	f := newFixture(t, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.MachineTemplate.ObjectMeta.Labels = map[string]string{"team": "a b"}
	})
	f.run(t, 3)
	assert.Empty(t, f.listMachines(t))
	assert.Contains(t, conditions.GetMessage(f.controlPlane, controlplanev1.SpecValidCondition), `metadata.labels: Invalid value: "a b"`)
}

// Every new server would differ from the control plane's spec, so the rollout would never end.
func TestReconcile_CreatesNoMachineIfAPolicyMutatesTheConfig(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	addMutatingPolicy(t, f.cluster.Namespace)
	_, err := f.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.controlPlane)})
	require.ErrorContains(t, err, "an admission policy modifies the spec")
	f.run(t, 1)
	assert.Empty(t, f.listMachines(t))
	assert.Contains(t, conditions.GetMessage(f.controlPlane, controlplanev1.ScalingUpCondition), "an admission policy")
	configs := &bootstrapv1.KThreesConfigList{}
	require.NoError(t, env.Client.List(t.Context(), configs, client.InNamespace(f.cluster.Namespace)))
	assert.Empty(t, configs.Items, "the mutated KThreesConfig is deleted")
}

// addMutatingPolicy installs an admission policy that adds a proxy to each new KThreesConfig in a namespace.
func addMutatingPolicy(t *testing.T, namespace string) {
	t.Helper()
	policy := &admissionv1.MutatingAdmissionPolicy{
		Name: namespace,
		Spec: admissionv1.MutatingAdmissionPolicySpec{
			ReinvocationPolicy: admissionv1.NeverReinvocationPolicy,
			MatchConstraints: &admissionv1.MatchResources{ResourceRules: []admissionv1.NamedRuleWithOperations{{
				Operations: []admissionv1.OperationType{admissionv1.Create},
				APIGroups:  []string{bootstrapv1.GroupVersion.Group}, APIVersions: []string{"*"}, Resources: []string{"kthreesconfigs"},
			}}},
			Mutations: []admissionv1.Mutation{{PatchType: admissionv1.PatchTypeApplyConfiguration, ApplyConfiguration: &admissionv1.ApplyConfiguration{
				Expression: `Object{spec: Object.spec{proxy: Object.spec.proxy{httpProxy: "http://proxy.example"}}}`,
			}}},
		},
	}
	createInServedVersion(t, "MutatingAdmissionPolicy", policy)
	createInServedVersion(t, "MutatingAdmissionPolicyBinding", &admissionv1.MutatingAdmissionPolicyBinding{
		Name: namespace,
		Spec: admissionv1.MutatingAdmissionPolicyBindingSpec{
			PolicyName: policy.Name,
			MatchResources: &admissionv1.MatchResources{
				NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: namespace}},
			},
		},
	})
	config := &bootstrapv1.KThreesConfig{Namespace: namespace, Name: "any"}
	require.Eventually(t, func() bool {
		created := config.DeepCopy()
		return env.Client.Create(context.Background(), created, client.DryRunAll) == nil && created.Spec.Proxy.HTTPProxy != ""
	}, time.Minute, 100*time.Millisecond, "the policy takes effect")
}

// createInServedVersion creates an object of the admission API, whose beta and stable versions have the same fields.
func createInServedVersion(t *testing.T, kind string, object client.Object) {
	t.Helper()
	mapping, err := env.Client.RESTMapper().RESTMapping(schema.GroupKind{Group: admissionv1.GroupName, Kind: kind})
	require.NoError(t, err)
	served := &unstructured.Unstructured{}
	served.Object, err = runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	require.NoError(t, err)
	served.SetGroupVersionKind(mapping.GroupVersionKind)
	env.Create(t, served)
}

func TestDecide_ReplacesNoServerWhileTheSpecIsInvalid(t *testing.T) {
	s := testScope(3)
	s.ControlPlane.Spec.Version = "v1.36.3+k3s2"
	conditions.Set(s.ControlPlane, metav1.Condition{
		Type: controlplanev1.SpecValidCondition, Status: metav1.ConditionFalse, Reason: controlplanev1.SpecInvalidReason,
	})
	p := decide(s)
	assert.Nil(t, p.create)
	assert.Contains(t, waitMessages(p), "SpecValid")
}

func TestDecide_KeepsServersWhenReplicasIsNotPositive(t *testing.T) {
	for _, replicas := range []int32{0, -1} {
		s := testScope(3)
		*s.ControlPlane.Spec.Replicas = replicas
		s.ControlPlane.Spec.Version = "v1.36.3+k3s2"
		p := decide(s)
		assert.Nil(t, p.create)
		assert.Nil(t, p.delete)
		for _, c := range computeConditions(s, &p) {
			if c.Type == controlplanev1.ScalingUpCondition || c.Type == controlplanev1.ScalingDownCondition {
				assert.Equal(t, metav1.ConditionFalse, c.Status, c.Message)
			}
		}
	}
}

// v1beta4 rejects these changes, but the API versions of cluster-api-k3s accept them.
func TestDecide_ReplacesNoServerIfTheReplacementCannotJoin(t *testing.T) {
	for name, tc := range map[string]struct {
		change  func(*scope)
		message string
	}{
		"an older version":  {func(s *scope) { s.ControlPlane.Spec.Version = "v1.35.9+k3s1" }, "or newer"},
		"an older build":    {func(s *scope) { s.Machines["m2"].Status.NodeInfo.KubeletVersion = "v1.36.3+k3s9" }, "set spec.version to v1.36.3+k3s9 or newer"},
		"a skipped version": {func(s *scope) { s.ControlPlane.Spec.Version = "v1.38.0+k3s1" }, "cannot skip a minor version"},
		"a different network": {func(s *scope) {
			s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.ClusterCidr = []string{"10.99.0.0/16"}
		}, "serverConfig.clusterCidr"},
		"a drop-in file": {func(s *scope) {
			s.ControlPlane.Spec.KThreesConfigSpec.Files = dropInFile("disable-network-policy: true")
		}, "serverConfig.disableNetworkPolicy"},
	} {
		t.Run(name, func(t *testing.T) {
			s := testScope(3)
			for _, machine := range s.Machines {
				machine.Status.NodeInfo = &corev1.NodeSystemInfo{KubeletVersion: testVersion}
				s.Configs[machine.Name] = &bootstrapv1.KThreesConfig{}
			}
			s.ControlPlane.Spec.KThreesConfigSpec.PreK3sCommands = []string{"another"}
			require.NotNil(t, decide(s).create, "a rollout is due")
			tc.change(s)
			p := decide(s)
			assert.Nil(t, p.create)
			assert.Contains(t, waitMessages(p), tc.message)

			markUnhealthy(s, "m0")
			assert.Nil(t, decide(s).remediate, "its replacement could not join")
		})
	}
}

func dropInFile(content string) []bootstrapv1.File {
	return []bootstrapv1.File{{Path: k3s.DropInDir + "/20-mine.yaml", Content: content}}
}

func TestReadDropIns_KeepsProtectingEtcdWhenADropInNamesADatastore(t *testing.T) {
	s := testScope(3)
	for name := range s.Machines {
		s.Configs[name] = &bootstrapv1.KThreesConfig{}
	}
	s.ControlPlane.Spec.KThreesConfigSpec.Files = dropInFile("datastore-endpoint: postgres://db")
	require.NoError(t, (&Reconciler{}).readDropIns(t.Context(), s))
	assert.True(t, s.embeddedEtcd())
	assert.Contains(t, specValidCondition(s, nil).Message, "serverConfig.datastore (datastore-endpoint) differs")
	assert.Nil(t, decide(s).create)

	for _, config := range s.Configs {
		config.Spec.Files = s.ControlPlane.Spec.KThreesConfigSpec.Files
	}
	require.NoError(t, (&Reconciler{}).readDropIns(t.Context(), s))
	assert.False(t, s.embeddedEtcd(), "the servers were created with the file")
}

func TestReconcile_ChecksDropInFilesFromSecretsBeforeItCreatesAMachine(t *testing.T) {
	t.Parallel()
	f := newFixture(t, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.AgentConfig.ProviderID = "{{ ds.meta_data.provider_id }}"
		cp.Spec.KThreesConfigSpec.Files = dropInFile("")
		cp.Spec.KThreesConfigSpec.Files[0].ContentFrom.Secret = bootstrapv1.SecretFileSource{Name: "mine", Key: "k"}
	})
	secret := &corev1.Secret{Namespace: f.cluster.Namespace, Name: "mine", StringData: map[string]string{"k": "a: [hunter2"}}
	env.Create(t, secret)
	f.run(t, 3)
	assert.Empty(t, f.listMachines(t))
	assert.Equal(t, "* files[0]: /etc/rancher/k3s/config.yaml.d/20-mine.yaml is not a YAML map of settings (line 1), so K3s will not start. Correct the file",
		conditions.GetMessage(f.controlPlane, controlplanev1.SpecValidCondition))

	secret.Data["k"] = []byte("kubelet-arg: [max-pods=200]")
	require.NoError(t, env.Client.Update(t.Context(), secret))
	f.run(t, 2)
	assert.Len(t, f.listMachines(t), 1, "a warning blocks nothing")
	assert.Contains(t, conditions.GetMessage(f.controlPlane, controlplanev1.SpecValidCondition), "K3s ignores provider-id from agentConfig.providerID")
}

func TestSpecValidCondition_NamesTheGateThatIgnoresTaints(t *testing.T) {
	s := testScope(1)
	s.ControlPlane.Spec.MachineTemplate.Spec.Taints = []clusterv1.MachineTaint{{Key: "a", Effect: corev1.TaintEffectNoSchedule}}
	c := specValidCondition(s, nil)
	assert.Equal(t, controlplanev1.SettingsIgnoredReason, c.Reason)
	assert.Contains(t, c.Message, "machineTemplate.spec.taints is ignored, because the feature gate MachineTaintPropagation is disabled")

	s.Machines["m0"].Spec.Taints = s.ControlPlane.Spec.MachineTemplate.Spec.Taints
	assert.Equal(t, controlplanev1.SpecValidReason, specValidCondition(s, nil).Reason, "the taints of a cluster that was taken over are applied")
}
