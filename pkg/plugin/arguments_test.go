package plugin

import (
	"fmt"
	"os/exec"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestParseReferences_AcceptsTheSpellingsOfKubectl(t *testing.T) {
	t.Parallel()
	for args, want := range map[string]string{
		"a":                      "[cluster/a]",
		"a b a":                  "[cluster/a cluster/b]",
		"md":                     "[cluster/md]",
		"cl/a":                   "[cluster/a]",
		"KThreesControlPlane/a":  "[kthreescontrolplane/a]",
		"kthreescontrolplanes a": "[kthreescontrolplane/a]",
		"K3CP a b":               "[kthreescontrolplane/a kthreescontrolplane/b]",
		"k3cp/a md/b c":          "[kthreescontrolplane/a machinedeployment/b cluster/c]",
		"k3cp,md a":              "[kthreescontrolplane/a machinedeployment/a]",
		"md md":                  "[machinedeployment/md]",
		"md/a.b":                 "[machinedeployment/a.b]",

		"kthreescontrolplane.controlplane.cluster.x-k8s.io/a":          "[kthreescontrolplane/a]",
		"kthreescontrolplanes.v1beta4.controlplane.cluster.x-k8s.io a": "[kthreescontrolplane/a]",
		"machinedeployments.cluster/a":                                 "[machinedeployment/a]",
	} {
		got, err := parseReferences(strings.Fields(args))
		require.NoError(t, err, args)
		assert.Equal(t, want, fmt.Sprint(got), args)
	}
}

func TestParseReferences_RefusesOtherKindsAndMixedForms(t *testing.T) {
	t.Parallel()
	for args, want := range map[string]string{
		"deployment/a":                  `unknown kind "deployment"`,
		"clusters.postgresql.cnpg.io/a": "unknown kind",
		"md,pod a":                      `unknown kind "pod"`,
		"kcp/a":                         "clusterctl alpha rollout",
		"kubeadmcontrolplane a":         "clusterctl alpha rollout",
		"md md/a":                       "either KIND NAME or KIND/NAME",
		"md/namespace/a":                "-n for the namespace",
	} {
		_, err := parseReferences(strings.Fields(args))
		assert.ErrorContains(t, err, want, args)
	}
}

func TestShellWords_AreSplitIntoTheSameWords(t *testing.T) {
	t.Parallel()
	words := []string{"my $(echo x) conf", "it's", "", "a\nb", "`echo x`", `C:\kube`, "~", "*", "a;b", "#", "{a,b}", `"`, "ü", "=ls"}
	out, err := exec.Command("sh", "-c", `printf '%s\0' `+shellWords(words...)).Output()
	require.NoError(t, err)
	assert.Equal(t, strings.Join(words, "\x00")+"\x00", string(out))
	assert.Equal(t, "-n md/a admin@c a=b v1.36.3+k3s1", shellWords("-n", "md/a", "admin@c", "a=b", "v1.36.3+k3s1"))
}

func TestVersionOf_FallsBackToTheModuleVersion(t *testing.T) {
	t.Parallel()
	built := func(version string) *debug.BuildInfo { return &debug.BuildInfo{Main: debug.Module{Version: version}} }
	assert.Equal(t, "v0.7.0", versionOf("v0.7.0", built("v0.6.0")))
	assert.Equal(t, "v0.6.0", versionOf("", built("v0.6.0")))
	assert.Equal(t, "devel", versionOf("", built("(devel)")))
	assert.Equal(t, "devel", versionOf("", nil))
}

func TestSizeText_RoundsToABinaryUnit(t *testing.T) {
	t.Parallel()
	for bytes, want := range map[int64]string{0: "0", 1023: "1023", 1 << 20: "1Mi", 1<<20 - 1: "1Mi", 12_906_528: "12.3Mi", 5<<30 + 1: "5Gi"} {
		assert.Equal(t, want, sizeText(bytes))
	}
}
