package target

import (
	"fmt"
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
