package manifests

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// olderControlPlane holds the fields of a v1beta2 manifest that differ between the steps of a test, in YAML's flow style.
type olderControlPlane struct{ spec, machineTemplate string }

// topologySettings are the values of a stored control plane that a Cluster's topology can set. Lists have only their items' names.
type topologySettings struct {
	after         string
	taints, gates []string
}

// Cluster API's topology controller applies the control plane in the API version of the ClusterClass, with the paths of its v1beta1
// contract. Each step is one such apply, or one of Flux.
func TestVersions_V1Beta2FieldsCanBeSetChangedAndRemoved(t *testing.T) {
	t.Parallel()
	const (
		first, second = "2027-01-01T00:00:00Z", "2027-02-01T00:00:00Z"
		taintA        = "[{key: a, value: servers, effect: NoSchedule, propagation: Always}]"
		taintB        = "[{key: b, effect: NoSchedule, propagation: Always}]"
	)
	type step struct {
		apply olderControlPlane
		want  topologySettings
	}
	for name, steps := range map[string][]step{
		"taints of cluster-api-k3s": {
			{olderControlPlane{machineTemplate: "spec: {taints: " + taintA + "}"}, topologySettings{taints: []string{"a"}}},
			{olderControlPlane{machineTemplate: "spec: {taints: " + taintB + "}"}, topologySettings{taints: []string{"b"}}},
			{},
		},
		"taints of the topology": {
			{},
			{olderControlPlane{machineTemplate: "taints: " + taintA}, topologySettings{taints: []string{"a"}}},
			{olderControlPlane{machineTemplate: "taints: " + taintB}, topologySettings{taints: []string{"b"}}},
			{},
		},
		"taints of the topology and of the template": {
			{olderControlPlane{machineTemplate: "spec: {taints: " + taintA + "}"}, topologySettings{taints: []string{"a"}}},
			{olderControlPlane{machineTemplate: "spec: {taints: " + taintA + "}, taints: " + taintB}, topologySettings{taints: []string{"b"}}},
			{olderControlPlane{machineTemplate: "spec: {taints: " + taintA + "}"}, topologySettings{taints: []string{"a"}}},
		},
		"readiness gates": {
			{},
			{olderControlPlane{machineTemplate: "readinessGates: [{conditionType: A}]"}, topologySettings{gates: []string{"A"}}},
			{},
		},
		"rollout of the topology": {
			{},
			{olderControlPlane{spec: "rollout: {after: '" + first + "'}"}, topologySettings{after: first}},
			{olderControlPlane{spec: "rollout: {after: '" + second + "'}"}, topologySettings{after: second}},
			{},
		},
		"rollout of the topology and of the template": {
			{olderControlPlane{spec: "rolloutAfter: '" + first + "'"}, topologySettings{after: first}},
			{olderControlPlane{spec: "rolloutAfter: '" + first + "', rollout: {after: '" + second + "'}"}, topologySettings{after: second}},
			{olderControlPlane{spec: "rolloutAfter: '" + first + "'"}, topologySettings{after: first}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			stored := &controlplanev1.KThreesControlPlane{Namespace: env.Namespace(t), Name: "c"}
			for i, step := range steps {
				generation := step.apply.apply(t, stored.Namespace).GetGeneration()
				// The operator writes in the storage version, so server-side apply must convert the object to find the fields to remove.
				finalizer := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":["example.com/operator"]}}`))
				require.NoError(t, env.Client.Patch(t.Context(), stored, finalizer))
				current := &controlplanev1.KThreesControlPlane{}
				require.NoError(t, env.Client.Get(t.Context(), client.ObjectKeyFromObject(stored), current))

				assert.Equal(t, step.want, settingsOf(current), "step %d", i)
				assert.Equal(t, generation, step.apply.apply(t, stored.Namespace).GetGeneration(), "repeating step %d changes nothing", i)
			}
		})
	}
}

func (o olderControlPlane) apply(t *testing.T, namespace string) *unstructured.Unstructured {
	t.Helper()
	object := decode(t, []byte(`
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KThreesControlPlane
metadata: {name: c}
spec: {version: v1.36.5+k3s1, machineTemplate: {
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: SandboxMachineTemplate, name: c, namespace: `+namespace+`},
  `+o.machineTemplate+`}, `+o.spec+`}
`))[0]
	object.SetNamespace(namespace)
	applied := client.ApplyConfigurationFromUnstructured(object)
	require.NoError(t, env.Client.Apply(t.Context(), applied, client.FieldOwner("capi-topology"), client.ForceOwnership))
	return object
}

func settingsOf(controlPlane *controlplanev1.KThreesControlPlane) topologySettings {
	var settings topologySettings
	if after := controlPlane.Spec.Rollout.After; !after.IsZero() {
		settings.after = after.UTC().Format(time.RFC3339)
	}
	for _, taint := range controlPlane.Spec.MachineTemplate.Spec.Taints {
		settings.taints = append(settings.taints, taint.Key)
	}
	for _, gate := range controlPlane.Spec.MachineTemplate.Spec.ReadinessGates {
		settings.gates = append(settings.gates, gate.ConditionType)
	}
	return settings
}
