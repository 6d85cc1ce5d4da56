package up

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func TestClusterctlCommands_InstallWhatIsMissingAndUpgradeOnlyBuilds(t *testing.T) {
	t.Parallel()
	const build = "localhost/capk3s:new"
	all := []string{"cluster-api", "bootstrap-k3s", "control-plane-k3s", "infrastructure-k3s"}
	running := func(images ...string) (deployments []appsv1.Deployment) {
		for i, image := range images {
			d := appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{clusterv1.ProviderNameLabel: all[i+1]}}}
			d.Spec.Template.Spec.Containers = []corev1.Container{{Image: image}}
			deployments = append(deployments, d)
		}
		return deployments
	}
	for want, found := range map[string]installation{
		"[[init --core=cluster-api:" + clusterAPIVersion + " --bootstrap=k3s --control-plane=k3s --infrastructure=k3s]]": {},
		"[[init --control-plane=k3s --infrastructure=k3s]]":                                                              {all[:2], running(build, build)},
		"[[upgrade apply --bootstrap=k3s --infrastructure=k3s]]":                                                         {all, running("localhost/capk3s:old", build)},
		"[]": {all, running(build, "ghcr.io/capk3s/capk3s:v0.9.0", build)},
	} {
		assert.Equal(t, want, fmt.Sprint(found.clusterctlCommands("k3s", build)))
	}
}
