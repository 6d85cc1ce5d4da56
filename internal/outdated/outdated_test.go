package outdated

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestRenewalTime_IsAfterTheCreationOfTheMachine(t *testing.T) {
	created := time.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC)
	machine := &clusterv1.Machine{Status: clusterv1.MachineStatus{CertificatesExpiryDate: metav1.NewTime(created.Add(k3s.CertificateLifetime))}}
	for days, age := range map[int32]int{30: 335, 330: 35, 364: 1, 365: 65, 1 << 30: 65} {
		spec := &controlplanev1.KThreesControlPlaneSpec{}
		spec.Rollout.Before.CertificatesExpiryDays = days
		assert.Equal(t, created.AddDate(0, 0, age), RenewalTime(spec, machine), "certificatesExpiryDays: %d", days)
	}
}
