package plugin_test

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/plugin"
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

func TestCompletion_OffersTheClustersWithABackupToUpAndDown(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{
		"lab-20270101-000000.age", "lab-20270102-000000.age", "my-shop-20270101-000000.age",
		"gone-20270101-000000.snapshot.age", "other.age", "Not a name-20270101-000000.age",
	} {
		require.NoError(t, os.WriteFile(name, nil, 0o600))
	}
	// The last line is cobra's directive: 4 offers no files, and 8 the files with the given extensions.
	for line, want := range map[string]string{
		"up ":                "lab my-shop :4",
		"down m":             "my-shop :4",
		"down lab ":          ":4",
		"down lab --backup ": "age :8",
		"up lab --snapshot ": "age :8",
		"up lab -f ":         "yaml yml json :8",
		"up lab --servers ":  ":4",
	} {
		var out, errOut bytes.Buffer
		require.Zero(t, plugin.Run(t.Context(), strings.Split("__complete "+line, " "), &out, &errOut), errOut.String())
		assert.Equal(t, want, strings.Join(strings.Fields(out.String()), " "), line)
	}
}
