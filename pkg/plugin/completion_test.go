package plugin_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/pkg/plugin"
)

func TestCompletion_OffersTheNamesInTheManagementCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.machineDeployment(t, "w1", nil)
	f.machineDeployment(t, "w2", nil)
	f.recordSnapshot(t)
	// The last line is cobra's directive: 4 offers no files, and 6 also adds no space.
	for line, want := range map[string]string{
		"status ":                          "kthreescontrolplane/ c :4",
		"status k":                         "kthreescontrolplane/ :6",
		"status k3cp/":                     "k3cp/c-control-plane :4",
		"status md/":                       ":4",
		"status c ":                        ":4",
		"token verify k3cp ":               "c-control-plane :4",
		"token rotate c":                   "c :4",
		"upgrade c":                        "c :4",
		"rollout restart m":                "machinedeployment/ :6",
		"rollout status md/":               "md/w1 md/w2 :4",
		"rollout restart md w1 ":           "w2 :4",
		"restore c --from ":                "latest snapshot :4",
		"status -n kube-sy":                "kube-system :4",
		"status --context ":                "envtest :4",
		"status --context nowhere cluster": ":4",
	} {
		var out, errOut bytes.Buffer
		args := slices.Concat([]string{"__complete", "--kubeconfig", f.kubeconfig, "-n", f.cluster.Namespace}, strings.Split(line, " "))
		require.Zero(t, plugin.Run(t.Context(), args, &out, &errOut), errOut.String())
		assert.Equal(t, want, strings.Join(strings.Fields(out.String()), " "), line)
	}
}
