package plugin_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

// rotationPlan is the JSON output of "token rotate --dry-run".
type rotationPlan struct {
	Steps                       []struct{ Phase string }
	ServersToRestart            []struct{ Machine, Node, Image string }
	APIOutage                   string
	Obstacles, Delays, Warnings []string
}

var ready = map[string]metav1.ConditionStatus{"Ready": "True"}

func TestTokenRotateDryRun_ShowsTheEffectsAndChangesNothing(t *testing.T) {
	t.Parallel()
	f := newRotatableFixture(t)
	dryRun := func() rotationPlan {
		plan, r := runJSON[rotationPlan](t, f, "token", "rotate", "c", "--dry-run")
		require.Zero(t, r.code, r.out)
		return plan
	}
	f.server(t, "m0", ready)
	version := f.controlPlane.ResourceVersion
	plan := dryRun()
	assert.Len(t, plan.Steps, 7)
	assert.Contains(t, plan.APIOutage, "on the only server")
	assert.Empty(t, plan.Delays)
	text := f.run(t, "token", "rotate", "c", "--dry-run", "--yes").out
	for _, wanted := range []string{`5\. Restarting: `, `m0 +m0-node +rancher/k3s-upgrade:v1\.36\.3-k3s1\n`, `API is unavailable`, `Nothing was changed`} {
		assert.Regexp(t, wanted, text)
	}
	f.rotationRequest(t)
	assert.Equal(t, version, f.controlPlane.ResourceVersion)

	f.server(t, "m1", ready)
	f.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.ServerConfig.SystemDefaultRegistry = "mirror.example.com"
	})
	plan = dryRun()
	assert.Contains(t, plan.APIOutage, "etcd needs both servers")
	assert.Equal(t, "mirror.example.com/rancher/k3s-upgrade:v1.36.3-k3s1", plan.ServersToRestart[1].Image)

	f.server(t, "m2", nil)
	env.Create(t, envtest.Machine(f.cluster, "worker"))
	f.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) { cp.Spec.NodeTasks.ImageRepository = "example.com/tasks" })
	f.setCondition(t, metav1.Condition{Type: controlplanev1.RollingOutCondition, Status: metav1.ConditionTrue, Reason: "RollingOut"})
	plan = dryRun()
	assert.Empty(t, plan.APIOutage)
	require.Len(t, plan.ServersToRestart, 3)
	assert.Equal(t, "example.com/tasks:v1.36.3-k3s1", plan.ServersToRestart[2].Image)
	assert.Equal(t, []string{"Waiting for the rollout to finish", "Waiting for Machine m2 to become ready", "Waiting for Machine worker to join"}, plan.Delays)
}

func TestTokenRotate_ReportsObstaclesAndRequestsNothing(t *testing.T) {
	t.Parallel()
	for says, create := range map[string]func(*testing.T, *fixture){
		"is paused": func(t *testing.T, f *fixture) { require.Zero(t, f.run(t, "rollout", "pause", "c").code) },
		"is being deleted": func(t *testing.T, f *fixture) {
			f.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) { cp.Finalizers = []string{"example.com/keep"} })
			require.NoError(t, env.Client.Delete(t.Context(), f.controlPlane))
		},
		"Secret c-token is missing": func(t *testing.T, f *fixture) { f.remove(t, "c-token") },
		"which a user supplied": func(t *testing.T, f *fixture) {
			f.change(t, "c-token", func(secret *corev1.Secret) { delete(secret.Labels, controlplanev1.ManagedLabel) })
		},
		"has not reported status.token.createdAt": func(t *testing.T, f *fixture) {
			f.changeTokenStatus(t, func(s *controlplanev1.TokenStatus) { *s = controlplanev1.TokenStatus{} })
		},
		"ahead of the management cluster's clock": func(t *testing.T, f *fixture) {
			f.changeTokenStatus(t, func(s *controlplanev1.TokenStatus) { s.CreatedAt = ago(-time.Hour) })
		},
		"is already scheduled": func(t *testing.T, f *fixture) { f.requestRotation(t, ago(-time.Hour)) },
		"the topology controller would revert": func(t *testing.T, f *fixture) {
			f.applySpec(t, "capi-topology", "v1beta4", map[string]any{"rollout": map[string]any{"rotateTokensAfter": "2020-01-01T00:00:00Z"}})
		},
		"egress-selector-mode is pod": func(t *testing.T, f *fixture) {
			f.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) {
				cp.Spec.Replicas = new(int32(3))
				cp.Spec.KThreesConfigSpec.Files = []bootstrapv1.File{{Path: "/etc/rancher/k3s/config.yaml.d/egress.yaml", Content: "egress-selector-mode: pod"}}
			})
		},
	} {
		t.Run(says, func(t *testing.T) {
			t.Parallel()
			f := newRotatableFixture(t)
			create(t, f)
			before := f.rotationRequest(t)
			plan, r := runJSON[rotationPlan](t, f, "token", "rotate", "c", "--dry-run")
			assert.Equal(t, 1, r.code)
			require.Len(t, plan.Obstacles, 1)
			assert.Contains(t, plan.Obstacles[0], says)

			r = f.run(t, "token", "rotate", "c", "--yes", "--timeout=1s")
			assert.Equal(t, 2, r.code)
			assert.Contains(t, r.err, says)
			assert.Equal(t, before, f.rotationRequest(t))
		})
	}
}

