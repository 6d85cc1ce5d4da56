package clusterspec

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/config"
	"github.com/capk3s/capk3s/plugin/internal/command/validate"
)

func TestDifferingFields_IgnoresWhatControllersAddOrDrop(t *testing.T) {
	t.Parallel()
	type object = map[string]any
	wanted := object{"selector": object{}, "paused": false, "gates": []any{object{"type": "a"}}, "none": []any{}, "changed": []any{"a"}, "count": int64(0)}
	gates := []any{object{"type": "a", "default": true}}
	live := object{"selector": object{"added": "x"}, "gates": gates, "changed": []any{"a", "b"}, "count": int64(1), "added": "x"}
	assert.Equal(t, [][]string{{"changed"}, {"count"}}, differingFields(nil, wanted, restrictedTo(wanted, live)))
}

func TestRender_FindingsNameNoFile(t *testing.T) {
	t.Parallel()
	set, err := Render(bytes.Replace(config.ExistingHosts, []byte("disableCloudController"), []byte("mistyped"), 1), map[string]string{
		"CLUSTER_NAME": "lab", "CONTROL_PLANE_ENDPOINT_IP": "192.0.2.10", "KUBERNETES_VERSION": DefaultVersion,
	})
	require.NoError(t, err)
	var findings strings.Builder
	require.Error(t, validate.Check(t.Context(), set, &findings))
	assert.Regexp(t, "^Error: KThreesControlPlane lab-control-plane: ", findings.String())
}
