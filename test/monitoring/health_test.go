package monitoring

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	lua "github.com/yuin/gopher-lua"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestArgoHealthCheck_FollowsReconcilingAndStalled(t *testing.T) {
	const (
		initialized, available = controlplanev1.InitializedCondition, controlplanev1.AvailableCondition
		reconciling, stalled   = controlplanev1.ReconcilingCondition, controlplanev1.StalledCondition
	)
	for name, tt := range map[string]struct {
		observed int64
		active   []string
		want     string
	}{
		"ready":                 {2, []string{initialized, available}, "Healthy"},
		"scaled to zero":        {2, []string{initialized}, "Healthy"},
		"not reconciled yet":    {-1, nil, "Progressing"},
		"created":               {2, []string{reconciling}, "Progressing"},
		"rolling out":           {2, []string{initialized, available, reconciling}, "Progressing"},
		"unavailable":           {2, []string{initialized, reconciling}, "Degraded"},
		"stalled":               {2, []string{initialized, available, stalled}, "Degraded"},
		"changed after a stall": {1, []string{initialized, available, stalled}, "Progressing"},
		"paused":                {0, []string{clusterv1.PausedCondition}, "Suspended"},
	} {
		t.Run(name, func(t *testing.T) {
			controlPlane := &controlplanev1.KThreesControlPlane{Generation: 2}
			controlPlane.Status.ObservedGeneration = tt.observed
			for _, conditionType := range []string{initialized, available, clusterv1.PausedCondition} {
				meta.SetStatusCondition(&controlPlane.Status.Conditions, metav1.Condition{Type: conditionType, Status: metav1.ConditionFalse})
			}
			for _, conditionType := range tt.active {
				meta.SetStatusCondition(&controlPlane.Status.Conditions, metav1.Condition{Type: conditionType, Status: metav1.ConditionTrue})
			}
			for _, controlPlane.Kind = range []string{controlplanev1.KThreesControlPlaneKind, controlplanev1.KThreesHostedControlPlaneKind} {
				obj, err := runtime.DefaultUnstructuredConverter.ToUnstructured(controlPlane)
				require.NoError(t, err)
				assert.Equal(t, tt.want, argoHealth(t, obj), controlPlane.Kind)
			}
		})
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
