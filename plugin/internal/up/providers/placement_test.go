package providers

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/uptest"
)

func TestPlacement_ToleratesTheSpecsTaintsButNotThatOfARecovery(t *testing.T) {
	t.Parallel()
	spec := &bootstrapv1.KThreesConfigSpec{
		AgentConfig: bootstrapv1.AgentConfig{
			NodeTaints:           []string{"a=1:NoSchedule,b:NoExecute", "a=2:NoExecute", ":NoSchedule", corev1.TaintNodeNotReady + ":NoExecute"},
			KubeletArgs:          []string{"register-with-taints=c=1:NoSchedule,d:NoSchedule", "max-pods=5"},
			KubeletConfiguration: apiextensionsv1.JSON{Raw: []byte(`{"registerWithTaints":[{"key":"e","effect":"NoSchedule"}]}`)},
		},
		Files: []bootstrapv1.File{{Path: "/etc/rancher/k3s/config.yaml.d/own.yaml", Content: "node-taint+: [example.com/f=true:NoSchedule]"}},
	}
	keys := taintKeys(&files.WithRecoveryTaint(&bootstrapv1.KThreesConfig{Spec: *spec}).Spec)
	require.Contains(t, keys, files.RecoveryTaint)
	assert.Equal(t, []string{corev1.TaintNodeUnreachable, "a", "b", "c", "d", "e", "example.com/f"}, uptest.ToleratedKeys(NewPlacement(keys, 1).tolerations))
}
