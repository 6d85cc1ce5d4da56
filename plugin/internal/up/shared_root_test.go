package up

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestUp_OffersARotationOfCAsThatShareARootButRequestsNone(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	report := func(condition string, status metav1.ConditionStatus, reason string) {
		controlPlane := s.controlPlane()
		conditions.Set(controlPlane, metav1.Condition{Type: condition, Status: status, Reason: reason})
		require.NoError(t, env.Client.Status().Update(t.Context(), controlPlane))
	}
	assert.NotContains(t, s.up("-f ./lab.yaml --servers pi1"), "certificates rotate")

	report(controlplanev1.CertificatesIsolatedCondition, metav1.ConditionFalse, controlplanev1.CertificatesShareRootReason)
	assert.Contains(t, s.up(""), "run: clusterctl k3s certificates rotate lab -n "+s.namespace+" --kubeconfig "+s.path("lab.kubeconfig"))
	assert.Zero(t, s.controlPlane().Spec.Rollout.RotateCAsAfter)

	report(controlplanev1.CertificatesAvailableCondition, metav1.ConditionTrue, controlplanev1.CertificatesRotatingReason)
	assert.NotContains(t, s.up(""), "certificates rotate")
}