func TestTokenRotateDryRun_ChecksThatAcceptedAndRejectedTokensAreRecognized(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change            func(*servers)
		obstacle, warning string
	}{
		"anonymous authentication":    {change: func(*servers) {}},
		"no anonymous authentication": {change: func(s *servers) { s.anonymousAuth = false }},
		"an unknown status":           {change: func(s *servers) { s.wrongTokenStatus = 404 }, obstacle: "returned 404"},
		"every token is accepted":     {change: func(s *servers) { s.wrongTokenStatus = 200 }, obstacle: "equals the response to a valid token"},
		"the token is rejected":       {change: func(s *servers) { s.token = "another-one" }, obstacle: "reject the server token"},
		"a server is starting":        {change: func(s *servers) { s.starting = true }, warning: "returned 503"},
		"the endpoint is unreachable": {change: func(s *servers) { _ = s.listener.Close() }, warning: "no server responded"},
	} {
		t.Run(name, func(t *testing.T) {
			plan, r := runJSON[rotationPlan](t, newRotatableFixtureWith(t, tc.change), "token", "rotate", "c", "--dry-run")
			obstacles, warnings := strings.Join(plan.Obstacles, "\n"), strings.Join(plan.Warnings, "\n")
			assert.Equal(t, tc.obstacle == "", r.code == 0, r.out)
			assert.Contains(t, obstacles, tc.obstacle)
			assert.Equal(t, tc.warning != "", strings.Contains(warnings, "responses to tokens were not checked"), warnings)
			assert.Contains(t, warnings, tc.warning)
		})
	}
}

func TestTokenRotateDryRun_WarnsAboutWhatItCannotCheck(t *testing.T) {
	t.Parallel()
	f := newRotatableFixture(t)
	f.applySpec(t, "kustomize-controller", "v1beta4", map[string]any{"rollout": map[string]any{"rotateTokensAfter": "2020-01-01T00:00:00Z"}})
	limited := f.limited(t, rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"clusters", "kthreescontrolplanes"}, Verbs: []string{"get"}})
	plan, r := runJSON[rotationPlan](t, limited, "token", "rotate", "c", "--dry-run")
	assert.Zero(t, r.code, r.out)
	warnings := []string{
		"The servers were not checked",
		"Secret c-token was not checked",
		"TokenRotation was not checked",
		"kustomize-controller manages",
	}
	for _, warning := range warnings {
		assert.Contains(t, strings.Join(plan.Warnings, "\n"), warning)
	}
}

// The test is not parallel, because the plugin finds the operator's Deployment in any namespace.
func TestTokenRotateDryRun_ChecksTheFeatureGate(t *testing.T) {
	f := newRotatableFixture(t)
	for args, enabled := range map[string]bool{
		"--leader-elect": false,
		"--feature-gates=MachinePool=true,TokenRotation=false":                   false,
		"--feature-gates=MachinePool=true,TokenRotation=true":                    true,
		"--feature-gates TokenRotation=true":                                     true,
		"--feature-gates=TokenRotation=false --feature-gates=TokenRotation=true": true,
		"--feature-gates=AllAlpha=true":                                          true,
		"--feature-gates=AllAlpha=true,TokenRotation=false":                      false,
	} {
		labels := map[string]string{"cluster.x-k8s.io/provider": "control-plane-k3s"}
		deployment := &appsv1.Deployment{Namespace: f.cluster.Namespace, Name: "manager", Labels: labels}
		deployment.Spec.Selector = &metav1.LabelSelector{MatchLabels: labels}
		deployment.Spec.Template.Labels = labels
		deployment.Spec.Template.Spec.Containers = []corev1.Container{{Name: "manager", Image: "manager", Args: strings.Fields(args)}}
		env.Create(t, deployment)
		r := f.run(t, "token", "rotate", "c", "--dry-run")
		require.NoError(t, env.Client.Delete(t.Context(), deployment))
		assert.Equal(t, enabled, r.code == 0, args)
		assert.Equal(t, !enabled, strings.Contains(r.out, "Obstacle: The feature gate TokenRotation is disabled"), args)
	}
}
