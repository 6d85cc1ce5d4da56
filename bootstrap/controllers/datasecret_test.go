package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

// A webhook or a policy may quote the Secret in its message, so that message must not be reported.
func TestReconcile_ReportsAdmissionDenialOfDataSecret(t *testing.T) {
	env.Require(t)
	for name, tt := range map[string]struct {
		deny func(*fixture)
		want string
	}{
		"quota": {
			(*fixture).allowNoSecrets,
			"exceeded quota: none, requested: secrets=1, used: secrets=0, limited: secrets=0",
		},
		"policy": {
			(*fixture).denySecretsByPolicy,
			"ValidatingAdmissionPolicy 'no-data' with binding 'no-data' denied request",
		},
		"webhook": {
			func(f *fixture) {
				f.r.Client = envtest.FailOn(env.Client, envtest.Create, 1, apierrors.NewBadRequest(
					`admission webhook "secrets.example.com" denied the request: exceeded quota: cloud-config denied the request`))
			},
			`admission webhook "secrets.example.com" denied the request`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t).complete().initialize()
			config := f.machine("m", "worker")
			tt.deny(f)
			result := f.mustReconcile(config)
			require.Equal(t, 30*time.Second, result.RequeueAfter)
			f.requireWaiting(config, bootstrapv1.InternalErrorReason, "")
			want := "Cannot write the bootstrap data Secret m: " + tt.want
			require.Equal(t, want, conditions.GetMessage(config, bootstrapv1.DataSecretAvailableCondition))
			require.Equal(t, []string{"Warning InternalError " + want}, f.events())
		})
	}
}

// After a restore the Secret has lost its owner and the config its status, and a policy may keep the Secret as it is.
func TestReconcile_RunningMachineStaysReadyWhenSecretPatchIsDenied(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.used("m", "worker")
	secret := f.secret(config)
	f.update(secret, func() { secret.OwnerReferences = nil })
	conditions.Delete(config, bootstrapv1.DataSecretAvailableCondition)
	config.Status = bootstrapv1.KThreesConfigStatus{Conditions: config.Status.Conditions}
	require.NoError(t, env.Client.Status().Update(t.Context(), config))
	f.r.Client = envtest.FailOn(env.Client, envtest.Patch, 1, apierrors.NewBadRequest(`admission webhook "w" denied the request: cloud-config`))
	_, err := f.reconcile(config)
	require.EqualError(t, err, `Cannot write the bootstrap data Secret m: admission webhook "w" denied the request`)
	require.True(t, conditions.IsTrue(config, bootstrapv1.DataSecretAvailableCondition))
}

// allowNoSecrets creates a quota of zero Secrets, with the status that the controller manager would set.
func (f *fixture) allowNoSecrets() {
	f.t.Helper()
	none := corev1.ResourceList{corev1.ResourceSecrets: resource.MustParse("0")}
	quota := &corev1.ResourceQuota{
		Namespace: f.cluster.Namespace, Name: "none", Spec: corev1.ResourceQuotaSpec{Hard: none},
	}
	env.Create(f.t, quota)
	f.updateStatus(quota, func() { quota.Status = corev1.ResourceQuotaStatus{Hard: none, Used: none} })
	f.awaitDenial()
}

// denySecretsByPolicy creates a policy that denies Secrets in this namespace with a message that quotes them.
func (f *fixture) denySecretsByPolicy() {
	f.t.Helper()
	policy := &admissionv1.ValidatingAdmissionPolicy{
		Name: "no-data",
		Spec: admissionv1.ValidatingAdmissionPolicySpec{
			MatchConstraints: &admissionv1.MatchResources{ResourceRules: []admissionv1.NamedRuleWithOperations{{
				Operations: []admissionv1.OperationType{admissionv1.Create},
				APIGroups:  []string{""}, APIVersions: []string{"v1"}, Resources: []string{"secrets"},
			}}},
			Validations: []admissionv1.Validation{{Expression: "false", MessageExpression: `"no " + string(object.data["format"])`}},
		},
	}
	binding := &admissionv1.ValidatingAdmissionPolicyBinding{
		Name: "no-data",
		Spec: admissionv1.ValidatingAdmissionPolicyBindingSpec{
			PolicyName: "no-data", ValidationActions: []admissionv1.ValidationAction{admissionv1.Deny},
			MatchResources: &admissionv1.MatchResources{
				NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: f.cluster.Namespace}},
			},
		},
	}
	env.Create(f.t, policy, binding)
	f.t.Cleanup(func() {
		require.NoError(f.t, env.Client.Delete(ctx, binding))
		require.NoError(f.t, env.Client.Delete(ctx, policy))
	})
	f.awaitDenial()
}

// awaitDenial waits until the API server enforces the denial.
func (f *fixture) awaitDenial() {
	f.t.Helper()
	require.Eventually(f.t, func() bool {
		return env.Client.Create(ctx, envtest.Secret(f.cluster, "probe", map[string]string{"format": "cloud-config"}), client.DryRunAll) != nil
	}, time.Minute, 50*time.Millisecond)
}
