package monitoring

import (
	"slices"
	"strings"
	"testing"

	"cel.dev/cel-go/cel"
	"cel.dev/cel-go/common/types"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	lua "github.com/yuin/gopher-lua"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestHealthChecks_SayWhatTheControlPlaneDoes(t *testing.T) {
	for name, tt := range map[string]struct {
		is         func(*state)
		argo, flux string
	}{
		"ready": {argo: "Healthy", flux: "Current"},
		"created": {
			is: func(s *state) {
				condition(controlplanev1.InitializedCondition, metav1.ConditionFalse, controlplanev1.NotInitializedReason)(s)
				condition(controlplanev1.AvailableCondition, metav1.ConditionFalse, controlplanev1.NotInitializedReason)(s)
			},
			argo: "Progressing", flux: "InProgress",
		},
		"replacing servers": {is: rollingOut(1), argo: "Progressing", flux: "InProgress"},
		"no update in place": {
			is:   updatingInPlace(metav1.ConditionFalse, controlplanev1.NotUpdatingReason),
			argo: "Healthy", flux: "Current",
		},
		"rolled back": {
			is: func(s *state) {
				rollingOut(1)(s)
				updatingInPlace(metav1.ConditionFalse, controlplanev1.RolledBackReason)(s)
			},
			argo: "Degraded", flux: "InProgress",
		},
		"a change that wasn't seen yet": {
			is:   func(s *state) { s.controlPlane.Generation++ },
			argo: "Progressing", flux: "InProgress",
		},
		"lost": {
			is:   condition(controlplanev1.AvailableCondition, metav1.ConditionUnknown, controlplanev1.ConnectionDownReason),
			argo: "Degraded", flux: "InProgress",
		},
		"invalid spec": {
			is: func(s *state) {
				rollingOut(1)(s)
				specNotValid(controlplanev1.SpecInvalidReason)(s)
			},
			argo: "Degraded", flux: "Failed",
		},
		"warning about the spec": {is: specNotValid(controlplanev1.SettingsIgnoredReason), argo: "Healthy", flux: "Current"},
		"paused": {
			is:   condition(clusterv1.PausedCondition, metav1.ConditionTrue, clusterv1.PausedReason),
			argo: "Suspended", flux: "Current",
		},

		"hosted: ready": {is: hosted(), argo: "Healthy", flux: "Current"},
		"hosted: created": {
			is: hosted(unavailable(clusterv1.NotAvailableReason), resourcesNotReady(controlplanev1.WaitingForCredentialsReason),
				condition(controlplanev1.InitializedCondition, metav1.ConditionFalse, controlplanev1.NotInitializedReason)),
			argo: "Progressing", flux: "InProgress",
		},
		"hosted: replacing Pods":             {is: hosted(rollingOut(1)), argo: "Progressing", flux: "InProgress"},
		"hosted: scaled to zero":             {is: hosted(unavailable(controlplanev1.ScaledToZeroReason)), argo: "Healthy", flux: "Current"},
		"hosted: invalid spec":               {is: hosted(specNotValid(controlplanev1.SpecInvalidReason)), argo: "Degraded", flux: "Failed"},
		"hosted: unavailable":                {is: hosted(unavailable(clusterv1.NotAvailableReason)), argo: "Degraded", flux: "InProgress"},
		"hosted: the data is lost":           {is: hosted(unavailable(controlplanev1.DataLostReason), rollingOut(0)), argo: "Degraded", flux: "Failed"},
		"hosted: a new Service has no IP":    {is: hosted(resourcesNotReady(controlplanev1.WaitingForAddressReason)), argo: "Progressing", flux: "InProgress"},
		"hosted: the claim is being deleted": {is: hosted(resourcesNotReady(controlplanev1.ClaimDeletingReason)), argo: "Degraded", flux: "InProgress"},
	} {
		t.Run(name, func(t *testing.T) {
			obj, err := runtime.DefaultUnstructuredConverter.ToUnstructured(healthy(tt.is).object())
			require.NoError(t, err)
			assert.Equal(t, tt.argo, argoHealth(t, obj))
			assert.Equal(t, tt.flux, fluxHealth(t, obj))
		})
	}
}

func specNotValid(reason string) func(*state) {
	return func(s *state) {
		conditions := &s.controlPlane.Status.Conditions
		*conditions = append(*conditions, metav1.Condition{
			Type: controlplanev1.SpecValidCondition, Status: metav1.ConditionFalse, Reason: reason,
		})
	}
}

// An object that was just created has no status.
func TestHealthChecks_ArgoWaitsForAStatus(t *testing.T) {
	for _, kind := range []string{controlplanev1.KThreesControlPlaneKind, controlplanev1.KThreesHostedControlPlaneKind} {
		assert.Equal(t, "Progressing", argoHealth(t, map[string]any{"kind": kind, "metadata": map[string]any{"generation": int64(1)}}), kind)
	}
}

// argoHealth runs the script of the docs as Argo CD does: with few libraries, and the object as the variable obj.
func argoHealth(t *testing.T, obj map[string]any) string {
	t.Helper()
	settings := corev1.ConfigMap{}
	require.NoError(t, yaml.UnmarshalStrict(example(t, "kind: ConfigMap"), &settings))
	script := settings.Data["resource.customizations.health."+controlplanev1.GroupVersion.Group+"_"+obj["kind"].(string)]
	require.NotEmpty(t, script)
	state := lua.NewState(lua.Options{SkipOpenLibs: true})
	defer state.Close()
	for name, open := range map[string]lua.LGFunction{lua.BaseLibName: lua.OpenBase, lua.TabLibName: lua.OpenTable} {
		require.NoError(t, state.CallByParam(lua.P{Fn: state.NewFunction(open), Protect: true}, lua.LString(name)))
	}
	state.SetGlobal("obj", luaValue(state, obj))
	require.NoError(t, state.DoString(script))
	return state.Get(-1).(*lua.LTable).RawGetString("status").String()
}

func luaValue(state *lua.LState, value any) lua.LValue {
	switch value := value.(type) {
	case string:
		return lua.LString(value)
	case int64:
		return lua.LNumber(value)
	case []any:
		table := state.NewTable()
		for _, item := range value {
			table.Append(luaValue(state, item))
		}
		return table
	case map[string]any:
		table := state.NewTable()
		for key, item := range value {
			table.RawSetString(key, luaValue(state, item))
		}
		return table
	default:
		return lua.LNil
	}
}

// fluxHealth evaluates the expressions of the docs in the order and the environment of Flux.
func fluxHealth(t *testing.T, obj map[string]any) string {
	t.Helper()
	type healthCheck struct{ APIVersion, Kind, InProgress, Failed, Current string }
	var kustomization struct {
		Spec struct{ HealthCheckExprs []healthCheck }
	}
	require.NoError(t, yaml.Unmarshal(example(t, "kind: Kustomization"), &kustomization))
	checks := slices.DeleteFunc(kustomization.Spec.HealthCheckExprs, func(c healthCheck) bool { return c.Kind != obj["kind"] })
	require.Len(t, checks, 1)
	check := checks[0]
	require.Equal(t, obj["apiVersion"], check.APIVersion)
	if obj["metadata"].(map[string]any)["generation"] != obj["status"].(map[string]any)["observedGeneration"] {
		return "InProgress"
	}
	for _, step := range []struct{ expression, result string }{{check.InProgress, "InProgress"}, {check.Failed, "Failed"}, {check.Current, "Current"}} {
		if step.expression != "" && evaluate(t, step.expression, obj) {
			return step.result
		}
	}
	return "InProgress"
}

func evaluate(t *testing.T, expression string, obj map[string]any) bool {
	t.Helper()
	env, err := cel.NewEnv(cel.OptionalTypes())
	require.NoError(t, err)
	parsed, issues := env.Parse(expression)
	require.NoError(t, issues.Err())
	program, err := env.Program(parsed)
	require.NoError(t, err)
	result, _, err := program.ContextEval(t.Context(), obj)
	require.NoError(t, err)
	return result == types.True
}

// example returns the manifest in the page about GitOps that has a line.
func example(t *testing.T, line string) []byte {
	t.Helper()
	for _, block := range strings.Split(string(read(t, "docs/gitops.md")), "```yaml\n")[1:] {
		if manifest, _, _ := strings.Cut(block, "```"); strings.Contains(manifest, "\n"+line+"\n") {
			return []byte(manifest)
		}
	}
	require.Fail(t, "the page has no "+line)
	return nil
}
